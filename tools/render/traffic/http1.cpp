// HTTP/1.x (RFC 9112). A message is described by its method and target, or its status, and its body. Headers are only
// used to find the end of the body. A body without a length is shown as it is sent, because it may never end.
#include <algorithm>
#include <array>
#include <charconv>
#include <deque>
#include <optional>

#include "tools/render/traffic/decoder.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::traffic {
namespace {

constexpr std::size_t http_head_size_max = 65'536;
constexpr std::string_view crlf = "\r\n";

std::optional<std::size_t> leading_number(std::string_view text, int base) {
  std::size_t number = 0;
  const auto result = std::from_chars(text.data(), text.data() + text.size(), number, base);
  return result.ec == std::errc() ? std::optional(number) : std::nullopt;
}

/// The value of a header in lowercase, or an empty string. `name` is in lowercase.
std::string header_value(std::string_view head, std::string_view name) {
  std::string lower(head);
  for (char& letter : lower)
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  const std::string start = std::string(crlf).append(name).append(":");
  const std::size_t at = lower.find(start);
  if (at == std::string::npos) return {};
  const std::string_view rest = after(lower, at + start.size());
  return on_one_line(rest.substr(0, rest.find(crlf)));
}

/// The complete chunks at the start of a chunked body.
struct Chunks {
  std::string data;
  std::size_t size = 0;
  bool has_last = false;
  bool is_malformed = false;
};

Chunks read_chunks(std::string_view bytes) {
  Chunks chunks;
  while (!chunks.has_last) {
    const std::string_view rest = after(bytes, chunks.size);
    const std::size_t line = rest.find(crlf);
    if (line == std::string_view::npos) break;
    const std::optional<std::size_t> length = leading_number(rest, 16);
    chunks.is_malformed = !length;
    if (!length || *length > rest.size()) break;
    const std::size_t data = line + crlf.size();
    const std::size_t trailers_end = *length == 0 ? rest.find("\r\n\r\n", line) : 0;
    if (trailers_end == std::string_view::npos || rest.size() < data + *length + crlf.size()) break;
    chunks.data += rest.substr(data, *length);
    chunks.has_last = *length == 0;
    chunks.size += chunks.has_last ? trailers_end + 2 * crlf.size() : data + *length + crlf.size();
  }
  return chunks;
}

class Http1Decoder final : public Decoder {
 public:
  Decoded next(Side side, std::string_view bytes) override {
    Direction& direction = directions_.at(static_cast<std::size_t>(side));
    if (direction.body == Body::none) return next_message(side, direction, bytes);
    Decoded decoded = read_body(direction.body, bytes, 0);
    decoded.request = direction.count;
    return decoded;
  }

 private:
  /// What follows in a stream. `none` means that a new message does.
  enum class Body : std::uint8_t { none, sized, chunked, until_closed };
  struct Direction {
    Body body = Body::none;
    std::uint64_t count = 0;  // of messages, without interim responses
  };

  /// Reads as much of a body as can be shown, and updates `body` to what follows.
  static Decoded read_body(Body& body, std::string_view bytes, std::size_t length) {
    const auto complete = [](std::size_t size, std::string_view data) {
      const std::string text = text_or_size(data);
      const bool is_json = text.starts_with('{') || text.starts_with('[');
      return Decoded{Decoded::Status::complete, size, is_json ? escaped(on_one_line(data)) : text};
    };
    if (body == Body::until_closed) return complete(bytes.size(), bytes);
    if (body == Body::chunked) {
      const Chunks chunks = read_chunks(bytes);
      if (chunks.size == 0) return {chunks.is_malformed ? Decoded::Status::malformed : Decoded::Status::incomplete};
      if (chunks.has_last) body = Body::none;
      return complete(chunks.size, chunks.data);
    }
    if (bytes.size() < length) return {};
    body = Body::none;
    return complete(length, bytes.substr(0, length));
  }

  /// `status` is 0 for a request.
  [[nodiscard]] Body body_of(std::string_view head, std::size_t status) const {
    if (status == 101) return Body::until_closed;
    const bool answers_head = status != 0 && !is_head_request_.empty() && is_head_request_.front();
    if (answers_head || status / 100 == 1 || status == 204 || status == 304) return Body::none;
    if (header_value(head, "transfer-encoding").ends_with("chunked")) return Body::chunked;
    if (!header_value(head, "content-length").empty()) return Body::sized;
    return status == 0 ? Body::none : Body::until_closed;
  }

  Decoded next_message(Side side, Direction& direction, std::string_view bytes) {
    const std::size_t head_end = bytes.substr(0, http_head_size_max).find("\r\n\r\n");
    if (head_end == std::string_view::npos)
      return {bytes.size() > http_head_size_max ? Decoded::Status::malformed : Decoded::Status::incomplete};
    const std::string_view head = bytes.substr(0, head_end + 2 * crlf.size());
    const std::string_view line = head.substr(0, head.find(crlf));
    const bool is_request = side == Side::client;
    const std::size_t version = line.rfind(" HTTP/1.");
    const std::size_t status = line.starts_with("HTTP/1.") ? leading_number(after(line, 9), 10).value_or(0) : 0;
    if (is_request ? version == std::string_view::npos || status != 0 : status == 0)
      return {Decoded::Status::malformed};

    Body body = body_of(head, status);
    const std::size_t length =
        body == Body::sized ? leading_number(header_value(head, "content-length"), 10).value_or(0) : 0;
    Decoded decoded = read_body(body, after(bytes, head.size()), length);
    if (decoded.status != Decoded::Status::complete) return decoded;
    const bool is_interim = status / 100 == 1 && status != 101;
    std::string text = is_request ? escaped(line.substr(0, version)) : std::to_string(status);
    append_part(text, " ", decoded.text);
    decoded.text = is_interim ? std::string() : std::move(text);
    decoded.size += head.size();
    decoded.is_error = status >= 400;
    decoded.request = is_interim ? direction.count : ++direction.count;
    direction.body = body;
    if (status == 101) directions_.front().body = Body::until_closed;  // another protocol follows, in both directions
    if (is_request) is_head_request_.push_back(line.starts_with("HEAD "));
    if (!is_request && !is_interim && !is_head_request_.empty()) is_head_request_.pop_front();
    return decoded;
  }

  std::array<Direction, 2> directions_;
  std::deque<bool> is_head_request_;  // for each request that has no response yet
};

}  // namespace

std::unique_ptr<Decoder> http1_decoder() { return std::make_unique<Http1Decoder>(); }

}  // namespace orrery::traffic
