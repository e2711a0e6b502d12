// The address space of a traced process. The simulator reads and writes it only while the process is stopped.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

#include <sys/types.h>

#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs {

class Memory {
 public:
  Memory() = default;
  /// Valid until the process calls execve().
  explicit Memory(pid_t process);

  /// These return false if the range is not mapped. Page protections are ignored.
  bool read(std::uint64_t at, void* to, std::size_t size) const;
  bool write(std::uint64_t at, const void* from, std::size_t size) const;

  /// Returns nothing for a null or unmapped address.
  template <class T>
  [[nodiscard]] std::optional<T> get(std::uint64_t at) const {
    static_assert(std::is_trivially_copyable_v<T>);
    T value{};
    return at != 0 && read(at, &value, sizeof value) ? std::optional(value) : std::nullopt;
  }
  /// Returns false for a null or unmapped address.
  template <class T>
  bool put(std::uint64_t at, const T& value) const {
    static_assert(std::is_trivially_copyable_v<T>);
    return at != 0 && write(at, &value, sizeof value);
  }
  [[nodiscard]] std::optional<std::string> bytes(std::uint64_t at, std::size_t size) const;
  /// A null-terminated string.
  [[nodiscard]] std::string text(std::uint64_t at) const;

  /// Declares that the simulator has mapped the same memory, and can access it without a system call.
  void share(std::uint64_t at, std::span<std::byte> own) {
    shared_at_ = at;
    shared_ = own;
  }

 private:
  /// Null unless the whole range is shared.
  [[nodiscard]] std::byte* shared(std::uint64_t at, std::size_t size) const;

  Descriptor file_;
  std::uint64_t shared_at_ = 0;
  std::span<std::byte> shared_;
};

/// Places an argument for an injected system call in a thread's memory, and restores that memory afterwards.
class BorrowedMemory {
 public:
  BorrowedMemory(const Memory& memory, std::uint64_t at, std::string_view bytes);
  BorrowedMemory(const BorrowedMemory&) = delete;
  BorrowedMemory& operator=(const BorrowedMemory&) = delete;
  ~BorrowedMemory();
  [[nodiscard]] std::uint64_t address() const { return at_; }

 private:
  const Memory& memory_;
  std::uint64_t at_;
  std::string original_;
};

/// The object representation of a value, such as a struct of the kernel's interface.
template <class T>
[[nodiscard]] std::string bytes_of(const T& value) {
  static_assert(std::is_trivially_copyable_v<T>);
  return {reinterpret_cast<const char*>(&value), sizeof value};
}

}  // namespace orrery::programs
