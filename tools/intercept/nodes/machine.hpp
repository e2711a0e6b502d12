// A node's machine: its disk, which survives crashes, its kernel, which survives `kill -9`, and its program.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/node_machine.hpp"
#include "tools/intercept/linux/fs/node_disk.hpp"
#include "tools/intercept/linux/scheduler/program.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

class Machine final : public NodeMachine {
 public:
  /// `addresses` must outlive it.
  Machine(FileSystemKind rules, PauseScope pause, const Places& places, const AddressBook& addresses)
      : disk_(rules, places), pause_(pause), addresses_(addresses) {}

  void equip(const Spread& sync, std::uint64_t size) override { disk_.faults.equip(sync, size); }
  void begin(const DiskFault& fault, Picker& luck) override;
  void end(std::uint64_t key) override { disk_.faults.end(key); }
  [[nodiscard]] std::vector<Send> crash(Lose lose, Picker& luck) override;
  [[nodiscard]] Message answer(const Message& message) const override;
  /// What a running kernel replies while the node has no process; empty if nothing.
  [[nodiscard]] Message answer_of_kernel(const Message& message) const;
  void set_paused(bool paused) override { is_paused_ = paused; }
  [[nodiscard]] bool handles_events_while_paused() const override { return pause_ == PauseScope::process; }
  void set_terminated(bool terminated) override { terminations_ += terminated ? 1 : -1; }
  [[nodiscard]] bool is_terminated() const override { return terminations_ > 0; }
  void begin_fault(const MachineFault& fault) override;
  void end_fault(std::uint64_t key) override;
  [[nodiscard]] bool has_applied_disk_fault(std::uint64_t key) const override { return disk_.faults.has_applied(key); }
  [[nodiscard]] bool has_applied_fault(std::uint64_t key) const override {
    return dns_faults_->has_applied(key) || middlebox_->has_applied(key);
  }
  [[nodiscard]] bool is_impaired() const override;
  [[nodiscard]] bool is_ready() const override { return program_ && passes_readiness_check(); }

  std::function<bool()> passes_readiness_check = [] { return true; };
  bool is_impaired_until_ready = false;

  /// Starts the command, first booting the kernel if it is not running. `wall` is the time of day. Throws NotAllowed.
  void start(const Command& command, Surroundings surroundings, Wall wall);
  /// Starts the command again although the node has not crashed, so its clock goes on. A command that has changed gets
  /// new namespaces, like a container that is recreated. REQUIRES: the kernel is running.
  void restart(const Command& command, Surroundings surroundings);
  /// For the next start. Syncs the disk. REQUIRES: the node has an image, and its command is not running.
  void replace_image(std::shared_ptr<const ContainerImage> image);
  /// For debugging a node that has crashed: starts as the last time, but with no process. REQUIRES: has_started().
  void start_without_command(Wall wall);
  /// Takes effect at the next start.
  void connect_terminal(UserTerminal terminal) { terminal_ = terminal; }
  /// The time of day at the start of the run, since the Unix epoch.
  [[nodiscard]] Duration start_time() const { return start_time_; }
  void set_start_time(Duration time) { start_time_ = time; }
  [[nodiscard]] bool has_started() const { return last_start_.has_value(); }
  [[nodiscard]] bool has_program() const { return program_ != nullptr; }
  [[nodiscard]] bool is_paused() const { return is_paused_; }
  /// Starts the shutdown. Only the destructor may be called afterwards.
  void begin_end() const {
    if (program_) program_->begin_end();
  }
  /// REQUIRES: the machine has booted and has not crashed since.
  [[nodiscard]] Program& program() { return *program_; }
  [[nodiscard]] const Middlebox& middlebox() const { return *middlebox_; }
  [[nodiscard]] const Places& places() const { return disk_.files.places(); }
  /// The addresses on which its program listens now.
  [[nodiscard]] std::vector<Endpoint> listeners() const;

  /// Makes everything durable that has been written so far.
  void sync() { disk_.files.end_sync(disk_.files.begin_sync(PendingSync::Of::everything, {})); }

  /// Advances to `now`, the time since the start; the kernel writes back dirty data that is old enough.
  void on_time(Monotonic now, Wall wall);
  /// The next time at which on_time() has work to do, or Monotonic::max() if it has none.
  [[nodiscard]] Monotonic next_time();
  /// Descriptions of the data that the disk has lost since the last call.
  [[nodiscard]] std::vector<std::string> take_losses() { return std::exchange(losses_, {}); }
  [[nodiscard]] std::vector<Middlebox::Hit> take_broken_connections() { return middlebox_->take_hits(); }
  [[nodiscard]] std::vector<sim::SyscallReached> take_reached_syscalls() { return traps_.take_reached(); }
  /// The faults since the last call that change how the node starts.
  [[nodiscard]] std::vector<MachineFault> take_restart_changes() { return std::exchange(restart_changes_, {}); }
  /// The exec faults since the last call, but for those from before the command's last start.
  [[nodiscard]] std::vector<MachineFault> take_execs() { return std::exchange(execs_, {}); }
  void finish_exec(const std::string& id, int status) {
    unfinished_execs_.erase(unfinished_execs_.find(id));
    finished_execs_.emplace(id, status);
  }
  /// The IDs of exec faults, each with an exit status that its command has had.
  [[nodiscard]] const std::set<std::pair<std::string, int>>& finished_execs() const { return finished_execs_; }
  /// The IDs of the exec faults whose commands have not exited, or never started.
  [[nodiscard]] const std::multiset<std::string>& unfinished_execs() const { return unfinished_execs_; }

 private:
  [[nodiscard]] bool writes_back() const;
  /// Kills the processes, but not the kernel. Returns what closing their sockets sends.
  std::vector<Send> kill_program();

  NodeDisk disk_;
  PauseScope pause_;
  const AddressBook& addresses_;
  SyscallTraps traps_;
  std::shared_ptr<DnsFaults> dns_faults_ = std::make_shared<DnsFaults>();
  std::shared_ptr<Middlebox> middlebox_ = std::make_shared<Middlebox>();
  std::vector<MachineFault> restart_changes_;
  std::vector<MachineFault> execs_;
  std::multiset<std::string> unfinished_execs_;
  std::set<std::pair<std::string, int>> finished_execs_;
  std::optional<Sandbox> sandbox_;
  std::unique_ptr<Program> program_;         // destroyed before `sandbox_` and `disk_`
  std::optional<Network::Orphans> orphans_;  // from the end of a program until the next start
  std::optional<std::pair<Command, Surroundings>> last_start_;
  UserTerminal terminal_;
  Monotonic now_{};
  Wall wall_{};  // the time of day at `now_`
  Duration uptime_at_start_{};
  std::uint64_t boot_seed_ = 0;
  bool has_power_ = true;
  Duration start_time_{};
  bool is_paused_ = false;
  int terminations_ = 0;
  std::vector<std::string> losses_;
};

}  // namespace orrery::programs
