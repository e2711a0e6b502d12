// A process belongs to the command of its parent, even after setsid(). What a command leaves running in the background
// continues until it is killed or the node ends.
#include "tools/intercept/linux/scheduler/commands.hpp"

#include <csignal>

#include "tools/intercept/linux/scheduler/kernel.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"

namespace orrery::programs {

CommandId Commands::add(Entry entry) {
  entries_.emplace(++last_id_, std::move(entry));
  has_requests_ = true;
  return last_id_;
}

CommandId Commands::start(const std::string& line, CommandOutput output) {
  std::shared_ptr<CommandStream> stream = kernel_.streams.add_command_stream(output == CommandOutput::log);
  const int pipe = stream->descriptor();
  return add({{line, {-1, pipe, pipe}}, std::move(stream)});
}

CommandId Commands::start_attached(ExtraCommand command) { return add({std::move(command)}); }

void Commands::kill(CommandId id) {
  std::erase_if(ended_, [id](const EndedCommand& each) { return each.id == id; });
  if (const auto found = entries_.find(id); found != entries_.end()) {
    found->second.is_killed = true;
    has_requests_ = true;
  }
}

TracedProcess* Commands::first_process_of(CommandId id) const {
  for (const std::unique_ptr<TracedProcess>& process : kernel_.processes.processes())
    if (process->command == id && !process->threads.empty()) return process.get();
  return nullptr;
}

void Commands::serve_requests() {
  if (!std::exchange(has_requests_, false)) return;
  for (auto next = entries_.begin(); next != entries_.end();) {
    const CommandId id = next->first;
    if (Entry& entry = next->second; entry.is_killed) {
      while (TracedProcess* const process = first_process_of(id)) {
        ::kill(process->id, SIGKILL);
        end_process(kernel_, *process);
      }
      entries_.erase(id);
    } else if (!std::exchange(entry.is_started, true)) {
      TracedProcess& process = adopt_process(kernel_, kernel_.sandbox.spawn(entry.command));
      process.command = id;
      entry.process = process.id;
    }
    next = entries_.upper_bound(id);
  }
  kernel_.processes.remove_gone();
}

void Commands::on_process_ended(const TracedProcess& process, int status) {
  const auto found = entries_.find(process.command);
  if (found == entries_.end()) return;
  if (Entry& entry = found->second; entry.process == process.id) {
    entry.process = 0;
    std::string output = entry.stream ? entry.stream->end(process.command) : "";
    if (!entry.is_killed) ended_.push_back({process.command, status, std::move(output)});
  }
  if (first_process_of(process.command) == nullptr) entries_.erase(found);
}

void Commands::kill_unattached() {
  std::erase_if(entries_, [](const auto& each) { return each.second.stream != nullptr; });
  std::vector<TracedProcess*> victims;
  for (const std::unique_ptr<TracedProcess>& process : kernel_.processes.processes())
    if (!process->threads.empty() && !entries_.contains(process->command)) victims.push_back(process.get());
  kill_processes(victims);
}

void Commands::kill_all_but(const TracedProcess& spared) {
  std::erase_if(entries_, [](const auto& each) { return each.second.stream != nullptr; });
  std::vector<TracedProcess*> victims;
  for (const std::unique_ptr<TracedProcess>& process : kernel_.processes.processes())
    if (!process->threads.empty() && process.get() != &spared) victims.push_back(process.get());
  kill_processes(victims);
}

void Commands::kill_processes(const std::vector<TracedProcess*>& victims) {
  for (const TracedProcess* const process : victims) ::kill(process->id, SIGKILL);
  for (TracedProcess* const process : victims) {
    kernel_.timers.forget_all(*process);
    on_process_ended(*process, exit_code_of(kernel_.processes.reap(*process)));
  }
}

}  // namespace orrery::programs
