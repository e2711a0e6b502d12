// A call that has transferred some bytes before it times out returns their number.
#include "tools/intercept/linux/io/file.hpp"

#include <cerrno>

#include "tools/intercept/linux/scheduler/kernel.hpp"

namespace orrery::programs {

Answer File::wait_for(Kernel& kernel, Thread& thread, std::uint32_t wanted, Duration timeout) {
  const Deadline deadline = thread.deadline_after(kernel.clock, timeout);
  if (kernel.clock.has_passed(deadline))
    return thread.call.progress > 0 ? returns(static_cast<std::int64_t>(thread.call.progress)) : fails(EAGAIN);
  // signal(7): socket calls with a timeout are not restarted.
  return thread.block(
      {timeout == forever ? Wait::OnSignal::restart : Wait::OnSignal::fail, deadline, {{shared_from_this(), wanted}}});
}

}  // namespace orrery::programs
