// HTTP/1.x (RFC 9112). A message is described by its method and target, or its status, and its body. Headers are only
// used to find the end of the body. A body without a length is shown as it is sent, because it may never end.
#include <array>
#include <deque>
#include <optional>

#include "tools/base/input/http_syntax.hpp"
#include "tools/render/traffic/decoder.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::traffic {
namespace {

namespace http = tools::http;

constexpr std::size_t http_head_size_max = 65'536;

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
  using Body = http::Body;
  struct Direction {
    Body body = Body::none;   // what follows in the stream; none: a new message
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
      const http::Chunks chunks = http::read_chunks(bytes);
      if (chunks.size == 0) return {chunks.is_malformed ? Decoded::Status::malformed : Decoded::Status::incomplete};
      if (chunks.has_last) body = Body::none;
      return complete(chunks.size, chunks.data);
    }
    if (bytes.size() < length) return {};
    body = Body::none;
    return complete(length, bytes.substr(0, length));
  }

  Decoded next_message(Side side, Direction& direction, std::string_view bytes) {
    const std::string_view head = http::head(bytes.substr(0, http_head_size_max));
    if (head.empty())
      return {bytes.size() > http_head_size_max ? Decoded::Status::malformed : Decoded::Status::incomplete};
    const std::optional<http::RequestLine> request = side == Side::client ? http::request_line(head) : std::nullopt;
    const int status = side == Side::client ? 0 : http::status(head);
    if (!request && status == 0) return {Decoded::Status::malformed};

    Body body = http::body_after(head, !request && !is_head_request_.empty() && is_head_request_.front());
    const std::size_t length = body == Body::sized ? http::content_length(head) : 0;
    Decoded decoded = read_body(body, after(bytes, head.size()), length);
    if (decoded.status != Decoded::Status::complete) return decoded;
    const bool is_interim = http::is_interim(status);
    std::string text = request ? escaped(request->method) + " " + escaped(request->target) : std::to_string(status);
    append_part(text, " ", decoded.text);
    decoded.text = is_interim ? std::string() : std::move(text);
    decoded.size += head.size();
    decoded.is_error = status >= 400;
    decoded.request = is_interim ? direction.count : ++direction.count;
    direction.body = body;
    if (status == 101) directions_.front().body = Body::until_closed;  // another protocol follows, in both directions
    if (request) is_head_request_.push_back(request->method == "HEAD");
    if (!request && !is_interim && !is_head_request_.empty()) is_head_request_.pop_front();
    return decoded;
  }

  std::array<Direction, 2> directions_;
  std::deque<bool> is_head_request_;  // for each request that has no response yet
};

}  // namespace

std::unique_ptr<Decoder> http1_decoder() { return std::make_unique<Http1Decoder>(); }

}  // namespace orrery::traffic
