// A simulation claims a processor by locking its directory in /sys. The kernel releases the lock when the process ends.
#include "tools/intercept/linux/scheduler/processor.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

namespace orrery::programs {

void Processor::take() {
  if (taken_.is_open() || sched_getaffinity(0, sizeof before_, &before_) != 0) return;
  const auto here = static_cast<std::size_t>(std::max(sched_getcpu(), 0));
  for (std::size_t i = 0; i < CPU_SETSIZE; ++i) {
    const std::size_t number = (here + i) % CPU_SETSIZE;
    if (!CPU_ISSET(number, &before_)) continue;
    Descriptor folder(open(fmt::format("/sys/devices/system/cpu/cpu{}", number).c_str(), O_RDONLY | O_CLOEXEC));
    if (!folder.is_open() || flock(folder.get(), LOCK_EX | LOCK_NB) != 0) continue;
    cpu_set_t one;
    CPU_ZERO(&one);
    CPU_SET(number, &one);
    if (sched_setaffinity(0, sizeof one, &one) == 0) taken_ = std::move(folder);
    return;
  }
}

Processor::~Processor() {
  if (taken_.is_open()) sched_setaffinity(0, sizeof before_, &before_);
}

}  // namespace orrery::programs
