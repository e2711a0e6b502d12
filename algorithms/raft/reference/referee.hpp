// Raft's conformance checker. It runs the reference model (reference.hpp) alongside each server and client, on the same
// messages, timers and completed syncs, and compares every effect with the model. The model reads none of a server's
// state, observable state or facts, only its options. The observable state is compared with the model's afterwards.
//
// When it cannot know what a server knows, it turns itself off for the rest of the run and leaves checking to the
// invariants. That happens with a process that only mirrors a Server (a hosted library, a lock service), an initial log
// from the scenario, and a disk that loses synced writes or is wiped under its server. It also stops after the first
// mismatch, because the model no longer applies.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/reference/referee_journal.hpp"
#include "algorithms/raft/reference/reference.hpp"
#include "algorithms/raft/reference/reference_clients.hpp"

namespace orrery::raft {

class Server;

class Referee {
 public:
  /// A checker that is turned off.
  Referee() = default;
  /// `rare_paths`: the enabled buggify points, as in SystemSetup. The rules are numbered after Raft's other properties.
  explicit Referee(std::uint64_t rare_paths) : follows_(true), rare_paths_(rare_paths) {}

  [[nodiscard]] bool follows() const { return follows_; }
  /// `server`: the step's process, if it is a server. REQUIRES: follows().
  void judge(const Step& step, const Server* server, Verdicts& verdicts);

 private:
  /// The model's state of one server, and what the runtime knows about that server.
  struct Followed {
    reference::Server server;
    SeenJournal journal;
    Ballot written;               ///< its last record of that kind,
    Lsn written_at{};             ///< and where
    bool election_timer = false;  ///< whether the timer is set
    bool heartbeat_timer = false;
    Duration due{};                ///< the last timer's deadline, in true time
    bool hasty = false;            ///< a timer fired before that, so its clock is unreliable
    Duration heard_at{};           ///< when it last heard from a leader
    bool owes_lease = false;       ///< that leader may hold a lease based on its reply, before or after a restart
    Duration forgot_at{-1};        ///< the last leader contact that it forgot too soon,
    std::uint32_t forgot = 0;      ///< and how many in a row
    std::uint64_t first_read = 0;  ///< the ids of its ReadIndex requests: in this or an earlier boot,
    std::uint64_t last_read = 0;   ///< and in this one
    bool halted = false;           ///< at its start
    bool in_doubt = false;         ///< a sync completed without making more durable: the disk may lie
  };
  class Review;

  void judge_client(const Step& step, Verdicts& verdicts);
  [[nodiscard]] bool armed(std::size_t path) const { return (rare_paths_ >> path & 1U) != 0; }

  bool follows_ = false;
  std::uint64_t rare_paths_ = 0;
  std::size_t server_count_ = 0;                 // layout: allow size_t-member, a count, never encoded
  std::vector<Cow<Followed>> servers_;           // by node
  Cow<std::vector<reference::Client>> clients_;  // by node
  Cow<reference::History> history_;
};

}  // namespace orrery::raft
