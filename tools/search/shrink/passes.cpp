// The order of the passes. Steps give the best results, so they are tried first and again whenever the scenario has
// become simpler. For unmodified binaries every thread switch and TCP segment would be a step, so they keep their
// clock.
#include "tools/search/shrink/passes.hpp"

#include <algorithm>
#include <array>
#include <span>

#include <fmt/format.h>

#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

struct ShrinkPass {
  const char* work;  ///< for progress reports
  void (*run)(Reduction&);
  bool (*is_needed)(const Reduction&);
  std::uint64_t
      percent;  ///< of the budget that is left when it starts; a pass on steps has it for each of its two ways
};

bool in_any_case(const Reduction&) { return true; }

bool once_begun(const Reduction& reduction) { return reduction.has_begun(); }

/// Steps that wait for a time may be harder to read than a timed scenario with one fault.
bool unless_steps_suffice(const Reduction& reduction) {
  const std::optional<Candidate>& best = reduction.best();
  if (!best) return true;
  const Json& steps = best->file.at("steps");
  if (std::ranges::any_of(steps, [](const Json& step) { return step.contains("at"); })) return true;
  if (best->is_good()) return !best->is_short();
  return !(best->minimal && best->actions() <= 2 * few_steps && !reduction.task().request.other_seeds);
}

bool unless_good(const Reduction& reduction) { return !reduction.has_good_result(); }

bool until_good(const Reduction& reduction) { return reduction.has_begun() && unless_good(reduction); }

bool until_ideal(const Reduction& reduction) { return reduction.has_begun() && !reduction.has_ideal_result(); }

bool if_good_but_long(const Reduction& reduction) {
  return reduction.has_good_result() && !reduction.has_ideal_result();
}

/// A pass that ran out of its part of the budget has left a result from which more can be removed.
bool if_best_is_unfinished(const Reduction& reduction) {
  const std::optional<Candidate>& best = reduction.best();
  return best && !best->minimal && best->needs_no_seed() && !best->is_short() && !is_list_of_steps(best->file);
}

bool if_rare(const Reduction& reduction) {
  return until_good(reduction) && reduction.current().is_rare() && reduction.task().recorded.failure.death != hang;
}

bool unless_begun(const Reduction& reduction) { return !reduction.has_begun(); }

void simplify_within_input(Reduction& reduction) {
  if (!reduction.return_within_input()) return;
  if (!reduction.has_begun()) pass::list_faults(reduction);
  if (reduction.has_begun()) pass::simplify(reduction);
}

void remove_faults_within_input(Reduction& reduction) {
  if (!reduction.return_within_input()) return;
  if (!reduction.has_begun()) pass::keep_all_faults(reduction);
  if (reduction.has_begun()) pass::remove_faults(reduction);
}

void shorten_best_run(Reduction& reduction) {
  if (const std::optional<Candidate>& best = reduction.best()) reduction.set_current(*best);
  pass::shorten_run(reduction);
  pass::check_seeds(reduction);
}

void simplify_best(Reduction& reduction) {
  if (const std::optional<Candidate>& best = reduction.best()) reduction.set_current(*best);
  pass::simplify(reduction);
  pass::check_seeds(reduction);
}

void remove_workloads(Reduction& reduction) {
  reduction.remove_from("workload", {.longest = length_of(reduction.file(), "workload")});
}

void note_if_finished(Reduction& reduction) { reduction.set_minimal(!reduction.is_over()); }

constexpr std::array<ShrinkPass, 22> passes_for_simulated{{
    {"minimizing the run's steps", pass::original_as_steps, in_any_case, 25},
    {"searching for other steps", pass::search_steps, unless_good, 10},
    {"listing the faults", pass::list_faults, unless_steps_suffice, 100},
    {"removing faults, load and options", pass::simplify, once_begun, 50},
    {"minimizing the smaller run's steps", pass::current_as_steps, once_begun, 15},
    {"trying other seeds", pass::check_seeds, once_begun, 100},
    {"shortening the run", pass::shorten_run, until_ideal, 25},
    {"minimizing the smaller run's steps", pass::current_as_steps, until_ideal, 15},
    {"trying other seeds", pass::check_seeds, until_ideal, 100},
    {"searching for other steps", pass::search_steps, unless_good, 15},
    {"listing the operations", pass::list_operations, until_good, 50},
    {"minimizing the smaller run's steps", pass::current_as_steps, until_good, 15},
    {"searching for a run with default choices", pass::guess_default_run, until_good, 40},
    {"minimizing the smaller run's steps", pass::current_as_steps, until_good, 15},
    {"searching for other steps", pass::search_steps, unless_good, 25},
    {"removing faults, load and options", simplify_within_input, until_good, 50},
    {"trying other seeds", pass::check_seeds, until_good, 100},
    {"removing faults, load and options", simplify_best, if_best_is_unfinished, 60},
    {"giving the failure more time", pass::give_more_time, if_rare, 30},
    {"varying times and numbers", pass::vary_numbers, if_rare, 30},
    {"shortening the run", shorten_best_run, if_good_but_long, 25},
    {"minimizing the smaller run's steps", pass::current_as_steps, if_good_but_long, 15},
}};

