// A log is kept as pointers into the trace.
#include "tools/render/events/log_losses.hpp"

#include <fmt/format.h>

#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

std::string LogLosses::Log::entries_from(std::uint64_t from) const {
  constexpr std::size_t labels_size_max = 30;
  if (from < first || from >= end()) return {};
  std::vector<std::string> labels;
  for (std::size_t i = from - first; i < cells.size(); ++i)
    if (cells[i]->label.size() > 1 && (labels.empty() || labels.back() != cells[i]->label))
      labels.push_back(cells[i]->label);
  std::string text =
      from + 1 == end() ? fmt::format("log entry {}", from) : fmt::format("log entries {} to {}", from, end() - 1);
  if (!labels.empty() && joined(labels).size() <= labels_size_max) text += " (" + joined(labels) + ")";
  return text;
}

std::string LogLosses::apply(std::size_t node, const LogChanged& change, std::optional<std::size_t> sender) {
  Log& log = logs_[node];
  // After a compaction, the whole log may be recorded again.
  if ((change.first != log.first && change.from == change.first) || change.from < log.first ||
      change.from > log.end()) {
    log.first = change.from;
    log.cells.clear();
  }
  for (; log.first < change.first && !log.cells.empty(); ++log.first) log.cells.pop_front();
  log.settled = change.settled;
  std::string removed = log.entries_from(change.from);
  log.cells.resize(change.from - log.first);
  for (const TraceLogCell& cell : change.cells) log.cells.push_back(&cell);
  if (sender && !change.cells.empty()) log.source = sender;
  return removed;
}

std::string LogLosses::missing(std::size_t node, bool has_won) {
  Log& own = logs_[node];
  const std::optional<std::size_t> source = own.source;
  if (!source) return {};
  const Log& other = logs_[*source];
  const auto is_missing = [&](std::uint64_t index) {
    return index >= own.first && index >= other.first &&
           (index >= own.end() || *own.cells[index - own.first] != *other.cells[index - other.first]);
  };
  std::uint64_t from = other.end();
  while (from > 0 && is_missing(from - 1)) --from;
  if (has_won || from < other.end()) own.source.reset();
  if (from == other.end()) return {};
  // An entry that was not committed may yet survive on another node.
  const char* const verdict = from + 1 == other.end() ? ", which is lost" : ", which are lost";
  return model_.nodes[*source].name + "'s " + other.entries_from(from) +
         (has_won && other.settled + 1 >= other.end() ? verdict : "");
}

}  // namespace orrery::diagrams
