// HTTP/2 without TLS (RFC 9113), and gRPC on top of it. A gRPC call is shown as its method and the strings in its
// Protobuf message, whose schema is unknown. Flow control, settings and pings are not shown.
#include <array>
#include <optional>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "tools/render/traffic/decoder.hpp"
#include "tools/render/traffic/hpack.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::traffic {
namespace {

constexpr std::string_view http2_preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
constexpr std::size_t frame_header_size = 9;
constexpr std::size_t grpc_prefix_size = 5;

enum class FrameType : std::uint8_t {
  data = 0,
  headers = 1,
  reset = 3,
  push_promise = 5,
  go_away = 7,
  continuation = 9
};
constexpr std::uint32_t flag_end_headers = 0x4;
constexpr std::uint32_t flag_padded = 0x8;
constexpr std::uint32_t flag_priority = 0x20;

std::string grpc_status_name(const std::string& status) {
  constexpr std::array<std::string_view, 17> names{
      "OK",        "CANCELLED",      "UNKNOWN",           "INVALID_ARGUMENT",   "DEADLINE_EXCEEDED",
      "NOT_FOUND", "ALREADY_EXISTS", "PERMISSION_DENIED", "RESOURCE_EXHAUSTED", "FAILED_PRECONDITION",
      "ABORTED",   "OUT_OF_RANGE",   "UNIMPLEMENTED",     "INTERNAL",           "UNAVAILABLE",
      "DATA_LOSS", "UNAUTHENTICATED"};
  for (std::size_t code = 0; code < names.size(); ++code)
    if (status == std::to_string(code)) return std::string(names.at(code));
  return "status " + escaped(status);
}

std::string_view without_padding(std::string_view payload, std::uint32_t flags) {
  if ((flags & flag_padded) == 0) return payload;
  const std::size_t padding = big_endian(payload, 0, 1);
  payload = after(payload, 1);
  return payload.substr(0, payload.size() < padding ? 0 : payload.size() - padding);
}

class Http2Decoder final : public Decoder {
 public:
  Decoded next(Side side, std::string_view bytes) override {
    if (side == Side::client && !has_preface_) {
      if (bytes.size() < http2_preface.size()) return {};
      has_preface_ = bytes.starts_with(http2_preface);
      return {has_preface_ ? Decoded::Status::complete : Decoded::Status::malformed, http2_preface.size()};
    }
    const std::size_t size = frame_header_size + big_endian(bytes, 0, 3);
    if (bytes.size() < size) return {};
    Decoded decoded{Decoded::Status::complete, size};
    decoded.request = big_endian(bytes, 5, 4) & 0x7FFF'FFFFU;
    read_frame(side, static_cast<FrameType>(big_endian(bytes, 3, 1)), big_endian(bytes, 4, 1),
               bytes.substr(frame_header_size, size - frame_header_size), decoded);
    return decoded;
  }

 private:
  struct Direction {
    HeaderInflater inflate = header_inflater();
    std::string block;  // the header fragments so far
  };

  void read_frame(Side side, FrameType type, std::uint32_t flags, std::string_view payload, Decoded& decoded) {
    Direction& direction = directions_.at(static_cast<std::size_t>(side));
    switch (type) {
      case FrameType::data:
        decoded.text = data_text(without_padding(payload, flags), decoded.request);
        return;
      case FrameType::reset:
      case FrameType::go_away:
        decoded.is_error = big_endian(payload, type == FrameType::reset ? 0 : 4, 4) != 0;
        if (decoded.is_error) decoded.text = type == FrameType::reset ? "RST_STREAM" : "GOAWAY";
        return;
      case FrameType::headers:
        direction.block = after(without_padding(payload, flags), (flags & flag_priority) != 0 ? 5 : 0);
        break;
      case FrameType::push_promise:
        direction.block = after(without_padding(payload, flags), 4);
        break;
      case FrameType::continuation:
        direction.block += payload;
        break;
      default:
        return;
    }
    if ((flags & flag_end_headers) == 0) return;
    if (std::optional<Headers> headers = direction.inflate(std::exchange(direction.block, {})))
      read_headers(*std::move(headers), decoded);
    else
      decoded.text = "HTTP/2 headers";
  }

  [[nodiscard]] std::string data_text(std::string_view data, std::uint64_t stream) const {
    if (data.empty() || !grpc_streams_.contains(stream)) return text_or_size(data);
    const std::string strings = strings_in(after(data, grpc_prefix_size));
    return strings.empty() ? fmt::format("{} bytes", data.size()) : strings;
  }

  void read_headers(Headers headers, Decoded& decoded) {
    const bool is_grpc = headers["content-type"].starts_with("application/grpc");
    if (is_grpc) grpc_streams_.insert(decoded.request);
    if (headers.contains(":path")) {
      decoded.text = escaped((is_grpc ? "gRPC" : headers[":method"]) + " " + headers[":path"]);
    } else if (headers.contains("grpc-status")) {
      decoded.text = grpc_status_name(headers["grpc-status"]);
      append_part(decoded.text, ": ", escaped(headers["grpc-message"]));
      decoded.is_error = headers["grpc-status"] != "0";
    } else if (!is_grpc) {
      decoded.text = escaped(headers[":status"]);
      decoded.is_error = decoded.text.starts_with('4') || decoded.text.starts_with('5');
    }
  }

  bool has_preface_ = false;
  std::array<Direction, 2> directions_;
  std::set<std::uint64_t> grpc_streams_;
};

}  // namespace

std::unique_ptr<Decoder> http2_decoder() { return std::make_unique<Http2Decoder>(); }

}  // namespace orrery::traffic
