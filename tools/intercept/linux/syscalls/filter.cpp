// The program is a sequence of self-contained rules, so no jump exceeds the 255 instructions that classic BPF allows.
#include "tools/intercept/linux/syscalls/filter.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include <linux/audit.h>
#include <linux/seccomp.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/syscalls/table.hpp"

namespace orrery::programs {
namespace {

sock_filter bpf_load(std::size_t offset) {
  return BPF_STMT(BPF_LD | BPF_W | BPF_ABS, static_cast<std::uint32_t>(offset));
}

/// `if_true` and `if_false`: how many instructions to skip.
sock_filter bpf_jump(std::uint16_t condition, std::int64_t value, std::size_t if_true, std::size_t if_false) {
  return BPF_JUMP(static_cast<std::uint16_t>(BPF_JMP | condition | BPF_K), static_cast<std::uint32_t>(value),
                  static_cast<std::uint8_t>(if_true), static_cast<std::uint8_t>(if_false));
}

sock_filter bpf_return(std::uint32_t action) { return BPF_STMT(BPF_RET | BPF_K, action); }

void add_argument_rule(std::vector<sock_filter>& code, const Syscall& call) {
  const ArgumentFilter& filter = call.filter;
  const auto values = static_cast<std::size_t>(std::ranges::find(filter.one_of, 0U) - filter.one_of.begin());
  const std::size_t tests = filter.any_bit_of != 0 ? 1 : values;
  code.push_back(bpf_jump(BPF_JEQ, call.number, 0, tests + 3));
  code.push_back(
      bpf_load(offsetof(seccomp_data, args) + static_cast<std::size_t>(filter.index) * sizeof(std::uint64_t)));
  for (std::size_t i = 0; i < tests; ++i)
    code.push_back(filter.any_bit_of != 0 ? bpf_jump(BPF_JSET, filter.any_bit_of, 1, 0)
                                          : bpf_jump(BPF_JEQ, filter.one_of.at(i), tests - i, 0));
  code.push_back(bpf_return(SECCOMP_RET_ALLOW));
  code.push_back(bpf_return(SECCOMP_RET_TRACE));
}

}  // namespace

SeccompFilter::SeccompFilter(std::span<const int> also_stopped)
    : code_{bpf_load(offsetof(seccomp_data, arch)), bpf_jump(BPF_JEQ, AUDIT_ARCH_X86_64, 1, 0),
            bpf_return(SECCOMP_RET_KILL_PROCESS), bpf_load(offsetof(seccomp_data, nr))} {
  const auto action_for = [also_stopped](int number) {
    const bool is_passed = syscall_numbered(number).treatment == Treatment::passed;
    return is_passed && !std::ranges::contains(also_stopped, number) ? SECCOMP_RET_ALLOW : SECCOMP_RET_TRACE;
  };
  for (const Syscall& call : syscall_table())
    if (call.filter.index >= 0) add_argument_rule(code_, call);
  for (int number = 0; number <= syscall_table().back().number; ++number) {  // one rule for each run of equal actions
    if (action_for(number) == action_for(number + 1)) continue;
    code_.push_back(bpf_jump(BPF_JGT, number, 1, 0));
    code_.push_back(bpf_return(action_for(number)));
  }
  code_.push_back(bpf_return(SECCOMP_RET_TRACE));
}

bool SeccompFilter::install() const {
  const sock_fprog program{static_cast<unsigned short>(code_.size()), const_cast<sock_filter*>(code_.data())};
  return syscall(SYS_seccomp, SECCOMP_SET_MODE_FILTER, 0, &program) == 0;
}

}  // namespace orrery::programs
