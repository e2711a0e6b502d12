// A node's replicated log, reconstructed from its write-ahead log as the records are written. Properties are checked
// against this and not against the node's memory, which can be self-consistent and still wrong.
#pragma once

#include <algorithm>
#include <cstdint>

#include "algorithms/failover/protocol/types.hpp"
#include "algorithms/process/effect.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::failover {

class StoredLog {
 public:
  void add(const Append& append);
  /// The node boots, and its write-ahead log ends at `survived`.
  void boot(Lsn survived);
  /// The log is or was durable up to `durable`. The node cannot know what its disk loses later.
  void harden(Lsn durable) { durable_ = std::max(durable_, durable); }

  [[nodiscard]] Index last() const { return {entries_.size()}; }
  /// The epoch of the entry at `index`; 0 before the first entry. REQUIRES: index <= last().
  [[nodiscard]] Epoch epoch_at(Index index) const {
    return index == Index{} ? Epoch{} : entries_[index.value - 1].epoch;
  }
  /// The hash of the log up to `index`. REQUIRES: index <= last().
  [[nodiscard]] std::uint64_t hash_at(Index index) const {
    return index == Index{} ? 0 : entries_[index.value - 1].hash;
  }
  [[nodiscard]] bool has(Index index, std::uint64_t hash) const { return index <= last() && hash_at(index) == hash; }
  /// Whether the log up to there is on disk, or will be once the records up to `awaited` are.
  [[nodiscard]] bool is_durable(Index index, Lsn awaited = {}) const {
    return index == Index{} || (index <= last() && entries_[index.value - 1].lsn <= std::max(durable_, awaited));
  }
  /// The greatest epoch that the node has promised to follow.
  [[nodiscard]] Epoch followed() const { return followed_; }
  [[nodiscard]] DiskId disk() const { return disk_; }

 private:
  enum class Kind : std::uint8_t { entry, cut, epoch, disk };
  struct Record {
    Lsn lsn{};
    Kind kind{};
    std::uint64_t number = 0;  ///< entry: hash of the log up to it; cut: first index; epoch, disk: its number
    Epoch epoch{};             ///< entry: its own
  };
  struct Place {
    Lsn lsn{};
    Epoch epoch{};
    std::uint64_t hash = 0;
  };
  void apply(const Record& record);
  /// Drops the records from `from` on, which were lost in a crash.
  void lose(Lsn from);

  Chunked<Record> records_;
  Chunked<Place> entries_;
  Lsn durable_{};
  Epoch followed_{};
  DiskId disk_ = founding_disk;
};

}  // namespace orrery::failover
