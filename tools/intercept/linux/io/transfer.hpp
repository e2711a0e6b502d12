// The arguments of a call of the read() or write() family, including recv() and send(), in one form.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Transfer {
  /// A range of the program's memory; the layout is that of iovec.
  struct Buffer {
    std::uint64_t address = 0;
    std::uint64_t size = 0;
  };

  std::vector<Buffer> buffers{};
  std::optional<std::uint64_t> position{};  ///< in the file; nothing: the descriptor's offset
  std::uint64_t flags = 0;                  ///< RWF_*

  bool is_socket_call = false;
  int message_flags = 0;           ///< MSG_*
  std::uint64_t peer_at = 0;       ///< the address of a sockaddr, or 0
  std::uint64_t peer_size = 0;     ///< for sending
  std::uint64_t peer_size_at = 0;  ///< for receiving: the address of a socklen_t
  std::uint64_t header_at = 0;     ///< the address of the msghdr, or 0
  Buffer control{};                ///< of the msghdr
  int error = 0;                   ///< if the arguments are invalid

  [[nodiscard]] std::uint64_t size() const;
  /// The contiguous range that follows the first `offset` bytes.
  [[nodiscard]] Buffer buffer_at(std::uint64_t offset) const;
  /// Copies at most `size_max` bytes out of the buffers, beginning at `offset`. Nothing if they are not mapped.
  [[nodiscard]] std::optional<std::string> gather(const Memory& memory, std::uint64_t offset,
                                                  std::uint64_t size_max) const;
  /// Copies into the buffers as much as fits. Returns false if they are not mapped.
  [[nodiscard]] bool scatter(const Memory& memory, std::uint64_t offset, std::string_view bytes) const;
};

[[nodiscard]] Transfer transfer_of(const Thread& thread);
/// Of the msghdr at an address.
[[nodiscard]] Transfer transfer_of_message(const Memory& memory, std::uint64_t header_at, int message_flags);

}  // namespace orrery::programs
