// Inputs are hashed only when the digests differ.
#include "tools/engine/replay/replay_note.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/enum_names.hpp"
#include "algorithms/process/visit.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"

namespace orrery::tools {

std::vector<std::string> changes_since(const SavedOrigin& origin) {
  std::vector<std::string> changes = changed_inputs(origin.files, origin.machine);
  if (!origin.build.empty() && origin.build != build_name()) changes.push_back("it was saved by " + origin.build);
  return changes;
}

std::string changes_text(const std::vector<std::string>& changes) {
  constexpr std::size_t shown_max = 8;
  const auto shown = std::span(changes).first(std::min(changes.size(), shown_max));
  return visible(fmt::format(
      "{}{}", fmt::join(shown, "; "),
      changes.size() > shown_max ? fmt::format("; and {} more, which --json lists", changes.size() - shown_max) : ""));
}

bool replay_fails(const SavedOrigin& origin, const sim::RunResult& run) {
  if (run.outcome != sim::RunOutcome::pass) return run.outcome != sim::RunOutcome::stuck;
  // A file may expect its violation, and then a run that is not as expected is one that has stopped failing.
  return std::ranges::any_of(run.expectations, [&](const sim::ExpectationReport& each) {
    return !each.ok && (origin.claim == "expectation" || each.what.starts_with("stat "));
  });
}

ReplayNote compare_replay(const SavedOrigin& origin, const sim::RunResult& run,
                          const std::vector<RunCheckpoint>& checkpoints) {
  const bool fails = replay_fails(origin, run);
  if (fails && to_string(run.digest) == origin.digest) return {ReplayNote::Kind::same_run};
  ReplayNote note{.kind = ReplayNote::Kind::passes, .changed = changes_since(origin)};
  std::string claim = run.outcome == sim::RunOutcome::pass ? "expectation" : word_of(run.outcome);
  if (run.violation) claim = run.violation->claim;
  if (fails)
    note.kind = claim == (origin.claim.empty() ? "crash" : origin.claim) ? ReplayNote::Kind::same_failure
                                                                         : ReplayNote::Kind::other_failure;
  const auto differing = std::ranges::mismatch(checkpoints, origin.checkpoints).in1;
  if (differing != checkpoints.begin()) note.same_until = Duration(std::prev(differing)->at_ns);
  return note;
}

trace::Json ReplayNote::json() const {
  return {{"result", name_of(kind)},
          {"same_until_ns", same_until ? trace::Json(same_until->count()) : trace::Json()},
          {"changed", changed}};
}

std::string ReplayNote::text(const std::string& file, const std::vector<std::string>& settings) const {
  if (kind == Kind::same_run) return "  replay: the same run as when it was saved\n";
  const char* const failure = kind == Kind::same_failure ? "with the same failure" : "with another failure";
  std::string text = fmt::format("  replay: another run than the saved one, {}{}\n",
                                 kind == Kind::passes ? "without its failure" : failure,
                                 same_until ? "; they differ after " + print_duration(*same_until) : "");
  if (!changed.empty()) text += fmt::format("  since it was saved: {}\n", changes_text(changed));
  if (kind != Kind::passes) return text;
  text += fmt::format("  one passing run does not show that the bug is gone: {} recheck {}", program_name(),
                      shell_target(file));
  for (const std::string& setting : settings) text += " --set " + shell_word(setting);
  return text + "\n";
}

}  // namespace orrery::tools