bool unless_ideal(const Reduction& reduction) { return !reduction.has_ideal_result(); }

bool if_best_has_steps(const Reduction& reduction) {
  const std::optional<Candidate>& best = reduction.best();
  return best && !best->is_ideal() && is_list_of_steps(best->file);
}

/// The walk adds options that the failure does not need, so what it finds is simplified before it is offered.
void change_best_at_random(Reduction& reduction) {
  if (const std::optional<Candidate>& best = reduction.best()) reduction.set_current(*best);
  const Json before = reduction.file();
  pass::change_at_random(reduction);
  if (reduction.file() == before) return;
  reduction.stop_when(reduction.budget().part(60));
  reduction.limit_events(std::max(reduction.current().events(), events_to_read));
  if (is_list_of_steps(reduction.file()))
    pass::current_as_steps(reduction);
  else
    pass::simplify(reduction);
  reduction.limit_events(~std::uint64_t{0});
  reduction.offer(reduction.current());
}

constexpr std::array<ShrinkPass, 6> last_passes{{
    {"minimizing the steps again", pass::current_as_steps, if_best_has_steps, 10},
    {"searching for other steps", pass::search_steps, if_best_has_steps, 15},
    {"trying random changes", change_best_at_random, unless_ideal, 60},
    {"minimizing the smaller run's steps", pass::current_as_steps, unless_ideal, 15},
    {"trying random changes", change_best_at_random, unless_ideal, 70},
    {"searching for other steps", pass::search_steps, unless_good, 50},
}};

constexpr std::array<ShrinkPass, 18> passes_for_binaries{{
    {"removing late faults", pass::remove_late_faults, in_any_case, 60},
    {"trying the last faults alone", pass::keep_last_faults, in_any_case, 60},
    {"listing the faults", pass::keep_all_faults, unless_begun, 100},
    {"removing faults", pass::remove_faults, once_begun, 60},
    {"trying a few requests", pass::try_few_requests, once_begun, 60},
    {"shortening the load", pass::shorten_load, once_begun, 70},
    {"lowering the load", pass::lower_kit_load, once_begun, 50},
    {"removing workloads", remove_workloads, once_begun, 100},
    {"removing nodes", pass::remove_nodes, once_begun, 100},
    {"turning randomness off", pass::use_default_choices, once_begun, 30},
    {"moving the faults earlier", pass::start_faults_earlier, once_begun, 50},
    {"lowering the load", pass::lower_load, once_begun, 50},
    {"lowering the drivers' arguments", pass::lower_driver_arguments, once_begun, 70},
    {"listing the operations", pass::list_operations, once_begun, 80},
    {"removing faults", remove_faults_within_input, once_begun, 100},
    {"removing options", pass::tidy, once_begun, 100},
    {"removing options", note_if_finished, once_begun, 100},
    {"trying other seeds", pass::check_seeds, once_begun, 100},
}};

void run_each(std::span<const ShrinkPass> passes, Reduction& reduction) {
  Budget& budget = reduction.budget();
  for (const ShrinkPass& each : passes) {
    if (!each.is_needed(reduction)) continue;
    const Candidate& current = reduction.current();
    budget.report(fmt::format("{} ({}, {})", each.work, counted(current.actions(), "action"),
                              counted(current.events(), "event")));
    reduction.stop_when(budget.part(each.percent));
    each.run(reduction);
  }
}

}  // namespace

void run_passes(Reduction& reduction) {
  const bool can_fork = reduction.task().recorded.backend().can_fork;
  run_each(can_fork ? std::span<const ShrinkPass>(passes_for_simulated) : passes_for_binaries, reduction);
}

void run_last_passes(Reduction& reduction) { run_each(last_passes, reduction); }

}  // namespace orrery::tools
