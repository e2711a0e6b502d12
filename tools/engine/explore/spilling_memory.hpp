// SpillingMemory allocates ordinary memory up to a limit, and beyond that from a memory-mapped file, which the kernel
// pages as needed. The file has no name and disappears when the program exits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory_resource>
#include <optional>
#include <utility>

#include "tools/base/input/files.hpp"

namespace orrery::tools {

class SpillingMemory final : public std::pmr::memory_resource {
 public:
  /// Allocation throws BadInput if the file cannot be created in `folder` or the disk is full.
  SpillingMemory(std::uint64_t limit, std::filesystem::path folder) : limit_(limit), folder_(std::move(folder)) {}
  [[nodiscard]] std::uint64_t on_disk() const { return on_disk_; }

 private:
  void* do_allocate(std::size_t bytes, std::size_t alignment) override;
  void do_deallocate(void* piece, std::size_t bytes, std::size_t alignment) override;
  [[nodiscard]] bool do_is_equal(const memory_resource& other) const noexcept override { return this == &other; }
  [[nodiscard]] void* spill(std::size_t bytes);

  std::uint64_t limit_;
  std::filesystem::path folder_;
  std::uint64_t in_memory_ = 0;
  std::uint64_t on_disk_ = 0;
  std::optional<Descriptor> file_;
  std::int64_t file_size_ = 0;
  std::map<void*, std::int64_t> offsets_;  // of the pieces in the file
};

}  // namespace orrery::tools
