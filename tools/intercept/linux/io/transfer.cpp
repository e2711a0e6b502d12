// All of these calls take the descriptor first, then the memory and its size.
#include "tools/intercept/linux/io/transfer.hpp"

#include <algorithm>
#include <bit>
#include <cerrno>
#include <climits>
#include <cstddef>

#include <sys/socket.h>
#include <sys/syscall.h>

namespace orrery::programs {
namespace {

void load_buffers(Transfer& transfer, const Memory& memory, std::uint64_t at, std::uint64_t count) {
  if (count > IOV_MAX) {
    transfer.error = transfer.is_socket_call ? EMSGSIZE : EINVAL;
    return;
  }
  transfer.buffers.resize(count);
  if (!memory.read(at, transfer.buffers.data(), count * sizeof(Transfer::Buffer))) transfer.error = EFAULT;
}

}  // namespace

std::uint64_t Transfer::size() const {
  constexpr std::uint64_t size_max = 0x7fff'f000;  // MAX_RW_COUNT
  std::uint64_t size = 0;
  for (const Buffer& buffer : buffers) size += std::min(buffer.size, size_max);
  return std::min(size, size_max);
}

Transfer::Buffer Transfer::buffer_at(std::uint64_t offset) const {
  for (const Buffer& buffer : buffers) {
    if (offset < buffer.size) return {buffer.address + offset, buffer.size - offset};
    offset -= buffer.size;
  }
  return {};
}

std::optional<std::string> Transfer::gather(const Memory& memory, std::uint64_t offset, std::uint64_t size_max) const {
  std::string bytes(std::min(size() - offset, size_max), '\0');
  std::uint64_t done = 0;
  for (const Buffer& buffer : buffers) {
    const std::uint64_t skipped = std::min(offset, buffer.size);
    const std::uint64_t part = std::min(buffer.size - skipped, bytes.size() - done);
    if (!memory.read(buffer.address + skipped, bytes.data() + done, part)) return std::nullopt;
    offset -= skipped;
    done += part;
  }
  return bytes;
}

bool Transfer::scatter(const Memory& memory, std::uint64_t offset, std::string_view bytes) const {
  for (const Buffer& buffer : buffers) {
    const std::uint64_t skipped = std::min(offset, buffer.size);
    const std::uint64_t part = std::min(buffer.size - skipped, bytes.size());
    if (!memory.write(buffer.address + skipped, bytes.data(), part)) return false;
    offset -= skipped;
    bytes.remove_prefix(part);
  }
  return true;
}

Transfer transfer_of_message(const Memory& memory, std::uint64_t header_at, int message_flags) {
  Transfer transfer{.is_socket_call = true, .message_flags = message_flags, .header_at = header_at};
  const std::optional<msghdr> header = memory.get<msghdr>(header_at);
  if (!header) return {.is_socket_call = true, .error = EFAULT};
  transfer.peer_at = std::bit_cast<std::uint64_t>(header->msg_name);
  transfer.peer_size = header->msg_namelen;
  transfer.peer_size_at = header_at + offsetof(msghdr, msg_namelen);
  transfer.control = {std::bit_cast<std::uint64_t>(header->msg_control), header->msg_controllen};
  load_buffers(transfer, memory, std::bit_cast<std::uint64_t>(header->msg_iov), header->msg_iovlen);
  return transfer;
}

Transfer transfer_of(const Thread& thread) {
  const Transfer::Buffer single{thread.argument(1), thread.argument(2)};
  switch (thread.number()) {
    case SYS_read:
    case SYS_write:
      return {{single}};
    case SYS_pread64:
    case SYS_pwrite64:
      return {{single}, thread.argument(3)};
    case SYS_recvfrom:
    case SYS_sendto:
      return {.buffers = {single},
              .is_socket_call = true,
              .message_flags = thread.int_argument(3),
              .peer_at = thread.argument(4),
              .peer_size = static_cast<std::uint32_t>(thread.argument(5)),
              .peer_size_at = thread.argument(5)};
    case SYS_recvmsg:
    case SYS_sendmsg:
      return transfer_of_message(thread.memory(), thread.argument(1), thread.int_argument(2));
    default:
      break;
  }
  Transfer transfer;
  load_buffers(transfer, thread.memory(), thread.argument(1), thread.argument(2));
  const bool has_position = thread.number() != SYS_readv && thread.number() != SYS_writev;
  if (has_position && static_cast<std::int64_t>(thread.argument(3)) >= 0) transfer.position = thread.argument(3);
  if (thread.number() == SYS_preadv2 || thread.number() == SYS_pwritev2) transfer.flags = thread.argument(5);
  return transfer;
}

}  // namespace orrery::programs
