// A node emits `Operated` or `Asserted` right after the `Printed` fact of the line that it has parsed.
#include "tools/render/diagrams/requests/output.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <variant>

#include "tools/render/traffic/payload_text.hpp"

namespace orrery::diagrams::requests {

std::vector<OutputLine> output_of(const TraceFile& trace) {
  std::vector<OutputLine> lines;
  std::string_view parsed_as;  // the fact that would show that the last line was meant for Orrery
  for (Index index = 0; index < trace.records.size(); ++index) {
    const TraceRecord& record = trace.records[index];
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    if (fact == nullptr || !record.node) continue;
    if (const std::string_view type = std::exchange(parsed_as, {}); !type.empty() && fact->type == type)
      lines.pop_back();
    if (fact->type != "Printed") continue;
    std::string line = fact->body.member("line").value_or("");
    std::ranges::replace(line, '\t', ' ');
    if (line.find_first_not_of(" \r") == std::string::npos) continue;
    lines.push_back({*record.node, {record.time, record.event}, traffic::escaped(line), index});
    parsed_as = line.contains("ssert") ? "Asserted" : "Operated";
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
