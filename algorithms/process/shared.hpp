// Copy-on-write: how a world of many parts stays one cheap value. Copies share a part until one of them writes to it.
// Counts are plain integers: everything of a world belongs to one thread.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "algorithms/process/codec.hpp"
#include "algorithms/process/ensure.hpp"
#include "algorithms/process/recycled.hpp"

namespace orrery {

/// A value that copies share until written. Never null; copying costs one increment.
template <class T>
class Cow {
 public:
  Cow() : box_(new Box) {}
  explicit Cow(T value) : box_(new Box(std::move(value))) {}
  Cow(const Cow& other) noexcept : box_(other.box_) { ++box_->references; }
  Cow(Cow&& other) noexcept : box_(std::exchange(other.box_, nullptr)) {}
  Cow& operator=(Cow other) noexcept {
    std::swap(box_, other.box_);
    return *this;
  }
  ~Cow() {
    if (box_ != nullptr && --box_->references == 0) delete box_;
  }

  const T& operator*() const { return box_->value; }
  const T* operator->() const { return &box_->value; }
  /// The value for writing, copied first if another Cow shares it. The reference is valid until this Cow is copied.
  T& write() {
    if (box_->references != 1) [[unlikely]]
      part();
    return box_->value;
  }
  [[nodiscard]] bool same_as(const Cow& other) const { return box_ == other.box_; }
  bool operator==(const Cow& other) const { return box_ == other.box_ || box_->value == other.box_->value; }

 private:
  struct Box : Recycled {
    static_assert(alignof(T) <= __STDCPP_DEFAULT_NEW_ALIGNMENT__);
    Box() = default;
    explicit Box(const T& from) : value(from) {}
    explicit Box(T&& from) : value(std::move(from)) {}
    std::uint32_t references = 1;
    T value{};
  };
  // A call, since nearly every write finds the value its own: code in its way would cost more.
  void part() {
    Box* own = new Box(box_->value);
    --box_->references;
    box_ = own;
  }
  Box* box_;
};

/// A sequence that grows at its end and is cut at either end; copies share its chunks. Copying is O(1), and so is every
/// read and write but one: the first after a copy that falls outside the last chunk, or begins a new one, is
/// O(size/chunk).
template <class T>
class Chunked {
 public:
  [[nodiscard]] std::size_t size() const { return end_ - begin_; }
  [[nodiscard]] bool empty() const { return end_ == begin_; }
  /// REQUIRES: index < size(). Valid until the sequence changes.
  const T& operator[](std::size_t index) const {
    const std::size_t at = begin_ + index;
    if (at >= tail_begin_) [[likely]]
      return (*tail_)[at - tail_begin_];
    return (*(*full_)[at / chunk_size])[at % chunk_size];
  }
  const T& back() const { return (*this)[size() - 1]; }
  /// The element for writing. REQUIRES: index < size().
  T& write(std::size_t index) {
    const std::size_t at = begin_ + index;
    if (at >= tail_begin_) return tail_.write()[at - tail_begin_];
    return full_.write()[at / chunk_size].write()[at % chunk_size];
  }
  void push_back(T value) {
    if (end_ - tail_begin_ == chunk_size) [[unlikely]]
      begin_tail();
    tail_.write()[end_ - tail_begin_] = std::move(value);
    ++end_;
  }
  /// Keeps the first `count` elements. REQUIRES: count <= size().
  void truncate(std::size_t count) {
    ENSURE(count <= size());
    end_ = begin_ + count;
    if (end_ >= tail_begin_) return;
    const std::size_t kept = end_ / chunk_size;
    auto& full = full_.write();
    tail_ = full[kept];
    tail_begin_ = kept * chunk_size;
    full.resize(kept);
  }
  /// Drops the first `count` elements. REQUIRES: count <= size().
  void drop_front(std::size_t count) {
    ENSURE(count <= size());
    begin_ += count;
    const std::size_t gone = std::min(begin_, tail_begin_) / chunk_size;
    if (gone == 0) return;
    auto& full = full_.write();
    full.erase(full.begin(), full.begin() + static_cast<std::ptrdiff_t>(gone));
    begin_ -= gone * chunk_size;
    tail_begin_ -= gone * chunk_size;
    end_ -= gone * chunk_size;
  }
  bool operator==(const Chunked& other) const {
    if (size() != other.size()) return false;
    for (std::size_t i = 0; i < size(); ++i)
      if (!((*this)[i] == other[i])) return false;
    return true;
  }

 private:
  // A power of two: large enough that the list of chunks is short, small enough to be copied after each fork.
  static constexpr std::size_t chunk_size = std::clamp<std::size_t>(std::bit_floor(960 / sizeof(T)), 4, 32);
  using Chunk = std::array<T, chunk_size>;

  void begin_tail() {
    full_.write().push_back(std::exchange(tail_, Cow<Chunk>()));
    tail_begin_ = end_;
  }

  // The last chunk stands by itself, so that who writes at the end does not copy the list of all others.
  Cow<std::vector<Cow<Chunk>>> full_;
  Cow<Chunk> tail_;
  // Places, counted from the first chunk.
  std::size_t begin_ = 0;       // layout: allow size_t-member, never encoded: only the elements are
  std::size_t tail_begin_ = 0;  // layout: allow size_t-member, never encoded
  std::size_t end_ = 0;         // layout: allow size_t-member, never encoded
};

template <class T>
struct Holds<Cow<T>> {
  static constexpr Holding how = Holding::shared;
  using Element = T;
};
template <class T>
struct Holds<Chunked<T>> {
  static constexpr Holding how = Holding::list;
  using Element = T;
};

template <class T>
void encode(Sink& sink, const Cow<T>& value) {
  encode(sink, *value);
}
template <class T>
void decode(ByteSource& source, Cow<T>& value) {
  decode(source, value.write());
}
template <class T>
void encode(Sink& sink, const Chunked<T>& values) {
  encode(sink, static_cast<std::uint64_t>(values.size()));
  for (std::size_t i = 0; i < values.size(); ++i) encode(sink, values[i]);
}
template <class T>
void decode(ByteSource& source, Chunked<T>& values) {
  values = {};
  const std::uint64_t count = decode_count(source);
  for (std::uint64_t i = 0; i < count; ++i) {
    T value{};
    decode(source, value);
    values.push_back(std::move(value));
  }
}

}  // namespace orrery
