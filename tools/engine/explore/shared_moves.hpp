// A MoveExchange in memory that is shared with the processes forked from now on. Records go into a ring, where new ones
// overwrite the oldest, and are found through a hash table with one slot per key. There is no lock: a reader verifies a
// checksum, so a record that is overwritten or incomplete is simply not found, even if its writer was killed.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "sim/explore/move_exchange.hpp"

namespace orrery::tools {

class SharedMoves final : public explore::MoveExchange {
 public:
  /// Uses at most `bytes`, but at least 288 KiB. Throws std::system_error.
  explicit SharedMoves(std::uint64_t bytes);
  SharedMoves(const SharedMoves&) = delete;
  SharedMoves& operator=(const SharedMoves&) = delete;
  ~SharedMoves() override;

  /// REQUIRES: no process that has published forks another that publishes.
  void publish(std::uint64_t key, std::span<const std::uint64_t> record) override;
  [[nodiscard]] bool find(std::uint64_t key, std::vector<std::uint64_t>& record) const override;
  void expect(std::uint64_t key) const override { __builtin_prefetch(&slot_of(key)); }

 private:
  using Word = std::atomic<std::uint64_t>;
  [[nodiscard]] Word& slot_of(std::uint64_t key) const { return slots_[key & (slots_.size() - 1)]; }

  std::span<Word> mapping_;
  std::span<Word> slots_;  // the high half of a key, and its record's position in the ring
  std::span<Word> ring_;
  Word* blocks_taken_ = nullptr;
  // This process writes to a block of its own.
  std::size_t next_ = 0;
  std::size_t block_end_ = 0;
};

}  // namespace orrery::tools
