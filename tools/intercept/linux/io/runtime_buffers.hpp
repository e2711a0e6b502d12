// Makes C's stdio, Ruby and Perl write their standard output line by line, as `stdbuf -oL` does. On a pipe they would
// keep it until a buffer is full, so that an assertion might never be seen. The output is still no terminal to a
// program that asks, so colors and pagers stay off.
#pragma once

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// Call for fstat(), with which glibc begins the first write to a stream.
void request_line_buffering(Kernel& kernel, const Thread& thread);
/// Whether the thread's ioctl() is the test for a terminal by which musl, Ruby or Perl chooses its buffering. If so, it
/// has to succeed.
[[nodiscard]] bool is_buffering_probe(Kernel& kernel, const Thread& thread);

}  // namespace orrery::programs
