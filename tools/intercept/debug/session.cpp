// A message about a node or process that cannot be debugged lists those that can.
#include "tools/intercept/debug/session.hpp"

#include <algorithm>

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include "sim/world/world.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/linux/scheduler/lifecycle.hpp"
#include "tools/intercept/linux/scheduler/proc_files.hpp"

namespace orrery::programs {
namespace {

Descriptor duplicate_stream(int stream) { return Descriptor(fcntl(stream, F_DUPFD_CLOEXEC, STDERR_FILENO + 1)); }

std::string list_of_processes(const std::vector<TracedProcess*>& processes) {
  std::string text;
  for (const TracedProcess* const process : processes) text += "\n  " + label_of_process(*process);
  return text;
}

}  // namespace

UserStreams::UserStreams()
    : input(duplicate_stream(STDIN_FILENO)),
      output(duplicate_stream(STDOUT_FILENO)),
      error(duplicate_stream(STDERR_FILENO)) {}

void UserStreams::note(std::string_view text) const { write_fully(error.get(), tools::visible(text) + '\n'); }

Machine* machine_in(const sim::World& world, NodeId node) {
  const Parts& parts = world.setup().parts;
  return parts.machine && node != no_node ? dynamic_cast<Machine*>(parts.machine(node)) : nullptr;
}

NodeId node_to_debug(const sim::World& world, std::optional<NodeId> wanted) {
  const NodeId preferred = wanted.value_or(world.violation() != nullptr ? world.violation()->node : no_node);
  if (machine_in(world, preferred) != nullptr) return preferred;
  std::vector<std::string_view> names;
  NodeId last = no_node;
  for (std::uint32_t i = 0; i < world.node_count(); ++i)
    if (machine_in(world, {i}) != nullptr) names.push_back(world.name(last = {i}));
  if (!wanted && names.size() == 1) return last;
  throw tools::BadInput(fmt::format("{}expected --node with one of {}",
                                    wanted ? fmt::format("{} is a built-in client; ", world.name(*wanted)) : "",
                                    fmt::join(names, ", ")));
}

std::string point_in_run(const sim::World& world, NodeId node) {
  const sim::Violation* const violation = world.violation();
  return fmt::format("{} at {}, event {}{}", world.name(node), print_duration(world.now()), world.events(),
                     violation == nullptr ? "" : fmt::format(", where \"{}\" is violated", violation->claim));
}

std::string label_of_process(const TracedProcess& process) {
  constexpr std::size_t length_max = 80;
  std::string line = content_of(fmt::format("/proc/{}/cmdline", process.id)).substr(0, length_max);
  std::ranges::replace_if(
      line, [](char letter) { return letter == '\0' || letter == '\n'; }, ' ');
  line.erase(line.find_last_not_of(' ') + 1);
  return fmt::format("process {} ({})", process.own_id, tools::visible(line));
}

std::vector<TracedProcess*> processes_to_debug(const sim::World& world, NodeId node, const std::string& wanted) {
  Machine& machine = *machine_in(world, node);
  std::vector<TracedProcess*> all;
  if (machine.has_program())
    for (const std::unique_ptr<TracedProcess>& process : machine.program().kernel().processes.processes())
      if (!process->threads.empty()) all.push_back(process.get());
  if (all.empty())
    throw tools::BadInput(
        fmt::format("there is no process on {}; choose a time at which it runs with --at", point_in_run(world, node)));
  std::vector<TracedProcess*> chosen = all;
  std::erase_if(chosen, [&](const TracedProcess* process) {
    const std::string name = name_of_thread(process->id);
    return wanted.empty() ? is_shell(name) : wanted != name && wanted != std::to_string(process->own_id);
  });
  if (!chosen.empty()) return chosen;
  if (wanted.empty()) return all;
  throw tools::BadInput(fmt::format("--process {}: expected the PID or name of a process on {}:{}", wanted,
                                    point_in_run(world, node), list_of_processes(all)));
}

TracedProcess& process_to_debug(const sim::World& world, NodeId node, const std::string& wanted) {
  const std::vector<TracedProcess*> processes = processes_to_debug(world, node, wanted);
  if (processes.size() == 1) return *processes.front();
  throw tools::BadInput(fmt::format("expected --process with the PID of one of the processes on {}:{}",
                                    point_in_run(world, node), list_of_processes(processes)));
}

}  // namespace orrery::programs
