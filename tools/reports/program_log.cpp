// Facts are read by the names of their members: a program without a host of programs has this file, too.
#include "tools/reports/program_log.hpp"

#include <array>
#include <chrono>

#include <fmt/format.h>

#include "sim/measure/path_value.hpp"
#include "sim/world/world.hpp"

namespace orrery::tools {
namespace {

struct Shown {
  std::string_view type;
  std::string_view member;
  std::string_view before;
};
constexpr std::array<Shown, 5> shown_facts{{{"Printed", "line", ""},
                                            {"Syncing", "file", "syncs "},
                                            {"DiskLost", "what", "has lost "},
                                            {"UnknownCall", "call", "makes the unknown call "},
                                            {"Ended", "status", "ends with status "}}};

}  // namespace

void ProgramLog::write(const sim::World& world, NodeId node, char mark, std::string_view text) const {
  const std::int64_t micros = world.now() / std::chrono::microseconds(1);
  sink_(fmt::format("{:4}.{:06} {:<8} {} {}\n", micros / 1'000'000, micros % 1'000'000,
                    node == no_node ? "" : plan_.nodes.at(node.value).name, mark, text));
}

void ProgramLog::on_fact(const sim::World& world, NodeId node, const Message& fact) {
  for (const Shown& shown : shown_facts) {
    const sim::WalkStep member = shown.member;
    sim::PathValue value;
    if (fact.type().name != shown.type ||
        !sim::find_value([&](Visitor& visitor) { fact.type().visit(fact.value(), visitor); }, {&member, 1}, value))
      continue;
    write(world, node, shown.before.empty() ? '|' : '*', std::string(shown.before) + sim::text_of(value));
  }
}

void ProgramLog::on_fault(const sim::World& world, const FaultNote& note) {
  write(world, note.nodes.size() == 1 ? note.nodes.front() : no_node, '*',
        fmt::format("{}{}", note.start ? "" : "end of ", note.label));
}

void ProgramLog::on_violation(const sim::World& world, const sim::Violation& violation) {
  write(world, violation.node, '*', fmt::format("{} falls: {}", violation.claim, violation.evidence));
}

}  // namespace orrery::tools
