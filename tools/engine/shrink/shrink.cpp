// A failure that is hard to minimize with one seed may be easy with another, so the passes run on several seeds.
#include "tools/engine/shrink/shrink.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include <fmt/format.h>

#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/program_versions.hpp"
#include "tools/engine/executor/process_pair.hpp"
#include "tools/engine/shrink/failing_seed.hpp"
#include "tools/engine/shrink/fault_list.hpp"
#include "tools/engine/shrink/fault_model.hpp"
#include "tools/engine/shrink/passes.hpp"
#include "tools/engine/shrink/story.hpp"

namespace orrery::tools {

// For passing the result between processes. Both run the same program, so this format need not be stable.
namespace {

/// Visits the members in a fixed order, in which the minimizing process sends them to its parent.
void visit_shrunk(Shrunk& shrunk, const auto& visit) {
  auto& [outcome, why, claim, crash, text, seed, before, after, has_steps, nodes, depends, without_mutants,
         fewer_faults, changed_options, minimal, timed_out, tries] = shrunk;
  visit(outcome, why, claim, crash, text, seed, before.actions, before.events, after.actions, after.events, has_steps,
        nodes, depends, without_mutants, fewer_faults, changed_options, minimal, timed_out, tries);
}

std::string encode_shrunk(Shrunk shrunk) {
  Json values = Json::array();
  visit_shrunk(shrunk, [&](const auto&... members) { (values.emplace_back(members), ...); });
  return trace::line_of(values);
}

Shrunk decode_shrunk(std::string_view text) {
  const Json values = scenario::parse_json(text);
  Shrunk shrunk;
  std::size_t next = 0;
  visit_shrunk(shrunk, [&](auto&... members) { (values.at(next++).get_to(members), ...); });
  return shrunk;
}

using std::chrono::nanoseconds;

constexpr unsigned more_for_short = 4;  // extra seeds to try if the result is short but depends on its seed
constexpr char found_mark = '!';        // starts the progress message that describes the failure

/// When minimizing a hang, the time after which a run counts as hung: a fixed amount plus an amount per event.
nanoseconds long_enough(std::uint64_t events) {
  constexpr nanoseconds an_event = std::chrono::microseconds(4);
  constexpr std::uint64_t most = 500'000;
  return std::chrono::milliseconds(500) + static_cast<std::int64_t>(std::min(events, most)) * an_event;
}

std::string failure_text(const Recorded& found) {
  const sim::RunResult& result = found.result;
  const std::string place = fmt::format("at {}, event {}", print_duration(result.simulated), result.events);
  if (result.violation)
    return fmt::format("{} is violated {}: {}", result.violation->claim, place, result.violation->evidence);
  return fmt::format("the run fails {}: {}", place, found.failure.crash + found.failure.death);
}

/// The best candidate of all seeds, and the run that it came from.
struct BestOfSeeds {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  Candidate candidate;
  ShrinkRequest request;
  Shrunk::Size before;
  std::string fewer_faults;
};

/// Fewer faults hinder the programs less, so they may exchange more messages. Such a run cannot be the result, but it
/// still tells which faults matter.
std::string describe_fewer_faults(const Reduction& reduction, const Candidate& result) {
  const std::optional<Candidate>& other = reduction.too_large();
  if (!other || !reduction.runs_are_slow()) return {};
  const std::size_t count = length_of(other->file, "faults");
  if (other->actions() >= result.actions() || count >= length_of(result.file, "faults")) return {};
  return fmt::format("a longer run, of {}, fails with only these faults: {}", counted(other->events(), "event"),
                     trace::line_of(faults_in(other->file)));
}

/// Drivers send more requests when fewer faults hinder them, above all without a long outage. Until their load is
/// lowered, a longer run is the price of removing faults. In a C++ test and under PCT, the order of all events is part
/// of the input, so each may become a step.
Shrunk::Size largest_result(const Recorded& found, const ShrinkRequest& request) {
  constexpr std::uint64_t growth_max = 4;
  const auto& [actions, events] = found.fell.size;
  if (has_own_fault_model(found.plan) || request.strategy.kind == sim::StrategyKind::pct)
    return {std::max(actions, events), events};
  const bool has_drivers =
      found.document.at("system").contains("drivers") || found.document.at("system").contains("suites");
  return {actions, events * (has_drivers ? growth_max : 1)};
}

std::optional<BestOfSeeds> best_of_seeds(const ShrinkRequest& request, const Recorded& found,
                                         const Acceptance& acceptance, const Shrunk::Size& largest) {
  Budget& budget = acceptance.budget();
  std::optional<BestOfSeeds> best;
  const bool is_test = has_own_fault_model(found.plan);  // whose steps are single events
  const auto minimize = [&](const ShrinkRequest& own, const Recorded& recorded) {
    Reduction reduction(recorded, own, acceptance, largest);
    run_passes(reduction);
    const std::optional<Candidate>& result = reduction.best();
    if (!result) return;
    if (best && !(is_test ? result->events() < best->candidate.events() : is_better(*result, best->candidate))) return;
    const bool is_smaller = result->is_within(largest_result(recorded, own));
    best =
        BestOfSeeds{*result, own, (is_smaller ? recorded : found).fell.size, describe_fewer_faults(reduction, *result)};
  };
  const auto is_good = [&] { return best && best->candidate.is_good(); };
  // With a hang or with unmodified binaries, every further seed would be slow.
  if (!request.other_seeds || request.picks || found.failure.death == hang || !found.backend().reruns_are_cheap() ||
      (is_test && is_quiet(found.document))) {
    minimize(request, found);
    return best;
  }
  budget.report("looking for a seed that fails sooner");
  const std::function<bool()> enough_of_these = budget.part(40);
  ShrinkRequest own = request;
  for (const std::uint64_t seed : seeds_to_try(request, acceptance, found.fell.size.events, budget.part(16))) {
    if (is_good() || (best && enough_of_these())) break;
    own.seed = seed;
    if (seed == request.seed)
      minimize(own, found);
    else if (!budget.is_used_up())
      minimize(own, record(own, budget));
  }
  // The bug may also occur without the strategy that found it, in ordinary runs of the file.
  own = request;
  own.strategy = {};
  own.mutations.clear();
  for (unsigned more = 0;
       !is_good() && !(best && (is_test || best->candidate.actions() <= few_steps) && more >= more_for_short); ++more) {
    budget.report("looking for another seed that fails");
    const std::optional<std::uint64_t> next = next_failing_seed(own, acceptance, [&] { return budget.is_used_up(); });
    if (!next) break;
    own.seed = *next;
    minimize(own, record(own, budget));
  }
  return best;
}

/// A failure that comes late is minimized as the scenario in which it comes early. The result then counts as one of the
/// requested run, since no seed of the original scenario gives the run that it came from.
std::optional<BestOfSeeds> best_from_earliest(const ShrinkRequest& request, const Recorded& found,
                                              const Acceptance& acceptance) {
  const Shrunk::Size largest = largest_result(found, request);
  Reduction reduction(found, request, acceptance, largest);
  const std::optional<Candidate> sooner = sooner_failure(reduction);
  if (!sooner) return best_of_seeds(request, found, acceptance, largest);
  const CandidateRequest early(*sooner, request);
  std::optional<BestOfSeeds> best =
      best_of_seeds(early.request(), record(early.request(), acceptance.budget()), acceptance, largest);
  if (!best) return std::nullopt;
  best->request = request;
  best->before = found.fell.size;
  return best;
}

/// Gives a result that is still long, or depends on its seed, to the last passes.
void improve(BestOfSeeds& best, const ShrinkRequest& request, const Recorded& found, const Acceptance& acceptance) {
  const sim::Backend& backend = found.backend();
  if (best.candidate.is_ideal() || !backend.can_fork || !backend.reruns_are_cheap() || found.failure.death == hang)
    return;
  if (has_own_fault_model(found.plan) && is_list_of_steps(best.candidate.file)) return;
  acceptance.budget().add_reserve();
  Reduction reduction(found, request, acceptance, largest_result(found, request));
  reduction.offer(best.candidate);
  reduction.set_current(best.candidate);
  run_last_passes(reduction);
  best.candidate = reduction.best().value_or(best.candidate);
  if (!best.candidate.is_within(best.before)) best.before = found.fell.size;
}

/// In a generated scenario, the options that are left tell which configurations have the bug.
void minimize_options(BestOfSeeds& best, const Acceptance& acceptance) {
  if (best.request.scenario->document.root.find("generate") == nullptr) return;
  acceptance.budget().add_reserve();
  acceptance.budget().report("restoring default options");
  const Recorded recorded = record(best.request, acceptance.budget());
  Reduction reduction(recorded, best.request, acceptance, best.before);
  reduction.set_current(best.candidate);
  reduction.return_within_input();
  pass::restore_defaults(reduction);
  reduction.offer_current();
  best.candidate = reduction.best().value_or(best.candidate);
}

void describe_seeds(const Candidate& candidate, Shrunk& report) {
  const Candidate::Seeds& others = candidate.others;
  if (others.failing_without_mutants > 0)
    report.without_mutants =
        fmt::format("{} of {} seeds fail in the same way", others.failing_without_mutants, others.tried);
  if (candidate.needs_no_seed()) return;
  report.depends = "the random timing of messages, timers and disks: ";
  report.depends += others.tried == 0
                        ? "no other seed was tried"
                        : fmt::format("{} of {} other seeds fail in the same way", others.failing, others.tried);
}

/// See Shrunk::changed_options. `plan` was loaded from `file`.
std::vector<std::string> options_changed_in(const Json& file, const sim::Plan& plan, const Recorded& original) {
  std::vector<std::string> changes;
  for (const OptionSpec& option : plan.system->options) {
    if (option.name == "nodes" || value_of(option, plan) == value_of(option, original.plan)) continue;
    const Json::json_pointer place = place_of(option);
    const auto text_in = [&](const Json& root) {
      return root.contains(place) ? trace::line_of(root.at(place)) : "default";
    };
    // An option that the file does not set may follow from another key, such as `check`.
    if (text_in(original.document) != text_in(file))
      changes.push_back(fmt::format("{}: {} -> {}", option.name, text_in(original.document), text_in(file)));
  }
  return changes;
}

/// Writes the candidate as a scenario file, with its origin and a summary of its run.
void write_minimized(const BestOfSeeds& best, const Recorded& found, const Acceptance& acceptance, Shrunk& report) {
  const Candidate& candidate = best.candidate;
  report.outcome = Shrunk::Outcome::shrunk;
  report.seed = best.request.seed;
  report.before = best.before;
  report.after = candidate.fell.size;
  report.has_steps = is_list_of_steps(candidate.file);
  report.fewer_faults = best.fewer_faults;
  report.minimal = candidate.minimal;
  describe_seeds(candidate, report);
  if (report.without_mutants.empty() && !found.plan.mutants.empty() && !acceptance.needs_mutants())
    report.without_mutants = "the original run also fails with the mutants turned off";
  Json file = about_file(best.request, found.failure);
  for (const auto& [key, value] : candidate.file.items())
    if (key != "name" && key != "about" && key != "origin" && key != "expect" && key != "seed") file[key] = value;
  // The seed stays unless it is certain not to matter, so that the file repeats the run that is described.
  if (!is_quiet(file)) file["seed"] = candidate.seed;
  record_failure(file, found.failure);
  const sim::Plan plan = plan_with_seed(*found.plan.system, file, candidate.seed);
  report.nodes = static_cast<std::uint32_t>(plan.nodes.size());
  report.changed_options = options_changed_in(file, plan, found);
  acceptance.budget().report("writing the summary");
  const FailureSummary summary =
      candidate.fell.summary.text.empty() ? summary_of_failure(plan, acceptance.budget()) : candidate.fell.summary;
  file["about"] = summary.text;
  Json& origin = file["origin"];
  if (found.backend().runs_binaries) origin["programs"] = program_versions(found.plan);
  origin["actions"] = {{"before", report.before.actions}, {"after", report.after.actions}};
  origin["events"] = {{"before", report.before.events}, {"after", report.after.events}};
  if (!report.depends.empty()) origin["depends"] = report.depends;
  if (candidate.others.failing_without_mutants > 0) origin["without_mutants"] = report.without_mutants;
  origin["key_events"] = summary.key_events;
  report.text = formatted("small.json", trace::line_of(file));
}

/// The whole minimization, run inside a ProcessPair.
Shrunk shrink_within(const ShrinkRequest& request, ProcessPair& pair, nanoseconds trial_time) {
  Budget budget(pair, request, trial_time);
  Shrunk report;
  report.seed = request.seed;
  budget.report("running the seed");
  const Recorded found =
      record(request, budget, [&](const Recorded& run) { pair.say(found_mark + failure_text(run)); });
  if (found.failure == sim::Failure{}) {
    report.why = found.result.failure.empty() ? "no property is violated" : found.result.failure;
    if (found.result.outcome != sim::RunOutcome::pass) report.outcome = Shrunk::Outcome::not_shrunk;
    return report;
  }
  report.claim = found.failure.claim;
  report.crash = found.failure.death.empty() ? found.failure.crash : found.failure.death;
  report.before = found.fell.size;
  if (found.failure.death == hang && budget.is_out_of_time()) {
    report.outcome = Shrunk::Outcome::not_shrunk;
    report.why = too_short;
    report.timed_out = true;
    return report;
  }
  if (found.failure.death == hang && found.backend().reruns_are_cheap())
    budget.set_hang_time(long_enough(found.result.events));
  else
    budget.reserve_time();
  const Acceptance acceptance(request, found, budget);
  if (std::optional<BestOfSeeds> best = best_from_earliest(request, found, acceptance)) {
    improve(*best, request, found, acceptance);
    minimize_options(*best, acceptance);
    write_minimized(*best, found, acceptance, report);
  } else {
    report.outcome = Shrunk::Outcome::not_shrunk;
    report.why = budget.is_used_up() ? too_short : "no smaller scenario fails in the same way";
  }
  report.timed_out = budget.timed_out();
  report.tries = budget.attempts();
  return report;
}

}  // namespace

std::string size_after(const Shrunk& shrunk, std::string_view separator) {
  return fmt::format("{}{}{}", counted(shrunk.after.actions, shrunk.has_steps ? "step" : "action"), separator,
                     counted(shrunk.after.events, "event"));
}

ShrinkRequest request_for(const scenario::Scenario& scenario, std::uint64_t seed, const sim::Strategy& strategy) {
  ShrinkRequest request;
  static_cast<RunSpec&>(request) = spec_of(scenario.plan, strategy, {seed, {}});
  request.scenario = &scenario;
  request.other_seeds = true;
  request.target = label_of(scenario.plan);
  request.build = build_name();
  return request;
}

Shrunk shrink(const ShrinkRequest& request) {
  static_cast<void>(scenario::plan_of(*request.scenario, request.seed));  // throws on contradictory values
  PairLimits limits;
  const bool runs_binaries = sim::backend_of(*request.scenario->system).runs_binaries;
  // One run of a database can take longer than the whole time limit, and that is no hang.
  limits.time = runs_binaries ? std::max<nanoseconds>(request.time_limit / 2, std::chrono::minutes(10))
                              : std::max<nanoseconds>(request.time_limit / 8, std::chrono::seconds(1));
  if (request.run_time > nanoseconds(0)) limits.time = std::min(limits.time, request.run_time);
  limits.counts_children = runs_binaries;
  limits.memory = request.memory;
  limits.interrupted = request.interrupted;
  limits.progress = [&request](std::string_view what) {
    if (what.starts_with(found_mark) && request.found) request.found(what.substr(1));
    if (!what.starts_with(found_mark) && request.progress) request.progress(what);
  };
  ProcessPair pair(limits);
  const ProcessPair::Answer answer =
      pair.play([&] { return encode_shrunk(shrink_within(request, pair, limits.time)); });
  if (answer.death.empty()) {
    Shrunk report = decode_shrunk(answer.text);
    // The child process cannot tell an interrupt from the end of its time.
    if (report.why == too_short && request.interrupted != nullptr && request.interrupted())
      report.why = "it was interrupted";
    return report;
  }
  Shrunk report;
  report.seed = request.seed;
  report.outcome = Shrunk::Outcome::not_shrunk;
  report.why = "the process that was minimizing it died: " + answer.death;
  return report;
}

}  // namespace orrery::tools
