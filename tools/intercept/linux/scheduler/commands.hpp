// Further commands inside a running node, like `docker exec`. Their processes are scheduled like the node's own, but
// they neither keep the node alive nor end it. Requests take effect at the start of the next turn.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "tools/intercept/linux/io/standard_streams.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

/// Never 0, which stands for the node's main command.
using CommandId = std::uint32_t;

/// Whether a command's standard output and error also go to the node's log.
enum class CommandOutput : std::uint8_t { log, discard };

struct EndedCommand {
  CommandId id = 0;
  int status = 0;      ///< as a shell reports it
  std::string output;  ///< the last 2 kB that the command and its children wrote
};

class Commands {
 public:
  explicit Commands(Kernel& kernel) : kernel_(kernel) {}

  CommandId start(const std::string& line, CommandOutput output);
  /// Starts a command whose streams the caller reads and writes. It outlives the node's main command. The descriptors
  /// must stay open until the next turn.
  CommandId start_attached(ExtraCommand command);
  void kill(CommandId id);
  [[nodiscard]] std::vector<EndedCommand> take_ended() { return std::exchange(ended_, {}); }

  [[nodiscard]] bool has_requests() const { return has_requests_; }
  /// Starts and kills what was requested. Throws NotAllowed.
  void serve_requests();
  /// For every process that has been reaped.
  void on_process_ended(const TracedProcess& process, int status);
  /// Kills the processes of the main command and of all commands that are not attached. None is reported as ended.
  void kill_unattached();
  /// Kills every other process of the node. Only attached commands are reported as ended.
  void kill_all_but(const TracedProcess& spared);

 private:
  struct Entry {
    ExtraCommand command;
    std::shared_ptr<CommandStream> stream{};  ///< null if it is attached
    pid_t process = 0;                        ///< the shell, in the host's PID namespace; 0 once it has ended
    bool is_started = false;
    bool is_killed = false;
  };

  CommandId add(Entry entry);
  /// Sends SIGKILL to all of them, and then reaps them.
  void kill_processes(const std::vector<TracedProcess*>& victims);
  /// Null if none of the command's processes is left.
  [[nodiscard]] TracedProcess* first_process_of(CommandId id) const;

  Kernel& kernel_;
  std::map<CommandId, Entry> entries_;  // until all of a command's processes have ended
  std::vector<EndedCommand> ended_;
  CommandId last_id_ = 0;
  bool has_requests_ = false;
};

}  // namespace orrery::programs
