// The threads and processes of a node, in the order of their creation, which unlike the host's IDs is the same in every
// run.
#pragma once

#include <memory>
#include <vector>

#include <sys/types.h>

#include "tools/intercept/linux/scheduler/debugger.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

class ProcessTable {
 public:
  ProcessTable() = default;
  ProcessTable(const ProcessTable&) = delete;
  ProcessTable& operator=(const ProcessTable&) = delete;
  ~ProcessTable() { kill_all(); }

  /// These include threads that are gone, and processes without threads, until remove_gone().
  [[nodiscard]] const std::vector<std::unique_ptr<Thread>>& threads() const { return threads_; }
  [[nodiscard]] const std::vector<std::unique_ptr<TracedProcess>>& processes() const { return processes_; }

  /// By the ID that the node sees; null if there is none.
  [[nodiscard]] Thread* find(pid_t own_id) const;
  [[nodiscard]] Thread* find_by_host_id(pid_t id) const;

  /// Adds a traced thread, and its process if it is a main thread.
  Thread& add(pid_t id);
  void mark_gone(Thread& thread);
  /// Waits until all threads of a dying process are gone. Returns its wait status.
  int reap(TracedProcess& process);
  /// Invalidates references to what is gone.
  void remove_gone();

  void send_sigkill_to_all() const;
  void kill_all();

  Debugger* debugger = nullptr;  ///< must outlive the processes

 private:
  std::vector<std::unique_ptr<TracedProcess>> processes_;
  std::vector<std::unique_ptr<Thread>> threads_;
  bool has_gone_ = false;
};

}  // namespace orrery::programs
