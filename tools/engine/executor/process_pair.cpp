// There are four processes: the caller, a monitor, the primary and its backup. The monitor is a subreaper, so the
// backup becomes its child when the primary dies.
#include "tools/engine/executor/process_pair.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tools/engine/executor/child.hpp"
#include "tools/engine/executor/lost_run.hpp"

namespace orrery::tools {
namespace {

using std::chrono::nanoseconds;

constexpr nanoseconds shortest_backup_interval = std::chrono::milliseconds(10);
constexpr nanoseconds longest_backup_interval = std::chrono::milliseconds(500);
constexpr nanoseconds pair_clock_step = std::chrono::milliseconds(1);

enum PairMessage : char { pair_progress = 'p', pair_answer = 'a', pair_death = 'd', pair_nondeterminism = 'n' };

std::string cause_of(const Death& death) {
  return death.timed_out() ? hang : fmt::format("{}", fmt::join(signature_of(death), "; "));
}

}  // namespace

/// What the backup needs to repeat the primary's steps. It is in shared memory.
struct ProcessPair::ReplayLog {
  struct TrialDeath {
    std::uint64_t trial;
    std::uint64_t step;
    std::uint64_t events;
    std::int64_t now;
    std::array<char, 2048> what;
  };
  struct Tick {
    std::uint64_t asked;
    std::int64_t time;
  };

  sim::TrialProgress progress;
  volatile pid_t backup = 0;
  volatile bool stop = false;

