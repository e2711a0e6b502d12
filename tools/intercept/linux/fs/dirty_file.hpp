// A file with unsynced changes. The real file plays the role of the page cache. For each change, this class saves the
// bytes that were overwritten, so that a power failure can undo it. An append overwrites nothing.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/types.hpp"
#include "tools/intercept/linux/fs/survival.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {

/// Ranges of a file's bytes, keyed by starting offset. The gaps between them read as zeros.
using Extents = std::map<std::uint64_t, std::string>;
/// Reads the byte range [from, to) of a file, skipping holes.
[[nodiscard]] Extents read_extents(int file, std::uint64_t from, std::uint64_t to);
[[nodiscard]] std::uint64_t size_of_file(int file);
/// Opens the same file with another access mode, even if it is unlinked or its permissions forbid that to its owner.
[[nodiscard]] Descriptor reopen_file(const Descriptor& file, int access);

/// The sequence number of the latest change and the current simulated time, used to stamp new changes.
struct Stamps {
  ChangeNumber last = 0;
  Duration now{};
};

class DirtyFile {
 public:
  /// `file`: open for reading only, because a file that is open for writing cannot be executed.
  explicit DirtyFile(Descriptor file) : file_(std::move(file)) {}

  // Call each will_*() method before the operation that it records.
  void will_write(std::uint64_t from, std::uint64_t count, Stamps& stamps);
  void will_resize(std::uint64_t size, Stamps& stamps);
  /// After mmap(), the file may change without a system call, so this copies its contents for later comparison.
  void will_map();
  /// Records, as changes, whatever was written through a memory mapping since the last snapshot.
  void look_at_mapped(Stamps& stamps);
  void unmap() { mapped_.reset(); }

  /// Marks the changes up to and including `upto` as durable.
  void write_back(ChangeNumber upto);
  /// Like write_back(), but stops after the last of those changes that made the file shorter.
  void write_back_cuts(ChangeNumber upto);
  /// Writeback of the changes up to `upto` failed and is never retried. They stay readable until the power fails.
  void abandon(ChangeNumber upto);

  /// The last change up to `upto` that did more than overwrite existing bytes in place, or 0 if there is none.
  [[nodiscard]] ChangeNumber last_allocation(ChangeNumber upto) const;
  /// The last unsynced change made at or before `time`, or 0 if there is none.
  [[nodiscard]] ChangeNumber last_until(Duration time) const;
  /// The time of the oldest change that awaits writeback, or Duration::max() if there is none.
  [[nodiscard]] Duration oldest() const { return changes_.empty() ? Duration::max() : changes_.front().at; }
  void add_numbers(std::vector<ChangeNumber>& numbers) const;
  [[nodiscard]] bool is_clean() const { return changes_.empty() && abandoned_.empty() && !mapped_; }

  /// Reverts the file to what survives on disk. Returns a description of what was lost, or "" if nothing was.
  std::string lose_power(const Survival& survival, FileSystemKind rules);

 private:
  struct Change {
    ChangeNumber number = 0;
    Duration at{};
    bool resizes = false;  // false for a write
    std::uint64_t from = 0;
    std::uint64_t to = 0;
    std::uint64_t size_before = 0;
    Extents old{};

    [[nodiscard]] bool cuts() const { return resizes && to < size_before; }
    [[nodiscard]] std::uint64_t first_sector() const { return from / sector_size; }
    [[nodiscard]] std::uint64_t sectors() const { return (to - 1) / sector_size - first_sector() + 1; }
  };
  /// The outcome of a power failure so far, built up from the newest change to the oldest.
  struct Aftermath {
    std::optional<std::uint64_t> size;
    std::set<std::uint64_t> written;  // sectors in which a change survived, and therefore all earlier ones did too
    std::uint64_t lost = 0;           // bytes
  };

  void decide_write(const Change& change, const Survival& survival, FileSystemKind rules, Aftermath& aftermath) const;
  /// Undoes the part of a write that lies in `sector`. Returns the number of bytes undone.
  std::uint64_t take_back(const Change& change, std::uint64_t sector) const;
  void take_back_cut(const Change& change) const;

  Descriptor file_;
  std::deque<Change> changes_;
  std::vector<Change> abandoned_;
  std::map<std::uint64_t, ChangeNumber> written_since_;  // last durable write per sector, while any are abandoned
  std::optional<Extents> mapped_;                        // the last snapshot of a memory-mapped file
};

}  // namespace orrery::programs
