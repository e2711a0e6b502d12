// Debian 12 has no maintained C library for this alone: http-parser is archived, and llhttp comes with Node.js.
#include "tools/base/input/http_syntax.hpp"

#include "sim/language/words.hpp"

namespace orrery::tools::http {

std::string_view first_line(std::string_view message) {
  return sim::trimmed(message.substr(0, message.find('\n')), "\r");
}

std::optional<RequestLine> request_line(std::string_view message) {
  std::string_view line = first_line(message);
  if (!line.ends_with(" HTTP/1.1") && !line.ends_with(" HTTP/1.0")) return std::nullopt;
  line = line.substr(0, line.rfind(' '));
  const std::string_view method = line.substr(0, line.find(' '));
  return RequestLine{method, sim::trimmed(line.substr(method.size()))};
}

int status(std::string_view message) {
  constexpr std::size_t column = std::string_view("HTTP/1.1 ").size();
  if (!message.starts_with("HTTP/1.") || message.size() < column) return 0;
  return sim::number_in<int>(message.substr(column, 3)).value_or(0);
}

std::size_t interim_size(std::string_view stream) {
  std::string_view rest = stream;
  while (is_interim(status(rest)) && !head(rest).empty()) rest.remove_prefix(head(rest).size());
  return stream.size() - rest.size();
}

std::string_view head(std::string_view message) {
  for (std::size_t end = message.find('\n'); end != std::string_view::npos; end = message.find('\n', end + 1))
    for (const std::string_view ending : {"\n\r\n", "\n\n"})
      if (message.substr(end).starts_with(ending)) return message.substr(0, end + ending.size());
  return {};
}

std::string_view header(std::string_view head, std::string_view name) {
  for (const std::string_view line : sim::parts_of(head, '\n'))
    if (line.find(':') == name.size() && sim::lower_case(line.substr(0, name.size())) == name)
      return sim::trimmed(line.substr(name.size() + 1), " \t\r");
  return {};
}

std::size_t content_length(std::string_view head) {
  return sim::number_in<std::size_t>(header(head, "content-length")).value_or(0);
}

Body body_after(std::string_view head, bool answers_head) {
  const int code = status(head);
  if (code == 101) return Body::until_closed;
  if (answers_head || is_interim(code) || code == 204 || code == 304) return Body::none;
  if (sim::lower_case(header(head, "transfer-encoding")).ends_with("chunked")) return Body::chunked;
  if (!header(head, "content-length").empty()) return Body::sized;
  return code == 0 ? Body::none : Body::until_closed;
}

Chunks read_chunks(std::string_view body) {
  Chunks chunks;
  for (std::string_view rest = body; rest.contains('\n'); rest = body.substr(chunks.size)) {
    const auto length = sim::number_in<std::size_t>(rest.substr(0, rest.find_first_of("; \t\r\n")), 16);
    chunks.is_malformed = !length;
    if (!length || *length > rest.size()) break;
    if (*length == 0) {  // trailers follow, which end as headers do
      chunks.size += head(rest).size();
      chunks.has_last = !head(rest).empty();
      break;
    }
    const std::size_t data = rest.find('\n') + 1;
    const std::size_t end = rest.find('\n', data + *length);
    if (end == std::string_view::npos) break;
    chunks.data += rest.substr(data, *length);
    chunks.size += end + 1;
  }
  return chunks;
}

}  // namespace orrery::tools::http
