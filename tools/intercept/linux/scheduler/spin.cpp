// Comparing all of a process's memory would be too slow, so only the pages that the loop can address are compared:
// those near the value of any register, and those of RIP-relative operands.
#include "tools/intercept/linux/scheduler/spin.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstring>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <sys/ptrace.h>

#include "algorithms/process/choices.hpp"

namespace orrery::programs {
namespace {

constexpr std::uint64_t page_bytes = 4096;
using InstructionBytes = std::array<std::uint8_t, 12>;

std::array<std::uint64_t, 17> addressing_registers(const user_regs_struct& r) {
  return {r.rax, r.rbx, r.rcx, r.rdx, r.rsi, r.rdi, r.rbp, r.rsp,    r.r8,
          r.r9,  r.r10, r.r11, r.r12, r.r13, r.r14, r.r15, r.fs_base};
}

/// Single-steps a thread. The kernel would unblock SIGTRAP by force and reset its handler, so it is unblocked
/// meanwhile.
class Stepper {
 public:
  explicit Stepper(Thread& thread) : thread_(thread), mask_(thread.tracee.blocked_signals()) {
    thread.tracee.block_signals(mask_ & ~signal_bit(SIGTRAP));
    thread.tracee.load_registers();
  }
  Stepper(const Stepper&) = delete;
  Stepper& operator=(const Stepper&) = delete;
  ~Stepper() { thread_.tracee.block_signals(mask_); }

  /// A hash of the general-purpose registers.
  [[nodiscard]] std::uint64_t state() const {
    constexpr std::uint64_t arithmetic_flags = 0xcd5;
    const user_regs_struct& registers = thread_.tracee.registers();
    std::uint64_t hash = mix(registers.rip, registers.eflags & arithmetic_flags);
    for (const std::uint64_t value : addressing_registers(registers)) hash = mix(hash, value);
    return hash;
  }

  /// Returns false if the thread is about to enter the kernel or to push or pop its flags, or has received a signal.
  [[nodiscard]] bool step() {
    const std::uint64_t at = thread_.tracee.registers().rip;
    const InstructionBytes code = thread_.memory().get<InstructionBytes>(at).value_or(InstructionBytes{});
    const bool is_syscall = code[0] == 0x0f && code[1] == 0x05;
    const bool is_breakpoint = code[0] == 0xcc;
    // A step over pushf saves the trap flag, and popf restores it. The thread would later die of SIGTRAP.
    const bool moves_flags = code[0] == 0x9c || code[0] == 0x9d;
    if (is_syscall || is_breakpoint || moves_flags) return false;
    note_operands(at, code);
    thread_.tracee.step();
    if (thread_.tracee.stop() != Tracee::Stop::paused) return false;
    thread_.tracee.load_registers();
    return true;
  }

  /// The floating-point registers, and the pages that the instructions so far may have accessed.
  [[nodiscard]] std::string other_state(const std::set<std::uint64_t>& pages) const {
    user_fpregs_struct floating{};
    ptrace(PTRACE_GETFPREGS, thread_.id(), nullptr, &floating);
    std::string state = bytes_of(floating);
    for (const std::uint64_t page : pages) state += thread_.memory().bytes(page * page_bytes, page_bytes).value_or("");
    return state;
  }
  [[nodiscard]] const std::set<std::uint64_t>& pages() const { return pages_; }

 private:
  /// Does not decode the instruction: any byte that could be a RIP-relative ModRM byte is taken for one.
  void note_operands(std::uint64_t at, const InstructionBytes& code) {
    constexpr std::uint64_t displacement_max = 1024;
    const auto note = [this](std::uint64_t address) {
      if (address < page_bytes) return;
      pages_.insert((address - displacement_max) / page_bytes);
      pages_.insert((address + displacement_max) / page_bytes);
    };
    for (const std::uint64_t value : addressing_registers(thread_.tracee.registers())) note(value);
    for (std::size_t i = 1; i + 1 + sizeof(std::int32_t) <= code.size(); ++i) {
      std::int32_t displacement = 0;
      std::memcpy(&displacement, &code.at(i + 1), sizeof displacement);
      if ((code.at(i) & 0xc7U) == 0x05) note(at + static_cast<std::uint64_t>(displacement));
    }
  }

  Thread& thread_;
  std::uint64_t mask_;
  std::set<std::uint64_t> pages_;
};

/// Steps until the registers repeat. Returns the states of the loop, beginning with the current one; empty if none.
std::vector<std::uint64_t> find_register_cycle(Stepper& stepper, std::uint32_t steps_max) {
  std::vector<std::uint64_t> states;
  std::map<std::uint64_t, std::size_t> index_of;
  while (states.size() <= steps_max) {
    const auto [seen, is_new] = index_of.try_emplace(stepper.state(), states.size());
    if (!is_new) return {states.begin() + static_cast<std::ptrdiff_t>(seen->second), states.end()};
    states.push_back(seen->first);
    if (!stepper.step()) break;
  }
  return {};
}

}  // namespace

bool stop_in_spin_loop(Thread& thread, std::uint32_t steps_max) {
  const bool is_in_syscall = static_cast<std::int64_t>(thread.tracee.load_registers().orig_rax) >= 0;
  if (is_in_syscall) return false;
  Stepper stepper(thread);
  const std::vector<std::uint64_t> cycle = find_register_cycle(stepper, steps_max);
  if (cycle.empty()) return false;
  const std::set<std::uint64_t> pages = stepper.pages();
  const std::string before = stepper.other_state(pages);
  for (const std::uint64_t state : cycle)
    if (stepper.state() != state || !stepper.step()) return false;
  if (stepper.state() != cycle.front() || stepper.other_state(pages) != before) return false;
  for (auto steps = std::ranges::min_element(cycle) - cycle.begin(); steps > 0; --steps)
    if (!stepper.step()) return false;
  thread.spin_period = static_cast<std::uint32_t>(cycle.size());
  return true;
}

bool is_still_spinning(Thread& thread) {
  Stepper stepper(thread);
  const std::uint64_t before = stepper.state();
  for (std::uint32_t i = 0; i < thread.spin_period; ++i)
    if (!stepper.step()) return false;
  return stepper.state() == before;
}

}  // namespace orrery::programs
