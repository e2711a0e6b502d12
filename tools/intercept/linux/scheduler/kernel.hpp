// The part of a node's kernel that is simulated: the state on which the system call handlers work. Everything else,
// such as memory, pipes and signal actions, remains the host kernel's.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "algorithms/process/choices.hpp"
#include "tools/intercept/linux/fs/file_calls.hpp"
#include "tools/intercept/linux/io/file_registry.hpp"
#include "tools/intercept/linux/io/standard_streams.hpp"
#include "tools/intercept/linux/net/network.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"
#include "tools/intercept/linux/scheduler/clock.hpp"
#include "tools/intercept/linux/scheduler/commands.hpp"
#include "tools/intercept/linux/scheduler/process_table.hpp"
#include "tools/intercept/linux/scheduler/scheduler.hpp"
#include "tools/intercept/linux/scheduler/syscall_log.hpp"
#include "tools/intercept/linux/scheduler/syscall_traps.hpp"
#include "tools/intercept/linux/syscalls/facts.hpp"
#include "tools/intercept/linux/syscalls/timers.hpp"

namespace orrery::programs {

/// Who a node is, and what it knows of the others.
struct Surroundings {
  std::string name;
  NodeId self = no_node;
  Hosts hosts{};
  std::uint64_t seed = 0;  ///< of its random bytes
  ThreadOrder order{ThreadStrategy::in_turn, 0};
  std::uint32_t first_connection = 0;  ///< must differ from the connection numbers of earlier starts
  std::uint64_t boot_seed = 0;         ///< stays the same until the power fails
  UserTerminal terminal{};
  bool runs_command = true;  ///< otherwise it has no process until a further command is started
  std::string host_name = name;
  std::shared_ptr<DnsFaults> dns_faults = std::make_shared<DnsFaults>();
  std::shared_ptr<Middlebox> middlebox = std::make_shared<Middlebox>();
  SyscallTraps* traps = nullptr;  ///< its machine's, if it has one
  NetworkChoices network_choices{};
  tools::SecretMask secrets{};  ///< for the system call log
};

/// A process that has ended with a status other than 0.
struct FailedProcess {
  std::string name;
  int status = 0;  ///< as a shell reports it
  int signal = 0;  ///< that killed it; 0: it exited
  CommandId command = 0;
  pid_t own_id = 0;
  std::size_t lines_before = 0;  ///< those of the log that were waiting to be taken
};

struct Kernel {
  /// `node_sandbox` and `node_disk` must outlive it.
  Kernel(Surroundings node, Sandbox& node_sandbox, NodeDisk& node_disk);

  /// Each process has its own stream, so that a script which starts a server does not shift the server's.
  [[nodiscard]] std::uint64_t random_bits(TracedProcess& process) const;
  [[nodiscard]] std::string random_bytes(TracedProcess& process, std::size_t size) const;
  /// Fails a call, or a form of it, that is not modeled. The first such failure violates `programs.calls_known`.
  [[nodiscard]] Answer unsupported(const Thread& thread, const std::string& call, int error);
  /// Likewise for one that programs can do without, which is only noted in the event log.
  [[nodiscard]] Answer refuse(const Thread& thread, const std::string& call, int error);

  Surroundings surroundings;
  Sandbox& sandbox;
  NodeDisk& disk;
  Clock clock;
  Picker* random = nullptr;  ///< during a turn
  /// Counts the occasions on which the readiness of a pipe or other real file may have changed.
  std::uint64_t host_changes = 1;
  StandardStreams streams;
  Network network;
  FileRegistry files;
  FileCalls file_calls;
  Timers timers;
  SyscallLog log;
  ProcessTable processes;
  Scheduler scheduler;
  Commands commands{*this};

  pid_t main_process = 0;        ///< in the host's PID namespace; 0 once it has ended
  std::optional<int> exit_code;  ///< set when the node has ended
  std::vector<FailedProcess> failed_processes;
  std::vector<UnknownCall> unsupported_calls;
  std::vector<RefusedCall> refused_calls;
  std::set<std::string> reported_calls;
};

}  // namespace orrery::programs
