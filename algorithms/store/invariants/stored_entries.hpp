// What a storage node has on disk, tracked from the records that it writes. Invariants count these durable copies, not
// what the node has in memory, which a crash loses.
#pragma once

#include <algorithm>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/kv/shared_map.hpp"
#include "algorithms/process/effect.hpp"
#include "algorithms/store/protocol/records.hpp"

namespace orrery::store {

class StoredEntries {
 public:
  /// The node has appended a record to its write-ahead log.
  void add(const Append& append) {
    if (const auto* born = append.record.as<Born>())
      incarnation_ = born->incarnation;
    else if (const auto* stored = append.record.as<EntryStored>())
      pending_.push_back({append.lsn, append.record, {&stored->entry.key, 1}, stored->entry.version});
    else if (const auto* forgotten = append.record.as<KeysForgotten>())
      pending_.push_back({append.lsn, append.record, forgotten->keys, {}});
  }
  /// The node boots, and its write-ahead log ends at `survived`.
  void boot(Lsn survived) {
    harden(survived);
    pending_.clear();
    if (survived == Lsn{}) entries_ = {};
  }
  /// The write-ahead log is durable up to this record.
  void harden(Lsn durable) {
    const auto end =
        std::find_if(pending_.begin(), pending_.end(), [&](const Pending& each) { return each.lsn > durable; });
    for (auto each = pending_.begin(); each != end; ++each)
      for (const std::string& key : each->keys)
        if (each->version == Version{})
          entries_.erase(key);
        else
          entries_.write(key).version = each->version;
    pending_.erase(pending_.begin(), end);
  }
  /// The identity of the disk, from the last record that sets it.
  [[nodiscard]] Incarnation incarnation() const { return incarnation_; }
  /// 0 if the key is absent. An entry that the node is about to delete, or to replace with an older one, counts as
  /// gone.
  [[nodiscard]] Version version_of(std::string_view key) const {
    const OnDisk* found = entries_.find(key);
    Version version = found == nullptr ? Version{} : found->version;
    for (const Pending& each : pending_)
      if (each.version < version && std::find(each.keys.begin(), each.keys.end(), key) != each.keys.end())
        version = each.version;
    return version;
  }

 private:
  struct OnDisk {
    std::string key;
    Version version{};
  };
  /// A record that is not on disk yet.
  struct Pending {
    Lsn lsn{};
    Message record;  ///< owns `keys`
    std::span<const std::string> keys;
    Version version{};  ///< 0: they are forgotten
  };
  Incarnation incarnation_{};
  kv::SharedRecords<OnDisk> entries_;
  std::vector<Pending> pending_;
};

}  // namespace orrery::store
