// A result of "no violation" is meaningful only with its scope, so the output also gives the bounds, which states were
// merged, and which properties were not checked.
#include "tools/report/explore/explore_report.hpp"

#include <algorithm>
#include <array>
#include <ostream>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/engine/executor/supervised_search.hpp"
#include "tools/engine/explore/search_verdict.hpp"
#include "tools/engine/verdict/tally_json.hpp"
#include "tools/report/diagrams/drawing.hpp"
#include "tools/report/diagrams/tracing.hpp"
#include "tools/report/verdict/tally_text.hpp"

namespace orrery::tools {
namespace {

using Ending = Exploration::End;

std::string merging_text(const explore::StateEquivalence& merging) {
  std::vector<std::string_view> apart;
  if (merging.timeless) apart.emplace_back("in timing");
  if (merging.exchanged > 0) apart.emplace_back("in server names");
  if (merging.spent) apart.emplace_back("in messages that can no longer have an effect");
  if (!merging.remembered)
    return fmt::format("runs in which each node takes the same steps at the same times{}",
                       merging.ignores_order ? "" : ", unless a checker could tell them apart");
  if (apart.empty()) return "identical states, including the checkers' state";
  return fmt::format("states that differ only {}", fmt::join(apart, ", "));
}

std::string bounds_text(const SearchScope& scope) {
  std::string text = scope.size;
  for (const auto& [client, operation] : scope.operations)
    text += fmt::format(", `{}` by {}", visible(operation), client);
  return text;
}

void write_found(Console& console, const ModelCheck& result, const FoundRun& found) {
  const std::string what = found.ends_process ? "a " + found.claim : visible(found.claim) + " is violated";
  console.out << fmt::format("{}: {} after {}{}\n", console.painted(Paint::bad, opening_word(TestVerdict::violated)),
                             what, counted(found.steps, "step"),
                             result.is_shortest ? "; no shorter run within these bounds fails" : "");
  if (result.rare)
    console.out << fmt::format("searching from seed {} at {}, where the reachability property {} was first reached:\n",
                               result.scope.seed, print_duration(result.scope.start), result.rare->property);
  for (const std::string& line : found.summary.key_events) console.out << fmt::format("  {}\n", line);
  console.out << fmt::format("  {}\n", visible(found.summary.ending));
}

void write_undecided(Console& console, const ModelCheck& result, const Tally& tally) {
  const SearchCounts& counts = result.counts;
  console.out << fmt::format("{}: {}\n", console.painted(Paint::strong, "undecided"),
                             result.end == Ending::exhausted
                                 ? "no violation within these bounds, but not everything was checked"
                                 : tally.obligations.at(whole_search_id).doubt.reason);
  if (result.end == Ending::exhausted || result.end == Ending::unchecked) return;
  if (counts.checkers.any_opaque && result.scope.merging.recalls)
    console.out << "  a checker has no recall(), so a proof needs every order of the events that concern it\n";
  if (result.scope.order == explore::Order::breadth && !result.scope.merging.ignores_order)
    console.out << fmt::format(
        "  no run of up to {} violates an invariant\n",
        counted(std::min<std::uint64_t>(explore::whole_depth(counts.levels, counts.waiting), result.scope.depth),
                "event"));
}

void write_search_doubts(Console& console, const Tally& tally) {
  for (const DoubtText& each : doubt_texts(tally)) {
    console.out << fmt::format("doubt:       {}\n", visible(each.headline));
    for (const std::string& line : each.details()) console.out << fmt::format("             {}\n", visible(line));
  }
}

Json rare_searches_json(const ModelCheck& result, const RareSearches& rare) {
  Json json{{"schema", "orrery.explore/1"},
            {"scenario", result.target},
            {"end", word_of(result.end)},
            {"seeds", rare.seeds},
            {"moments", rare.points},
            {"states", result.counts.states},
            {"timing", {{"wall_ns", result.wall_ns}, {"events", result.counts.events}}}};
  add_tally_json(result.tally(), json);
  return json;
}

Json budget_json(const SearchScope& scope) {
  Json budget{{"terms", scope.terms}};
  for (std::size_t i = 0; i < explore::cost_count; ++i)
    budget[word_of(static_cast<explore::Cost>(i))] = scope.budget.of(static_cast<explore::Cost>(i));
  budget["ops"] = Json::array();
  for (const auto& [client, operation] : scope.operations)
    budget["ops"].push_back(fmt::format("{}: {}", client, operation));
  budget["instant_disks"] = scope.instant_disks;
  return budget;
}

}  // namespace

std::string progress_text(const SearchCounts& counts, explore::Order order) {
  std::string text = fmt::format("{}, depth {}", counted(counts.states, "state"), counts.levels.size() - 1);
  if (counts.waiting == 0) return text;
  text += fmt::format(", {} queued", grouped(counts.waiting));
  if (order != explore::Order::breadth) return text;
  const std::optional<std::uint64_t> all = estimated_states(counts);
  return text + (all ? fmt::format("; about {} in total", rough_count(static_cast<double>(*all))) : "; total unknown");
}

void write_failing_seeds(Console& console, const ModelCheck& result) {
  if (!result.rare || console.verbosity < 0) return;
  for (const std::uint64_t seed : result.rare->failing_seeds)
    console.err << fmt::format("seed {0} fails even without model checking; see `shrink --seed {0}`\n", seed);
}

void write_model_check(Console& console, const ModelCheck& result) {
  const SearchCounts& counts = result.counts;
  const SearchScope& scope = result.scope;
  const Tally tally = result.tally();
  if (result.found) {
    write_found(console, result, *result.found);
  } else if (result.rare) {
    const Doubt& doubt = tally.obligations.at(whole_search_id).doubt;
    console.out << fmt::format("undecided: {}; {}\nevidence:  {}\n", doubt.reason, doubt.remedy,
                               evidence_text(tally.evidence));
    return;
  } else if (tally.verdict() == TestVerdict::passed) {
    console.out << console.painted(Paint::good, opening_word(TestVerdict::passed))
                << ": no run within these bounds violates an invariant\n";
  } else {
    write_undecided(console, result, tally);
  }
  console.out << fmt::format("bounds:      {}\n", bounds_text(scope));
  console.out << fmt::format(
      "explored:    {}\ntime:        {}{}\n",
      result.found ? counted(counts.states, "state") : progress_text(counts, scope.order), rough_time(result.wall_ns),
      counts.resumed == 0 ? "" : fmt::format(", resumed from {} saved states", grouped(counts.resumed)));
  if (counts.left_out > 0)
    console.out << fmt::format("skipped:     {} of {}, because another interleaving reaches the same state\n",
                               grouped(counts.left_out), counted(counts.transitions, "transition"));
  if (result.found) {
    if (!result.file.empty())
      console.out << fmt::format("wrote {} and {}\n{} run {}\n", result.file, diagram_path(result), program_name(),
                                 shell_path(result.file));
    return;
  }
  if (scope.order != explore::Order::walks)
    console.out << fmt::format("merged:      {}\n", merging_text(scope.merging));
  if (result.sampling_walks > 0)
    console.out << fmt::format("sampled:     what is too wide to enumerate, in {}\n",
                               counted(result.sampling_walks, "random walk"));
  if (result.end == Ending::unchecked) return write_search_doubts(console, tally);
  console.out << fmt::format("checked:     {}, after every event\n", counted(scope.checked.size(), "invariant"));
  if (!scope.unchecked.empty())
    console.out << fmt::format("not checked: {}\n", visible(fmt::format("{}", fmt::join(scope.unchecked, ", "))));
  console.out << fmt::format("evidence:    {}\n", evidence_text(tally.evidence));
  write_search_doubts(console, tally);
}

Json model_check_json(const ModelCheck& result) {
  if (result.rare && !result.found) return rare_searches_json(result, *result.rare);
  const SearchScope& scope = result.scope;
  const SearchCounts& counts = result.counts;
  Json json{{"schema", "orrery.explore/1"},      {"build", build_name()},
            {"scenario", result.target},         {"seed", scope.seed},
            {"at_ns", scope.start.count()},      {"order", word_of(scope.order)},
            {"budget", budget_json(scope)},      {"end", word_of(result.end)},
            {"states", counts.states},           {"waiting", counts.waiting},
            {"transitions", counts.transitions}, {"levels", counts.levels},
            {"judged", scope.checked},           {"not_judged", scope.unchecked}};
  json["as_one"] = {{"timeless", scope.merging.timeless},
                    {"exchanged", scope.merging.exchanged},
                    {"spent", scope.merging.spent},
                    {"remembered", scope.merging.remembered},
                    {"orders", scope.merging.ignores_order}};
  json["sampled"] = {{"choices", counts.checkers.sampled.sites()},
                     {"timing", counts.checkers.sampled.timing},
                     {"walks", result.sampling_walks}};
  if (result.found)
    json["found"] = {{"claim", result.found->claim}, {"shortest", result.is_shortest},
                     {"steps", result.found->steps}, {"story", result.found->summary.text},
                     {"file", result.file},          {"picture", diagram_path(result)}};
  add_tally_json(result.tally(), json);
  json["timing"] = {{"wall_ns", result.wall_ns},
                    {"events", counts.events},
                    {"left_out", counts.left_out},
                    {"bytes", counts.bytes},
                    {"bytes_on_disk", counts.on_disk}};
  return json;
}

std::string diagram_path(const ModelCheck& result) {
  constexpr std::string_view ending = ".json";
  if (result.file.empty()) return "";
  return result.file.substr(0, result.file.size() - (result.file.ends_with(ending) ? ending.size() : 0)) + ".svg";
}

void draw_counterexample(const ModelCheck& result, const System& system) {
  const FoundRun& run = result.found.value();
  const scenario::Scenario found = scenario::load_scenarios(result.file, run.text, std::array{&system}).at(0);
  // Messages take no time in model checking, so events are spaced a nanosecond apart to give each its own line.
  trace::TraceFile trace{header_of(found.plan, {}), {}, {}};
  RecordOutput output([&records = trace.records](trace::TraceRecord record) {
    if (!records.empty())
      record.time = std::max(record.time, records.back().time + (record.event > records.back().event ? 1 : 0));
    records.push_back(std::move(record));
  });
  Executor(run.ends_process ? limits_after_death() : silent_process()).run(found.plan, spec_of(found.plan), {&output});
  std::vector<Subject> subjects;
  subjects.push_back({result.file, diagrams::recording_of(std::move(trace))});
  DrawingWords words;
  words.time = "events";
  words.from = print_duration(result.scope.start);
  draw_to(diagram_path(result), drawing_of(&found, words), subjects, nullptr);
}

}  // namespace orrery::tools
