// A lock that lets only one campaign at a time write to an output directory.
#pragma once

#include <filesystem>

namespace orrery::campaign {

/// Locks a directory for the lifetime of this object and its process, so a crash or `kill -9` leaves no stale lock. On
/// a file system without locks, it does nothing.
class DirectoryLock {
 public:
  /// Throws tools::BadInput, with the holder's PID, if another process holds the lock. REQUIRES: the directory exists,
  /// and this process has not locked it already.
  explicit DirectoryLock(const std::filesystem::path& folder);
  DirectoryLock(const DirectoryLock&) = delete;
  DirectoryLock& operator=(const DirectoryLock&) = delete;
  ~DirectoryLock();

 private:
  std::filesystem::path path_;
  int file_ = -1;
};

}  // namespace orrery::campaign
