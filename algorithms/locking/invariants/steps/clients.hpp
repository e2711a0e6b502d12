// Invariants about one client of any lock system: what it relies on and reports has been confirmed by replies to its
// own requests, and it uses only the locks that it holds.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/kv/wire.hpp"
#include "algorithms/locking/invariants/steps/step_claims.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/messages.hpp"

namespace orrery::locking {

class ClientChecker {
 public:
  void on_step(const NodeStep& step, const StepSettings& settings);

 private:
  /// A request to lease servers or to the storage, and who has confirmed it.
  struct Confirmations {
    std::uint64_t round = 0;
    Monotonic sent{};
    std::vector<NodeId> by{};
  };
  struct HeldLock {
    Owner owner;
    Token token{};
    Monotonic until{};  ///< of a lease
    Confirmations renewal{};
  };
  /// The last request that opens or renews a session.
  struct Keepalive {
    kv::SessionId asker{};
    kv::Serial serial{};
    Monotonic sent{};
  };
  enum class Identifier : std::uint8_t { round, owner, session };
  using FirstIdentifiers = std::array<std::optional<std::uint64_t>, enum_names<Identifier>.size()>;

  void on_start(const NodeStep& step);
  void on_reply(const NodeStep& step, const StepSettings& settings);
  void on_send(const NodeStep& step, const StepSettings& settings, const Message& sent);
  void on_take(const NodeStep& step, const StepSettings& settings, const SetNx& take);
  void on_extend(const NodeStep& step, const Extend& extend);
  void on_write(const NodeStep& step, const StepSettings& settings, const Write& write);
  void on_session_request(const NodeStep& step, const kv::Request& request);
  void on_began(const NodeStep& step, const StepSettings& settings, const HoldBegan& began);
  void on_finish(const NodeStep& step, const StepSettings& settings, Outcome outcome);
  void check_first(const NodeStep& step, Identifier kind, std::uint64_t value);
  void end_hold(const std::string& lock);

  Message command_;                ///< of the current operation
  Confirmations request_;          ///< likewise
  std::uint64_t first_round_ = 0;  ///< of a release, whose replies count across its retries
  Owner attempt_;
  bool has_attempt_ended_ = false;

  std::map<std::string, HeldLock> held_;                    ///< by lock
  std::set<std::pair<Monotonic, std::string>> lease_ends_;  ///< of `held_`
  std::map<std::uint64_t, std::string> renewed_;            ///< the lock of each HeldLock::renewal, by round
  std::optional<Keepalive> keepalive_;                      ///< none: it uses leases
  Monotonic session_until_{};

  Wall booted_{};
  FirstIdentifiers first_{};    ///< of this boot
  FirstIdentifiers earlier_{};  ///< of the last boot that used each
};

}  // namespace orrery::locking
