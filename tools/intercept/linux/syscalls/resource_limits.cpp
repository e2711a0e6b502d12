// The real hard limits stay the host's, so that a privileged thread can raise a simulated one without real privileges.
#include "tools/intercept/linux/syscalls/resource_limits.hpp"

#include <algorithm>
#include <cerrno>
#include <string_view>

#include <fmt/format.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

struct LimitRow {
  std::string_view name;
  std::string_view unit;
  rlim_t soft = RLIM_INFINITY;
  rlim_t hard = soft;
};

constexpr rlim_t open_files_max = 1U << 20U;  // fs.nr_open

/// By resource number.
constexpr std::array<LimitRow, RLIM_NLIMITS> limit_rows{{
    {"cpu time", "seconds"},
    {"file size", "bytes"},
    {"data size", "bytes"},
    {"stack size", "bytes", 8U << 20U, RLIM_INFINITY},
    {"core file size", "bytes", 0, RLIM_INFINITY},
    {"resident set", "bytes"},
    {"processes", "processes", 16'384},
    {"open files", "files", 16'384},
    {"locked memory", "bytes", 8U << 20U},
    {"address space", "bytes"},
    {"file locks", "locks"},
    {"pending signals", "signals", 16'384},
    {"msgqueue size", "bytes", 819'200},
    {"nice priority", "", 0},
    {"realtime priority", "", 0},
    {"realtime timeout", "us"},
}};

rlimit enforced_limit(std::size_t resource, const rlimit& simulated) {
  rlimit real{};
  getrlimit(static_cast<__rlimit_resource>(resource), &real);
  if (resource == RLIMIT_CPU) real.rlim_max = std::min(real.rlim_max, simulated.rlim_max);  // reaching it kills
  real.rlim_cur = std::min(real.rlim_max, simulated.rlim_cur);
  return real;
}

/// Returns 0 or an errno. `at`: the address of the new limit.
int change_limit(const Kernel& kernel, Thread& caller, TracedProcess& target, std::size_t resource, std::uint64_t at) {
  const std::optional<rlimit> wanted = caller.memory().get<rlimit>(at);
  if (!wanted) return EFAULT;
  if (wanted->rlim_cur > wanted->rlim_max) return EINVAL;
  rlimit& limit = target.limits.at(resource);
  // The grader of labs confines submissions with limits.
  const bool may_raise = caller.credentials.is_privileged() && !kernel.sandbox.command().talks &&
                         (resource != RLIMIT_NOFILE || wanted->rlim_max <= open_files_max);
  if (wanted->rlim_max > limit.rlim_max && !may_raise) return EPERM;
  limit = *wanted;
  const BorrowedMemory real(caller.memory(), at, bytes_of(enforced_limit(resource, limit)));
  caller.tracee.execute({SYS_prlimit64, {static_cast<std::uint64_t>(target.own_id), resource, real.address()}});
  return 0;
}

}  // namespace

ResourceLimits initial_limits() {
  ResourceLimits limits{};
  std::ranges::transform(limit_rows, limits.begin(), [](const LimitRow& row) { return rlimit{row.soft, row.hard}; });
  return limits;
}

void apply_initial_limits() {
  for (std::size_t resource = 0; const rlimit& simulated : initial_limits()) {
    const rlimit real = enforced_limit(resource, simulated);
    setrlimit(static_cast<__rlimit_resource>(resource++), &real);
  }
}

std::string limits_file(const ResourceLimits& limits) {
  const auto number = [](rlim_t value) { return value == RLIM_INFINITY ? "unlimited" : fmt::to_string(value); };
  std::string text = fmt::format("{:<26}{:<21}{:<21}{:<10}\n", "Limit", "Soft Limit", "Hard Limit", "Units");
  for (std::size_t i = 0; i < limits.size(); ++i)
    text += fmt::format("Max {:<22}{:<21}{:<21}{:<10}\n", limit_rows.at(i).name, number(limits.at(i).rlim_cur),
                        number(limits.at(i).rlim_max), limit_rows.at(i).unit);
  return text;
}

/// getrlimit, setrlimit and prlimit64.
Answer sys_rlimit(Kernel& kernel, Thread& thread) {
  const bool is_prlimit = thread.number() == SYS_prlimit64;
  const Thread* const target =
      is_prlimit && thread.int_argument(0) != 0 ? kernel.processes.find(thread.int_argument(0)) : &thread;
  const auto resource = static_cast<std::size_t>(thread.int_argument(is_prlimit ? 1 : 0));
  if (target == nullptr) return fails(ESRCH);
  if (resource >= limit_rows.size()) return fails(EINVAL);
  const rlimit old = target->process->limits.at(resource);
  if (is_prlimit ? thread.argument(2) != 0 : thread.number() == SYS_setrlimit)
    if (const int error = change_limit(kernel, thread, *target->process, resource, thread.argument(is_prlimit ? 2 : 1)))
      return fails(error);
  const bool reports = is_prlimit ? thread.argument(3) != 0 : thread.number() == SYS_getrlimit;
  return !reports || thread.memory().put(thread.argument(is_prlimit ? 3 : 1), old) ? returns(0) : fails(EFAULT);
}

}  // namespace orrery::programs
