// Uses /proc/PID/mem, which unlike process_vm_writev() can also patch read-only code such as the vDSO.
#include "tools/intercept/linux/scheduler/memory.hpp"

#include <array>
#include <cstring>

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

namespace orrery::programs {

Memory::Memory(pid_t process) : file_(open(fmt::format("/proc/{}/mem", process).c_str(), O_RDWR | O_CLOEXEC)) {}

std::byte* Memory::shared(std::uint64_t at, std::size_t size) const {
  const std::uint64_t offset = at - shared_at_;
  return offset < shared_.size() && size <= shared_.size() - offset ? &shared_[offset] : nullptr;
}

bool Memory::read(std::uint64_t at, void* to, std::size_t size) const {
  if (size == 0) return true;
  const std::byte* const own = shared(at, size);
  if (own != nullptr) std::memcpy(to, own, size);
  return own != nullptr || pread(file_.get(), to, size, static_cast<off_t>(at)) == static_cast<ssize_t>(size);
}

bool Memory::write(std::uint64_t at, const void* from, std::size_t size) const {
  if (size == 0) return true;
  std::byte* const own = shared(at, size);
  if (own != nullptr) std::memcpy(own, from, size);
  return own != nullptr || pwrite(file_.get(), from, size, static_cast<off_t>(at)) == static_cast<ssize_t>(size);
}

std::optional<std::string> Memory::bytes(std::uint64_t at, std::size_t size) const {
  std::string bytes(size, '\0');
  if (!read(at, bytes.data(), size)) return std::nullopt;
  return bytes;
}

std::string Memory::text(std::uint64_t at) const {
  constexpr std::size_t step = 256;  // divides the page size, so no read crosses into a page that may be unmapped
  constexpr std::size_t size_max = 16'384;
  std::string text;
  std::array<char, step> part{};
  while (text.size() < size_max) {
    const std::size_t size = step - at % step;
    if (!read(at, part.data(), size)) break;
    const std::string_view found(part.data(), size);
    const std::size_t end = found.find('\0');
    text += found.substr(0, end);
    if (end != std::string_view::npos) break;
    at += size;
  }
  return text;
}

BorrowedMemory::BorrowedMemory(const Memory& memory, std::uint64_t at, std::string_view bytes)
    : memory_(memory), at_(at), original_(memory.bytes(at, bytes.size()).value_or("")) {
  memory_.write(at_, bytes.data(), original_.size());
}

BorrowedMemory::~BorrowedMemory() { memory_.write(at_, original_.data(), original_.size()); }

}  // namespace orrery::programs
