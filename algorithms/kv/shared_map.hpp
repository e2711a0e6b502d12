// A map by strings that is cheap to copy: sorted buckets by hash of the key, each shared between copies
// until one of them writes to it. A copy is O(1); the first write after it copies one bucket and two short lists, not
// the whole map. The number of buckets is fixed, so equal contents have equal bytes and equal digests.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/codec.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery::kv {

struct Pair {
  std::string key;
  std::string value;
  ORRERY_DESCRIBE(Pair, key, value);
};

namespace detail {
/// Where `key` stands or would stand in a sorted bucket.
template <class B>
auto record_place(B& bucket, std::string_view key) {
  return std::lower_bound(bucket.begin(), bucket.end(), key,
                          [](const auto& record, std::string_view wanted) { return record.key.compare(wanted) < 0; });
}
}  // namespace detail

/// Records by their `key`, a string.
template <class Record>
class SharedRecords {
 public:
  SharedRecords() : groups_(eight(Cow<Group>(eight(Cow<Bucket>())))) {}

  /// The record, or null if the key is absent. Valid until the map changes. Complexity: logarithmic in a bucket's size.
  [[nodiscard]] const Record* find(std::string_view key) const {
    const Bucket& records = bucket(bucket_of(key));
    const auto at = detail::record_place(records, key);
    return at != records.end() && at->key == key ? &*at : nullptr;
  }
  /// The record for writing; an absent key is added with an empty one. Valid until the map changes or is copied.
  Record& write(const std::string& key) {
    Bucket& records = write_bucket(bucket_of(key));
    auto at = detail::record_place(records, key);
    if (at == records.end() || at->key != key) {
      at = records.insert(at, Record{});
      at->key = key;
    }
    return *at;
  }
  /// Returns whether the key was present.
  bool erase(std::string_view key) {
    if (find(key) == nullptr) return false;
    Bucket& records = write_bucket(bucket_of(key));
    records.erase(detail::record_place(records, key));
    return true;
  }
  /// All of them, in the order of their keys. Complexity: n log n.
  [[nodiscard]] std::vector<Record> sorted() const {
    Bucket all;
    for (std::size_t i = 0; i < bucket_count; ++i) all.insert(all.end(), bucket(i).begin(), bucket(i).end());
    std::sort(all.begin(), all.end(), [](const Record& a, const Record& b) { return a.key.compare(b.key) < 0; });
    return all;
  }
  /// Calls `take` with the records whose keys are above `after`, in order, until it returns false. It merges the sorted
  /// buckets, so the cost depends on how many records are taken, and hardly on how many there are.
  template <class Take>
  void for_each_after(std::string_view after, const Take& take) const {
    using Rest = std::span<const Record>;
    std::vector<Rest> heap;
    heap.reserve(bucket_count);
    for (std::size_t i = 0; i < bucket_count; ++i) {
      auto first = detail::record_place(bucket(i), after);
      if (first != bucket(i).end() && first->key == after) ++first;
      if (first != bucket(i).end()) heap.emplace_back(&*first, static_cast<std::size_t>(bucket(i).end() - first));
    }
    const auto starts_later = [](Rest a, Rest b) { return a.front().key.compare(b.front().key) > 0; };
    std::make_heap(heap.begin(), heap.end(), starts_later);
    while (!heap.empty() && take(heap.front().front())) {
      std::pop_heap(heap.begin(), heap.end(), starts_later);
      heap.back() = heap.back().subspan(1);
      if (heap.back().empty())
        heap.pop_back();
      else
        std::push_heap(heap.begin(), heap.end(), starts_later);
    }
  }
  bool operator==(const SharedRecords&) const = default;

  friend void encode(Sink& sink, const SharedRecords& map) {
    for (std::size_t i = 0; i < bucket_count; ++i) orrery::encode(sink, map.bucket(i));
  }
  friend void decode(ByteSource& source, SharedRecords& map) {
    for (std::size_t i = 0; i < bucket_count; ++i) orrery::decode(source, map.write_bucket(i));
  }
  /// As one list of records, in the order of their keys.
  friend void visit(Visitor& visitor, const SharedRecords& map) { orrery::visit(visitor, map.sorted()); }

 private:
  using Bucket = std::vector<Record>;
  static constexpr std::size_t group_size = 8;
  static constexpr std::size_t bucket_count = group_size * group_size;
  using Group = std::array<Cow<Bucket>, group_size>;
  template <class T>
  static std::array<T, group_size> eight(const T& one) {
    return {one, one, one, one, one, one, one, one};  // all share what one has
  }

  [[nodiscard]] const Bucket& bucket(std::size_t which) const {
    return *(*(*groups_)[which / group_size])[which % group_size];
  }
  Bucket& write_bucket(std::size_t which) {
    return groups_.write()[which / group_size].write()[which % group_size].write();
  }
  static std::size_t bucket_of(std::string_view key) {
    const std::uint64_t hash = name_hash(key);
    return (hash ^ hash >> 32U) % bucket_count;
  }

  Cow<std::array<Cow<Group>, group_size>>
      groups_;  // in two steps: the first write after a copy copies 16 counts, not 64
};

using SharedMap = SharedRecords<Pair>;

}  // namespace orrery::kv
