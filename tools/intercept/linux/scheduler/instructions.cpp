// The time stamp counter follows the monotonic clock, and increases with every read as it does on real hardware.
#include "tools/intercept/linux/scheduler/instructions.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <map>
#include <utility>

#include <asm/prctl.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/proc/processor_model.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint64_t timestamp_ticks_per_nanosecond = 2;
constexpr std::uint32_t timestamp_reads_per_poll = 16;  // programs read it often without waiting for anything
constexpr std::uint32_t free_timestamp_polls = 4;
constexpr std::uint64_t cpuid_intercepted_calls = 1000;

/// If SIGSEGV was blocked or ignored, the kernel has unblocked it and reset its action to raise it. This undoes that.
void restore_segv_action(Thread& thread) {
  const TracedProcess& process = *thread.process;
  if (!process.segv_action) return;
  constexpr std::uint64_t default_action = 0;
  constexpr std::uint64_t ignore_action = 1;
  const std::uint64_t handler = process.segv_action->front();
  const std::uint64_t mask = thread.tracee.blocked_signals();
  if (handler == default_action) return;
  if (handler != ignore_action && (mask == 0 || (ProcStatus(thread.id()).signals("SigCgt") & signal_bit(SIGSEGV)) != 0))
    return;
  const BorrowedMemory action(thread.memory(), thread.tracee.load_registers().rsp, bytes_of(*process.segv_action));
  thread.tracee.inject(process.vdso.syscall_at, {SYS_rt_sigaction, {SIGSEGV, action.address(), 0, sizeof mask}});
  if (handler != ignore_action) thread.tracee.block_signals(mask | signal_bit(SIGSEGV));
}

void emulate_cpuid(user_regs_struct& registers) {
  static std::map<std::pair<std::uint32_t, std::uint32_t>, CpuidResult> known;  // CPUID is slow in a virtual machine
  const std::pair asked{static_cast<std::uint32_t>(registers.rax), static_cast<std::uint32_t>(registers.rcx)};
  const auto [found, is_new] = known.try_emplace(asked);
  CpuidResult& result = found->second;
  if (is_new) result = modeled_cpuid(asked.first, asked.second, host_cpuid(asked.first, asked.second));
  registers.rax = result[0];
  registers.rbx = result[1];
  registers.rcx = result[2];
  registers.rdx = result[3];
}

void emulate_rdtsc(const Clock& clock, TracedProcess& process, user_regs_struct& registers) {
  std::uint64_t& counter = process.last_timestamp;
  counter = std::max(counter + 1, static_cast<std::uint64_t>(clock.now.count()) * timestamp_ticks_per_nanosecond);
  registers.rax = counter & 0xffff'ffffU;
  registers.rdx = counter >> 32U;
}

}  // namespace

void intercept_cpuid(Thread& thread) {
  static bool is_supported = true;
  Tracee& tracee = thread.tracee;
  thread.calls_since_exec = 0;
  if (!is_supported || thread.process->vdso.syscall_at == 0) return;
  tracee.resume_to_boundary();  // out of execve()
  tracee.wait_forever();
  is_supported = tracee.inject(thread.process->vdso.syscall_at, {SYS_arch_prctl, {ARCH_SET_CPUID, 0}}) != -ENODEV;
}

void limit_cpuid_interception(Thread& thread) {
  // Go probes the processor while it initializes its packages, and a program that uses the network is past that.
  if (thread.process->is_go && (thread.number() == SYS_listen || thread.number() == SYS_connect))
    for (Thread* const each : thread.process->threads)
      each->calls_since_exec = std::max(each->calls_since_exec, cpuid_intercepted_calls - 1);
  if (++thread.calls_since_exec == cpuid_intercepted_calls)
    thread.tracee.execute({SYS_arch_prctl, {ARCH_SET_CPUID, 1}});
}

std::uint64_t calls_before_cpuid_limit(const Thread& thread) {
  return cpuid_intercepted_calls - 1 - thread.calls_since_exec;  // wraps around once the limit is passed
}

void discard_fault(Thread& thread) {
  thread.tracee.discard_signal();
  restore_segv_action(thread);
}

std::optional<Answer::Then> emulate_instruction(Kernel& kernel, Thread& thread) {
  if (!thread.tracee.is_protection_fault()) return std::nullopt;
  user_regs_struct registers = thread.tracee.load_registers();
  using Opcode = std::array<std::uint8_t, 3>;
  const Opcode code = thread.memory().get<Opcode>(registers.rip).value_or(Opcode{});
  const bool is_rdtscp = code == Opcode{0x0f, 0x01, 0xf9};
  const bool is_rdtsc = code[0] == 0x0f && code[1] == 0x31;
  const bool is_cpuid = code[0] == 0x0f && code[1] == 0xa2;
  if (!is_rdtscp && !is_rdtsc && !is_cpuid) return std::nullopt;

  if (is_cpuid)
    emulate_cpuid(registers);
  else
    emulate_rdtsc(kernel.clock, *thread.process, registers);
  if (is_rdtscp) registers.rcx = 0;  // the number of the processor
  registers.rip += is_rdtscp ? 3 : 2;
  thread.tracee.store_registers(registers);
  discard_fault(thread);
  if (is_cpuid || ++thread.timestamp_reads % timestamp_reads_per_poll != 0) return Answer::Then::continues;
  return kernel.scheduler.count_poll(thread, free_timestamp_polls);
}

}  // namespace orrery::programs
