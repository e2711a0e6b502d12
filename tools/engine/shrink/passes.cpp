// The order of the passes. A long run is cut first, which makes all later attempts cheaper. Steps give the best
// results, so they are tried next, and again whenever the scenario has become simpler. For unmodified binaries every
// thread switch and TCP segment would be a step, so they keep their clock.
#include "tools/engine/shrink/passes.hpp"

#include <array>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"
#include "tools/engine/shrink/fault_model.hpp"

namespace orrery::tools {
namespace {

struct ShrinkPass {
  const char* work;  ///< for progress reports
  void (*run)(Reduction&);
  bool (*is_needed)(const Reduction&);
  std::uint64_t percent;  ///< of the budget that is left when it starts
};

bool in_any_case(const Reduction&) { return true; }

bool once_begun(const Reduction& reduction) { return reduction.has_begun(); }

bool unless_good(const Reduction& reduction) { return !reduction.has_good_result(); }

bool until_good(const Reduction& reduction) { return reduction.has_begun() && unless_good(reduction); }

bool until_ideal(const Reduction& reduction) {
  const std::optional<Candidate>& best = reduction.best();
  return reduction.has_begun() && !(best && best->is_ideal());
}

bool while_costly(const Reduction& reduction) { return reduction.runs_are_costly() && unless_good(reduction); }

/// A costly run is not worth its steps once there is a smaller one.
bool unless_replaced(const Reduction& reduction) {
  return unless_good(reduction) &&
         !(reduction.has_begun() && reduction.budget().is_costly(reduction.recorded().fell.size.events));
}

/// Steps that wait for a time may be harder to read than a timed scenario with one fault.
bool unless_steps_suffice(const Reduction& reduction) {
  const std::optional<Candidate>& best = reduction.best();
  if (!best || has_timed_steps(best->file)) return true;
  if (best->is_good()) return !best->is_short();
  return !(best->minimal && best->actions() <= 2 * few_steps && !reduction.task().request.other_seeds);
}

void simplify_within_input(Reduction& reduction) {
  if (reduction.return_within_input() || !reduction.current().minimal) pass::simplify(reduction);
}

constexpr ShrinkPass original_steps{"minimizing the run's steps", pass::original_as_steps, unless_replaced, 25};
constexpr ShrinkPass current_steps{"minimizing the smaller run's steps", pass::current_as_steps, once_begun, 15};
constexpr ShrinkPass other_steps{"searching for other steps", pass::search_steps, unless_good, 15};
constexpr ShrinkPass random_walk{"trying random changes", pass::change_at_random, until_ideal, 60};

constexpr std::array passes_for_simulated = std::to_array<ShrinkPass>({
    {"moving the last faults to the start", pass::keep_last_faults, has_time_to_cut, 30},
    {"removing faults and load", pass::remove_in_bulk, while_costly, 50},
    original_steps,
    {"removing faults, load and options", pass::simplify, unless_steps_suffice, 50},
    {"shortening the run", pass::shorten_run, until_ideal, 25},
    {"listing the operations", pass::list_operations, until_good, 50},
    {"searching for a run with default choices", pass::guess_default_run, until_good, 40},
    {"removing faults, load and options", simplify_within_input, until_good, 50},
});

constexpr std::array passes_for_binaries = std::to_array<ShrinkPass>({
    {"bisecting the faults", pass::bisect_faults, in_any_case, 70},
    {"removing faults", pass::remove_faults, in_any_case, 70},
    {"shortening the load", pass::shorten_load, once_begun, 70},
    {"lowering the declared variables", pass::lower_variables, once_begun, 60},
    {"removing nodes", pass::remove_nodes, once_begun, 100},
    {"turning randomness off", pass::use_default_choices, once_begun, 30},
    {"lowering the load", pass::lower_load, once_begun, 70},
    {"listing the operations", pass::list_operations, once_begun, 80},
    {"removing options", pass::tidy, in_any_case, 100},
});

/// Returns whether the pass was needed.
bool run_pass(const ShrinkPass& each, Reduction& reduction) {
  if (!each.is_needed(reduction)) return false;
  const Candidate& current = reduction.current();
  reduction.budget().report(
      fmt::format("{} ({}, {})", each.work, counted(current.actions(), "action"), counted(current.events(), "event")));
  reduction.stop_when(reduction.budget().part(each.percent));
  each.run(reduction);
  return true;
}

/// Offers what the pass finds, both as it is and as a list of steps.
void run_and_offer(const ShrinkPass& each, Reduction& reduction) {
  if (!run_pass(each, reduction)) return;
  run_pass(current_steps, reduction);
  if (reduction.has_begun()) reduction.offer_current();
  run_pass(other_steps, reduction);
}

}  // namespace

std::optional<Candidate> sooner_failure(Reduction& reduction) {
  run_pass({"cutting the quiet time", pass::cut_quiet_time, has_time_to_cut, 50}, reduction);
  return reduction.has_begun() ? std::optional(reduction.current()) : std::nullopt;
}

void run_passes(Reduction& reduction) {
  if (has_own_fault_model(reduction.recorded().plan)) {
    run_pass({"minimizing the run's events", pass::shrink_acts, in_any_case, 70}, reduction);
    if (reduction.best()) return;
  }
  if (reduction.recorded().backend().can_fork)
    for (const ShrinkPass& each : passes_for_simulated) run_and_offer(each, reduction);
  else
    for (const ShrinkPass& each : passes_for_binaries) run_pass(each, reduction);
}

void run_last_passes(Reduction& reduction) {
  constexpr int walks = 2;
  if (is_list_of_steps(reduction.file())) run_and_offer(current_steps, reduction);
  for (int i = 0; i < walks; ++i) run_and_offer(random_walk, reduction);
}

}  // namespace orrery::tools
