// Two checks, each in child processes: whether the run repeats, and if not, where it diverges. The second compares the
// run in a fresh process with the run in a process that has already run more and more other seeds.
#include "tools/engine/fuzz/determinism.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/engine/executor/executor.hpp"
#include "tools/engine/executor/lost_run.hpp"
#include "tools/engine/executor/nondeterminism.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/run/run_seed.hpp"
#include "tools/engine/verdict/record_json.hpp"
#include "tools/render/events/difference.hpp"

namespace orrery::tools {
namespace {

using campaign::Group;

constexpr std::chrono::seconds search_time{10};  // to find where two runs diverge
constexpr std::uint64_t sample_period = 50;

/// A group's representative run, which can be repeated.
struct RepresentativeRun {
  sim::Plan plan;
  RunSpec spec;

  RepresentativeRun(const scenario::Scenario& scenario, const campaign::CampaignLimits& limits, const Group& group)
      : plan(campaign::campaign_plan(campaign::failing_scenario(scenario, group.found), group.seed)),
        spec(limits.spec_of(plan, {group.seed, group.mutations})) {}

  [[nodiscard]] sim::RunResult run() const { return run_here(plan, spec).result; }
};

std::string outcome_words(const sim::RunResult& result) {
  return fmt::format("{}{}, {} events", name_of(result.outcome),
                     result.violation ? " of " + result.violation->claim : std::string(), result.events);
}

/// How the run differs in a fresh process, or empty if it is the same.
std::string how_it_differs(const RepresentativeRun& telling, const Group& group, bool runs_twice) {
  const sim::RunResult first = telling.run();
  if (first.outcome != group.outcome || first.digest != group.digest)
    return "ran differently in a fresh process: " + outcome_words(first);
  if (!runs_twice || first.outcome == sim::RunOutcome::hang) return "";
  const sim::RunResult second = telling.run();
  if (second.outcome == first.outcome && second.digest == first.digest)
    return group.failure.signature == std::vector<std::string>{campaign::unrepeatable_signature}
               ? "ran differently when the same process repeated the run"
               : "";
  return "ran differently the second time in the same process: " + outcome_words(second);
}

void run_others(const scenario::Scenario& scenario, const RepresentativeRun& telling, std::uint64_t from,
                std::uint64_t count) {
  for (std::uint64_t seed = from; seed < from + count; ++seed) {
    try {
      const sim::Plan plan = campaign::campaign_plan(scenario, seed);
      static_cast<void>(run_here(plan, spec_of(plan, telling.spec.strategy, {seed, {}}, telling.spec.limits)));
    } catch (const scenario::BadScenario&) {  // its random choices conflict, so it cannot run
    }
  }
}

/// Where the runs in a fresh and in a used process diverge. REQUIRES: this process is fresh.
std::optional<diagrams::Difference> parting(const scenario::Scenario& scenario, const RepresentativeRun& telling) {
  const std::chrono::steady_clock::time_point end = std::chrono::steady_clock::now() + search_time;
  const trace::TraceFile fresh = record_here(telling.plan, telling.spec);
  std::uint64_t others = 0;
  do {
    const trace::TraceFile used = record_here(telling.plan, telling.spec);
    if (auto difference = diagrams::first_difference(fresh, used)) return difference;
    run_others(scenario, telling, others + 1, others + 1);
    others = 2 * others + 1;
  } while (std::chrono::steady_clock::now() < end);
  return std::nullopt;
}

/// Strips indices, so that `sent[2].to` and `sent[3].to` count as one field.
std::string without_numbers(std::string field) {
  std::erase_if(field, sim::is_digit);
  return field;
}

/// Describes a difference as a failure without a property name.
campaign::Json parting_json(const diagrams::Difference& difference) {
  const diagrams::Difference::Side& side = difference.a.present ? difference.a : difference.b;
  campaign::Failure failure;
  failure.signature = {without_numbers(difference.field) + " differs"};
  failure.events = side.event;
  failure.at_ns = side.time;
  failure.node = difference.node;
  failure.evidence = fmt::format("{}: {} in a fresh process, {} in a process that had run other seeds",
                                 describe_place(difference), difference.a.value, difference.b.value);
  return campaign::json_of(failure);
}

/// Runs `work(0)` to `work(count - 1)`, each in a fresh process.
std::map<std::uint64_t, JobResult> run_in_fresh_processes(const campaign::CampaignLimits& limits, std::size_t count,
                                                          const std::function<std::string(std::size_t)>& work) {
  WorkerLimits own = limits.workers;
  own.fresh = own.rethrows_bad_input = true;
  WorkerPool pool(own, [&work](std::string_view index) { return work(std::stoull(std::string(index))); });
  for (std::size_t i = 0; i < count; ++i) pool.submit(std::to_string(i));
  std::map<std::uint64_t, JobResult> answers;
  while (std::optional<JobResult> answer = pool.next()) answers[answer->job] = *answer;
  return answers;
}

/// What how_it_differs() came to. How long a run takes depends on the machine, so a timeout is no difference.
std::string difference_in(const JobResult& answer) {
  if (!answer.death) return answer.text;
  return answer.death->timed_out() ? "" : "crashed a fresh process: " + answer.death->how;
}

/// The failure for a run that differs as `how` says, with the first differing event if that can be found.
campaign::Failure as_nondeterminism(const scenario::Scenario& scenario, const campaign::CampaignLimits& limits,
                                    const Group& group, const std::string& how) {
  auto parted = run_in_fresh_processes(limits, 1, [&](std::size_t) {
    const auto difference = parting(scenario, RepresentativeRun(scenario, limits, group));
    return difference ? trace::line_of(parting_json(*difference)) : "";
  });
  campaign::Failure failure = group.failure;
  failure.signature = {"no event that differs was found"};
  std::string where;
  if (!parted[0].text.empty()) {
    failure = campaign::read_failure(scenario::parse_json(parted[0].text));
    where = failure.evidence + "\n";
  }
  failure.claim = campaign::nondeterminism;
  failure.evidence = fmt::format("seed {}, which {}, {}\n{}{}", group.seed,
                                 group.failure.claim.empty() ? "passed" : "violated " + group.failure.claim, how, where,
                                 scenario.system->runs_programs ? causes_in_binaries : causes_of_nondeterminism);
  return failure;
}

/// The earlier report's result for a group's representative seed, or null.
const Group* verdict_of(const campaign::Report* before, const Group& group) {
  if (before == nullptr) return nullptr;
  const auto same = std::find_if(before->failures.begin(), before->failures.end(), [&](const auto& each) {
    return each.scenario == group.scenario && each.seed == group.seed;
  });
  return same == before->failures.end() ? nullptr : &before->groups.at(same->group);
}

/// For groups whose run killed its process, adds to the evidence where the code under test was. This repeats the run,
/// so it works only if the process dies again.
void add_crash_locations(const std::vector<scenario::Scenario>& scenarios, const campaign::CampaignLimits& limits,
                         campaign::Report& report) {
  const ProcessLimits& of_one_worker = limits.workers;
  const Executor executor(of_one_worker);
  for (auto& [id, group] : report.groups) {
    const bool was_lost = group.failure.claim == "crash" || group.failure.claim == "hang";
    if (!was_lost || group.failure.events > 0 || group.failure.at_ns > 0) continue;
    const RepresentativeRun telling(scenarios[group.scenario], limits, group);
    const std::optional<Death> death = executor.run(telling.plan, telling.spec).death;
    const std::string place = death ? crash_context_text(telling.plan, death->at) : "";
    if (place.empty() || !group.failure.evidence.starts_with(death->how)) continue;
    group.failure.evidence.insert(death->how.size(), " in " + place);
    group.failure.at_ns = death->at.now.count();
    if (death->at.node.value < telling.plan.nodes.size())
      group.failure.node = telling.plan.nodes[death->at.node.value].name;
  }
}

}  // namespace

void check_determinism(const std::vector<scenario::Scenario>& scenarios, const campaign::CampaignLimits& limits,
                       const campaign::Report* before, campaign::Report& report) {
  std::vector<std::string> open;
  std::map<std::string, campaign::Failure> news;  // keyed by the ID of the group that it replaces
  for (const auto& [id, group] : report.groups) {
    if (const Group* verdict = verdict_of(before, group)) {
      if (verdict->failure.claim == campaign::nondeterminism) news.emplace(id, verdict->failure);
    } else if (group.failure.events > 0) {
      open.push_back(id);
    }
  }
  const auto repeat = [&](std::size_t i) {
    const Group& group = report.groups.at(open[i]);
    return how_it_differs(RepresentativeRun(scenarios[group.scenario], limits, group), group, true);
  };
  for (const auto& [i, answer] : run_in_fresh_processes(limits, open.size(), repeat)) {
    const Group& group = report.groups.at(open[i]);
    if (const std::string how = difference_in(answer); !how.empty())
      news.emplace(open[i], as_nondeterminism(scenarios[group.scenario], limits, group, how));
  }
  for (auto& [id, failure] : news) report.put_down_to(id, std::move(failure));
  add_crash_locations(scenarios, limits, report);
  if (before == nullptr) return;
  for (const auto& [id, group] : before->groups)  // the journal has these seeds as passes
    if (group.failure.claim == campaign::nondeterminism && verdict_of(&report, group) == nullptr)
      report.add_failure({.scenario = group.scenario, .seed = group.seed, .failure = group.failure});
}

void PassingSample::offer(const campaign::SeedRecord& record) {
  if (record.failure || record.outcome != sim::RunOutcome::pass) return;
  Sample& sample = by_scenario_[record.scenario];
  Group& run = sample.offered++ % sample_period == 0 ? sample.runs.emplace_back() : sample.runs.back();
  run.scenario = record.scenario;
  run.seed = record.seed;
  run.digest = record.digest;
  run.mutations = record.mutations;
}

void PassingSample::check(const std::vector<scenario::Scenario>& scenarios, const campaign::CampaignLimits& limits,
                          campaign::Report& report) const {
  constexpr std::uint64_t seeds_of_binaries_min = 20;  // their runs are slow, and inherit no state from earlier ones
  if (std::ranges::any_of(report.groups,
                          [](const auto& each) { return each.second.failure.claim == campaign::nondeterminism; }))
    return;
  std::vector<const Group*> runs;
  for (const auto& [index, sample] : by_scenario_)
    if (!scenarios[index].system->runs_programs || sample.offered >= seeds_of_binaries_min)
      for (const Group& run : sample.runs) runs.push_back(&run);
  const auto repeat = [&](std::size_t i) {
    const Group& run = *runs[i];
    const scenario::Scenario& scenario = scenarios[run.scenario];
    // Among few seeds, this one may have been the first of its worker.
    const bool runs_twice = !scenario.system->runs_programs && by_scenario_.at(run.scenario).runs.size() == 1;
    return how_it_differs(RepresentativeRun(scenario, limits, run), run, runs_twice);
  };
  std::set<std::uint64_t> reported;  // scenarios
  for (const auto& [i, answer] : run_in_fresh_processes(limits, runs.size(), repeat)) {
    const Group& run = *runs[i];
    const std::string how = difference_in(answer);
    if (how.empty() || !reported.insert(run.scenario).second) continue;
    const campaign::Failure failure = as_nondeterminism(scenarios[run.scenario], limits, run, how);
    report.add_failure({.scenario = run.scenario, .seed = run.seed, .failure = failure});
  }
}

}  // namespace orrery::tools
