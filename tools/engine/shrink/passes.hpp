// The passes of the shrinker. Each looks for a better candidate in one way, and stops when its part of the budget is
// used up. passes.cpp lists them in order.
#pragma once

#include <optional>

#include "tools/engine/shrink/reduction.hpp"

namespace orrery::tools {

/// The scenario with less quiet time before and between its faults, if that fails much sooner. It keeps its random
/// schedules, so it can replace the original for other seeds too. REQUIRES: no pass has run.
[[nodiscard]] std::optional<Candidate> sooner_failure(Reduction& reduction);
/// Runs all passes that suit the system. The result is Reduction::best(), if there is one.
void run_passes(Reduction& reduction);
/// Runs the last passes, for a result that is still long or depends on its seed. REQUIRES: that result is the
/// reduction's best, and reruns are cheap.
void run_last_passes(Reduction& reduction);

namespace pass {

// quiet_time.cpp
/// Shortens the stretches of the scenario in which no fault starts or ends. REQUIRES: has_time_to_cut().
void cut_quiet_time(Reduction& reduction);
/// The same for the faults that fired, and for the last few of them alone.
void keep_last_faults(Reduction& reduction);

// as_acts.cpp
/// Shrinks the original run within the fault rules of its system, if that has any.
void shrink_acts(Reduction& reduction);

// as_steps.cpp: scenarios in which only steps advance the run
/// Records the original run as steps, and minimizes those.
void original_as_steps(Reduction& reduction);
/// The same for the run of the current candidate.
void current_as_steps(Reduction& reduction);
/// Searches at random near the shortest list of steps so far.
void search_steps(Reduction& reduction);

// timed.cpp: scenarios that keep their clock
/// Lists the faults that fired. Then removes faults, workloads, nodes and options, and rounds numbers, until nothing
/// changes.
void simplify(Reduction& reduction);
/// The part of that which gains the most for each attempt: removes faults and workloads in chunks.
void remove_in_bulk(Reduction& reduction);
/// Tries the first few numbers of servers.
void remove_nodes(Reduction& reduction);
/// Removes workloads, lowers their rates and numbers of clients, and moves the faults toward the start.
void lower_load(Reduction& reduction);
/// Switches to default choices, so that every seed gives the same run.
void use_default_choices(Reduction& reduction);

// defaults.cpp
/// Removes options and other settings, until the failure needs each of those that are left.
void restore_defaults(Reduction& reduction);

// random_changes.cpp
/// Changes the system's timeouts, intervals and sizes so that the run has fewer events.
void shorten_run(Reduction& reduction);
/// Changes several options and times at once, in search of a smaller file with default choices.
void change_at_random(Reduction& reduction);

// written_out.cpp: explicit entries in place of random choices
/// Replaces the workloads by the operations that they invoked, and removes those that are not needed.
void list_operations(Reduction& reduction);
/// Searches near the current run for one that fails with default choices.
void guess_default_run(Reduction& reduction);

// binaries.cpp: passes for unmodified binaries, which can afford only a few attempts
/// Finds the shortest prefix of the faults that fails, and tries its last faults alone. REQUIRES: no pass has run.
void bisect_faults(Reduction& reduction);
/// Removes faults in chunks.
void remove_faults(Reduction& reduction);
/// Moves the faults to the start of the drivers' load, and ends the load after them if the scenario allows it.
void shorten_load(Reduction& reduction);
/// Lowers the counts and lists that the scenario declares.
void lower_variables(Reduction& reduction);
/// Ends the scenario after the failure, checks only the violated property, rounds times, and offers the result.
void tidy(Reduction& reduction);

}  // namespace pass

/// Whether the current run is long, and keeps a clock on which its faults may be moved.
[[nodiscard]] bool has_time_to_cut(const Reduction& reduction);

/// The file with a duration that ends soon after the violation.
[[nodiscard]] Json with_early_end(const Reduction& reduction, Json file);

}  // namespace orrery::tools
