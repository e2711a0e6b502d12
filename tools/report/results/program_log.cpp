// Facts are read by field name, because this file is also part of builds that cannot run unmodified binaries.
#include "tools/report/results/program_log.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <string>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "sim/measure/path_value.hpp"
#include "sim/world/world.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

struct Shown {
  std::string_view type;
  std::string_view member;
  std::string_view before;
};
constexpr std::array<Shown, 12> shown_facts{{{"Printed", "line", ""},
                                             {"Reported", "body", "reports "},
                                             {"Syncing", "file", "syncs "},
                                             {"DiskLost", "what", "has lost "},
                                             {"ConnectionBroken", "what", ""},
                                             {"UnknownCall", "call", "makes the unsupported system call "},
                                             {"JobStarted", "job", "starts the job "},
                                             {"JobEnded", "status", "ends a job with status "},
                                             {"Executed", "status", "ends the command of a fault with status "},
                                             {"SyscallReached", "call", "has a thread stopped "},
                                             {"Ready", "how", "is ready: "},
                                             {"Ended", "status", "exits with status "}}};

std::optional<std::string> text_in(const Message& message, std::string_view name) {
  const sim::WalkStep member = name;
  sim::PathValue value;
  if (!sim::find_value([&](Visitor& visitor) { message.type().visit(message.value(), visitor); }, {&member, 1}, value))
    return std::nullopt;
  return sim::text_of(value);
}

}  // namespace

std::vector<std::string> last_lines_text(std::span<const Remarks::Output> outputs) {
  std::size_t width = 0;
  for (const Remarks::Output& output : outputs) width = std::max(width, output.node.size());
  std::vector<std::string> text;
  for (const Remarks::Output& output : outputs)
    for (const std::string& line : output.lines)
      text.push_back(fmt::format("{:<{}} | {}", output.node, width, visible(sim::replaced(line, "\t", "    "))));
  return text;
}

void ProgramLog::write(const sim::World& world, NodeId node, char mark, std::string_view text) const {
  const std::int64_t micros = world.now() / std::chrono::microseconds(1);
  sink_(fmt::format("{:4}.{:06} {:<8} {} {}\n", micros / 1'000'000, micros % 1'000'000,
                    node == no_node ? "" : plan_.nodes.at(node.value).name, mark, text));
}

void ProgramLog::on_event(const sim::World& world, const sim::Event& event) {
  if (event.kind != EventKind::deliver || !world.up(event.node)) return;
  if (const std::optional<std::string> body = text_in(event.message, "body"))
    write(world, event.node, '<', fmt::format("{} {}", world.name(event.from), *body));
}

void ProgramLog::on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
                         sim::SendId copy_of) {
  if (const std::optional<std::string> body = send == copy_of ? text_in(message, "body") : std::nullopt)
    write(world, link.from, '>', fmt::format("{} {}", world.name(link.to), *body));
}

void ProgramLog::on_fact(const sim::World& world, NodeId node, const Message& fact) {
  for (const Shown& shown : shown_facts)
    if (const std::optional<std::string> text =
            fact.type().name == shown.type ? text_in(fact, shown.member) : std::nullopt)
      write(world, node, shown.before.empty() ? '|' : '*', std::string(shown.before) + *text);
}

void ProgramLog::on_fault(const sim::World& world, const FaultNote& note) {
  write(world, note.nodes.size() == 1 ? note.nodes.front() : no_node, '*',
        fmt::format("{}{}", note.start ? "" : "end of ", note.label));
}

void ProgramLog::on_violation(const sim::World& world, const sim::Violation& violation) {
  write(world, violation.node, '*', fmt::format("{} is violated: {}", violation.claim, violation.evidence));
}

}  // namespace orrery::tools
