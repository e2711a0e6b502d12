// Disk space is allocated before it is mapped, so a full disk causes an error now instead of a signal later.
#include "tools/engine/explore/spilling_memory.hpp"

#include <cerrno>
#include <cstdlib>
#include <string>
#include <system_error>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"

namespace orrery::tools {
namespace {

/// Smaller allocations stay in memory, because a process has a limited number of mappings.
constexpr std::size_t least_spilled = std::size_t{256} << 10U;

}  // namespace

void* SpillingMemory::do_allocate(std::size_t bytes, std::size_t alignment) {
  if (bytes >= least_spilled && in_memory_ + bytes > limit_) return spill(bytes);
  void* const piece = std::pmr::new_delete_resource()->allocate(bytes, alignment);
  in_memory_ += bytes;
  return piece;
}

void* SpillingMemory::spill(std::size_t bytes) {
  const auto refuse = [&](int error) {
    return BadInput(fmt::format("{}: cannot store the states that exceed --memory: {}; set TMPDIR to another directory",
                                folder_.string(), std::generic_category().message(error)));
  };
  if (!file_) {
    std::string name = (folder_ / "orrery-states-XXXXXX").string();
    const int number = ::mkostemp(name.data(), O_CLOEXEC);
    if (number < 0) throw refuse(errno);
    file_.emplace(number);
    ::unlink(name.c_str());
  }
  const std::int64_t page = ::sysconf(_SC_PAGESIZE);
  const std::int64_t size = (static_cast<std::int64_t>(bytes) + page - 1) / page * page;
  if (const int error = ::posix_fallocate(file_->number(), file_size_, size); error != 0) throw refuse(error);
  void* const piece = ::mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED, file_->number(), file_size_);
  if (piece == MAP_FAILED) throw refuse(errno);  // NOLINT(performance-no-int-to-ptr): the system's own constant
  offsets_[piece] = std::exchange(file_size_, file_size_ + size);
  on_disk_ += bytes;
  return piece;
}

void SpillingMemory::do_deallocate(void* piece, std::size_t bytes, std::size_t alignment) {
  const auto spilled = offsets_.find(piece);
  if (spilled == offsets_.end()) {
    in_memory_ -= bytes;
    return std::pmr::new_delete_resource()->deallocate(piece, bytes, alignment);
  }
  ::munmap(piece, bytes);
  // On a file system that cannot punch holes, the space stays allocated.
  static_cast<void>(::fallocate(file_->number(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, spilled->second,
                                static_cast<std::int64_t>(bytes)));
  offsets_.erase(spilled);
  on_disk_ -= bytes;
}

}  // namespace orrery::tools
