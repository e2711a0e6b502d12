// The report for two runs of one spec that differ: the first event in which they do, and the usual causes.
#pragma once

#include <string>
#include <string_view>

#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/executor/supervision.hpp"
#include "tools/render/events/difference.hpp"

namespace orrery::tools {

inline constexpr std::string_view causes_of_nondeterminism =
    "common causes: state that outlives a run, such as a static variable; comparing or hashing addresses; or, except "
    "in a C++ test, reading the real clock";
inline constexpr std::string_view causes_in_binaries =
    "common causes: a file of the host that changes between runs, or the instruction RDRAND";

/// "first difference: sent[0].to of n2 in event 7 at 3 ms (Ask from n1 arrives)"
[[nodiscard]] std::string describe_place(const diagrams::Difference& difference);

/// Records the run in this process, up to a million events.
[[nodiscard]] trace::TraceFile record_here(const sim::Plan& plan, const RunSpec& spec);

/// Throws Nondeterminism. Ordinary runs keep no records, so this repeats the run in this process until two recordings
/// differ, for at most about ten seconds.
[[noreturn]] void throw_nondeterminism(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first,
                                       const Fingerprint& again);
/// The same when the second run killed its process.
[[noreturn]] void throw_nondeterminism(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first,
                                       const Death& again);
/// The same for two runs that were recorded.
[[noreturn]] void throw_nondeterminism(const sim::Plan& plan, const RunSpec& spec,
                                       const diagrams::Difference& difference);

/// Repeats the run in this process until the system calls of two repetitions differ: at least twice, and for at most
/// about ten seconds. Returns that call as both made it, or an empty string. With unmodified binaries, that is usually
/// the call through which the host leaked in, long before any message or line of output differs.
[[nodiscard]] std::string first_differing_syscall(const sim::Plan& plan, const RunSpec& spec);

}  // namespace orrery::tools
