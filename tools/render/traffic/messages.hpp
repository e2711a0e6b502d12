// The traffic of a run as applications see it: requests and replies instead of packets. ACKs, handshakes and
// retransmissions disappear, but their effects stay: a message knows when it was sent, whether the network lost it, and
// when, if ever, the receiver got all of it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/render/traffic/packets.hpp"

namespace orrery::traffic {

struct Message {
  enum class Kind : std::uint8_t {
    request,
    reply,
    connect,  ///< a connection attempt or protocol handshake that was lost or refused
    reset,    ///< a refused or reset connection, or an unreachable port
    hang_up   ///< a side closed the connection while a request had no reply
  };

  Kind kind = Kind::request;
  std::size_t from = 0;
  std::size_t to = 0;
  std::string text{};  ///< one line of printable UTF-8
  Instant sent{};
  Instant arrived{};
  std::string lost{};  ///< why its first transmission was lost; empty if it was not
  bool is_error = false;
  bool is_unread = false;  ///< the receiver had closed or lost the connection when it arrived
  /// The index of the request or connection attempt that it belongs to. For those, and for a message that a server
  /// sends on its own, their own index.
  std::size_t request = 0;
  std::uint64_t packet = 0;                       ///< the ID of the packet that first carried its last byte
  std::optional<std::uint64_t> retransmission{};  ///< the ID of the packet that delivered it, if that is another one
};

/// In the order in which they were sent. O(packets * log(packets) + bytes).
[[nodiscard]] std::vector<Message> messages_of(const std::vector<Packet>& packets);

}  // namespace orrery::traffic
