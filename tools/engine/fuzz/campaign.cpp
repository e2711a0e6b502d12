// Answers that come before their turn wait; workers may run ahead of the slowest seed only so far.
#include "tools/engine/fuzz/campaign.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/check_system.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/engine/verdict/coverage_points.hpp"
#include "tools/engine/verdict/record_json.hpp"

namespace orrery::campaign {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::uint64_t ahead_max = 4'096;  // runs begun and not yet in the report
constexpr std::uint64_t queued_max = 4;     // jobs per worker that wait for one

}  // namespace

tools::WorkerLimits seed_workers(unsigned jobs, std::chrono::milliseconds time) {
  tools::WorkerLimits limits;
  limits.workers = jobs;
  limits.time = time;
  limits.allows_slow_runs = true;
  limits.memory = std::uint64_t{4} << 30U;
  limits.interrupted = tools::InterruptWatch::interrupted;
  return limits;
}

tools::RunSpec CampaignLimits::spec_of(const sim::Plan& plan, const sim::Attempt& attempt) const {
  sim::RunLimits limits;
  limits.events = seed.events;
  return tools::spec_of(plan, strategy, attempt, limits);
}

Campaign::Campaign(const std::vector<scenario::Scenario>& scenarios, Seeds seeds, Shard shard, CampaignLimits limits,
                   Report& report)
    : scenarios_(scenarios), seeds_(std::move(seeds)), shard_(shard), limits_(std::move(limits)), report_(report) {
  if (limits_.strategy.kind != sim::StrategyKind::guided) return;
  // A generation may reach beyond the last seed; what does is never run.
  const auto seed_of = [mine = seeds_, shard](std::uint64_t n) { return mine.at(position_of(shard, n)).value_or(0); };
  for (std::size_t i = 0; i < scenarios_.size(); ++i) searches_.push_back({sim::Guided(seed_of)});
}

/// The next generation, once the one before is in the report.
void Campaign::breed() {
  if (searches_.empty() || done_ < bred_) return;
  for (Search& each : searches_) each.generation = each.guided.next_generation();
  bred_ += sim::Guided::generation_size * searches_.size();
}

std::optional<Campaign::Task> Campaign::task_at(std::uint64_t number) const {
  const std::uint64_t scenario = number % scenarios_.size();
  const std::uint64_t mine = number / scenarios_.size();
  const auto seed = seeds_.at(position_of(shard_, mine));
  if (!seed) return std::nullopt;
  if (searches_.empty()) return Task{scenario, {*seed, {}}};
  if (number >= bred_) return std::nullopt;
  return Task{scenario, searches_[scenario].generation[mine % sim::Guided::generation_size]};
}

bool Campaign::enough() const { return limits_.failures && news_ >= *limits_.failures; }

/// Of its features the record keeps what was new.
void Campaign::add(SeedRecord& record) {
  if (!searches_.empty())
    record.features = searches_[record.scenario].guided.learn({record.seed, record.mutations}, record.features);
  report_.add(record);
  ++done_;
  if (record.failure && !(limits_.is_known && limits_.is_known(*record.failure))) ++news_;
}

void Campaign::report_stalled_seed() {
  const Task task = task_at(done_).value();
  report_.scenarios[task.scenario].obligations[stalled_seed_id] = {
      .runs_unmet = 1,
      .level = ObligationLevel::wanted,
      .doubt = {"unchecked.seeds", DoubtKind::unfinished,
                fmt::format("seed {} took most of the time, and was still running at its end", task.attempt.seed),
                "allow more time, or replay it to see whether it ends"},
      .seed = task.attempt.mutations.empty() ? std::optional(task.attempt.seed) : std::nullopt};
}

void Campaign::resume(const std::vector<SeedRecord>& done) {
  for (SeedRecord record : done) {
    breed();
    const auto task = task_at(done_);
    if (!task || task->scenario != record.scenario || task->attempt != sim::Attempt{record.seed, record.mutations})
      throw tools::BadInput(
          fmt::format("the journal file belongs to a different fuzzing campaign: it records seed {} where another seed "
                      "was expected",
                      record.seed));
    add(record);
  }
}

CampaignProgress Campaign::progress() const {
  CampaignProgress progress{done_, std::nullopt, report_.failures.size()};
  if (const auto size = seeds_.size()) progress.of = seeds_of_shard(shard_, *size) * scenarios_.size();
  return progress;
}

