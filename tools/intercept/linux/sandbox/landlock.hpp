// Landlock, with which an unprivileged process gives up access to files for itself and its descendants. It cannot
// restrict stat(), chmod(), utime() or extended attributes; see landlock(7).
#pragma once

#include <cstdint>
#include <filesystem>

#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {

/// Denies all files that are not allowed. As far as the kernel can, it also denies TCP, and signals and abstract Unix
/// sockets that lead outside.
class LandlockRuleset {
 public:
  enum class Access : std::uint8_t { read, read_write };

  /// Whether the kernel has ABI version 3, of Linux 6.2. Earlier ones let a process truncate any file.
  [[nodiscard]] static bool is_available();

  LandlockRuleset();

  /// Allows a file, or a directory with all below it. One that cannot be opened is skipped.
  void allow(const std::filesystem::path& path, Access access);
  /// Returns false, with the reason in errno, if the kernel refuses. This process can then no longer inspect others
  /// through /proc or ptrace(), except for its descendants.
  [[nodiscard]] bool enforce() const;

 private:
  Descriptor ruleset_;
};

}  // namespace orrery::programs
