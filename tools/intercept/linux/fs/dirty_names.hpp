// An ordered log of unsynced changes to directory entries: creations, removals, renames and exchanges. An unlinked file
// is kept open here, so that a power failure can restore it.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "tools/intercept/linux/fs/dirty_file.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {

class DirtyNames {
 public:
  /// A file, directory or other inode whose directory entry was removed or replaced.
  struct Gone {
    mode_t mode = 0;  ///< 0 if the path did not exist
    ino_t file = 0;
    Descriptor content{};  ///< opened with O_PATH, which inotify does not report
    std::string target{};  ///< the target, if it is a symbolic link
  };
  struct Change {
    enum class Kind : std::uint8_t { create, remove, rename, exchange };
    Kind kind{};
    ChangeNumber number = 0;
    Duration at{};
    std::string path;
    std::string to{};              ///< rename, exchange: the destination path
    ino_t file = 0;                ///< rename, exchange: the file that is now at `to`
    Gone gone{};                   ///< remove: what was unlinked; rename: what was replaced at `to`
    std::vector<ino_t> folders{};  ///< the inode numbers of the directories that it modifies
  };
  using Test = std::function<bool(const Change&)>;

  // Call each will_*() method before the system call is attempted. The next call here checks whether it succeeded.
  void will_create(const std::string& path, Stamps& stamps);
  void will_remove(const std::string& path, Stamps& stamps);
  void will_rename(const std::string& path, const std::string& to, Stamps& stamps);
  void will_exchange(const std::string& path, const std::string& other, Stamps& stamps);

  [[nodiscard]] const std::vector<Change>& changes();
  /// Marks as durable the changes that match `is_meant`, and the earlier ones that they depend on. Returns them all.
  std::vector<Change> write_back(const Test& is_meant);
  /// Undoes all changes that are still unsynced, and returns them.
  std::vector<Change> lose_power();

 private:
  void add(Change change, Stamps& stamps);
  /// Drops the last change if its system call failed.
  void confirm();

  std::vector<Change> changes_;
  bool is_confirmed_ = true;
};

/// The host's inode number for `path`, without following a final symbolic link, or 0 if the path does not exist.
[[nodiscard]] ino_t number_of(const std::string& path);
[[nodiscard]] std::string folder_of(const std::string& path);

}  // namespace orrery::programs
