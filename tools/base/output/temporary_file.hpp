// The temporary file behind an atomic write. Where the file system has O_TMPFILE, it has no name until it is complete,
// so not even SIGKILL leaves it behind. Elsewhere it has a hidden name and is locked, and the next write to the same
// destination removes one whose lock is free.
#pragma once

#include <filesystem>

#include <sys/types.h>

#include "tools/base/console/descriptor.hpp"

namespace orrery::tools {

/// Its functions throw BadInput.
class TemporaryOutput {
 public:
  /// Creates an empty file in the directory of `destination`. The umask applies to `mode`.
  TemporaryOutput(std::filesystem::path destination, mode_t mode);
  TemporaryOutput(const TemporaryOutput&) = delete;
  TemporaryOutput& operator=(const TemporaryOutput&) = delete;
  ~TemporaryOutput();

  [[nodiscard]] int descriptor() const { return file_.number(); }
  /// Renames the file to the destination, and syncs the directory. REQUIRES: the file has been synced.
  void rename_into_place();

 private:
  /// Gives the open file a hidden name, or creates it under one.
  void take_name();

  std::filesystem::path destination_;
  mode_t mode_;
  Descriptor file_;
  std::filesystem::path name_;  // empty while it has none
};

/// Throws the BadInput that says why a path cannot be written. `error` is a value of errno.
[[noreturn]] void refuse_unwritable(const std::filesystem::path& path, int error);

/// Makes the entries of the directory that holds `file` durable, if that directory can be read and synced.
void sync_directory_of(const std::filesystem::path& file);

}  // namespace orrery::tools
