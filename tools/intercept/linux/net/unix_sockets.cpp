// Everything that a node shares with the host is mounted read-only. Abstract sockets belong to the network namespace.
#include "tools/intercept/linux/net/unix_sockets.hpp"

#include <cerrno>
#include <cstddef>
#include <string>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>
#include <sys/statvfs.h>
#include <sys/un.h>
#include <unistd.h>

#include "tools/intercept/linux/fs/seen_paths.hpp"
#include "tools/intercept/linux/fs/without_mounts.hpp"
#include "tools/intercept/linux/net/addresses.hpp"
#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {

bool is_host_unix_address(const Kernel& kernel, const Thread& thread, std::uint64_t at, std::uint64_t size) {
  std::string address;
  if (load_address(thread.memory(), at, size, address) != 0 || family_of(address) != AF_UNIX) return false;
  const std::string path = address.c_str() + offsetof(sockaddr_un, sun_path);
  if (path.empty()) return false;
  const Descriptor socket = open_as_seen_by(thread, path);
  if (!kernel.sandbox.has_own_root())
    return socket.is_open() && !is_in_own_directory(kernel.sandbox.places(), path_in_node(socket.get()));
  struct statvfs mount {};
  return fstatvfs(socket.get(), &mount) == 0 && (mount.f_flag & ST_RDONLY) != 0;
}

void autobind(Kernel& kernel, Thread& thread, const HostFile& socket) {
  constexpr std::size_t digits = 5;
  constexpr std::uint64_t name_count = 1U << (4 * digits);
  sockaddr_un address{};
  auto* const generic = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  if (getsockname(socket.descriptor(), generic, &size) != 0 || size != sizeof address.sun_family) return;
  size = offsetof(sockaddr_un, sun_path) + 1 + digits;
  const std::uint64_t first = kernel.random_bits(*thread.process);
  for (std::uint64_t tried = 0; tried < name_count; ++tried) {
    fmt::format_to(&address.sun_path[1], "{:0{}x}", (first + tried) % name_count, digits);
    if (bind(socket.descriptor(), generic, size) == 0 || errno != EADDRINUSE) return;
  }
}

void autobind_for_credentials(Kernel& kernel, Thread& thread, const HostFile& socket) {
  int is_on = 0;
  socklen_t size = sizeof is_on;
  if (getsockopt(socket.descriptor(), SOL_SOCKET, SO_PASSCRED, &is_on, &size) == 0 && is_on != 0)
    autobind(kernel, thread, socket);
}

void autobind_if_connected(Kernel& kernel, Thread& thread, const HostFile& socket) {
  sockaddr peer{};
  socklen_t size = sizeof peer;
  if (!socket.is_stream_socket() && getpeername(socket.descriptor(), &peer, &size) == 0)
    autobind_for_credentials(kernel, thread, socket);
}

bool is_connected_to_other_node(const Kernel& kernel, const HostFile& socket) {
  ucred peer{};
  socklen_t size = sizeof peer;
  if (getsockopt(socket.descriptor(), SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0 || peer.pid == 0) return false;
  // The process that called listen() may have exited since, as the parent of a daemon does.
  return kernel.processes.find_by_host_id(peer.pid) == nullptr && ProcStatus(peer.pid).id("TracerPid") == getpid();
}

Answer simulated_peer_credentials(const Kernel& kernel, Thread& thread) {
  const std::int64_t result = thread.execute();
  const bool is_whole = result == 0 && thread.memory().get<socklen_t>(thread.argument(4)) == sizeof(ucred);
  const std::optional<ucred> real = is_whole ? thread.memory().get<ucred>(thread.argument(3)) : std::nullopt;
  if (const Thread* const peer = real ? kernel.processes.find(real->pid) : nullptr)
    thread.memory().put(thread.argument(3),
                        ucred{real->pid, peer->credentials.user.effective, peer->credentials.group.effective});
  return returns(result);
}

}  // namespace orrery::programs
