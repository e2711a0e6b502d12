// Each worker is a Child that answers one request at a time with one message.
#include "tools/engine/executor/worker_pool.hpp"

#include <algorithm>
#include <utility>

#include "tools/engine/executor/child.hpp"

namespace orrery::tools {

struct WorkerPool::Worker {
  Worker(const ProcessLimits& limits, const Work& work)
      : child(limits, [&work](ChildChannel& parent) {
          while (const std::optional<std::string> request = parent.next_request()) {
            parent.begin_task();
            const std::string result = work(*request);
            parent.end_task();
            parent.send('a', result);
            parent.flush();
          }
        }) {}

  Child child;
  std::optional<Job> job;
  bool retired = false;
};

WorkerPool::WorkerPool(WorkerLimits limits, Work work) : limits_(std::move(limits)), work_(std::move(work)) {
  limits_.workers = std::max(1U, limits_.workers);
  limits_.captures_stdout = true;
}

WorkerPool::~WorkerPool() = default;

std::uint64_t WorkerPool::submit(std::string job) {
  waiting_.push_back({jobs_, std::move(job)});
  return jobs_++;
}

std::size_t WorkerPool::busy() const {
  return static_cast<std::size_t>(
      std::count_if(workers_.begin(), workers_.end(), [](const auto& worker) { return worker->job.has_value(); }));
}

std::size_t WorkerPool::open() const { return waiting_.size() + busy() + results_.size(); }

std::size_t WorkerPool::forget_waiting() { return std::exchange(waiting_, {}).size(); }

void WorkerPool::abandon() {
  waiting_.clear();
  results_.clear();
  kill_busy_workers();
}

void WorkerPool::kill_busy_workers() {
  std::erase_if(workers_, [](const auto& worker) { return worker->job.has_value(); });
}

std::vector<int> WorkerPool::processes() const {
  std::vector<int> pids;
  pids.reserve(workers_.size());
  for (const auto& worker : workers_) pids.push_back(worker->child.pid());
  return pids;
}

std::optional<JobResult> WorkerPool::next(std::optional<std::chrono::milliseconds> timeout) {
  const Clock::time_point end = timeout ? Clock::now() + *timeout : Clock::time_point::max();
  while (true) {
    if (limits_.interrupted == nullptr || !limits_.interrupted())
      start_jobs();
    else if (!interrupted_since_)
      interrupted_since_ = Clock::now();
    else if (Clock::now() - *interrupted_since_ > limits_.last_wait)
      kill_busy_workers();
    if (!results_.empty()) {
      JobResult result = std::move(results_.front());
      results_.pop_front();
      return result;
    }
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - Clock::now());
    if (busy() == 0 || left.count() <= 0) return std::nullopt;
    wait_and_update(std::min(limits_.patience, left));
  }
}

void WorkerPool::start_jobs() {
  while (!waiting_.empty() && busy() < limits_.workers) {
    auto idle = std::find_if(workers_.begin(), workers_.end(), [](const auto& worker) { return !worker->job; });
    if (idle == workers_.end()) idle = workers_.insert(workers_.end(), std::make_unique<Worker>(limits_, work_));
    if (!(*idle)->child.request(waiting_.front().bytes)) {
      workers_.erase(idle);  // it died while it was idle
      continue;
    }
    (*idle)->job = std::move(waiting_.front());
    waiting_.pop_front();
  }
}

void WorkerPool::wait_and_update(std::chrono::milliseconds timeout) {
  std::vector<Child*> children;
  children.reserve(workers_.size());
  for (const auto& worker : workers_) children.push_back(&worker->child);
  const std::vector<bool> active = Child::wait_for_any(children, timeout);
  // Silent workers are updated only now and then, for their time limit: there may be many, and jobs may be short.
  const bool all = Clock::now() - all_updated_ >= limits_.patience;
  if (all) all_updated_ = Clock::now();
  for (std::size_t i = 0; i < workers_.size(); ++i)
    if (all || active[i]) update(*workers_[i]);
  std::erase_if(workers_, [](const auto& worker) { return worker->retired; });
}

void WorkerPool::update(Worker& worker) {
  constexpr unsigned usual_tries = 2;
  constexpr unsigned tries_when_killed = 5;
  const bool running = worker.child.update([&](char, std::string_view text) {
    results_.push_back({std::exchange(worker.job, std::nullopt).value().number, std::string(text)});
    worker.retired = limits_.fresh;
  });
  if (running) return;
  worker.retired = true;
  if (!worker.job) return;
  if (const auto& thrown = worker.child.thrown(); thrown && thrown->is_bad_input && limits_.rethrows_bad_input)
    rethrow(*thrown);
  Job& job = *worker.job;
  const unsigned tries = worker.child.was_killed_from_outside() ? tries_when_killed : usual_tries;
  if (limits_.second_chance && ++job.deaths < tries) {
    ++second_chances_;
    waiting_.push_front(std::move(job));
  } else {
    results_.push_back({job.number, {}, worker.child.death()});
  }
}

}  // namespace orrery::tools
