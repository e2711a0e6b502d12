// A traced thread stays a zombie until its tracer reaps it, and only then is its real parent notified.
#include "tools/intercept/linux/scheduler/process_table.hpp"

#include <algorithm>
#include <csignal>

#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {

Thread* ProcessTable::find(pid_t own_id) const {
  for (const std::unique_ptr<Thread>& thread : threads_)
    if (thread->own_id == own_id && thread->state != Thread::State::gone) return thread.get();
  return nullptr;
}

Thread* ProcessTable::find_by_host_id(pid_t id) const {
  for (const std::unique_ptr<Thread>& thread : threads_)
    if (thread->id() == id && thread->state != Thread::State::gone) return thread.get();
  return nullptr;
}

Thread& ProcessTable::add(pid_t id) {
  const ProcStatus status(id);
  const pid_t own_id = status.id("NSpid");
  TracedProcess* process = nullptr;
  if (const Thread* const main = find_by_host_id(status.id("Tgid"))) {
    process = main->process;
  } else {
    process = processes_.emplace_back(std::make_unique<TracedProcess>()).get();
    process->id = id;
    process->own_id = own_id;
    process->memory = Memory(id);
  }
  Thread& thread = *threads_.emplace_back(std::make_unique<Thread>(id, *process));
  thread.own_id = own_id;
  process->threads.push_back(&thread);
  return thread;
}

void ProcessTable::mark_gone(Thread& thread) {
  thread.state = Thread::State::gone;
  thread.wait = {};
  std::erase(thread.process->threads, &thread);
  has_gone_ = true;
}

int ProcessTable::reap(TracedProcess& process) {
  process.descriptors.clear();
  int status = 0;
  while (!process.threads.empty()) {  // the kernel reports the main thread only after all others
    Thread& last = *process.threads.back();
    mark_gone(last);
    status = last.tracee.reap();
  }
  if (debugger != nullptr) debugger->on_exit(process, status);
  return status;
}

void ProcessTable::remove_gone() {
  if (!std::exchange(has_gone_, false)) return;
  std::erase_if(threads_, [](const auto& thread) { return thread->state == Thread::State::gone; });
  std::erase_if(processes_, [](const auto& process) { return process->threads.empty(); });
}

void ProcessTable::send_sigkill_to_all() const {
  for (const std::unique_ptr<TracedProcess>& process : processes_)
    if (!process->threads.empty()) kill(process->id, SIGKILL);
}

void ProcessTable::kill_all() {
  send_sigkill_to_all();
  for (const std::unique_ptr<TracedProcess>& process : processes_)
    if (!process->threads.empty() && !process->is_init()) reap(*process);
  for (const std::unique_ptr<TracedProcess>& process : processes_)  // PID 1 cannot exit before the others are gone
    if (!process->threads.empty()) reap(*process);
}

}  // namespace orrery::programs
