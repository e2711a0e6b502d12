// System calls that read and change the IDs of a thread. See credentials.hpp.
#include <array>
#include <cerrno>
#include <climits>

#include <linux/capability.h>
#include <linux/securebits.h>
#include <sys/prctl.h>
#include <sys/syscall.h>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

std::uint32_t id_argument(const Thread& thread, std::size_t index) {
  return static_cast<std::uint32_t>(thread.argument(index));
}

void assign_id(std::uint32_t& id, std::uint32_t value) {
  if (value != IdSet::unchanged) id = value;
}

/// setuid() and setgid(). Like the next two functions, it returns 0 or an errno.
int set_one_id(IdSet& ids, bool is_privileged, std::uint32_t id) {
  if (id == IdSet::unchanged) return EINVAL;
  if (!is_privileged && id != ids.real && id != ids.saved) return EPERM;
  if (is_privileged) ids.real = ids.saved = id;
  ids.effective = ids.file_system = id;
  return 0;
}

/// setreuid() and setregid().
int set_two_ids(IdSet& ids, bool is_privileged, std::uint32_t real, std::uint32_t effective) {
  const bool allows_real = real == IdSet::unchanged || real == ids.real || real == ids.effective;
  if (!is_privileged && !(allows_real && ids.allows(effective))) return EPERM;
  const bool saves = real != IdSet::unchanged || (effective != IdSet::unchanged && effective != ids.real);
  assign_id(ids.real, real);
  assign_id(ids.effective, effective);
  if (saves) ids.saved = ids.effective;
  ids.file_system = ids.effective;
  return 0;
}

/// setresuid() and setresgid().
int set_three_ids(IdSet& ids, bool is_privileged, const IdSet& wanted) {
  if (!is_privileged && !(ids.allows(wanted.real) && ids.allows(wanted.effective) && ids.allows(wanted.saved)))
    return EPERM;
  const auto changes = [](std::uint32_t id, std::uint32_t to) { return to != IdSet::unchanged && to != id; };
  if (wanted.effective == IdSet::unchanged && !changes(ids.real, wanted.real) && !changes(ids.saved, wanted.saved))
    return 0;
  assign_id(ids.real, wanted.real);
  assign_id(ids.effective, wanted.effective);
  assign_id(ids.saved, wanted.saved);
  ids.file_system = ids.effective;
  return 0;
}

}  // namespace

/// getuid, geteuid, getgid and getegid.
Answer sys_get_id(Kernel&, Thread& thread) {
  const int call = thread.number();
  const IdSet& ids = call == SYS_getuid || call == SYS_geteuid ? thread.credentials.user : thread.credentials.group;
  return returns(call == SYS_getuid || call == SYS_getgid ? ids.real : ids.effective);
}

/// getresuid and getresgid.
Answer sys_get_ids(Kernel&, Thread& thread) {
  const IdSet& ids = thread.number() == SYS_getresuid ? thread.credentials.user : thread.credentials.group;
  const std::array values{ids.real, ids.effective, ids.saved};
  for (std::size_t i = 0; i < values.size(); ++i)
    if (!thread.memory().write(thread.argument(i), &values.at(i), sizeof(std::uint32_t))) return fails(EFAULT);
  return returns(0);
}

/// setuid, setreuid, setresuid, and the same for groups.
Answer sys_set_ids(Kernel&, Thread& thread) {
  const int call = thread.number();
  Credentials& own = thread.credentials;
  const bool is_privileged = own.is_privileged();
  IdSet& ids = call == SYS_setuid || call == SYS_setreuid || call == SYS_setresuid ? own.user : own.group;
  const IdSet given{id_argument(thread, 0), id_argument(thread, 1), id_argument(thread, 2)};
  int error = 0;
  if (call == SYS_setuid || call == SYS_setgid)
    error = set_one_id(ids, is_privileged, given.real);
  else if (call == SYS_setreuid || call == SYS_setregid)
    error = set_two_ids(ids, is_privileged, given.real, given.effective);
  else
    error = set_three_ids(ids, is_privileged, given);
  if (error != 0) return fails(error);
  if (is_privileged && !own.is_privileged()) {  // setpriv changes the user first, and the groups afterward
    const std::int64_t bits = thread.tracee.execute({SYS_prctl, {PR_GET_SECUREBITS}});
    own.keeps_capabilities = bits > 0 && (bits & (SECBIT_KEEP_CAPS | SECBIT_NO_SETUID_FIXUP)) != 0;
  }
  return returns(0);
}

/// setfsuid and setfsgid, which never report an error.
Answer sys_set_file_system_id(Kernel&, Thread& thread) {
  Credentials& own = thread.credentials;
  IdSet& ids = thread.number() == SYS_setfsuid ? own.user : own.group;
  const std::uint32_t before = ids.file_system;
  if (own.is_privileged() || ids.allows(id_argument(thread, 0))) assign_id(ids.file_system, id_argument(thread, 0));
  return returns(before);
}

Answer sys_getgroups(Kernel&, Thread& thread) {
  const std::vector<std::uint32_t>& groups = thread.credentials.groups;
  const int capacity = thread.int_argument(0);
  if (capacity != 0 && capacity < std::ssize(groups)) return fails(EINVAL);
  if (capacity != 0 && !groups.empty() &&
      !thread.memory().write(thread.argument(1), groups.data(), groups.size() * sizeof(std::uint32_t)))
    return fails(EFAULT);
  return returns(std::ssize(groups));
}

Answer sys_setgroups(Kernel&, Thread& thread) {
  if (!thread.credentials.is_privileged()) return fails(EPERM);
  if (id_argument(thread, 0) > NGROUPS_MAX) return fails(EINVAL);
  std::vector<std::uint32_t> groups;
  for (std::size_t i = 0; i < id_argument(thread, 0); ++i) {
    const auto group = thread.memory().get<std::uint32_t>(thread.argument(1) + i * sizeof(std::uint32_t));
    if (!group) return fails(EFAULT);
    groups.push_back(*group);
  }
  std::ranges::sort(groups);
  thread.credentials.groups = std::move(groups);
  return returns(0);
}

/// The process really keeps root's capabilities, but must not see them once it has become another user.
Answer sys_capget(Kernel&, Thread& thread) {
  const Credentials& own = thread.credentials;
  const auto header = thread.memory().get<__user_cap_header_struct>(thread.argument(0));
  if (own.has_capabilities() || !header || thread.argument(1) == 0) return by_kernel();
  const std::int64_t result = thread.execute();
  const std::size_t words = header->version == _LINUX_CAPABILITY_VERSION_1 ? 1 : 2;
  for (std::size_t i = 0; result == 0 && i < words; ++i) {
    const std::uint64_t at = thread.argument(1) + i * sizeof(__user_cap_data_struct);
    __user_cap_data_struct sets = thread.memory().get<__user_cap_data_struct>(at).value_or(__user_cap_data_struct{});
    sets.effective = 0;
    if (!own.user.allows(0)) sets.permitted = 0;
    thread.memory().put(at, sets);
  }
  return returns(result);
}

}  // namespace orrery::programs
