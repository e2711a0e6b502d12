// In the ring, a record is preceded by its length and by a checksum that also covers its key.
#include "tools/engine/explore/shared_moves.hpp"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <system_error>

#include <sys/mman.h>

#include "algorithms/process/digest.hpp"

namespace orrery::tools {
namespace {

static_assert(std::atomic<std::uint64_t>::is_always_lock_free);

constexpr std::size_t words_per_block = 8'192;
constexpr std::size_t ring_words_per_slot = 8;
constexpr std::size_t record_head_words = 2;
constexpr std::uint64_t position_bits = 0xffff'ffffU;

std::uint64_t checksum_of_record(std::uint64_t key, std::span<const std::uint64_t> record) {
  std::uint64_t sum = mix(key, record.size());
  for (const std::uint64_t word : record) sum = std::rotl((sum ^ word) * 0x9e37'79b9'7f4a'7c15U, 29);
  return sum;
}

}  // namespace

SharedMoves::SharedMoves(std::uint64_t bytes) {
  const std::uint64_t fitting = bytes / sizeof(Word) / (ring_words_per_slot + 1);
  const auto slots = static_cast<std::size_t>(
      std::bit_floor(std::clamp<std::uint64_t>(fitting, words_per_block / 2, position_bits / ring_words_per_slot)));
  const std::size_t words = slots * (ring_words_per_slot + 1) + 1;
  void* const memory =
      ::mmap(nullptr, words * sizeof(Word), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (memory == MAP_FAILED)  // NOLINT(performance-no-int-to-ptr): the system's own constant
    throw std::system_error(errno, std::generic_category(), "cannot share memory between processes: mmap");
  mapping_ = {static_cast<Word*>(memory), words};  // the kernel zeroes each page when it is first used
  slots_ = mapping_.first(slots);
  ring_ = mapping_.subspan(slots, slots * ring_words_per_slot);
  blocks_taken_ = &mapping_.back();
}

SharedMoves::~SharedMoves() { ::munmap(mapping_.data(), mapping_.size_bytes()); }

void SharedMoves::publish(std::uint64_t key, std::span<const std::uint64_t> record) {
  const std::size_t words = record_head_words + record.size();
  if (words > words_per_block) return;
  if (next_ + words > block_end_) {
    next_ = static_cast<std::size_t>(blocks_taken_->fetch_add(1) * words_per_block % ring_.size());
    block_end_ = next_ + words_per_block;
#ifdef MADV_POPULATE_WRITE
    ::madvise(&ring_[next_], words_per_block * sizeof(Word), MADV_POPULATE_WRITE);  // one page fault instead of 16
#endif
  }
  Word* to = &ring_[next_];
  (to++)->store(record.size(), std::memory_order_relaxed);
  (to++)->store(checksum_of_record(key, record), std::memory_order_relaxed);
  for (const std::uint64_t word : record) (to++)->store(word, std::memory_order_relaxed);
  slot_of(key).store((key & ~position_bits) | next_, std::memory_order_release);
  next_ += words;
}

bool SharedMoves::find(std::uint64_t key, std::vector<std::uint64_t>& record) const {
  const std::uint64_t slot = slot_of(key).load(std::memory_order_acquire);
  if ((slot ^ key) > position_bits) return false;
  const auto position = static_cast<std::size_t>(slot & position_bits);
  const Word* from = &ring_[position];
  const std::uint64_t length = (from++)->load(std::memory_order_relaxed);
  if (length > words_per_block - position % words_per_block - record_head_words) return false;
  const std::uint64_t checksum = (from++)->load(std::memory_order_relaxed);
  record.resize(static_cast<std::size_t>(length));
  for (std::uint64_t& word : record) word = (from++)->load(std::memory_order_relaxed);
  return checksum == checksum_of_record(key, record);
}

}  // namespace orrery::tools