  // The trials that died, and the results of now(), since the backup was forked.
  volatile std::uint32_t death_count = 0;
  std::array<TrialDeath, 32> deaths{};
  volatile std::uint64_t asked = 0;
  volatile std::int64_t time = 0;
  volatile std::uint32_t tick_count = 0;
  std::array<Tick, 1024> ticks{};
};

ProcessPair::ProcessPair(PairLimits limits) : limits_(std::move(limits)) { limits_.captures_stdout = true; }

sim::TrialProgress& ProcessPair::progress() { return log_->progress; }

void ProcessPair::set_trial_time(nanoseconds time) { channel_->set_time_limit(time); }

void ProcessPair::say(std::string_view what) {
  channel_->send(pair_progress, what);
  channel_->flush();
}

void ProcessPair::wait_until(nanoseconds time) {
  if (time > time_) before_ += time - time_;
  interval_ = {};  // fork a new backup soon, so that it need not wait for them again
}

nanoseconds ProcessPair::time_used() const {
  rusage children{};
  if (limits_.counts_children) getrusage(RUSAGE_CHILDREN, &children);
  const auto of = [](const timeval& time) {
    return std::chrono::seconds(time.tv_sec) + std::chrono::microseconds(time.tv_usec);
  };
  return cpu_time_of(getpid()) + of(children.ru_utime) + of(children.ru_stime);
}

nanoseconds ProcessPair::now() {
  ++asked_;
  ReplayLog& log = *log_;
  if (asked_ <= log.asked) {  // replay the times that the dead primary saw
    for (std::uint32_t i = 0; i < log.tick_count; ++i)
      if (log.ticks[i].asked == asked_) time_ = nanoseconds(log.ticks[i].time);
    return time_;
  }
  log.asked = asked_;
  const Clock::time_point moment = Clock::now();
  const bool has_space = log.tick_count < log.ticks.size();  // if full, the clock stops until the next backup
  if (!has_space || (moment - looked_ < pair_clock_step && asked_ > 1)) return time_;
  looked_ = moment;
  const nanoseconds time = log.stop ? nanoseconds::max() : before_ + time_used();
  if (time <= time_) return time_;
  time_ = time;
  log.ticks[log.tick_count] = {asked_, time.count()};
  log.tick_count = log.tick_count + 1;
  log.time = time.count();
  return time_;
}

const std::string* ProcessPair::death_of(std::uint64_t trial) {
  for (std::uint32_t i = 0; i < log_->death_count; ++i) {
    const ReplayLog::TrialDeath& death = log_->deaths[i];
    if (death.trial != trial) continue;
    log_->progress.step = death.step;
    log_->progress.events = death.events;
    log_->progress.now = death.now;
    death_ = death.what.data();
    return &death_;
  }
  return nullptr;
}

const std::string* ProcessPair::take(const std::function<void()>& work) {
  ++trial_;
  while (true) {
    if (const std::string* const death = death_of(trial_)) {
      interval_ = {};  // fork a new backup soon, so that the steps up to here are not repeated again
      return death;
    }
    if (!needs_backup()) break;
    make_backup();  // a promoted backup returns from this call, and must look for a death again
  }
  log_->progress.step = 0;
  log_->progress.events = 0;
  log_->progress.now = 0;
  channel_->set_task(trial_);
  try {
    work();
  } catch (...) {
    channel_->fail();
  }
  channel_->set_task(0);
  return nullptr;
}

bool ProcessPair::needs_backup() const {
  return backup_ == 0 || Clock::now() - made_ >= interval_ || log_->tick_count == log_->ticks.size();
}

void ProcessPair::make_backup() {
  ReplayLog& log = *log_;
  if (backup_ > 0) {
    log.backup = 0;
    kill(backup_, SIGKILL);
    while (waitpid(backup_, nullptr, 0) < 0 && errno == EINTR) {
    }
  }
  // The new backup never repeats what lies before this point.
  const auto forget = [](auto& list, volatile std::uint32_t& count, auto&& is_over) {
    auto* const begin = list.data();
    count = static_cast<std::uint32_t>(std::remove_if(begin, begin + count, is_over) - begin);
  };
  forget(log.deaths, log.death_count, [this](const ReplayLog::TrialDeath& each) { return each.trial < trial_; });
  forget(log.ticks, log.tick_count, [this](const ReplayLog::Tick& each) { return each.asked <= asked_; });
  const Clock::time_point begin = Clock::now();
  const nanoseconds used = time_used();
  const pid_t process = fork();
  made_ = Clock::now();
  if (process != 0) {
    backup_ = std::max(process, 0);
    log.backup = backup_;
    // Copy-on-write faults will cost about as much again as the fork.
    interval_ = std::clamp(std::max(2 * interval_, 20 * nanoseconds(made_ - begin)), shortest_backup_interval,
                           longest_backup_interval);
    if (process < 0) interval_ = longest_backup_interval;
    return;
  }
  char byte = 0;
  ssize_t got = 0;
  while ((got = ::read(wake_, &byte, 1)) < 0 && errno == EINTR) {
  }
  if (got != 1) _exit(0);  // the monitor is gone
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  backup_ = 0;
  interval_ = {};
  before_ += used + std::max(nanoseconds(log.time) - time_, nanoseconds());
}

void ProcessPair::be_primary(const std::function<std::string()>& work, ChildChannel& channel) {
  channel_ = &channel;
  backup_ = 0;
  trial_ = 0;
  interval_ = {};
  asked_ = 0;
  looked_ = {};
  before_ = time_;
  channel.send(pair_answer, work());
}

bool ProcessPair::promote_backup(Child& primary, const Death& death) {
  ReplayLog& log = *log_;
  if (death.timed_out()) log.time = log.time + primary.time_limit().count();
  if (primary.task() == 0 || log.backup <= 0 || log.death_count == log.deaths.size()) return false;
  ReplayLog::TrialDeath& entry = log.deaths[log.death_count];
  entry = {primary.task(), log.progress.step, log.progress.events, log.progress.now, {}};
  cause_of(death).copy(entry.what.data(), entry.what.size() - 1);
  log.death_count = log.death_count + 1;
  primary.adopt(log.backup);
  log.backup = 0;
  return true;
}

void ProcessPair::monitor(const std::function<std::string()>& work, Channel& caller) {
  std::signal(SIGCHLD, SIG_DFL);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  std::array<int, 2> wake{-1, -1};
  if (pipe2(wake.data(), O_CLOEXEC) != 0) throw std::system_error(errno, std::generic_category(), "pipe");
  wake_ = wake[0];
  const ProcessLimits& of_primary = limits_;
  Child primary(of_primary, [&](ChildChannel& channel) {
    close(wake[1]);
    be_primary(work, channel);
  });
  const Receive relay = [&caller](char kind, std::string_view bytes) {
    caller.send(kind, bytes);
    caller.flush();
  };
  while (true) {
    // The backup keeps the socket open, so a death wakes nobody up. Deaths come in bursts: poll often after one.
    constexpr std::chrono::microseconds longest_nap{5'000};
    for (std::chrono::microseconds nap{100}; primary.update(relay); nap = std::min(nap + nap / 4, longest_nap))
      primary.wait(nap);
    const std::optional<Death> death = primary.death();
    if (!death) break;
    if (const std::optional<Thrown>& thrown = primary.thrown(); thrown && thrown->is_nondeterminism) {
      caller.send(pair_nondeterminism, thrown->encoded);
      break;
    }
    if (promote_backup(primary, *death) && ::write(wake[1], "", 1) == 1) continue;
    caller.send(pair_death, cause_of(*death));
    break;
  }
  if (log_->backup <= 0) return;
  kill(log_->backup, SIGKILL);
  waitpid(log_->backup, nullptr, 0);
}

ProcessPair::Answer ProcessPair::play(const std::function<std::string()>& work) {
  const SharedMemory<ReplayLog> log;
  log->time = time_.count();
  Child monitor_process({.captures_stdout = true}, [&](ChildChannel& caller) {
    log_ = &*log;
    monitor(work, caller);
  });
  Answer answer;
  const Receive receive = [&](char kind, std::string_view bytes) {
    if (kind == pair_nondeterminism) rethrow(decode_exception(bytes));
    if (kind == pair_answer) answer.text = bytes;
    if (kind == pair_death) answer.death = bytes;
    if (kind == pair_progress && limits_.progress) limits_.progress(bytes);
  };
  while (monitor_process.update(receive)) {
    if (limits_.interrupted != nullptr && limits_.interrupted()) log->stop = true;
    monitor_process.wait(std::chrono::milliseconds(5));
  }
  if (const std::optional<Death> death = monitor_process.death()) answer.death = death->how;
  if (!log->stop) time_ = nanoseconds(log->time);
  return answer;
}

}  // namespace orrery::tools
