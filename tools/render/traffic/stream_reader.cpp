// A direction that a decoder has rejected once is not decoded again, because the start of its next message is unknown.
#include "tools/render/traffic/stream_reader.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/traffic/payload_text.hpp"

namespace orrery::traffic {
namespace {

std::unique_ptr<Decoder> decoder_for(Side side, std::string_view bytes) {
  constexpr std::array<std::string_view, 9> methods{"GET /",  "POST /",   "PUT /",    "DELETE /", "PATCH /",
                                                    "HEAD /", "OPTIONS ", "GET http", "POST http"};
  // An HTTP/2 server may send its SETTINGS frame before the client has sent anything.
  const bool is_settings = bytes.size() >= 9 && big_endian(bytes, 0, 2) == 0 && big_endian(bytes, 3, 2) == 0x400;
  if (side == Side::server) return is_settings ? http2_decoder() : nullptr;
  if (bytes.starts_with("PRI * HTTP/2")) return http2_decoder();
  if (std::ranges::any_of(methods, [&](std::string_view method) { return bytes.starts_with(method); }) ||
      bytes.substr(0, bytes.find('\r')).ends_with(" HTTP/1.1"))
    return http1_decoder();
  if ((bytes.size() > 1 && bytes[0] == '*' && bytes[1] >= '1' && bytes[1] <= '9') || bytes.starts_with("PING\r\n"))
    return redis_decoder();
  const std::uint32_t major = big_endian(bytes, 4, 2);  // 1234 stands for a request for encryption
  const bool is_postgres =
      bytes.size() >= 8 && big_endian(bytes, 0, 4) == bytes.size() && (major == 3 || major == 1234);
  return is_postgres ? postgres_decoder() : nullptr;
}

/// Joins the texts, and writes consecutive equal ones once: `OK; QUEUED ×4; [1, 2]`.
std::string joined_with_counts(const std::vector<std::string>& texts) {
  std::string all;
  for (auto first = texts.begin(); first != texts.end();) {
    const auto last = std::find_if(first, texts.end(), [&](const std::string& text) { return text != *first; });
    append_part(all, "; ", last - first == 1 ? *first : fmt::format("{} \xC3\x97{}", *first, last - first));
    first = last;
  }
  return all;
}

}  // namespace

Decoded StreamReader::next(Side side, std::string_view bytes, bool is_last) {
  Direction& direction = directions_.at(static_cast<std::size_t>(side));
  if (decoder_ != nullptr && !direction.is_undecodable) {
    Decoded decoded = decoder_->next(side, bytes);
    if (decoded.status == Decoded::Status::complete) direction.request = decoded.request;
    if (decoded.status == Decoded::Status::complete || (decoded.status == Decoded::Status::incomplete && !is_last))
      return decoded;
    direction.is_undecodable = true;
  }
  return {Decoded::Status::complete, bytes.size(), text_or_size(bytes), directions_.front().request};
}

Decoded StreamReader::read(Side side, std::string_view bytes, bool is_last) {
  std::string& pending = directions_.at(static_cast<std::size_t>(side)).pending;
  pending += bytes;
  if (!pending.empty() && !std::exchange(has_begun_, true)) decoder_ = decoder_for(side, pending);
  Decoded all{Decoded::Status::complete};
  std::vector<std::string> texts;
  std::string handshake;
  while (all.size < pending.size()) {
    Decoded decoded = next(side, after(pending, all.size), is_last);
    if (decoded.status != Decoded::Status::complete) break;
    all.size += decoded.size;
    if (decoded.text.empty()) continue;
    if (texts.empty()) all.request = decoded.request;
    all.is_unsolicited = decoded.is_unsolicited;
    all.is_error = all.is_error || decoded.is_error;
    if (decoded.is_handshake)
      append_part(handshake, "; ", decoded.text);
    else
      texts.push_back(std::move(decoded.text));
  }
  pending.erase(0, all.size);
  all.is_handshake = texts.empty() && !handshake.empty();
  all.text = all.is_handshake ? handshake : joined_with_counts(texts);
  return all;
}

}  // namespace orrery::traffic
