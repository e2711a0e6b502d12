// Tries the kernel features that a sandbox needs, each in a child process and in the way that a sandbox uses it. Every
// probe returns what failed, such as "mount: Operation not permitted", or an empty string if the feature works.
#pragma once

#include <string>

namespace orrery::programs::probes {

/// Attaches to a child, opens its memory and copies one of its descriptors.
[[nodiscard]] std::string try_ptrace();
[[nodiscard]] std::string try_seccomp();
/// The other recent system calls: openat2() and close_range().
[[nodiscard]] std::string try_recent_system_calls();
[[nodiscard]] std::string try_cpuid_faulting();

// These run as root of new `namespaces`, which are flags for clone().

/// Creates them, and mounts something in them.
[[nodiscard]] std::string try_mounting(int namespaces);
[[nodiscard]] std::string try_nested_pid_namespace(int namespaces);
[[nodiscard]] std::string try_fresh_proc(int namespaces);
/// Mounts an overlay whose layers it creates in the empty directory `scratch`, and removes a lower directory from it.
[[nodiscard]] std::string try_overlay(int namespaces, const std::string& scratch);

}  // namespace orrery::programs::probes
