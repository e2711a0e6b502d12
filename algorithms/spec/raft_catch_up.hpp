// Decides whether the connected followers have caught up and stay caught up, for the built-in Raft and for state
// records. Under load every follower lags a little, so followers are compared with a target: an index that was
// committed some time ago. The target moves on whenever all of them have it, to the end of the run.
#pragma once

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <utility>

#include "algorithms/process/claim.hpp"

namespace orrery::spec {

class CatchUpTarget {
 public:
  /// What the connected followers have.
  struct Followers {
    bool have_target = true;
    std::uint64_t entries_missing = 0;  ///< the committed entries that the slowest one lacks
    std::uint64_t snapshot_bytes = 0;   ///< how much of their snapshots has arrived at those that lack the target
  };

  /// A follower that gets each committed entry within `lag_max` is caught up.
  explicit CatchUpTarget(Duration lag_max = {}) : lag_max_(lag_max) {}

  [[nodiscard]] std::uint64_t index() const { return target_; }
  /// False while only a change of leader, members or faults can alter the verdict.
  [[nodiscard]] bool needs_check(Duration now) const { return is_behind_ || now >= moves_at_; }

  /// Moves the target on, if the followers had it at the last check and it is old enough.
  void advance(Duration now, std::uint64_t committed) {
    if (is_behind_ || now < moves_at_) return;
    target_ = std::exchange(next_target_, committed);
    moves_at_ = now + lag_max_;
  }
  /// Sets the target to all that is committed now.
  void raise(Duration now, std::uint64_t committed) {
    target_ = next_target_ = committed;
    moves_at_ = now + lag_max_;
  }
  /// A follower that has waited long for a snapshot must also get what was committed meanwhile. Otherwise one that
  /// needs snapshot after snapshot would count as caught up after each.
  void on_snapshot_installed(Duration now, std::uint64_t committed) {
    if (!is_behind_ || now < moves_at_) return;
    raise(now, committed);
    if (best_) best_->snapshot_bytes = std::numeric_limits<std::uint64_t>::max();  // further snapshots are no progress
  }
  /// Other followers may be behind now, so earlier progress is no measure.
  void on_faults_changed() { best_.reset(); }

  /// Reports to the liveness property. Its time limit restarts while the followers are caught up, and whenever they are
  /// closer to the leader than at any time since they fell behind. So it does not limit the size of a backlog.
  template <class Property>
  void report(const Followers& followers, Property property, Verdicts& verdicts) {
    is_behind_ = !followers.have_target;
    verdicts.hold(property, !is_behind_);
    if (!is_behind_) best_.reset();
    if (!is_behind_ || has_gained(followers)) verdicts.excuse(property);  // being true once must not end the checks
  }

 private:
  bool has_gained(const Followers& now) {
    const Followers before = best_.value_or(now);
    best_ = {false, std::min(before.entries_missing, now.entries_missing),
             std::max(before.snapshot_bytes, now.snapshot_bytes)};
    return now.entries_missing < before.entries_missing || now.snapshot_bytes > before.snapshot_bytes;
  }

  Duration lag_max_;
  Duration moves_at_{};
  std::uint64_t target_ = 0;
  std::uint64_t next_target_ = 0;
  bool is_behind_ = false;
  std::optional<Followers> best_;  // since the followers fell behind
};

}  // namespace orrery::spec
