// The passes of the shrinker. Each looks for a better candidate in one way, and stops when its part of the budget is
// used up. passes.cpp lists them in order.
#pragma once

#include "tools/search/shrink/reduction.hpp"

namespace orrery::tools {

/// Runs all passes that suit the system. The result is Reduction::best(), if there is one.
void run_passes(Reduction& reduction);
/// Runs the last passes, for a result that is still long or depends on its seed. REQUIRES: that result is the
/// reduction's best, and reruns are cheap.
void run_last_passes(Reduction& reduction);

namespace pass {

// as_steps.cpp: scenarios in which only steps advance the run
/// Records the original run as steps, and minimizes those.
void original_as_steps(Reduction& reduction);
/// The same for the run of the current candidate.
void current_as_steps(Reduction& reduction);
/// Searches at random near the shortest list of steps so far.
void search_steps(Reduction& reduction);

// timed.cpp: scenarios that keep their clock
/// Makes the first candidate, in which the faults that fired replace the random schedule if possible.
void list_faults(Reduction& reduction);
/// Removes faults, workloads, nodes and options, and rounds numbers, until nothing changes.
void simplify(Reduction& reduction);
/// Tries the first few numbers of servers.
void remove_nodes(Reduction& reduction);
/// Moves the faults toward the start, if that shortens the run.
void start_faults_earlier(Reduction& reduction);
/// Lowers the rate and the number of clients of each workload.
void lower_load(Reduction& reduction);
/// Switches to default choices, so that every seed gives the same run.
void use_default_choices(Reduction& reduction);

// shorter_run.cpp
/// Changes the system's timeouts, intervals and sizes so that the run has fewer events.
void shorten_run(Reduction& reduction);

// random_changes.cpp
/// Changes several options and times at once, in search of a smaller file with default choices.
void change_at_random(Reduction& reduction);

// written_out.cpp: explicit entries in place of random choices
/// Replaces the workloads by the operations that they invoked, and removes those that are not needed.
void list_operations(Reduction& reduction);
/// Searches near the current run for one that fails with default choices.
void guess_default_run(Reduction& reduction);

// binaries.cpp: passes for unmodified binaries, which can afford only a few attempts
/// Finds the shortest prefix of the original run's faults that fails. REQUIRES: no other pass has run.
void remove_late_faults(Reduction& reduction);
/// Tries the last one or two faults alone.
void keep_last_faults(Reduction& reduction);
/// Makes the first candidate from all faults that fired.
void keep_all_faults(Reduction& reduction);
/// Removes faults in chunks.
void remove_faults(Reduction& reduction);
/// Lowers a count in a driver's command sharply, and moves the faults into the load that is left.
void try_few_requests(Reduction& reduction);
/// Moves the faults to the start of the drivers' load, and ends the load after them.
void shorten_load(Reduction& reduction);
/// Gives the driver kit a single workload and fewer clients.
void lower_kit_load(Reduction& reduction);
/// Lowers the numbers in the commands of drivers, such as a count of requests.
void lower_driver_arguments(Reduction& reduction);
/// Ends the scenario after the failure, checks only the violated property, and rounds the faults' times.
void tidy(Reduction& reduction);

// seed_check.cpp and steadier.cpp: how much a result depends on its seed
/// Runs the current candidate with other seeds, and offers it as a result.
void check_seeds(Reduction& reduction);
/// Gives a rare failure more time and repeats its faults.
void give_more_time(Reduction& reduction);
/// Varies times and numbers to make a rare failure more likely.
void vary_numbers(Reduction& reduction);

}  // namespace pass

/// The file with only the violated property, and with a duration that ends soon after the violation.
[[nodiscard]] Json with_one_check(const Reduction& reduction, Json file);
[[nodiscard]] Json with_early_end(const Reduction& reduction, Json file);

/// The candidate with the results of other seeds.
[[nodiscard]] Candidate with_other_seeds(const Reduction& reduction, Candidate candidate);

}  // namespace orrery::tools