void Campaign::run(const std::function<void(const SeedRecord&)>& added, const std::function<void()>& waiting) {
  const auto begin = Clock::now();
  limits_.workers.rethrows_bad_input = true;
  tools::WorkerPool pool(limits_.workers, [this](std::string_view job) {
    const auto began = Clock::now();
    const Json json = scenario::parse_json(job);
    const auto scenario = json.at(0).get<std::uint64_t>();
    SeedRecord record = run_seed(scenarios_[scenario], scenario, tools::spec_from_json(json.at(1)));
    if (limits_.look_further) limits_.look_further(scenarios_[scenario], record);
    return fmt::format("{} {}", std::chrono::nanoseconds(Clock::now() - began).count(), line_of(record));
  });
  const std::uint64_t first = done_;
  std::uint64_t next = done_;                 // the run to be submitted next
  std::map<std::uint64_t, SeedRecord> early;  // by number: answers that came before their turn
  const auto submit_more = [&] {
    breed();
    const bool over = limits_.time && Clock::now() - begin >= *limits_.time;
    while (!over && next - done_ < ahead_max && pool.open() < limits_.workers.workers * queued_max) {
      const std::optional<Task> task = task_at(next);
      if (!task) return;
      tools::RunSpec spec = limits_.spec_of(scenarios_[task->scenario].plan, task->attempt);
      spec.source = {};  // the worker has the scenario already
      pool.submit(Json::array({task->scenario, tools::spec_to_json(spec)}).dump());
      ++next;
    }
    if (over) next -= pool.forget_waiting();
  };
  // A failure in a later seed is worth waiting for, because it enters the report only after those before it.
  const auto must_end = [&] {
    return limits_.time && Clock::now() - begin >= *limits_.time + limits_.workers.last_wait &&
           std::ranges::none_of(early, [](const auto& each) { return each.second.failure.has_value(); });
  };
  Clock::time_point last_added = begin;
  while (!enough()) {
    submit_more();
    if (pool.busy() > 0 && must_end()) {
      pool.abandon();
      // Some seed is nearly always running. One that took longer than all before it together may never end.
      if (Clock::now() - last_added > last_added - begin + limits_.spent) report_stalled_seed();
      break;
    }
    const std::optional<tools::JobResult> answer = pool.next(limits_.workers.patience);
    waiting();
    if (!answer) {
      if (pool.busy() > 0) continue;
      const bool stopped = limits_.workers.interrupted != nullptr && limits_.workers.interrupted();
      if (stopped || pool.open() == 0) break;
      continue;
    }
    const std::uint64_t number = first + answer->job;
    const Task task = *task_at(number);
    if (answer->death) {
      early.emplace(number, record_of_death(task.scenario, task.attempt, *answer->death));
    } else {
      std::size_t digits = 0;
      ScenarioTally& tally = report_.scenarios[task.scenario];
      tally.timed_ns += std::stoull(answer->text, &digits);
      ++tally.timed_seeds;
      early.emplace(number, read_record(std::string_view(answer->text).substr(digits + 1)));
    }
    for (auto turn = early.begin(); turn != early.end() && turn->first == done_ && !enough();
         turn = early.erase(turn)) {
      add(turn->second);
      added(turn->second);
      last_added = Clock::now();
    }
  }
  report_.second_chances += pool.second_chances();
  breed();
  report_.cut_short = enough() && task_at(done_).has_value();
}

Report begin_report(const std::vector<scenario::Scenario>& scenarios) {
  Report report;
  for (const scenario::Scenario& each : scenarios) {
    ScenarioTally tally = empty_tally(each.plan);
    tally.measurements = tools::measurements_for(each);
    tally.expects = each.plan.expect.sometimes;
    tally.violates = each.plan.expect.violates;
    for (const ClaimInfo& claim : claims_of(*each.plan.system))
      if (!claim.reached_by.empty()) tally.reached_by.emplace(claim.name, claim.reached_by);
    for (const std::string& point : coverage_points_of(*each.plan.system)) tally.coverage_points[point] = 0;
    report.scenarios.push_back(std::move(tally));
  }
  return report;
}

}  // namespace orrery::campaign
