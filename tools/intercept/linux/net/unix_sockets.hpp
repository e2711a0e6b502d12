// Keeps a node from reaching the Unix sockets of the host. A read-only mount does not prevent connecting to a socket in
// it. Also chooses the names of autobound sockets, which Linux draws at random.
#pragma once

#include <cstdint>

#include "tools/intercept/linux/io/host_file.hpp"
#include "tools/intercept/linux/net/socket.hpp"

namespace orrery::programs {

/// Whether the sockaddr in the thread's memory is the path of a socket that the node cannot have created.
[[nodiscard]] bool is_host_unix_address(const Kernel& kernel, const Thread& thread, std::uint64_t at,
                                        std::uint64_t size);

/// Gives a Unix socket an abstract name of five hexadecimal digits, chosen by the seed, unless it has a name.
void autobind(Kernel& kernel, Thread& thread, const HostFile& socket);
/// Call before a socket connects or sends: Linux autobinds it then if it has SO_PASSCRED.
void autobind_for_credentials(Kernel& kernel, Thread& thread, const HostFile& socket);
/// Call after SO_PASSCRED was set. Linux autobinds a connected datagram socket at its next write(); doing so at once
/// saves a check in every write().
void autobind_if_connected(Kernel& kernel, Thread& thread, const HostFile& socket);

/// Whether a socket has reached another node's, through a shared directory. The simulator would not see that traffic.
[[nodiscard]] bool is_connected_to_other_node(const Kernel& kernel, const HostFile& socket);

/// Completes getsockopt(SO_PEERCRED) in a container image, with the peer's present IDs.
[[nodiscard]] Answer simulated_peer_credentials(const Kernel& kernel, Thread& thread);

}  // namespace orrery::programs
