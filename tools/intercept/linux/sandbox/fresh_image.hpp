// Removes the sources of nondeterminism that a newly loaded program can use without a system call: the clocks of the
// vDSO, and the C++ library's RDRAND.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>

#include <sys/types.h>

#include "tools/intercept/linux/scheduler/clock.hpp"
#include "tools/intercept/linux/scheduler/memory.hpp"

namespace orrery::programs {

/// What the patched vDSO reads: the monotonic time and the time of day as timespecs, and the latter's microseconds.
using VdsoClocks = std::array<std::int64_t, 5>;
[[nodiscard]] VdsoClocks vdso_clocks(const Clock& clock);

/// The addresses of what the simulator has added to a process's vDSO; 0 if it has none.
struct VdsoPatch {
  std::uint64_t clocks_at = 0;
  std::uint64_t syscall_at = 0;        ///< a `syscall` instruction
  std::uint64_t spare_code_at = 0;     ///< 48 bytes
  std::uint64_t spare_counter_at = 0;  ///< 2 writable bytes
  Clock published{Duration(-1)};
  bool has_moved_clocks = false;

  /// Call before a thread of the process is resumed.
  void publish(const Memory& memory, const Clock& clock);
  /// Makes the vDSO read its clocks from other memory within 2 GiB, which other processes may share. Only once.
  void move_clocks(const Memory& memory, std::uint64_t to);
};

/// For a process that is stopped at the end of execve().
[[nodiscard]] VdsoPatch prepare_image(pid_t process, const Memory& memory);

[[nodiscard]] bool is_go_program(pid_t process);

/// GCC's C++ library, patched so that std::random_device asks the kernel instead of executing RDRAND. Nothing if there
/// is no file at the path.
[[nodiscard]] std::optional<std::string> libstdcxx_without_rdrand(const std::string& path);

}  // namespace orrery::programs
