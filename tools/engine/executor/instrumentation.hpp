// Detects the instrumentation that the program was built with. The library cannot know this at compile time: the user
// who links it chooses, so it checks which runtime functions the linker provided.
#pragma once

namespace orrery::campaign {

/// AddressSanitizer, ThreadSanitizer or MemorySanitizer. They need more address space than any limit allows, and report
/// fatal signals themselves.
[[nodiscard]] bool has_sanitizer();

/// Whether the build records coverage for gcov or llvm-cov. If so, wait for child processes to write their counters.
[[nodiscard]] bool counts_coverage();
/// Adds this process's counters to the files of those tools. An ordinary exit does so, and _exit() does not. REQUIRES:
/// the process ends now.
void write_coverage();

}  // namespace orrery::campaign
