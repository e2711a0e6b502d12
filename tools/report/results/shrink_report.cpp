// Both forms say how far minimizing got, and what kept it from going further.
#include "tools/report/results/shrink_report.hpp"

#include <array>
#include <ostream>

#include <fmt/format.h>

#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/report/results/saved_steps.hpp"

namespace orrery::tools {
namespace {

std::string what_fell(const Shrunk& shrunk) {
  if (!shrunk.claim.empty()) return visible(shrunk.claim) + " is violated";
  if (shrunk.crash == hang) return "the run hangs";
  return shrunk.crash.empty() ? "the run fails" : visible_lines(shrunk.crash);
}

/// What to do about it.
std::string more_time(const std::string& given) {
  return fmt::format("--time {} limits both CPU time and simulated events; raise it", given);
}

}  // namespace

trace::Json shrink_json(const Minimized& result) {
  const auto& [shrunk, seed, file, was_interrupted, wall_ns] = result;
  static constexpr std::array<std::string_view, 3> outcomes{"shrunk", "passed", "not_shrunk"};
  trace::Json json{{"schema", "orrery.shrink/1"},
                   {"build", build_name()},
                   {"seed", seed},
                   {"shrunk_seed", shrunk.seed},
                   {"outcome", outcomes[static_cast<std::size_t>(shrunk.outcome)]},
                   {"claim", shrunk.claim},
                   {"crash", shrunk.crash},
                   {"why", shrunk.outcome == Shrunk::Outcome::shrunk ? "" : shrunk.why}};
  json["actions"] = {{"before", shrunk.before.actions}, {"after", shrunk.after.actions}};
  json["events"] = {{"before", shrunk.before.events}, {"after", shrunk.after.events}};
  json["nodes"] = shrunk.nodes;
  json["minimal"] = shrunk.minimal;
  json["timed_out"] = shrunk.timed_out;
  json["depends"] = shrunk.depends;
  json["without_mutants"] = shrunk.without_mutants;
  json["fewer_faults"] = shrunk.fewer_faults;
  json["changed_options"] = shrunk.changed_options;
  json["tries"] = shrunk.tries;
  json["file"] = file;
  json["reproduce"] = file.empty() ? "" : program_name() + " run " + shell_path(file);
  json["timing"] = {{"wall_ns", wall_ns}};
  return json;
}

void write_minimized(Console& console, const Minimized& result, const std::string& time) {
  const auto& [shrunk, seed, file, was_interrupted, wall_ns] = result;
  if (shrunk.outcome == Shrunk::Outcome::passed) {
    console.out << fmt::format("seed {} does not fail: {}\n", seed, shrunk.why);
  } else if (shrunk.outcome == Shrunk::Outcome::not_shrunk && shrunk.crash == hang) {
    console.out << fmt::format("seed {}: the run hangs, or needs more time than one attempt has\n{}\n", seed,
                               more_time(time));
  } else if (shrunk.outcome == Shrunk::Outcome::not_shrunk) {
    console.out << fmt::format("seed {}: {}, but the run could not be minimized: {}\n", seed, what_fell(shrunk),
                               visible_lines(shrunk.why));
    if (shrunk.why == too_short) console.out << more_time(time) << '\n';
  } else {
    console.out << fmt::format("{} with seed {}\n", what_fell(shrunk), seed);
    if (shrunk.seed != seed)
      console.out << fmt::format("seed {} fails in the same way but sooner, so its run was minimized instead\n",
                                 shrunk.seed);
    console.out << fmt::format("before: {}, {}\n", counted(shrunk.before.actions, "action"),
                               counted(shrunk.before.events, "event"));
    const char* const state = was_interrupted    ? "; interrupted"
                              : !shrunk.minimal  ? "; the budget ran out before it was minimal"
                              : shrunk.has_steps ? "; no further step can be removed"
                                                 : "";
    console.out << fmt::format("after:  {}, {}{}\n", size_after(shrunk, ", "), counted(shrunk.nodes, "node"), state);
    for (const std::string& line : saved_key_events(shrunk.text)) console.out << fmt::format("  {}\n", line);
    if (shrunk.timed_out && !was_interrupted)
      console.out << "the time limit cut the work short, so another machine may give another file\n";
    if ((!shrunk.minimal || shrunk.timed_out) && !was_interrupted) console.out << more_time(time) << '\n';
    if (!shrunk.depends.empty()) console.out << fmt::format("depends on {}\n", shrunk.depends);
    for (const std::string& change : shrunk.changed_options)
      console.out << fmt::format("changed option {}\n", visible(change));
    if (!shrunk.fewer_faults.empty()) console.out << visible_lines(shrunk.fewer_faults) << '\n';
    if (!shrunk.without_mutants.empty())
      console.out << fmt::format(
          "the minimized run also fails with its seeded bugs (mutants) turned off, so it may show a different bug: "
          "{}\n",
          shrunk.without_mutants);
    console.out << fmt::format("{} in {}\nwrote {}\n", counted(shrunk.tries, "attempt"), rough_time(wall_ns), file);
    console.out << fmt::format("{} run {}\n", program_name(), shell_path(file));
  }
}

}  // namespace orrery::tools
