// The first process of a sandbox: an untraced copy of the simulator that sets up the mounts and forks the node's
// commands. It acts only on request, while the simulator waits. Requests are single bytes on a socket.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "tools/intercept/linux/sandbox/sandbox.hpp"

namespace orrery::programs {

inline constexpr char spawn_request = 's';
inline constexpr char reap_request = 'r';
inline constexpr char quit_request = 'q';
/// Sent in place of a child's greeting, and followed by a message.
inline constexpr char failure_report = 'f';
/// A child exits with this plus an errno if execve() fails, and with an errno if something fails earlier.
inline constexpr int exec_failure = 128;

/// The descriptors of an ExtraCommand: its standard streams, and a file that holds its line.
using PassedDescriptors = std::array<int, 4>;

void send_byte(int socket, char byte);
/// Returns 0 if the other end is closed.
char receive_byte(int socket);

/// The program and its arguments for a line, or for the container's own command if `line` is empty. REQUIRES: the
/// command has a container. Throws tools::BadInput.
[[nodiscard]] std::vector<std::string> arguments_in_container(const Command& command, const std::string& line);

/// `requests` carries the simulator's requests. On `channel` each child greets the simulator and receives its line.
[[noreturn]] void run_init(const Sandbox& sandbox, int requests, int channel);

}  // namespace orrery::programs
