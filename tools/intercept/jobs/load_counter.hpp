// Counts the operations of the nodes that a scenario declares as its load, as evidence for a pass. These are the
// entries of a printed history. Without one, they are requests, which succeed by any reply but an HTTP status of 400 or
// more. Servers that have no clients at all drive themselves, and the progress in their state records counts.
#pragma once

#include <cstdint>
#include <map>
#include <utility>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/doubt.hpp"
#include "tools/intercept/checks/reply_reader.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

class LoadCounter {
 public:
  /// The traffic of one client. Connecting begins a request, because a fault may keep it from getting any further.
  struct Requests {
    std::uint64_t begun = 0;
    std::uint64_t answered = 0;  ///< completely, before the client gave up, and without a server error
    std::uint64_t server_errors = 0;
    bool has_received = false;  ///< any packet
    bool was_reset = false;

    [[nodiscard]] bool are_all_answered() const { return begun > 0 && answered == begun && !was_reset; }
  };

  /// `config` must outlive it.
  explicit LoadCounter(const Config& config) : config_(config) {}

  /// Call for every event of a node that runs a program.
  void follow(const Step& step);
  [[nodiscard]] LoadCounts counts() const;

  /// For a probe, suite or final check: its requests since its last round began.
  void begin_round(NodeId node) { clients_.erase(node); }
  [[nodiscard]] Requests round_of(NodeId node) { return clients_[node].requests; }

 private:
  struct Exchange {
    std::uint64_t sent = 0;  // bytes, without retransmissions
    bool awaits_reply = false;
    bool is_closed = false;  // by the client
    ReplyReader replies{};
  };
  struct Client {
    std::map<std::pair<NodeId, std::uint32_t>, Exchange> connections;  // by server and number
    Requests requests;

    /// Returns whether the packet is, or continues, an attempt.
    bool send(NodeId to, const Message& packet);
    /// Returns whether the packet completes a success.
    bool receive(NodeId from, const Message& packet);
  };

  /// Whether the fact is a state record of a new ring, a held lock or a new committed entry.
  [[nodiscard]] bool shows_progress(const Message& fact);

  const Config& config_;
  std::map<NodeId, Client> clients_;
  LoadCounts printed_;
  LoadCounts sent_;
  std::uint64_t reported_ = 0;  // state records that show progress
  std::uint64_t commit_index_ = 0;
};

}  // namespace orrery::programs
