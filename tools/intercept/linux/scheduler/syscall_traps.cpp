// Calls are grouped by their handlers, so that a kind covers every variant that a runtime may use.
#include "tools/intercept/linux/scheduler/syscall_traps.hpp"

#include <algorithm>
#include <array>
#include <chrono>

#include <fmt/format.h>
#include <linux/futex.h>

#include "sim/language/words.hpp"
#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

using sim::SyscallKind;

constexpr std::array rarities_in_ms{0, 20, 300, 2000};
constexpr Duration rarity_half_life = std::chrono::milliseconds(100);  // so that every trap takes a call in the end

struct CallFamily {
  SyscallHandler* handler;
  SyscallKind kind;     // send and recv stand for all transfers, whatever their file
  bool has_descriptor;  // as its first argument
};
constexpr std::array call_families = std::to_array<CallFamily>({
    {sys_read, SyscallKind::recv, true},
    {sys_recvmmsg, SyscallKind::recv, true},
    {sys_write, SyscallKind::send, true},
    {sys_sendmmsg, SyscallKind::send, true},
    {sys_sendfile, SyscallKind::send, true},
    {sys_futex, SyscallKind::futex, false},
    {sys_semop, SyscallKind::futex, false},
    {sys_fsync, SyscallKind::fsync, true},
    {sys_msync, SyscallKind::fsync, false},
    {sys_sync, SyscallKind::fsync, false},
    {sys_rename, SyscallKind::rename, false},
    {sys_unlink, SyscallKind::unlink, false},
    {sys_truncate, SyscallKind::truncate, false},
    {sys_ftruncate, SyscallKind::truncate, true},
    {sys_fallocate, SyscallKind::truncate, true},
    {sys_accept, SyscallKind::accept, true},
    {sys_kill, SyscallKind::kill, false},
});

/// Before a call that may wait, it is not known whether the thread has anything to do.
bool call_shows_work(const Thread& thread, const CallFamily& family) {
  const std::optional<Answer>& answer = thread.call.answer;
  if (answer && answer->value < 0) return false;
  if (family.handler == sys_futex) {
    const int operation = thread.int_argument(1) & FUTEX_CMD_MASK;
    if (operation != FUTEX_WAIT && operation != FUTEX_WAIT_BITSET) return true;
    return answer && !thread.process->is_go;  // a thread of Go that wakes up has yet to look for a goroutine
  }
  return answer || (family.kind != SyscallKind::recv && family.kind != SyscallKind::accept);
}

/// Records the call. Returns how long ago the process last made one like it.
Duration record_call_context(Thread& thread, const CallFamily& family, Duration now) {
  constexpr std::size_t contexts_max = 100'000;
  const std::uint64_t calls = std::uint64_t{thread.recent_calls} << 16U | static_cast<std::uint16_t>(thread.number());
  const std::uint64_t descriptor = family.has_descriptor ? static_cast<std::uint32_t>(thread.argument(0)) : 0;
  if (thread.call.answer) thread.recent_calls = static_cast<std::uint32_t>(calls);
  auto& times = thread.process->call_times;
  if (times.size() > contexts_max) times.clear();
  const auto [entry, is_new] = times.try_emplace(mix(mix(calls, descriptor), thread.call.answer ? 1 : 0), now);
  return is_new ? forever : now - std::exchange(entry->second, now);
}

SyscallKind kind_of_call_on(const HostFile* file, SyscallKind kind) {
  if (file == nullptr) return kind;
  if (kind == SyscallKind::send && file->intercepts_data()) return SyscallKind::print;
  if (file->type() != S_IFREG) return kind;
  return kind == SyscallKind::send ? SyscallKind::write : kind == SyscallKind::recv ? SyscallKind::read : kind;
}

