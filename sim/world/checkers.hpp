// The property checkers of a run. After every event, each checker that is concerned evaluates its invariants, and
// notes whether its liveness properties hold. A liveness property is violated only when its deadline expires, and
// deadlines run only in quiet time (quiet_time.hpp). A fork shares each checker until an event concerns it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/shared.hpp"
#include "sim/world/node.hpp"
#include "sim/world/part_context.hpp"
#include "sim/world/quiet_time.hpp"
#include "sim/world/world_setup.hpp"

namespace orrery::sim {

/// What is known of one property.
struct ClaimReport {
  ClaimInfo info;
  std::uint64_t checks = 0;
  bool ignored = false;
  bool holds = false;      ///< eventually: came true in time; sometimes: reached
  bool broken = false;     ///< always, step: was false, even if another property's violation was reported instead
  bool excused = false;    ///< eventually: it is not required in the current state
  bool came_true = false;  ///< eventually: as `holds`, but not if it was last true before it was excused
};

class Checkers {
 public:
  /// `setup` must outlive this and its copies.
  explicit Checkers(const WorldSetup& setup);

  // --- Invariants
  /// Shows the step to the checkers. Of the invariants that it violates, reports the one that takes precedence.
  /// Throws HandlerFailure if a checker fails an ENSURE.
  void check(const PartContext& context, const orrery::Step& step);
  /// At the end of a run: see Judge::has_deferred_checks().
  void run_deferred_checks(const PartContext& context);

  // --- Liveness
  [[nodiscard]] const QuietTime& quiet() const { return quiet_; }
  /// Begins a new quiet time, in which each liveness property must become true again. See QuietTime for the arguments.
  void set_quiet(Duration since, bool beside, Duration late_until);
  /// False if check_deadlines() has nothing to do before the next set_quiet().
  [[nodiscard]] bool has_open_deadlines() const { return has_open_deadlines_; }
  /// Reports the liveness properties that have not become true in time.
  void check_deadlines(const PartContext& context, const WorldView& world);
  /// Whether a required liveness property has not become true in this quiet time.
  [[nodiscard]] bool awaits_liveness() const;
  /// The longest time limit of the required liveness properties that have never been true, if there are any.
  [[nodiscard]] std::optional<Duration> unmet_deadline() const;

  // --- Results
  /// In the order of the checkers and of their properties.
  [[nodiscard]] std::vector<ClaimReport> reports() const;
  /// Has each checker note what it remembers, for the model checker. False if one of them cannot.
  bool recall(Remembered& memory) const;
  /// From now on, keeps the commits that checkers report (Verdicts::commit).
  void collect_commits();
  /// Calls `read(commits)` for each checker that has new ones. If that returns false, its later commits are not kept.
  template <class Read>
  void take_commits(Read&& read);

 private:
  struct Checker {
    Cloned<Judge> judge;
    Verdicts verdicts{{}};

    /// REQUIRES: verdicts.broken().
    [[nodiscard]] const ClaimInfo& violated() const { return judge->claims()[verdicts.broken()->claim]; }
  };
  struct Liveness {
    std::uint32_t checker;
    std::uint32_t property;  // its position in that checker's claims()
    Duration within;
    ComingTrue progress{};
  };

  [[nodiscard]] const Verdicts::Mark& mark_of(const Liveness& liveness) const {
    return checkers_[liveness.checker]->verdicts.marks()[liveness.property];
  }
  static void report_violation(const PartContext& context, const Checker& checker);
  void on_deadline_expired(const PartContext& context, const WorldView& world, Liveness& liveness);

  const WorldSetup* setup_;
  std::vector<Cow<Checker>> checkers_;
  std::vector<Liveness> liveness_;  // those that the scenario does not ignore
  QuietTime quiet_;
  bool has_open_deadlines_ = false;
};

template <class Read>
void Checkers::take_commits(Read&& read) {
  for (Cow<Checker>& checker : checkers_) {
    if (!checker->verdicts.has_commits()) continue;
    std::optional<std::vector<Verdicts::Commit>>& commits = checker.write().verdicts.commits();
    if (read(std::span<const Verdicts::Commit>(*commits)))
      commits->clear();
    else
      commits.reset();
  }
}

}  // namespace orrery::sim
