// Emulates the instructions that would reveal the host: RDTSC, RDTSCP and CPUID. They are made to raise SIGSEGV, which
// the simulator intercepts. For CPUID that needs a processor with CPUID faulting.
#pragma once

#include <cstdint>
#include <optional>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// For a thread at an `executed` stop. Unlike PR_SET_TSC, this setting does not survive execve().
void intercept_cpuid(Thread& thread);
/// For a thread at a `call` stop. CPUID faulting nearly doubles the cost of a stop in a virtual machine, where
/// switching it takes an exit to the hypervisor. Programs probe the processor when they start, so it ends after a
/// thread's first calls.
void limit_cpuid_interception(Thread& thread);
/// How many further calls the thread can make before that function has to act.
[[nodiscard]] std::uint64_t calls_before_cpuid_limit(const Thread& thread);

/// For a thread that is about to receive the signal for a fault. It goes on as if there had been none.
void discard_fault(Thread& thread);

/// For a thread that is about to receive a signal. If the cause is one of those instructions, executes it, discards the
/// signal and returns how the thread goes on.
[[nodiscard]] std::optional<Answer::Then> emulate_instruction(Kernel& kernel, Thread& thread);

}  // namespace orrery::programs