std::string describe_trapped_call(Kernel& kernel, const Thread& thread, const HostFile* file) {
  std::string text = fmt::format("{} {}", thread.call.answer ? "after" : "before", name_of_syscall(thread.number()));
  if (file != nullptr && file->type() == S_IFREG)
    if (const std::string& kept = kernel.file_calls.kept_path(host_status(file->descriptor())); !kept.empty())
      text += " of " + kernel.disk.files.places().name_of(kept);
  return text;
}

}  // namespace

void SyscallTraps::add(const MachineFault& fault, bool is_at_event) {
  Trap trap{fault.key, sim::parse_syscall_kinds(fault.syscall).value_or(std::vector<SyscallKind>()), fault.seed};
  trap.is_set_by_event = is_at_event;
  if (fault.seed != 0) {
    trap.rarity = std::chrono::milliseconds(rarities_in_ms.at(mix(fault.seed, 1) % rarities_in_ms.size()));
    trap.one_in <<= mix(fault.seed, 2) % (trap.kinds.empty() ? 6 : 4);
  }
  traps_.push_back(std::move(trap));
}

void SyscallTraps::remove(std::uint64_t key) {
  std::erase_if(traps_, [key](const Trap& each) { return each.key == key; });
}

bool SyscallTraps::Trap::takes(Duration now, Duration unseen) {
  first_match = std::min(first_match.value_or(now), now);  // a reboot sets the clock back
  const std::int64_t halvings = std::min<std::int64_t>((now - *first_match) / rarity_half_life, 62);
  if (unseen < rarity / (std::int64_t{1} << halvings)) return false;
  random = mix(random, 3);
  return random % one_in == 0;
}

bool SyscallTraps::catches(Kernel& kernel, Thread& thread) {
  if (thread.process->command != 0 || thread.call.was_trapped) return false;
  const auto* const family =
      std::ranges::find(call_families, syscall_numbered(thread.number()).handler, &CallFamily::handler);
  if (family == call_families.end() || !call_shows_work(thread, *family)) return false;
  const Duration unseen = record_call_context(thread, *family, kernel.clock.now);
  if (traps_.empty()) return false;

  const auto file = family->has_descriptor ? kernel.files.find(kernel, thread, thread.int_argument(0)) : nullptr;
  const HostFile* const host_file = file ? file->as<HostFile>() : nullptr;
  const SyscallKind kind = kind_of_call_on(host_file, family->kind);
  std::optional<Answer>& answer = thread.call.answer;
  for (Trap& trap : traps_) {
    const bool matches = trap.kinds.empty() || (answer && sim::contains(trap.kinds, kind));
    if (!matches || !trap.takes(kernel.clock.now, unseen)) continue;
    if (answer && answer->kind == Answer::Kind::kernel) {  // it would take effect only when the thread goes on
      ++kernel.host_changes;
      answer = returns(thread.execute());
      if (answer->value < 0) return false;
    }
    spring(trap.key, kernel, thread, host_file);
    return true;
  }
  return false;
}

bool SyscallTraps::catches_printer(Kernel& kernel, Thread& thread, Picker& random) {
  static constexpr Site print_site{"fault.takes_triggering_print"};
  std::optional<std::uint64_t> key;
  for (Trap& trap : traps_) {
    if (!std::exchange(trap.is_set_by_event, false) || key) continue;
    if (trap.kinds.empty() || (sim::contains(trap.kinds, SyscallKind::print) && random.pick(print_site, 2) == 1))
      key = trap.key;
    thread.call.was_trapped = true;  // a trap that has passed over this call must not take it when it returns
  }
  if (!key || thread.process->command != 0) return false;
  spring(*key, kernel, thread, nullptr);
  return true;
}

void SyscallTraps::spring(std::uint64_t key, Kernel& kernel, Thread& thread, const HostFile* file) {
  thread.call.was_trapped = true;
  thread.paused_by = key;
  reached_.push_back({fmt::format("{} ({})", thread.own_id, name_of_thread(thread.id())),
                      describe_trapped_call(kernel, thread, file), static_cast<std::uint32_t>(key)});
  remove(key);
}

}  // namespace orrery::programs
