// The budget is a fixed number of events for each second of the time limit. The rates are below what a current machine
// achieves, so that the events normally run out before the time does.
#include "tools/engine/shrink/budget.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <stdexcept>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "tools/base/console/text.hpp"
#include "tools/engine/executor/worker_pool.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t events_per_death = 2'000;  // replacing a process takes a few milliseconds

std::uint64_t events_per_second_of(const sim::Plan& plan) {
  const System& system = *plan.system;
  if (sim::backend_of(system).reruns_are_cheap()) return 200'000;
  // An event of a server takes many system calls. Nodes that exchange lines of JSON need only a few, and so does the
  // harness of a Raft library, whose events are mostly heartbeats and records.
  const auto is_of_raft = [](const std::string& name) { return name == "raft" || name.starts_with("raft."); };
  return system.name == "programs" && std::ranges::none_of(plan.named_claims, is_of_raft) ? 2'000 : 8'000;
}

std::uint64_t events_in(std::chrono::nanoseconds time, std::uint64_t per_second) {
  return static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(time).count()) *
         (per_second / 1'000);
}

}  // namespace

Budget::Budget(ProcessPair& pair, const ShrinkRequest& request, std::chrono::nanoseconds trial_time)
    : pair_(pair),
      processes_(request.jobs),
      events_per_second_(events_per_second_of(request.scenario->plan)),
      events_(request.events.value_or(events_in(request.time_limit, events_per_second_))),
      time_(request.time_limit),
      trial_time_(trial_time) {}

bool Budget::is_costly(std::uint64_t events) const {
  constexpr std::uint64_t runs_needed = 400;
  return events > std::max(long_run_events, events_ / runs_needed);
}

const std::string* Budget::take(const std::function<void()>& work) {
  ++spent_.attempts;
  repeat_report();
  const std::string* const death = pair_.run(work);
  // How far a hanging run got depends on the machine.
  if (death != nullptr)
    charge(*death == hang ? events_in(hang_time_, events_per_second_) : events_per_death + progress().events);
  return death;
}

const std::string* Budget::take_in_time(const std::function<void()>& work) {
  static const std::string out_of_time = too_short;
  constexpr std::chrono::milliseconds brief(20);  // a short list can still be finished
  const std::chrono::nanoseconds left = time_ - std::min(time_used(), time_) + brief;
  if (left >= trial_time_) return take(work);
  pair_.set_trial_time(left);
  const std::string* const death = take(work);
  pair_.set_trial_time(trial_time_);
  if (death == nullptr || *death != hang) return death;
  spent_.timed_out = true;
  return &out_of_time;
}

std::chrono::nanoseconds Budget::time_used() {
  const std::chrono::nanoseconds now = pair_.now();
  return now == std::chrono::nanoseconds::max() ? now : now + time_offset_;
}

bool Budget::is_past(std::chrono::nanoseconds time) {
  const bool is_past = time_used() >= time;
  spent_.timed_out = spent_.timed_out || is_past;
  return is_past;
}

std::function<bool()> Budget::part(std::uint64_t percent) {
  const std::uint64_t events = spent_.events + (events_ - std::min(events_, spent_.events)) * percent / 100;
  // On a very slow machine, the later passes still get some time. Two jobs may each use all the events.
  const std::chrono::nanoseconds now = std::min(time_used(), time_);
  const auto of_time = static_cast<std::int64_t>(std::min<std::uint64_t>(2 * percent, 100));
  const std::chrono::nanoseconds time = now + (time_ - now) / 100 * of_time;
  return [this, events, time] { return spent_.events >= events || is_past(time); };
}

void Budget::add_reserve() { events_ = std::max(events_, spent_.events) + events_ / 4; }

void Budget::reserve_time() { time_ -= std::min(time_used(), time_); }

void Budget::set_hang_time(std::chrono::nanoseconds time) {
  hang_time_ = trial_time_ = time;
  pair_.set_trial_time(time);
}

