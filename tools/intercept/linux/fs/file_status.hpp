// What stat() reports to a node. The host kernel supplies the type, size and permissions of a file. Its numbers,
// timestamps and owner are the simulator's.
#pragma once

#include <cstdint>
#include <ctime>
#include <deque>
#include <functional>
#include <map>
#include <string>

#include <sys/stat.h>

#include "tools/intercept/linux/containers/credentials.hpp"
#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/fs/inode_numbers.hpp"
#include "tools/intercept/linux/scheduler/clock.hpp"

namespace orrery::programs {

inline constexpr std::int64_t disk_block_size = 4096;
/// Of the devices that hold a node's persistent files.
inline constexpr unsigned disk_major = 254;

/// A file as the host kernel reports it to the node.
struct HostStatus {
  struct stat status {};
  /// Returns its path in the node, or "" if it has none. Called only at the first sight of a file.
  std::function<std::string()> path{};
};

struct FileTimes {
  timespec accessed{};
  timespec modified{};
  timespec changed{};
  timespec born{};
};

/// Every `now` is the node's time of day.
class FileStatus {
 public:
  /// `inodes` must outlive it.
  FileStatus(Places places, InodeNumbers& inodes);
  void set_places(const Places& places) { places_ = places; }

  [[nodiscard]] FileId identify(const HostStatus& file);
  [[nodiscard]] FileTimes& times(const HostStatus& file, Duration now);
  [[nodiscard]] struct stat seen_by_node(const HostStatus& file, Duration now, const Credentials& observer);

  /// A file that is seen for the first time and has no name belongs to `observer`.
  [[nodiscard]] FileOwner& owner(const HostStatus& file, const Credentials& observer);

  void note_created(const HostStatus& file, Duration now);
  /// Its content changes.
  void note_modified(const HostStatus& file, Duration now);
  /// Only its metadata changes.
  void note_changed(const HostStatus& file, Duration now) { times(file, now).changed = to_timespec(now); }

 private:
  FileId add(const HostStatus& file, bool is_new);
  FileId add_in_overlay(const std::string& path, bool is_new);
  /// Finds the owner of a file that is seen for the first time.
  void add_owner(FileId id, const std::string& path);
  /// The file belongs to the host, and the node has not changed it.
  void keep_host_time(FileId id, const std::string& path, const struct stat& status);

  Places places_;
  InodeNumbers& inodes_;
  std::map<FileId, FileTimes> times_;
  std::map<FileId, FileOwner*> owners_;  // into `private_owners_` or Places::shared_owners
  std::deque<FileOwner> private_owners_;
};

}  // namespace orrery::programs
