// Answers that come before their turn wait; workers may run ahead of the slowest seed only so far.
#include "tools/engine/fuzz/campaign.hpp"

#include <algorithm>
#include <limits>
#include <ranges>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/check_system.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/engine/fuzz/seed_messages.hpp"
#include "tools/engine/verdict/coverage_points.hpp"

namespace orrery::campaign {
namespace {

constexpr std::uint64_t ahead_max = 4'096;  // runs begun and not yet in the report
constexpr std::uint64_t queued_max = 4;     // jobs per worker that wait for one

/// Some bad input, such as a missing program, shows only in a run. Its message names the node, but not the file.
SeedRecord run_named_seed(const scenario::Scenario& scenario, std::uint64_t position, const tools::RunSpec& spec) try {
  return run_seed(scenario, position, spec);
} catch (const tools::BadInput& error) {
  throw tools::BadInput(fmt::format("{}, seed {}: {}", tools::label_of(scenario.plan), spec.seed, error.what()));
}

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
    : scenarios_(scenarios),
      seeds_(std::move(seeds)),
      shard_(shard),
      limits_(std::move(limits)),
      report_(report),
      lanes_(scenarios.size()) {
  if (limits_.strategy.kind != sim::StrategyKind::guided) return;
  // A generation may reach beyond the last seed; what does is never run.
  const auto seed_of = [mine = seeds_, shard](std::uint64_t n) { return mine.at(position_of(shard, n)).value_or(0); };
  for (std::size_t i = 0; i < scenarios_.size(); ++i) searches_.push_back({sim::Guided(seed_of)});
}

/// The next generation, once the one before is in the report.
void Campaign::breed() {
  if (searches_.empty() || done_ < bred_ * searches_.size()) return;
  for (Search& each : searches_) each.generation = each.guided.next_generation();
  bred_ += sim::Guided::generation_size;
}

std::optional<sim::Attempt> Campaign::attempt_at(std::uint64_t scenario, std::uint64_t number) const {
  if (const sim::Plan& plan = scenarios_[scenario].plan; plan.campaign_role == sim::CampaignRole::once)
    return number == 0 && shard_.index == 1 ? std::optional(sim::Attempt{plan.seed, {}}) : std::nullopt;
  const auto seed = seeds_.at(position_of(shard_, number));
  if (!seed) return std::nullopt;
  if (searches_.empty()) return sim::Attempt{*seed, {}};
  if (number >= bred_) return std::nullopt;
  return searches_[scenario].generation[number % sim::Guided::generation_size];
}

/// The one that has had the least time, counting each open run as an average one, and then the fewest runs. Before its
/// first run has ended, a scenario gets further ones only for workers that have nothing else to do.
std::optional<std::uint64_t> Campaign::next_to_begin(bool has_idle_worker) const {
  const std::uint64_t ahead = std::max(ahead_max / lanes_.size(), limits_.workers.workers * queued_max);
  std::optional<std::uint64_t> best;
  std::pair<std::uint64_t, std::uint64_t> least;
  for (std::uint64_t i = 0; i < lanes_.size(); ++i) {
    const Lane& lane = lanes_[i];
    if (!attempt_at(i, lane.begun)) continue;
    std::pair<std::uint64_t, std::uint64_t> used{0, lane.begun};
    if (const ScenarioTally& tally = report_.scenarios[i]; shares_time()) {
      const std::uint64_t open = lane.begun - lane.done - lane.early.size();
      const bool is_unknown = tally.timed_seeds == 0 && open > 0;
      if (lane.begun - lane.done >= ahead || (is_unknown && !has_idle_worker)) continue;
      used.first = is_unknown ? std::numeric_limits<std::uint64_t>::max()
                              : tally.timed_ns + open * tally.timed_ns / std::max<std::uint64_t>(tally.timed_seeds, 1);
    }
    if (best && used >= least) continue;
    best = i;
    least = used;
  }
  return best && lanes_[*best].begun - lanes_[*best].done < ahead ? best : std::nullopt;
}

std::optional<std::uint64_t> Campaign::next_to_add() const {
  std::optional<std::uint64_t> next;
  for (std::uint64_t i = 0; i < lanes_.size(); ++i) {
    const bool has_run =
        shares_time() ? lanes_[i].early.contains(lanes_[i].done) : attempt_at(i, lanes_[i].done).has_value();
    if (has_run && (!next || lanes_[i].done < lanes_[*next].done)) next = i;
  }
  return next;
}

bool Campaign::enough() const { return limits_.failures && news_ >= *limits_.failures; }

/// Of its features the record keeps what was new.
void Campaign::add(SeedRecord& record) {
  if (!searches_.empty())
    record.features = searches_[record.scenario].guided.learn({record.seed, record.mutations}, record.features);
  report_.add(record);
  ++done_;
  ++lanes_[record.scenario].done;
  if (record.failure && !(limits_.is_known && limits_.is_known(*record.failure))) ++news_;
}

void Campaign::report_stalled_seed(const Task& task) {
  const sim::Attempt attempt = attempt_at(task.scenario, task.number).value();
  report_.scenarios[task.scenario].obligations[stalled_seed_id] = {
      .runs_unmet = 1,
      .level = ObligationLevel::wanted,
      .doubt = {"unchecked.seeds", DoubtKind::unfinished,
                fmt::format("seed {} took most of the time, and was still running at its end", attempt.seed),
                "allow more time, or replay it to see whether it ends"},
      .seed = attempt.mutations.empty() ? std::optional(attempt.seed) : std::nullopt};
}

void Campaign::resume(SeedRecord record) {
  breed();
  if (record.scenario >= lanes_.size() ||
      attempt_at(record.scenario, lanes_[record.scenario].begun++) != sim::Attempt{record.seed, record.mutations})
    throw tools::BadInput(
        fmt::format("the journal file belongs to a different fuzzing campaign: it records seed {} where another seed "
                    "was expected",
                    record.seed));
  add(record);
}

CampaignProgress Campaign::progress() const {
  CampaignProgress progress{done_, std::nullopt, report_.failures.size()};
  if (const auto size = seeds_.size()) {
    const auto once =
        static_cast<std::uint64_t>(std::ranges::count(report_.scenarios, true, &ScenarioTally::runs_once));
    progress.of = seeds_of_shard(shard_, *size) * (lanes_.size() - once) + (shard_.index == 1 ? once : 0);
  }
  return progress;
}

void Campaign::run(const std::function<void(const SeedRecord&)>& added, const std::function<void()>& waiting) {
  const auto begin = Clock::now();
  limits_.workers.rethrows_bad_input = true;
  tools::WorkerPool pool(limits_.workers, [this](std::string_view job) {
    const auto began = Clock::now();
    const auto [scenario, attempt] = seed_job_in(job);
    SeedRecord record =
        run_named_seed(scenarios_[scenario], scenario, limits_.spec_of(scenarios_[scenario].plan, attempt));
    if (limits_.look_further) limits_.look_further(scenarios_[scenario], record);
    return bytes_of(SeedAnswer{std::move(record), Clock::now() - began});
  });
  std::map<std::uint64_t, Task> open;  // by job
  std::size_t dropped = 0;             // the last of them, when the time is over
  const auto submit_more = [&] {
    breed();
    const bool over = limits_.time && Clock::now() - begin >= *limits_.time;
    if (over) dropped += pool.forget_waiting();
    while (!over && pool.open() < limits_.workers.workers * queued_max) {
      const std::optional<std::uint64_t> scenario = next_to_begin(pool.open() < limits_.workers.workers);
      if (!scenario) return;
      const Task task{*scenario, lanes_[*scenario].begun++, Clock::now()};
      open.emplace(pool.submit(bytes_of(SeedJob{*scenario, attempt_at(*scenario, task.number).value()})), task);
    }
  };
  // A failure in a later seed is worth waiting for, because it enters the report only after those before it.
  const auto holds_failure = [](const Lane& lane) {
    return std::ranges::any_of(lane.early, [](const auto& each) { return each.second.failure.has_value(); });
  };
  while (!enough()) {
    submit_more();
    if (pool.busy() > 0 && limits_.time && Clock::now() - begin >= *limits_.time + limits_.workers.last_wait &&
        std::ranges::none_of(lanes_, holds_failure)) {
      pool.abandon();
      // Some seed is nearly always running. One that took longer than all before it together may never end.
      for (const auto& [job, task] : open | std::views::take(open.size() - dropped)) {
        const Lane& lane = lanes_[task.scenario];
        const Clock::time_point since = std::max(task.submitted, lane.last_added);
        if (task.number == lane.done && Clock::now() - since > since - begin + limits_.spent) report_stalled_seed(task);
      }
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
    const Task task = open.extract(answer->job).mapped();
    SeedAnswer seed =
        answer->death
            ? SeedAnswer{record_of_death(task.scenario, attempt_at(task.scenario, task.number).value(), *answer->death),
                         Clock::now() - task.submitted}
            : seed_answer_in(answer->text);
    ScenarioTally& tally = report_.scenarios[task.scenario];
    ++tally.timed_seeds;
    tally.timed_ns += static_cast<std::uint64_t>(seed.wall_time.count());
    lanes_[task.scenario].early.emplace(task.number, std::move(seed.record));
    for (auto next = next_to_add(); next && !enough(); next = next_to_add()) {
      Lane& lane = lanes_[*next];
      auto turn = lane.early.extract(lane.done);
      if (turn.empty()) break;
      add(turn.mapped());
      added(turn.mapped());
      lane.last_added = Clock::now();
    }
  }
  report_.second_chances += pool.second_chances();
  breed();
  report_.cut_short = enough() && next_to_add().has_value();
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
