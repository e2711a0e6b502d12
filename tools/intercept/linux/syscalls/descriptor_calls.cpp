// System calls that apply to a descriptor of any kind.
#include <algorithm>
#include <cerrno>

#include <fcntl.h>
#include <linux/close_range.h>
#include <linux/sockios.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/io/runtime_buffers.hpp"
#include "tools/intercept/linux/net/interfaces.hpp"
#include "tools/intercept/linux/net/unix_sockets.hpp"
#include "tools/intercept/linux/sandbox/lock_counting.hpp"
#include "tools/intercept/linux/sandbox/sdk_library.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/syscalls/handlers.hpp"

namespace orrery::programs {
namespace {

/// Executes a call that takes or releases a file lock.
Answer lock_file(Kernel& kernel, Thread& thread) {
  const std::int64_t result = thread.tracee.execute_without_blocking(thread.call.request);
  if (would_block(result)) return thread.block({.resource = Resource::file_locks});
  if (result == 0) kernel.scheduler.wake_all(Resource::file_locks);
  return returns(result);
}

bool is_any_socket(File& file) {
  const HostFile* const host = file.as<HostFile>();
  return host != nullptr ? host->type() == S_IFSOCK : file.as<Socket>() != nullptr;
}

/// Whether the host kernel can move data to or from the file without the simulator having to see it.
bool allows_splice(File& file) {
  const HostFile* const host = file.as<HostFile>();
  return host != nullptr && !host->intercepts_data();
}

/// Moves data between two of the host's files, once neither blocks.
Answer splice_when_ready(Kernel& kernel, Thread& thread, const std::shared_ptr<File>& in,
                         const std::shared_ptr<File>& out) {
  for (const Wait::Watch& watch : {Wait::Watch{in, POLLIN}, Wait::Watch{out, POLLOUT}})
    if ((watch.file->events(kernel, thread) & (watch.events | POLLHUP | POLLERR)) == 0 &&
        !watch.file->as<HostFile>()->is_nonblocking())
      return thread.block({.files = {watch}});
  return by_kernel();
}

/// `may_wait`: for input, unless `in` itself is nonblocking.
Answer splice_to_regular_file(Kernel& kernel, Thread& thread, const std::shared_ptr<File>& in, const HostFile& out,
                              const FileCalls::Copy& call, bool may_wait) {
  const HostFile& source = *in->as<HostFile>();
  if ((in->events(kernel, thread) & (POLLIN | POLLHUP | POLLERR)) != 0)
    return kernel.file_calls.copy(kernel, thread, source, out, call);
  if (!may_wait || source.is_nonblocking()) return fails(EAGAIN);
  return thread.block({.files = {{in, POLLIN}}});
}

Answer send_file_to_socket(Kernel& kernel, Thread& thread, const HostFile& in, Socket& out) {
  const std::uint64_t offset_at = thread.argument(2);
  const std::optional<off_t> offset =
      offset_at != 0 ? thread.memory().get<off_t>(offset_at) : lseek(in.descriptor(), 0, SEEK_CUR);
  if (!offset) return fails(EFAULT);
  const std::size_t capacity = out.send_capacity();
  std::string bytes(std::min(thread.argument(3) - thread.call.progress, std::max<std::size_t>(capacity, 1)), '\0');
  const ssize_t count = pread(in.descriptor(), bytes.data(), bytes.size(), *offset);
  if (count < 0) return fails(errno);
  if (count == 0) return returns(static_cast<std::int64_t>(thread.call.progress));
  bytes.resize(std::min(static_cast<std::size_t>(count), capacity));
  const int error = out.send(bytes, {});
  if (error != 0 && error != EAGAIN)
    return thread.call.progress > 0 ? returns(static_cast<std::int64_t>(thread.call.progress))
                                    : out.fail_send(kernel, thread, error, 0);
  if (error == 0) {
    const off_t end = *offset + std::ssize(bytes);
    if (!thread.memory().put(offset_at, end)) lseek(in.descriptor(), end, SEEK_SET);
    thread.call.progress += bytes.size();
    if (bytes.size() < capacity) return returns(static_cast<std::int64_t>(thread.call.progress));
  }
  return out.wait_until(kernel, thread, POLLOUT);
}

}  // namespace

Answer sys_read(Kernel& kernel, Thread& thread) {
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, thread.int_argument(0));
  if (!file) return fails(EBADF);
  const Transfer transfer = transfer_of(thread);
  if (transfer.error != 0) return fails(transfer.error);
  if (const std::optional<Answer> typed = kernel.streams.read_from_user(thread, *file, transfer)) return *typed;
  return file->read(kernel, thread, transfer);
}

Answer sys_write(Kernel& kernel, Thread& thread) {
  if (thread.int_argument(0) == voidstar_descriptor)
    return kernel.streams.write_to_sdk(kernel, thread, transfer_of(thread));
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, thread.int_argument(0));
  if (!file) return fails(EBADF);
  const Transfer transfer = transfer_of(thread);
  if (transfer.error != 0) return fails(transfer.error);
  if (transfer.peer_at != 0 && is_host_unix_address(kernel, thread, transfer.peer_at, transfer.peer_size))
    return fails(ECONNREFUSED);
  if (const HostFile* const host = transfer.peer_at != 0 ? file->as<HostFile>() : nullptr)
    autobind_for_credentials(kernel, thread, *host);
  return file->write(kernel, thread, transfer);
}

