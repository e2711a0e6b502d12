// Makes the sanitizer reports that do not end a process fail the run. Otherwise they would be lost with the output of
// the child process in which the run is made.
#pragma once

namespace orrery::tools {

/// With UndefinedBehaviorSanitizer, a report from a test's own code aborts its process from now on. Returns whether
/// leaks can be found, which needs LeakSanitizer and a process that has none yet.
[[nodiscard]] bool watch_sanitizers();
/// Aborts if LeakSanitizer finds a leak, which it prints. REQUIRES: watch_sanitizers() was true.
void abort_after_leak();

}  // namespace orrery::tools
