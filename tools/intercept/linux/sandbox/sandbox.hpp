// The namespaces, mounts and standard streams in which a node's command runs. A sandbox stands for a booted kernel: it
// survives `kill -9` of the command, with its shared memory, /run and PID counter, but not a power failure.
#pragma once

#include <array>
#include <cstddef>
#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "tools/base/console/failure.hpp"
#include "tools/intercept/linux/containers/container.hpp"
#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"
#include "tools/intercept/linux/sandbox/ipc_objects.hpp"
#include "tools/intercept/linux/sandbox/isolation.hpp"

namespace orrery::programs {

/// The kernel or the container does not allow what is needed. what() says what that is and how to get it.
class NotAllowed : public tools::BadInput {
 public:
  using BadInput::BadInput;
};

/// For untrusted programs.
struct Limits {
  std::size_t threads = std::numeric_limits<std::size_t>::max();  ///< of all processes together
  std::size_t output = std::numeric_limits<std::size_t>::max();   ///< bytes of each stream; the rest is dropped
};

struct Command {
  std::string line;                      ///< for a shell; empty: the container's arguments
  Places places;                         ///< the directories must exist
  std::vector<std::string> environment;  ///< the variables of sdk_files.hpp and a default HOME are added
  bool talks = false;                    ///< standard input and output carry a protocol
  Limits limits{};
  std::optional<UserIds> user{};  ///< nothing: see default_credentials()
  std::string host_name{};
  std::string address{};                         ///< of eth0
  std::shared_ptr<const Container> container{};  ///< null: it runs the host's programs
};

/// A command that runs beside the node's own.
struct ExtraCommand {
  std::string line;
  /// The simulator's descriptors for its standard input, output and error. -1: /dev/null. If the input is a terminal,
  /// it becomes the controlling terminal.
  std::array<int, 3> streams{-1, -1, -1};
};

class Sandbox {
 public:
  struct Pipe {
    Descriptor read_end;
    Descriptor write_end;
  };
  struct Pipes {
    Pipe log;
    Pipe input;  ///< these two are open only if the command talks
    Pipe output;
  };

  /// Throws NotAllowed.
  [[nodiscard]] static Pipe open_pipe();

  /// Throws NotAllowed.
  explicit Sandbox(Command command);
  Sandbox(const Sandbox&) = delete;
  Sandbox& operator=(const Sandbox&) = delete;
  /// REQUIRES: the processes that it has spawned are reaped.
  ~Sandbox();

  /// Starts the command, traced by this process. It runs until its call of execve(), or exits if it cannot get
  /// there. Returns its ID. Throws NotAllowed.
  [[nodiscard]] pid_t spawn();
  [[nodiscard]] pid_t spawn(const ExtraCommand& extra);
  /// Has the init process reap its dead children now, rather than at a time that would differ between runs.
  void reap_orphans();
  /// Throws NotAllowed or tools::BadInput for the exit status of the process that was spawned last, if it has not
  /// reached its program.
  [[noreturn]] void report_failed_start(int status) const;

  [[nodiscard]] const Command& command() const { return command_; }
  [[nodiscard]] const Places& places() const { return command_.places; }
  [[nodiscard]] const Limits& limits() const { return command_.limits; }
  [[nodiscard]] const Pipes& pipes() const { return pipes_; }
  [[nodiscard]] pid_t init_process() const { return init_; }
  /// Whether it has a namespace, such as CLONE_NEWPID. Where they are restricted it has only those it can get.
  [[nodiscard]] bool has(int name_space) const { return (namespaces_ & name_space) != 0; }
  /// Whether it has the mounts of node_mounts.hpp or image_mounts.hpp. Otherwise it sees the host's.
  [[nodiscard]] bool has_own_root() const { return may_mount_ && has(CLONE_NEWNS); }
  /// Whether its namespaces keep it from changing the host. Otherwise the simulator must: see host_guard.hpp.
  [[nodiscard]] bool is_isolated() const { return may_mount_ && (namespaces_ & all_namespaces) == all_namespaces; }
  [[nodiscard]] IpcObjects& ipc_objects() { return ipc_objects_; }

 private:
  /// Returns a traced child of the init process that waits to be told what to execute.
  [[nodiscard]] pid_t fork_traced();

  Command command_;
  Pipes pipes_;
  Descriptor to_init_;
  Descriptor to_child_;
  std::string last_program_;  // for messages; only in a container
  pid_t init_ = 0;
  int namespaces_ = 0;
  bool may_mount_ = has_fixed_paths();
  IpcObjects ipc_objects_;
};

}  // namespace orrery::programs