void Budget::report(std::string work) {
  work_ = std::move(work);
  reported_ = {};
  repeat_report();
}

void Budget::repeat_report() {
  const auto now = std::chrono::steady_clock::now();
  if (work_.empty() || now - reported_ < std::chrono::milliseconds(500)) return;
  reported_ = now;
  const std::uint64_t percent = spent_.events >= events_ ? 100 : 100 * spent_.events / events_;
  pair_.say(fmt::format("{}; {}, {}% of the budget", work_, counted(spent_.attempts, "attempt"), percent));
}

void Budget::run_in_order(const Jobs& jobs) {
  if (processes_ > 1 && jobs.count > 1 && jobs.are_long) return run_in_parallel(jobs);
  const std::uint64_t at_first = spent_.events;
  for (std::size_t i = 0; i < jobs.count && !jobs.is_over(); ++i) {
    const std::uint64_t by_earlier_jobs = spent_.events - at_first;
    spent_.events = at_first;
    Json result = jobs.work(i);
    spent_.events += by_earlier_jobs;
    if (jobs.take(i, std::move(result))) return;
  }
}

void Budget::run_in_parallel(const Jobs& jobs) {
  if (jobs.is_over()) return;
  const Spent at_first = spent_;
  const std::chrono::nanoseconds began = time_used();
  const auto work = [&](std::size_t index) {
    processes_ = 1;
    work_.clear();
    spent_ = at_first;
    time_offset_ = began - pair_.now();
    Json result = jobs.work(index);
    return trace::line_of({{"result", std::move(result)},
                           {"events", spent_.events - at_first.events},
                           {"attempts", spent_.attempts - at_first.attempts},
                           {"timed_out", spent_.timed_out},
                           {"time", (time_used() - began).count()}});
  };
  WorkerLimits limits;
  limits.workers = processes_;
  limits.second_chance = false;
  std::optional<WorkerPool> pool;
  pool.emplace(limits, [&](std::string_view index) {
    const ProcessPair::Answer answer = pair_.play([&] { return work(std::stoul(std::string(index))); });
    if (!answer.death.empty()) throw std::runtime_error(answer.death);
    return answer.text;
  });
  std::chrono::nanoseconds used = began;
  // This process is charged for the CPU time of workers that have ended, including that of jobs that were not taken.
  const auto correct_time = [&] {
    if (const auto now = pair_.now(); now != std::chrono::nanoseconds::max()) time_offset_ = used - now;
  };
  std::map<std::uint64_t, JobResult> early;
  std::size_t submitted = 0;
  for (std::size_t next = 0; next < jobs.count && pair_.now() != std::chrono::nanoseconds::max();) {
    for (; submitted < std::min(jobs.count, next + 2 * std::size_t{processes_}); ++submitted)
      pool->submit(fmt::format("{}", submitted));
    const auto answer = early.find(next);
    if (answer == early.end()) {
      if (std::optional<JobResult> done = pool->next(limits.patience)) early.emplace(done->job, *done);
      repeat_report();
      continue;
    }
    Json result;
    if (!answer->second.death) {
      Json reply = scenario::parse_json(answer->second.text);
      spent_.events += reply.at("events").get<std::uint64_t>();
      spent_.attempts += reply.at("attempts").get<std::uint64_t>();
      spent_.timed_out = spent_.timed_out || reply.at("timed_out").get<bool>();
      used += std::chrono::nanoseconds(reply.at("time").get<std::int64_t>());
      result = std::move(reply.at("result"));
    }
    early.erase(answer);
    correct_time();
    if (jobs.take(next, std::move(result))) break;
    ++next;
    if (next == jobs.count || jobs.is_over()) break;
  }
  pool.reset();
  correct_time();
  pair_.wait_until({});  // forks a new backup, which need not repeat these jobs
}

}  // namespace orrery::tools
