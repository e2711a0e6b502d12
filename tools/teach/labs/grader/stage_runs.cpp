// A fault that was never injected does not fail a submission. There may have been no leader to crash, for example, and
// then a property reports that.
#include "tools/teach/labs/grader/stage_runs.hpp"

#include <chrono>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/run/run.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/run/run_seed.hpp"
#include "tools/engine/shrink/story.hpp"

namespace orrery::labs {
namespace {

constexpr const char* limits_claim = "lab.within_limits";
constexpr std::uint64_t most_events = 1'000'000;
constexpr std::chrono::seconds time_for_a_run{60};  // of the simulator's own processor time

constexpr std::string_view key_events_job = "events ";  // a prefix of the seed

tools::RunSpec limited_spec(const scenario::Scenario& test, std::uint64_t seed) {
  tools::RunSpec spec = tools::spec_of(test.plan, seed);
  spec.limits.events = most_events;
  return spec;
}

/// Repeats a failing run. Returns one key event to a line.
std::string key_events_in(const scenario::Scenario& test, std::uint64_t seed) {
  sim::TrialProgress progress;
  const tools::SummarizedRun run =
      tools::run_with_summary(campaign::campaign_plan(test, seed), limited_spec(test, seed), {}, progress);
  return fmt::format("{}", fmt::join(run.summary.key_events, "\n"));
}

/// Returns the violated property, a space and the evidence, or an empty string if the run passed.
std::string verdict_on(const scenario::Scenario& test, std::uint64_t seed) {
  const sim::RunResult result = tools::run_here(campaign::campaign_plan(test, seed), limited_spec(test, seed)).result;
  if (result.violation)
    return fmt::format("{} at {}: {}", result.violation->claim, print_duration(tools::round_ms(result.violation->at)),
                       result.violation->evidence);
  if (result.outcome != sim::RunOutcome::pass)
    return fmt::format("{} {}", result.outcome == sim::RunOutcome::stuck ? "steps" : limits_claim, result.failure);
  for (const sim::ExpectationReport& expected : result.expectations)
    if (!expected.ok)
      return fmt::format("expect {}: expected {}, found {}", expected.what, expected.expected, expected.actual);
  return {};
}

std::string verdict_of(const tools::JobResult& answer) {
  if (!answer.death) return answer.text;
  if (answer.death->exceeded_limit()) return fmt::format("{} the run {}", limits_claim, answer.death->how);
  throw tools::Defect(
      fmt::format("the process that executes a run died: {}\n{}", answer.death->how, answer.death->output));
}

}  // namespace

const scenario::Scenario& test_of(const Tests& tests, std::uint64_t seed) {
  return tests[(seed % tests.size() + tests.size() - 1) % tests.size()];
}

std::optional<Failure> first_failure(const Tests& tests, const campaign::Seeds& seeds, unsigned jobs) {
  tools::WorkerLimits limits;
  limits.workers = jobs;
  limits.time = time_for_a_run;
  limits.second_chance = false;
  tools::WorkerPool pool(limits, [&tests](std::string_view job) {
    const bool wants_events = job.starts_with(key_events_job);
    const std::uint64_t seed = std::stoull(std::string(job.substr(wants_events ? key_events_job.size() : 0)));
    return (wants_events ? key_events_in : verdict_on)(test_of(tests, seed), seed);
  });
  std::uint64_t next = 0;  // position of a seed, and number of its job
  std::optional<std::pair<std::uint64_t, std::string>> first;
  while (true) {
    for (std::optional<std::uint64_t> seed; !first && pool.open() < jobs && (seed = seeds.at(next)); ++next)
      pool.submit(std::to_string(*seed));
    const std::optional<tools::JobResult> answer = pool.next();
    if (!answer) break;
    std::string verdict = verdict_of(*answer);
    if (!verdict.empty() && (!first || answer->job < first->first)) first.emplace(answer->job, std::move(verdict));
  }
  if (!first) return std::nullopt;
  const std::uint64_t seed = seeds.at(first->first).value_or(0);
  const std::size_t blank = first->second.find(' ');
  Failure failure{test_of(tests, seed).document.variant, seed, first->second.substr(0, blank),
                  first->second.substr(blank + 1)};
  if (failure.claim == limits_claim) return failure;  // another run would take as long
  pool.submit(fmt::format("{}{}", key_events_job, seed));
  if (const std::optional<tools::JobResult> events = pool.next(); events && !events->death && !events->text.empty())
    for (const std::string_view line : sim::parts_of(events->text, '\n')) failure.key_events.emplace_back(line);
  return failure;
}

std::string scenario_of_run(const Tests& tests, std::uint64_t seed) {
  scenario::Scenario run = test_of(tests, seed);
  run.document.root.members.erase("seed");
  run.document.root.members.push_back({"seed", {}, scenario::read_json("seed", std::to_string(seed))});
  return tools::formatted(scenario::resolved(run));
}

}  // namespace orrery::labs
