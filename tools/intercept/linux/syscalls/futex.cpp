// Follows futex(2). Only one thread runs at a time, so reading and then writing a futex word is atomic.
#include "tools/intercept/linux/syscalls/futex.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include <fmt/format.h>
#include <linux/futex.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

constexpr int futex_lock_pi2 = 13;  // since Linux 5.14

/// Identifies a word of shared memory, whatever its address in a process. Nothing for private memory.
std::optional<std::tuple<std::string, std::uint64_t, std::uint64_t>> shared_location(const TracedProcess& process,
                                                                                     std::uint64_t address) {
  const std::optional<Mapping> mapping = mapping_at(process.id, address);
  if (!mapping || !mapping->is_shared) return std::nullopt;
  return std::tuple(mapping->device, mapping->inode, mapping->offset + address - mapping->begin);
}

class FutexCall {
 public:
  FutexCall(Kernel& kernel, Thread& thread)
      : kernel_(kernel),
        thread_(thread),
        address_(thread.argument(0)),
        is_shared_((thread.argument(1) & FUTEX_PRIVATE_FLAG) == 0) {}

  Answer wait(bool is_absolute, std::uint32_t bitset) {
    if (const int error = load_deadline(is_absolute, (thread_.argument(1) & FUTEX_CLOCK_REALTIME) != 0))
      return fails(error);
    if (thread_.call.is_retry && kernel_.clock.has_passed(*thread_.call.deadline)) return fails(ETIMEDOUT);
    const std::optional<std::uint32_t> value = word(address_);
    if (!value) return fails(EFAULT);
    if (*value != static_cast<std::uint32_t>(thread_.argument(2))) return fails(EAGAIN);
    const bool is_timed = thread_.call.deadline->at != forever;
    return block(is_timed ? Wait::OnSignal::fail : Wait::OnSignal::restart, *value, bitset);
  }

  Answer wake(std::uint32_t bitset) {
    return after_waking(wake_at(address_, std::max(thread_.int_argument(2), 1), bitset));
  }

  Answer requeue(bool compares) {
    if (thread_.int_argument(2) < 0 || thread_.int_argument(3) < 0) return fails(EINVAL);
    if (compares && word(address_) != static_cast<std::uint32_t>(thread_.argument(5))) return fails(EAGAIN);
    const std::int64_t woken = wake_at(address_, thread_.int_argument(2), FUTEX_BITSET_MATCH_ANY);
    std::int64_t moved = 0;
    for (Thread* const waiter : waiters_at(address_)) {
      if (moved == thread_.int_argument(3)) break;
      ++moved;
      if (waiter->process != thread_.process) {  // the new address means nothing there; a spurious wakeup is allowed
        kernel_.scheduler.wake(*waiter, 0);
        continue;
      }
      waiter->wait.futex.address = thread_.argument(4);
      waiter->wait.futex.value = word(thread_.argument(4)).value_or(0);
    }
    return after_waking(woken + moved);
  }

  Answer wake_with_operation() {
    const auto encoded = static_cast<std::uint32_t>(thread_.argument(5));
    const auto signed_field = [&](unsigned shift) { return static_cast<std::int32_t>(encoded << shift) >> 20; };
    const std::optional<std::int32_t> old = thread_.memory().get<std::int32_t>(thread_.argument(4));
    if (!old) return fails(EFAULT);
    const auto bits = static_cast<std::uint32_t>(*old);
    const auto field = static_cast<std::uint32_t>(signed_field(8));
    const std::uint32_t operand = (encoded >> 28U & FUTEX_OP_OPARG_SHIFT) != 0 ? 1U << (field & 31U) : field;
    const std::array results{operand, bits + operand, bits | operand, bits & ~operand, bits ^ operand};
    const std::int32_t other = signed_field(20);
    const std::array comparisons{*old == other, *old != other, *old<other, *old <= other, *old> other, *old >= other};
    const std::size_t operation = encoded >> 28U & 7U;
    const std::size_t comparison = encoded >> 24U & 15U;
    if (operation >= results.size() || comparison >= comparisons.size()) return fails(ENOSYS);
    thread_.memory().put(thread_.argument(4), results.at(operation));
    std::int64_t woken = wake_at(address_, thread_.int_argument(2), FUTEX_BITSET_MATCH_ANY);
    if (comparisons.at(comparison))
      woken += wake_at(thread_.argument(4), thread_.int_argument(3), FUTEX_BITSET_MATCH_ANY);
    return after_waking(woken);
  }

  /// Priorities play no part in the schedule, so a priority-inheritance lock is a plain one with an owner.
  Answer lock(bool may_block, bool is_time_of_day) {
    const std::optional<std::uint32_t> value = word(address_);
    if (!value) return fails(EFAULT);
    const auto owner = static_cast<pid_t>(*value & FUTEX_TID_MASK);
    if (owner == 0) {
      give_lock(thread_, *value & FUTEX_OWNER_DIED, !waiters_at(address_).empty());
      return returns(0);
    }
    if (owner == thread_.own_id) return fails(EDEADLK);
    if (kernel_.processes.find(owner) == nullptr) return fails(ESRCH);
    if (!may_block) return fails(EAGAIN);
    if (const int error = load_deadline(true, is_time_of_day)) return fails(error);
    if (kernel_.clock.has_passed(*thread_.call.deadline)) return fails(ETIMEDOUT);
    thread_.memory().put(address_, *value | FUTEX_WAITERS);
    return block(Wait::OnSignal::always_restart, *value | FUTEX_WAITERS, FUTEX_BITSET_MATCH_ANY);
  }

