// A node that runs an unmodified binary. The simulator decides when it runs, and turns its packets, output and waits
// into effects (messages to send, facts to record and timers to set).
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/process.hpp"
#include "tools/intercept/jobs/coordinator.hpp"
#include "tools/intercept/nodes/config.hpp"
#include "tools/intercept/nodes/facts.hpp"
#include "tools/intercept/nodes/machine.hpp"
#include "tools/intercept/nodes/node_output.hpp"
#include "tools/intercept/nodes/restart_changes.hpp"

namespace orrery::programs {

class Node final : public Process {
 public:
  /// The arguments that are references must outlive the node.
  Node(const Config& config, NodeOutput output, Machine& machine, Coordinator& coordinator, RestartChanges& changes)
      : config_(config), machine_(machine), coordinator_(coordinator), changes_(changes), output_(std::move(output)) {}

  void on_start(Context& context, const Durable& durable) override;
  void on_message(Context& context, NodeId from, const Message& message) override;
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}

  bool show(FaceBox& face) const override {
    return face.update([this] { return face_; });
  }
  /// A running program cannot be copied or compared.
  [[nodiscard]] std::unique_ptr<Process> clone() const override { return nullptr; }
  bool digest(DigestSink&) const override { return false; }
  /// Walks only the fields that it has printed.
  bool visit_with(Visitor& visitor) const override {
    output_.state().visit_with(visitor);
    return true;
  }
  [[nodiscard]] const void* tag() const override { return &tag_of<Node>; }

  /// For a program that uses stdin and stdout as a protocol channel (Config::talks). tell() sends a line to its stdin,
  /// and take_said() returns the lines that it has written to stdout since the last call.
  void tell(Context& context, std::string_view line);
  [[nodiscard]] std::vector<std::string> take_said() { return machine_.program().streams().take_protocol_lines(); }
  [[nodiscard]] bool is_listening() const { return machine_.program().is_waiting_for_input(); }
  [[nodiscard]] bool has_written_too_much() const { return machine_.program().streams().is_truncated(); }

  [[nodiscard]] bool holds(std::string_view lock) const { return output_.state().holds(lock); }
  /// The TCP ports on which the program listens.
  [[nodiscard]] std::vector<std::uint16_t> ports() const;
  /// Whether other nodes can connect to the port.
  [[nodiscard]] bool is_reachable_at(std::uint16_t port) const;
  /// Whether any thread waits for data on this connection, and on nothing else.
  [[nodiscard]] bool is_blocked_on(const ConnectionId& id) const;
  /// Whether a thread is blocked on a socket, an epoll instance or another file.
  [[nodiscard]] bool waits_for_any_file() const;
  [[nodiscard]] bool has_connection(const ConnectionId& id) const;
  /// Whether it has the connection, and all that it has sent on it is acknowledged.
  [[nodiscard]] bool has_idle_connection(const ConnectionId& id) const;
  [[nodiscard]] std::vector<ConnectionId> idle_client_connections() const;
  /// Whether tcp_drop_idle on this node has dropped the connection.
  [[nodiscard]] bool has_dropped(const ConnectionId& id) const { return machine_.middlebox().has_dropped(id); }
  /// What the main thread of its newest process waits for; empty if it has no process.
  [[nodiscard]] std::string wait_of_last_process() const;
  /// Whether that thread waits for a futex without a timeout, which only another thread can end.
  [[nodiscard]] bool waits_for_other_thread() const;
  /// Whether any thread keeps reading a descriptor that is at EOF.
  [[nodiscard]] bool loops_at_eof() const;
  /// The connection from which the newest main thread waits to read, if it waits for no other file.
  [[nodiscard]] std::optional<ConnectionId> awaited_connection() const;
  /// What its threads wait for, if it is deadlocked; otherwise empty.
  [[nodiscard]] const std::string& deadlock() const { return deadlock_; }
  [[nodiscard]] bool is_inside_record() const {
    return face_.runs && output_.is_inside_record(machine_.program().streams());
  }
  [[nodiscard]] bool has_unreported_crash() const { return output_.ends().crash_due() != Monotonic::max(); }
  [[nodiscard]] bool is_terminated() const { return machine_.is_terminated(); }
  /// How often its command has been started again since the node's last crash.
  [[nodiscard]] std::uint32_t restarts() const { return restarts_; }
  /// Its most recent output, joined into one line.
  [[nodiscard]] const std::string& last_lines() const { return output_.tail().joined(); }

 private:
  /// Starts the node's command.
  void start(Context& context);
  /// Kills it. Until a restart, the node then refuses connections.
  void stop(Context& context);
  /// Delivers pending input to the program, and lets it run until it blocks.
  void turn(Context& context);
  /// Sends the pending packets.
  void send_pending_packets(Context& context);
  /// Sets a timer for the next event of the program, its network stack or its disk.
  void wait(Context& context);
  /// After the machine was paused, its programs run only once everything that arrived meanwhile has been delivered.
  void notice_stop(Monotonic now);
  void tell_facts(Context& context);
  void tell_reached_syscalls(Context& context);
  // node_orders.cpp
  void obey_orders(Context& context);
  void start_execs(NodeId self);
  void report_exec(Context& context, const std::string& fault, int status, const OutputTail& output);
  void report_ended_commands(Context& context);
  void report_exit(Context& context, int status);
  // node_restarts.cpp
  /// Signals, kills or restarts the command if that is due.
  void supervise(Context& context);
  /// The command has exited, and is to be started again.
  void plan_restart(Context& context, bool was_stopped);
  [[nodiscard]] Monotonic next_supervision() const;

  const Config& config_;
  Machine& machine_;
  Coordinator& coordinator_;
  RestartChanges& changes_;
  NodeOutput output_;
  std::uint64_t seed_ = 0;
  bool has_program_ = false;             // not while it waits for its start, or after stop()
  std::map<CommandId, Order> commands_;  // those that run beside its own
  std::string deadlock_;
  Duration wall_ahead_{};                 // offset from the simulator's wall clock
  Monotonic wake_at_ = Monotonic::max();  // when the program wakes up for input that has arrived
  Monotonic not_before_{};                // the earliest that it may run after a pause
  Monotonic turn_at_ = Monotonic::max();  // when it runs next
  std::optional<Monotonic> started_at_;   // when its command last started
  Monotonic kill_at_ = Monotonic::max();  // after its stop signal
  Monotonic restart_at_ = Monotonic::max();
  Duration restart_delay_{};
  std::uint32_t restarts_ = 0;
  Face face_;
};

/// Null if the node is not up, or is a built-in client.
[[nodiscard]] inline const Node* program_at(const WorldView& world, NodeId node) {
  return world.up(node) ? world.process(node).as<Node>() : nullptr;
}

}  // namespace orrery::programs
