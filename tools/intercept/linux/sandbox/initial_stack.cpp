// From the stack pointer up lie argc, argv, envp and the auxiliary vector, and then the 16 random bytes and the
// strings. Nothing points into the first four yet, so they can be moved down.
#include "tools/intercept/linux/sandbox/initial_stack.hpp"

#include <algorithm>
#include <vector>

#include <elf.h>

namespace orrery::programs {
namespace {

constexpr std::size_t auxiliary_words = 64;
/// That of a processor with AMX, the largest in use.
constexpr std::uint64_t signal_stack_bytes_min = 11'952;
constexpr std::uint64_t stack_alignment = 16;

std::uint64_t simulated_auxiliary_value(std::uint64_t type, std::uint64_t real, const Credentials& credentials) {
  switch (type) {
    case AT_UID:
      return credentials.user.real;
    case AT_EUID:
      return credentials.user.effective;
    case AT_GID:
      return credentials.group.real;
    case AT_EGID:
      return credentials.group.effective;
    case AT_HWCAP2:
      return 0;
    case AT_MINSIGSTKSZ:
      return std::max(real, signal_stack_bytes_min);
    default:
      return real;
  }
}

}  // namespace

void rewrite_initial_stack(Thread& thread, const std::array<std::uint64_t, 2>& at_random) {
  const Memory& memory = thread.memory();
  user_regs_struct registers = thread.tracee.load_registers();
  std::vector<std::uint64_t> words;
  const auto read_word = [&] {
    return words.emplace_back(memory.get<std::uint64_t>(registers.rsp + words.size() * sizeof words[0]).value_or(0));
  };
  read_word();  // argc
  for (int lists = 2; lists > 0;) lists -= read_word() == 0 ? 1 : 0;
  const std::size_t size = words.size() + auxiliary_words;
  std::uint64_t random_bytes_at = 0;
  for (std::uint64_t type = read_word(); type != AT_NULL; type = read_word()) {
    const std::uint64_t value = read_word();
    if (type == AT_RANDOM) random_bytes_at = value;
    words.back() = simulated_auxiliary_value(type, value, thread.credentials);
  }
  if (!memory.put(random_bytes_at, at_random)) return;  // the process has been killed
  words.resize(std::max(size, words.size() + 1));
  const std::size_t bytes = words.size() * sizeof words[0];
  registers.rsp = (random_bytes_at - bytes) / stack_alignment * stack_alignment;
  if (memory.write(registers.rsp, words.data(), bytes)) thread.tracee.store_registers(registers);
}

}  // namespace orrery::programs
