// The keys of pending events, the earliest first. Most runs have a dozen: a few messages on their way, and timers that
// are far off. The earliest stand sorted in a short row, where a new one finds its place within a step or two from the
// front; only what comes after the whole row is kept in a heap.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "sim/world/key_heap.hpp"

namespace orrery::sim {

class KeyQueue {
 public:
  using Key = KeyHeap::Key;

  [[nodiscard]] bool empty() const { return first_ == room; }
  [[nodiscard]] std::size_t size() const { return room - first_ + later_.size(); }
  /// REQUIRES: !empty().
  [[nodiscard]] Key top() const { return in_row(first_); }

  void push(Key key) {
    if (first_ == 0) [[unlikely]]
      make_room();
    if (!later_.empty() && KeyHeap::before(in_row(room - 1), key)) return later_.push(key);
    std::size_t place = --first_;
    // Equal times are rare, so most steps compare only those.
    for (; place < room - 1 && at_[place + 1] < key.at; ++place) put(place, in_row(place + 1));
    for (; place < room - 1 && KeyHeap::before(in_row(place + 1), key); ++place) put(place, in_row(place + 1));
    put(place, key);
  }
  /// REQUIRES: !empty().
  void pop() {
    if (++first_ == room) [[unlikely]]
      refill();
  }
  /// Removes the key that `matches`, and returns it; nothing if there is none. Complexity: linear.
  template <class Matches>
  std::optional<Key> remove(Matches&& matches) {
    for (std::uint32_t i = first_; i < room; ++i) {
      const Key key = in_row(i);
      if (!matches(key)) continue;
      for (; i > first_; --i) put(i, in_row(i - 1));
      pop();
      return key;
    }
    for (std::size_t i = 0; i < later_.size(); ++i) {
      const Key key = later_.keys()[i];
      if (!matches(key)) continue;
      later_.remove(i);
      return key;
    }
    return std::nullopt;
  }
  /// Calls `visit(key)` for each, in no useful order.
  template <class Visit>
  void for_each(Visit&& visit) const {
    for (std::uint32_t i = first_; i < room; ++i) visit(in_row(i));
    for (const Key& key : later_.keys()) visit(key);
  }

 private:
  static constexpr std::uint32_t room = 32;

  [[nodiscard]] Key in_row(std::size_t place) const { return {at_[place], order_[place]}; }
  void put(std::size_t place, Key key) {
    at_[place] = key.at;
    order_[place] = key.order;
  }
  /// Moves the later half of a full row to the heap.
  void make_room();
  /// Fills half of an empty row from the heap.
  void refill();

  // The row: from first_ to the end; empty only if everything is. Times and orders lie apart, since a whole key that
  // was just written in halves would be slow to read.
  std::array<std::int64_t, room> at_{};
  std::array<std::uint64_t, room> order_{};
  std::uint32_t first_ = room;
  KeyHeap later_;  // none of them before any in the row
};

}  // namespace orrery::sim
