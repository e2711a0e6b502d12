// Finds the replies in what a server sends on one TCP connection.
//
// The first data after a request is its reply, and so is a greeting. Only HTTP/1 is looked into: its reply can be an
// error, and has not arrived until its Content-Length has. A chunked body counts at once, because it may never end.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "tools/intercept/linux/net/segment.hpp"

namespace orrery::programs {

class ReplyReader {
 public:
  struct Reply {
    bool is_http = false;
    std::string error{};      ///< the status line, if the status is 5xx
    bool is_refusal = false;  ///< the status is 4xx
  };

  /// The client has sent these bytes for the first time.
  void add_request(std::string_view bytes);
  /// Takes the server's segments in any order, also twice. Returns the awaited reply if this one completes it.
  [[nodiscard]] std::optional<Reply> add(const Segment& segment);

  /// Whether the server's FIN has arrived, and all before it.
  [[nodiscard]] bool has_ended() const { return end_ == received_; }
  [[nodiscard]] bool awaits_http() const { return awaits_http_; }
  [[nodiscard]] bool is_inside_reply() const { return !reply_.empty(); }
  /// The method and path of the last HTTP request, without IDs; empty if there was none.
  [[nodiscard]] const std::string& endpoint() const { return endpoint_; }

 private:
  /// Takes bytes that begin at or before the end of those received.
  void append(std::uint64_t first, std::string_view bytes);
  [[nodiscard]] std::optional<Reply> read_reply();

  std::uint64_t received_ = 0;                  // without a gap
  std::map<std::uint64_t, std::string> early_;  // what has arrived beyond a gap, by sequence number
  std::optional<std::uint64_t> end_;
  bool is_awaited_ = true;
  bool awaits_http_ = false;
  std::string endpoint_;
  std::string reply_;  // the awaited one, so far
};

}  // namespace orrery::programs
