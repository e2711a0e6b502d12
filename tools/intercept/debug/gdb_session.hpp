// Attaches gdb to a process of a node at some point of a run. While gdb has the process stopped, the whole simulation
// stands still. When gdb continues, so does the run, with its faults and checks, until a breakpoint or the run's end.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/base/input/moment.hpp"
#include "tools/intercept/debug/gdb_connection.hpp"
#include "tools/intercept/debug/gdb_target.hpp"
#include "tools/intercept/debug/session.hpp"
#include "tools/intercept/linux/scheduler/debugger.hpp"

namespace orrery::programs {

struct GdbRequest {
  std::optional<NodeId> node;  ///< for these two see session.hpp
  std::string process;
  tools::Moment at{};                    ///< neither: when the run is over
  std::vector<std::string> arguments{};  ///< for gdb
  bool prints_stacks = false;            ///< of all selected processes when the run is over, instead of a session
};

/// Its status is gdb's. It throws BadInput from the run.
class GdbSession final : public DebugSession, private Debugger {
 public:
  /// `user` must outlive it.
  GdbSession(const UserStreams& user, GdbRequest request) : user_(user), request_(std::move(request)) {}

  /// Whether gdb has let go of the process, so that the rest of the run is not needed.
  [[nodiscard]] bool is_over() const { return gdb_ && process_ == nullptr; }

  void on_event(const sim::World& world, const sim::Event& event) override;
  void on_end(const sim::World& world) override;

 private:
  [[nodiscard]] bool is_stepping(const Thread& thread) const override;
  [[nodiscard]] bool take_trap(Thread& thread) override;
  void on_signal(Thread& thread) override;
  void on_exec(const TracedProcess& process) override;
  void on_exit(const TracedProcess& process, int status) override;

  void attach(const sim::World& world, TracedProcess& process, const std::vector<std::string>& arguments);
  void print_stacks(const sim::World& world);
  /// Reports a stop, and answers gdb until it resumes the process or lets go of it. `signal`: in gdb's numbering.
  void stop(Thread& thread, int signal, std::string_view reason = {});
  void resume(Thread& stopped, std::string_view actions);
  /// Prints a line in gdb. REQUIRES: gdb waits for a stop.
  void print(const std::string& line);
  /// Tells gdb that the process is gone.
  void report_exit(const std::string& what, int status);

  const UserStreams& user_;
  GdbRequest request_;
  const sim::World* world_ = nullptr;
  NodeId node_ = no_node;
  TracedProcess* process_ = nullptr;  // while gdb is attached
  std::optional<GdbConnection> gdb_;
  std::optional<GdbTarget> target_;
  pid_t stepping_ = 0;       // a thread, as the node numbers it
  bool is_running_ = false;  // gdb waits for a stop
};

}  // namespace orrery::programs