  Answer unlock() {
    if (static_cast<pid_t>(word(address_).value_or(0) & FUTEX_TID_MASK) != thread_.own_id) return fails(EPERM);
    const std::vector<Thread*> waiters = waiters_at(address_);
    if (waiters.empty()) return thread_.memory().put(address_, std::uint32_t{0}) ? returns(0) : fails(EFAULT);
    give_lock(*waiters.front(), 0, true);
    kernel_.scheduler.wake(*waiters.front(), 0);
    return returns(0, kernel_.scheduler.after_waking());
  }

 private:
  [[nodiscard]] std::optional<std::uint32_t> word(std::uint64_t address) const {
    return thread_.memory().get<std::uint32_t>(address);
  }

  int load_deadline(bool is_absolute, bool is_time_of_day) {
    if (thread_.call.deadline) return 0;
    const std::optional<timespec> time = thread_.memory().get<timespec>(thread_.argument(3));
    if (!time && thread_.argument(3) != 0) return EFAULT;
    if (time && !is_valid(*time)) return EINVAL;
    const Duration limit = time ? to_duration(*time) : forever;
    thread_.call.deadline = is_absolute ? Deadline{limit, is_time_of_day} : kernel_.clock.after(limit);
    return 0;
  }

  Answer block(Wait::OnSignal on_signal, std::uint32_t value, std::uint32_t bitset) {
    return thread_.block(
        {.on_signal = on_signal, .deadline = *thread_.call.deadline, .futex = {address_, value, bitset, is_shared_}});
  }

  void give_lock(const Thread& owner, std::uint32_t flags, bool has_waiters) const {
    thread_.memory().put(address_,
                         static_cast<std::uint32_t>(owner.own_id) | flags | (has_waiters ? FUTEX_WAITERS : 0));
  }

  [[nodiscard]] bool is_waiting_at(const Thread& other, std::uint64_t address) const {
    constexpr std::uint64_t offset_in_page = 0xfff;
    const Wait::Futex& futex = other.wait.futex;
    if (other.state != Thread::State::blocked || futex.address == 0 || futex.is_shared != is_shared_) return false;
    if (other.process == thread_.process && futex.address == address) return true;
    if (!is_shared_ || (futex.address & offset_in_page) != (address & offset_in_page)) return false;
    const auto location = shared_location(*thread_.process, address);
    return location && location == shared_location(*other.process, futex.address);
  }

  /// The longest waiting first.
  [[nodiscard]] std::vector<Thread*> waiters_at(std::uint64_t address) const {
    std::vector<Thread*> waiters;
    for (const std::unique_ptr<Thread>& other : kernel_.processes.threads())
      if (is_waiting_at(*other, address)) waiters.push_back(other.get());
    std::ranges::sort(waiters, {}, &Thread::order);
    return waiters;
  }

  std::int64_t wake_at(std::uint64_t address, int count_max, std::uint32_t bitset) {
    std::int64_t woken = 0;
    for (Thread* const waiter : waiters_at(address)) {
      if (woken >= count_max) break;
      if ((waiter->wait.futex.bitset & bitset) == 0) continue;
      kernel_.scheduler.wake(*waiter, 0);
      ++woken;
    }
    return woken;
  }

  [[nodiscard]] Answer after_waking(std::int64_t count) const {
    return returns(count, count > 0 ? kernel_.scheduler.after_waking() : Answer::Then::continues);
  }

  Kernel& kernel_;
  Thread& thread_;
  std::uint64_t address_;
  bool is_shared_;
};

}  // namespace

Answer sys_futex(Kernel& kernel, Thread& thread) {
  const int operation = thread.int_argument(1) & FUTEX_CMD_MASK;
  const auto bitset = static_cast<std::uint32_t>(thread.argument(5));
  const bool has_bitset = operation == FUTEX_WAIT_BITSET || operation == FUTEX_WAKE_BITSET;
  if (thread.argument(0) % sizeof(std::uint32_t) != 0 || (has_bitset && bitset == 0)) return fails(EINVAL);
  FutexCall call(kernel, thread);
  switch (operation) {
    case FUTEX_WAIT:
    case FUTEX_WAIT_BITSET:
      return call.wait(has_bitset, has_bitset ? bitset : FUTEX_BITSET_MATCH_ANY);
    case FUTEX_WAKE:
    case FUTEX_WAKE_BITSET:
      return call.wake(has_bitset ? bitset : FUTEX_BITSET_MATCH_ANY);
    case FUTEX_REQUEUE:
    case FUTEX_CMP_REQUEUE:
      return call.requeue(operation == FUTEX_CMP_REQUEUE);
    case FUTEX_WAKE_OP:
      return call.wake_with_operation();
    case FUTEX_LOCK_PI:
    case futex_lock_pi2:
    case FUTEX_TRYLOCK_PI:
      return call.lock(operation != FUTEX_TRYLOCK_PI,
                       operation == FUTEX_LOCK_PI || (thread.argument(1) & FUTEX_CLOCK_REALTIME) != 0);
    case FUTEX_UNLOCK_PI:
      return call.unlock();
    default:
      return kernel.unsupported(thread, fmt::format("futex (operation {})", operation), ENOSYS);
  }
}

void wake_changed_futexes(Kernel& kernel, const TracedProcess* process) {
  for (const std::unique_ptr<Thread>& thread : kernel.processes.threads()) {
    const Wait::Futex& futex = thread->wait.futex;
    if (thread->state == Thread::State::blocked && futex.address != 0 &&
        (futex.is_shared || thread->process == process) &&
        thread->memory().get<std::uint32_t>(futex.address) != futex.value)
      kernel.scheduler.wake(*thread);
  }
}

}  // namespace orrery::programs
