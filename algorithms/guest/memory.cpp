// A heap that lives entirely within its address range, including its free lists, so a copy of the bytes is complete.
#include "algorithms/guest/memory.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <cstring>
#include <new>

#include <sys/mman.h>  // layout: allow system, memory at an address of our choice

#include "algorithms/process/ensure.hpp"

namespace orrery::guest {
namespace {

constexpr std::size_t alignment = 16;
constexpr std::size_t kinds = 28;  // size classes: 32 bytes, 64, and so on

/// The header that precedes each block.
struct alignas(alignment) Head {
  std::size_t size;  // the requested size
  std::uint32_t kind;
  bool in_use;
};
/// A canary that follows the last requested byte.
constexpr std::uint64_t fence = 0x6b63'6f6c'625f'646e;
struct FreeBlock {
  FreeBlock* next;
};
/// The header at the start of an address range.
struct alignas(alignment) Heap {
  std::size_t used;
  std::array<FreeBlock*, kinds> free;
};

struct Place {
  std::byte* begin = nullptr;
  // How much of the range is mapped. A process may have little address space, and most instances are small.
  std::size_t mapped = 0;  // layout: allow size_t-member, addresses of this machine
  Memory* resident = nullptr;
};

Place& place_at(std::uint32_t index) {
  static std::array<Place, Memory::places> all;
  return all.at(index);
}

/// Maps at least this many bytes of the range. Returns false if the kernel does not provide them at that address.
bool reach(Place& place, std::uint32_t index, std::size_t size) {
  constexpr std::size_t step = std::size_t{1} << 20U;
  if (size <= place.mapped) [[likely]]
    return true;
  const std::size_t more = (size - place.mapped + step - 1) / step * step;
  const std::uintptr_t end = Memory::first_place + index * Memory::capacity + place.mapped;
  void* const wanted = reinterpret_cast<void*>(end);  // NOLINT(performance-no-int-to-ptr)
  void* const given = ::mmap(wanted, more, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  if (given == MAP_FAILED) return false;
  if (given != wanted) {
    ::munmap(given, more);
    return false;
  }
  if (place.begin == nullptr) place.begin = static_cast<std::byte*>(given);
  place.mapped += more;
  return true;
}

Heap& heap_in(const Place& place) { return *std::launder(reinterpret_cast<Heap*>(place.begin)); }

/// The size class of a block that holds this many bytes and the canary. REQUIRES: size <= Memory::capacity.
std::uint32_t kind_of(std::size_t size) {
  const std::size_t whole = size + sizeof fence;
  const std::size_t least = whole <= 32 ? 32 : std::bit_ceil(whole);
  return static_cast<std::uint32_t>(std::countr_zero(least)) - 5;
}

Head& head_of(void* memory) { return *(std::launder(static_cast<Head*>(memory)) - 1); }

std::byte* end_of(void* memory) { return static_cast<std::byte*>(memory) + head_of(memory).size; }

void set_size(void* memory, std::size_t size) {
  head_of(memory).size = size;
  std::memcpy(end_of(memory), &fence, sizeof fence);
}

void check(void* memory) {
  const bool is_released_once = head_of(memory).in_use;
  ENSURE(is_released_once);
  const bool is_written_within_its_bounds = std::memcmp(end_of(memory), &fence, sizeof fence) == 0;
  ENSURE(is_written_within_its_bounds);
}

}  // namespace

Memory::Memory(const Memory& other) : place_(other.place_) {
  if (!other.is_resident()) {
    image_ = other.image_;
    return;
  }
  const Place& place = place_at(place_);
  image_.assign(place.begin, place.begin + heap_in(place).used);
}

Memory::~Memory() {
  if (is_resident()) place_at(place_).resident = nullptr;
}

bool Memory::is_resident() const { return place_at(place_).resident == this; }

void Memory::enter() {
  Place& place = place_at(place_);
  if (place.resident == this) [[likely]]
    return;
  if (!reach(place, place_, std::max(image_.size(), sizeof(Heap)))) throw std::bad_alloc();
  if (place.resident != nullptr) place.resident->image_.assign(place.begin, place.begin + heap_in(place).used);
  place.resident = this;
  if (image_.empty())
    new (place.begin) Heap{sizeof(Heap), {}};
  else
    std::memcpy(place.begin, image_.data(), image_.size());
  image_.clear();
}

void* Memory::allocate(std::size_t size) {
  Place& place = place_at(place_);
  ENSURE(place.resident == this);
  Heap& heap = heap_in(place);
  if (size > capacity) return nullptr;
  const std::uint32_t kind = kind_of(size);
  void* memory = heap.free[kind];
  if (memory != nullptr) {
    heap.free[kind] = heap.free[kind]->next;
  } else {
    const std::size_t whole = sizeof(Head) + (std::size_t{32} << kind);
    if (heap.used + whole > capacity || !reach(place, place_, heap.used + whole)) return nullptr;
    auto* const head = new (place.begin + heap.used) Head{size, kind, true};
    heap.used += whole;
    memory = head + 1;
  }
  head_of(memory).in_use = true;
  set_size(memory, size);
  std::memset(memory, filling, size);
  return memory;
}

void* Memory::allocate_or_fail(std::size_t size) {
  void* const memory = allocate(size);
  const bool leaves_some_memory = memory != nullptr;
  ENSURE(leaves_some_memory);
  return memory;
}

void Memory::release(void* memory) {
  if (memory == nullptr) return;
  check(memory);
  Heap& heap = heap_in(place_at(place_));
  const std::uint32_t kind = head_of(memory).kind;
  head_of(memory).in_use = false;
  heap.free[kind] = new (memory) FreeBlock{heap.free[kind]};
}

void* Memory::reallocate(void* memory, std::size_t size) {
  if (memory == nullptr) return allocate(size);
  check(memory);
  const std::size_t before = head_of(memory).size;
  if (size <= capacity && kind_of(size) == head_of(memory).kind) {
    set_size(memory, size);
    if (size > before) std::memset(static_cast<char*>(memory) + before, filling, size - before);
    return memory;
  }
  void* const larger = allocate(size);
  if (larger == nullptr) return nullptr;
  std::memcpy(larger, memory, before < size ? before : size);
  release(memory);
  return larger;
}

std::size_t Memory::used() const { return is_resident() ? heap_in(place_at(place_)).used : image_.size(); }

}  // namespace orrery::guest
