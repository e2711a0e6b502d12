// The TCP segments and UDP datagrams that unmodified binaries exchanged, read from the records of a run. The fields are
// those of tools/intercept/linux/net/segment.hpp, as traces store them.
#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "sim/trace/record.hpp"

namespace orrery::traffic {

using trace::TraceTime;

/// A point in a run.
struct Instant {
  TraceTime time = std::numeric_limits<TraceTime>::max();  ///< the default is "never"
  std::uint64_t event = 0;

  [[nodiscard]] bool happens() const { return time != std::numeric_limits<TraceTime>::max(); }
  auto operator<=>(const Instant&) const = default;  // NOLINT(modernize-use-nullptr)
};

/// Identifies a TCP connection.
struct ConnectionKey {
  std::size_t client = 0;
  std::size_t server = 0;
  std::uint64_t number = 0;
  auto operator<=>(const ConnectionKey&) const = default;  // NOLINT(modernize-use-nullptr)
};

struct Packet {
  enum class Kind : std::uint8_t { syn, syn_ack, data, reset, datagram, port_unreachable };

  std::uint64_t id = 0;  ///< trace::Sent::message
  Kind kind = Kind::data;
  std::size_t from = 0;
  std::size_t to = 0;
  Instant sent{};
  Instant arrived{};
  std::string lost{};  ///< why it was lost, as in trace::Lost; empty if it was not
  std::string bytes{};
  std::uint16_t source_port = 0;  ///< only a SYN and a datagram have ports
  std::uint16_t destination_port = 0;
  // For TCP only:
  bool is_from_client = false;
  std::uint64_t connection = 0;
  std::uint64_t sequence = 0;  ///< streams begin at 0, and a SYN takes no number
  std::uint64_t acknowledgment = 0;
  std::uint64_t window_end = 0;  ///< the sequence number at which the sender's receive window ends
  bool has_fin = false;
  bool is_probe = false;

  [[nodiscard]] bool is_tcp() const { return kind != Kind::datagram && kind != Kind::port_unreachable; }
  [[nodiscard]] ConnectionKey connection_key() const {
    return {is_from_client ? from : to, is_from_client ? to : from, connection};
  }
};

/// Whether the nodes of this run are unmodified binaries, which exchange packets.
[[nodiscard]] bool has_packets(const trace::TraceHeader& header);

/// The packet that a record sends, if any. Fields that are missing or have the wrong type are taken as 0.
[[nodiscard]] std::optional<Packet> packet_sent_in(const trace::TraceRecord& record);

/// All packets of a run with their outcomes, in the order in which they were sent.
[[nodiscard]] std::vector<Packet> packets_of(const trace::TraceFile& trace);

}  // namespace orrery::traffic
