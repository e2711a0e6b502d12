// The disk faults that a scenario injects on a node: ongoing faults, each of which applies to the files that match its
// path pattern, and one-time damage to sectors.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <sys/types.h>

#include "algorithms/process/node_machine.hpp"
#include "tools/intercept/linux/fs/folders.hpp"

namespace orrery::programs {

/// Paths are host paths (see Place::kept), not those that the program sees. An empty path stands for all files.
class DiskFaults {
 public:
  explicit DiskFaults(Places places) : places_(std::move(places)) {}

  void set_places(const Places& places) { places_ = places; }
  void equip(const Spread& sync, std::uint64_t size);
  /// Injects the fault. Returns a description of each sector that it damaged.
  std::vector<std::string> begin(const DiskFault& fault, Picker& luck);
  void end(std::uint64_t key);

  [[nodiscard]] bool is_active(DiskFault::Kind kind) const;
  /// Whether a fault with this key has damaged a file, or has decided the answer to one of the questions below.
  [[nodiscard]] bool has_applied(std::uint64_t key) const { return applied_.contains(key); }

  [[nodiscard]] bool has(DiskFault::Kind kind, const std::string& path) const;
  [[nodiscard]] bool fails(FailingCalls calls, const std::string& path) const;
  [[nodiscard]] const Spread& sync_time(const std::string& path) const;
  /// The errno of a write that makes a file `growth` bytes longer. If it is 0, that space is now in use.
  [[nodiscard]] int write_error(const std::string& path, std::uint64_t growth);
  /// The disk's capacity in bytes, or 0 if it is unlimited.
  [[nodiscard]] std::uint64_t size() const { return size_; }

  [[nodiscard]] bool has_unreadable() const;
  [[nodiscard]] bool is_unreadable(const std::string& path, std::uint64_t from, std::uint64_t count) const;
  /// Writing to a bad sector makes it readable again, because a disk remaps it to a spare sector.
  void will_write(const std::string& path, std::uint64_t from, std::uint64_t count);

 private:
  struct Sector {
    std::string path;
    ino_t file = 0;
    std::uint64_t at = 0;  // its byte offset in the file

    [[nodiscard]] bool is_within(ino_t of, std::uint64_t from, std::uint64_t count) const;
  };
  struct Lasting {
    DiskFault fault;
    std::vector<Sector> unreadable;
  };

  /// Whether any lasting fault matches. Those that do count as applied.
  template <class Matches>
  [[nodiscard]] bool apply(Matches matches) const;
  [[nodiscard]] bool is_about(const DiskFault& fault, const std::string& path) const;
  /// All regular files that the fault applies to, sorted by path.
  [[nodiscard]] std::vector<std::string> files_of(const DiskFault& fault) const;
  /// Randomly chooses `count` distinct sectors that contain nonzero data, or fewer if there are not enough.
  [[nodiscard]] std::vector<Sector> some_sectors(const DiskFault& fault, std::uint32_t count, Picker& luck) const;
  [[nodiscard]] bool take_room(const std::string& path, std::uint64_t bytes);
  void wipe(const DiskFault& fault) const;

  Places places_;
  Spread sync_;
  std::uint64_t size_ = 0;
  std::uint64_t used_ = 0;  // an upper bound on the bytes in use; recounted when the disk appears full
  std::vector<Lasting> lasting_;
  mutable std::set<std::uint64_t> applied_;  // keys
};

}  // namespace orrery::programs
