// The model of one node's file system, between its programs and its disk. It is notified before each change and of each
// sync. On a power failure, it reverts the files to a state that the disk could have been in. It deals only in paths
// and knows nothing about processes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include <sys/types.h>

#include "tools/intercept/linux/fs/dirty_file.hpp"
#include "tools/intercept/linux/fs/dirty_names.hpp"
#include "tools/intercept/linux/fs/folders.hpp"

namespace orrery::programs {

/// A sync in progress. It covers only the changes made before it began.
struct PendingSync {
  enum class Of : std::uint8_t { file, data, folder, everything };
  Of of{};
  std::string path;
  ino_t file = 0;
  ChangeNumber upto = 0;
};

/// Paths are host paths (see Place::kept), not those that the program sees.
class FileSystem {
 public:
  FileSystem(FileSystemKind rules, Places places) : rules_(rules), places_(std::move(places)) {}
  [[nodiscard]] const Places& places() const { return places_; }
  void set_places(const Places& changed) { places_ = changed; }

  /// Opens the descriptor through which the model reads the bytes that a write replaces. Call it right before or after
  /// the program's own open(), so that inotify merges the two IN_OPEN events.
  void open_reader(const std::string& path);

  void will_write(const std::string& path, std::uint64_t from, std::uint64_t count);
  void will_resize(const std::string& path, std::uint64_t size);
  void will_map(const std::string& path);
  void will_create(const std::string& path);
  void will_remove(const std::string& path);
  void will_rename(const std::string& path, const std::string& to);
  void will_exchange(const std::string& path, const std::string& other);

  [[nodiscard]] PendingSync begin_sync(PendingSync::Of of, const std::string& path);
  void end_sync(const PendingSync& sync);
  /// The sync failed to write its data to disk. As in Linux, later syncs do not retry the write.
  void fail_sync(const PendingSync& sync);

  void pass_time(Duration time) { stamps_.now += time; }
  /// The time until the kernel's next background writeback, or Duration::max() if there is nothing to write.
  [[nodiscard]] Duration until_write_back();
  /// Performs background writeback of the changes that have been dirty for long enough.
  void write_back();

  /// Call when the node's processes have died. Their memory mappings end, but the kernel keeps what they wrote.
  void end_programs();
  /// Simulates a power failure and returns descriptions of what was lost. `survival.cut` is chosen here, at random.
  /// REQUIRES: no program is running.
  std::vector<std::string> lose_power(Survival survival);
  /// Treats all changes as durable and stops tracking them.
  void forget();

 private:
  struct File {
    DirtyFile changes;
    std::string path;  // used only in messages
    ChangeNumber since = 0;
  };

  /// The record of the file's unsynced changes, created if needed. Null if changes to this file are not tracked.
  DirtyFile* dirty(const std::string& path);
  [[nodiscard]] bool has_journal() const { return rules_ == FileSystemKind::ext4 || rules_ == FileSystemKind::xfs; }
  /// Makes all directory entry changes up to `upto` durable, and truncations too if there is a journal.
  void commit(ChangeNumber upto);
  void write_names(const DirtyNames::Test& is_meant);
  /// The last unsynced directory entry change that matches `is_meant`, or 0 if there is none.
  [[nodiscard]] ChangeNumber last_name(const DirtyNames::Test& is_meant);
  [[nodiscard]] Duration names_wait() const;
  void drop_clean();
  [[nodiscard]] std::string words_of(const DirtyNames::Change& change) const;

  FileSystemKind rules_;
  Places places_;
  Stamps stamps_;
  std::map<ino_t, File> files_;
  std::map<ino_t, Descriptor> readers_;
  DirtyNames names_;
};

}  // namespace orrery::programs
