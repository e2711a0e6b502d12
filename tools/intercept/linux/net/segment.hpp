// The packets that travel between nodes: TCP segments and UDP datagrams. Scenarios and traces refer to their field
// names.
#pragma once

#include <cstdint>
#include <string>

#include "algorithms/process/message.hpp"

namespace orrery::programs {

struct Segment {
  enum class Kind : std::uint8_t {
    open,    ///< SYN
    opened,  ///< SYN-ACK
    data,    ///< without bytes, a FIN or a bare ACK
    reset    ///< RST
  };
  Kind kind{};
  std::uint32_t number = 0;    ///< of the connection, chosen by the side that opened it
  bool by_opener = false;      ///< whether that side is the sender
  std::uint16_t port = 0;      ///< of a SYN: the destination
  std::uint16_t own_port = 0;  ///< of a SYN: the source
  std::uint64_t first = 0;     ///< the sequence number; streams begin at 0
  std::string bytes{};
  bool ends = false;         ///< FIN, which takes one sequence number
  std::uint64_t heard = 0;   ///< the acknowledgment number
  std::uint64_t window = 0;  ///< the sender accepts bytes with sequence numbers below this
  bool probe = false;        ///< asks for an ACK: a keepalive or a zero-window probe
  std::uint64_t urgent = 0;  ///< the sequence number that follows the urgent byte; 0: none
  ORRERY_DESCRIBE(Segment, kind, number, by_opener, port, own_port, first, bytes, ends, heard, window, probe, urgent);
};

struct Datagram {
  std::uint16_t port = 0;
  std::uint16_t own_port = 0;  ///< the source
  std::string bytes{};
  bool unreachable = false;  ///< it stands for ICMP's "port unreachable" about `own_port`
  ORRERY_DESCRIBE(Datagram, port, own_port, bytes, unreachable);
};

/// For diagrams: `SYN 2379`, `312 bytes`, `53 bytes to 8301`.
[[nodiscard]] std::string label_of(const Message& segment);
[[nodiscard]] std::string label_of_datagram(const Message& datagram);

/// What a host without a matching socket replies: a RST, "port unreachable", or nothing (an empty message).
[[nodiscard]] Message rejection_of(const Message& packet);

}  // namespace orrery::programs
