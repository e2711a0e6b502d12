// Only the request line and the Authorization header are read.
#include "tools/real/serve/http.hpp"

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/input/http_syntax.hpp"

namespace orrery::serving {

bool is_http(std::string_view input) { return !input.starts_with('*') && tools::http::request_line(input); }

std::optional<HttpRequest> http_request_in(std::string_view input) {
  constexpr std::string_view scheme = "bearer ";
  const std::string_view head = tools::http::head(input);
  const std::optional<tools::http::RequestLine> line = tools::http::request_line(head);
  if (!line) return std::nullopt;
  const std::string_view credentials = tools::http::header(head, "authorization");
  const bool is_bearer = sim::lower_case(credentials).starts_with(scheme);
  return HttpRequest{line->method, line->path(), is_bearer ? sim::trimmed(credentials.substr(scheme.size())) : ""};
}

std::string http_response(const HttpRequest& request, std::string_view status, std::string_view body) {
  return fmt::format(
      "HTTP/1.1 {}\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\nContent-Length: {}\r\n"
      "Connection: close\r\n\r\n{}",
      status, body.size(), request.method == "HEAD" ? "" : body);
}

}  // namespace orrery::serving