/// close, close_range, dup2 and dup3.
Answer sys_close(Kernel& kernel, Thread& thread) {
  const bool is_range = thread.number() == SYS_close_range;
  const bool is_dup = thread.number() == SYS_dup2 || thread.number() == SYS_dup3;
  if (is_range && (thread.argument(2) & CLOSE_RANGE_CLOEXEC) != 0) return by_kernel();
  const auto first = static_cast<unsigned>(thread.argument(is_dup ? 1 : 0));
  DescriptorTable& table = thread.process->descriptors;
  const std::shared_ptr<File> known = is_range ? nullptr : table.find(static_cast<int>(first));
  if (!known || known->as<SimulatedFile>() != nullptr) kernel.files.expect_close();
  if (const HostFile* const host = known ? known->as<HostFile>() : nullptr) count_locks_if_libc(*thread.process, *host);
  table.forget(first, is_range ? static_cast<unsigned>(thread.argument(1)) : first);
  kernel.scheduler.wake_all(Resource::file_locks);
  kernel.scheduler.wake_all(Resource::unix_listeners);
  return by_kernel();
}

/// Only F_SETFL and the commands that set locks are intercepted.
Answer sys_fcntl(Kernel& kernel, Thread& thread) {
  if (thread.int_argument(1) != F_SETFL) return lock_file(kernel, thread);
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, thread.int_argument(0));
  if (auto* const simulated = file ? file->as<SimulatedFile>() : nullptr)
    simulated->is_nonblocking = (thread.argument(2) & O_NONBLOCK) != 0;
  return by_kernel();
}

Answer sys_flock(Kernel& kernel, Thread& thread) { return lock_file(kernel, thread); }

Answer sys_ioctl(Kernel& kernel, Thread& thread) {
  const std::shared_ptr<File> file = kernel.files.find(kernel, thread, thread.int_argument(0));
  if (!file) return by_kernel();
  const auto request = static_cast<std::uint32_t>(thread.argument(1));
  if (is_buffering_probe(kernel, thread)) return returns(0);
  if (is_interface_ioctl(request) && is_any_socket(*file))
    return interface_ioctl(interfaces_of(kernel.network.address()), thread);
  auto* const simulated = file->as<SimulatedFile>();
  if (simulated == nullptr) return by_kernel();
  if (const std::optional<int> on = request == FIONBIO ? thread.memory().get<int>(thread.argument(2)) : std::nullopt)
    simulated->is_nonblocking = *on != 0;
  const Socket* const socket = file->as<Socket>();
  if (socket != nullptr && socket->type() == SOCK_STREAM && request == SIOCATMARK)
    return thread.memory().put(thread.argument(2), socket->is_at_mark() ? 1 : 0) ? returns(0) : fails(EFAULT);
  if (socket == nullptr || (request != FIONREAD && request != SIOCOUTQ)) return by_kernel();
  if (socket->is_listening()) return fails(EINVAL);
  const std::size_t count = request == FIONREAD ? socket->bytes_to_read() : socket->bytes_unsent();
  return thread.memory().put(thread.argument(2), static_cast<int>(count)) ? returns(0) : fails(EFAULT);
}

/// Where these two fail with EINVAL, programs fall back to read() and write().
Answer sys_sendfile(Kernel& kernel, Thread& thread) {
  const std::shared_ptr<File> out = kernel.files.find(kernel, thread, thread.int_argument(0));
  const std::shared_ptr<File> in = kernel.files.find(kernel, thread, thread.int_argument(1));
  if (!in || !out) return fails(EBADF);
  if (!allows_splice(*in)) return fails(EINVAL);
  if (auto* const socket = out->as<Socket>()) return send_file_to_socket(kernel, thread, *in->as<HostFile>(), *socket);
  if (!allows_splice(*out)) return fails(EINVAL);
  if (const HostFile& file = *out->as<HostFile>(); file.type() == S_IFREG) {
    const mode_t type = in->as<HostFile>()->type();
    if (type != S_IFREG && type != S_IFCHR) return fails(EINVAL);
    return splice_to_regular_file(kernel, thread, in, file, {thread.argument(2), 0, 3}, true);
  }
  return splice_when_ready(kernel, thread, in, out);
}

/// splice and tee.
Answer sys_splice(Kernel& kernel, Thread& thread) {
  const bool is_tee = thread.number() == SYS_tee;
  const std::shared_ptr<File> in = kernel.files.find(kernel, thread, thread.int_argument(0));
  const std::shared_ptr<File> out = kernel.files.find(kernel, thread, thread.int_argument(is_tee ? 1 : 2));
  if (!in || !out) return fails(EBADF);
  if (!allows_splice(*in) || !allows_splice(*out)) return fails(EINVAL);
  if (const HostFile& file = *out->as<HostFile>(); file.type() == S_IFREG) {
    if (is_tee || in->as<HostFile>()->type() != S_IFIFO) return fails(EINVAL);
    if (thread.argument(1) != 0) return fails(ESPIPE);
    const bool may_wait = (thread.argument(5) & SPLICE_F_NONBLOCK) == 0;
    return splice_to_regular_file(kernel, thread, in, file, {0, thread.argument(3), 4}, may_wait);
  }
  if ((thread.argument(is_tee ? 3 : 5) & SPLICE_F_NONBLOCK) != 0) return by_kernel();
  return splice_when_ready(kernel, thread, in, out);
}

}  // namespace orrery::programs
