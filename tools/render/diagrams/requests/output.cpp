// A node emits `Operated` or `Asserted` right after the `Printed` fact of the line that it has parsed.
#include "tools/render/diagrams/requests/output.hpp"

#include <algorithm>
#include <variant>

#include "tools/render/traffic/payload_text.hpp"

namespace orrery::diagrams::requests {

std::vector<OutputLine> output_of(const TraceFile& trace) {
  std::vector<OutputLine> lines;
  bool follows_json_line = false;
  for (const TraceRecord& record : trace.records) {
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    if (fact == nullptr || !record.node) continue;
    if (follows_json_line && (fact->type == "Operated" || fact->type == "Asserted")) lines.pop_back();
    follows_json_line = false;
    if (fact->type != "Printed") continue;
    std::string line = fact->body.member("line").value_or("");
    std::ranges::replace(line, '\t', ' ');
    if (line.find_first_not_of(" \r") == std::string::npos || line.starts_with("{\"assert\"")) continue;
    lines.push_back({*record.node, {record.time, record.event}, traffic::escaped(line)});
    follows_json_line = line.starts_with('{');
  }
  return lines;
}

std::vector<OutputLine> last_lines(const std::vector<OutputLine>& output, std::size_t node, TraceTime until,
                                   std::size_t count) {
  std::vector<OutputLine> lines;
  for (auto line = output.rbegin(); line != output.rend() && lines.size() < count; ++line)
    if (line->node == node && line->at.time <= until) lines.push_back(*line);
  std::ranges::reverse(lines);
  return lines;
}

}  // namespace orrery::diagrams::requests
