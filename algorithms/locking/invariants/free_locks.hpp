// The liveness property that some client gets a free lock. Unlike lock.progress, it is not satisfied when clients give
// up. A checker cannot know whether they will try again, so the property becomes false only after they have failed
// often, and for longer than an earlier holder or a recovering server can block the lock.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/invariants/find_where.hpp"

namespace orrery::locking {

class FreeLockChecker {
 public:
  /// `config` must outlive the checker and its copies.
  explicit FreeLockChecker(const JudgeConfig& config)
      : config_(&config), blocked_max_(sum_of(config.recovery_terms({}))) {}

  /// A client has failed to get a lock that no client uses.
  void on_failed(const LockStep& step, const std::string& lock) {
    if (!has_enough_servers(step)) return;
    Failures* failures = find_where(failures_, [&](const Failures& each) { return each.lock == lock; });
    if (failures == nullptr) failures = &failures_.emplace_back(Failures{lock, step.now});
    failures->is_stuck = ++failures->count >= failures_min && step.now - failures->since > blocked_max_;
  }
  /// The lock was not free until now.
  void on_occupied(const std::string& lock) {
    std::erase_if(failures_, [&](const Failures& each) { return each.lock == lock; });
  }
  void on_acquired(const std::string& lock) {
    on_occupied(lock);
    has_succeeded_ = true;
  }

  /// Until lock.progress has held, a lock that nobody gets is left to that property.
  void after_step(const LockStep& step, bool progress_holds) {
    if (step.kind == EventKind::fault) {  // the end of the faults is also such a step
      failures_.clear();
      has_succeeded_ = progress_held_ = false;
    }
    progress_held_ |= progress_holds;
    if (const bool is_stuck = progress_held_ && stuck() != nullptr; is_stuck || has_succeeded_)
      step.claims.hold(step.verdicts, Claim::free_lock_acquired, !is_stuck);
    else
      step.claims.excuse(step.verdicts, Claim::free_lock_acquired);
  }
  [[nodiscard]] std::string why_not() const {
    const Failures* failures = stuck();
    if (failures == nullptr) return {};
    return fmt::format("no client holds {}, but every attempt to acquire it has failed since {}", failures->lock,
                       print_duration(failures->since));
  }

 private:
  static constexpr std::uint64_t failures_min = 20;
  struct Failures {
    std::string lock;
    Duration since{};
    std::uint64_t count = 0;
    bool is_stuck = false;
  };
  /// A running server that the client cannot reach may be the primary.
  [[nodiscard]] bool has_enough_servers(const LockStep& step) const {
    const auto is_down = [&](NodeId server) { return !step.world.up(server); };
    const auto is_partitioned = [&](NodeId server) { return !is_down(server) && step.world.parted(step.node, server); };
    return std::ranges::count_if(config_->servers, is_down) <= config_->servers_down_max &&
           std::ranges::none_of(config_->servers, is_partitioned) &&
           std::ranges::none_of(config_->indispensable, is_down);
  }

  [[nodiscard]] const Failures* stuck() const {
    return find_where(failures_, [](const Failures& each) { return each.is_stuck; });
  }

  const JudgeConfig* config_;
  Duration blocked_max_;
  std::vector<Failures> failures_;
  bool has_succeeded_ = false;  ///< since the last fault
  bool progress_held_ = false;  ///< likewise
};

}  // namespace orrery::locking
