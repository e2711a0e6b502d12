// Follows the replicated logs of a run, to say which entries were lost. A diagram omits most messages, so the lack of
// an arrow does not show that a write never reached a replica.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams {

class LogLosses {
 public:
  /// REQUIRES: the model and all records outlive this object.
  explicit LogLosses(const RunModel& model) : model_(model), logs_(model.nodes.size()) {}

  /// `sender`: the server whose message changed the log. Returns what was removed, such as "log entry 3 (put x 2)", or
  /// an empty string.
  [[nodiscard]] std::string apply(std::size_t node, const LogChanged& change, std::optional<std::size_t> sender);
  /// For a candidate or a successor: the entries that it never received from its last source, in the same form. They
  /// are reported only once.
  [[nodiscard]] std::string missing(std::size_t node, bool has_won);

 private:
  struct Log {
    std::uint64_t first = 1;
    std::uint64_t settled = 0;
    std::deque<const TraceLogCell*> cells{};
    std::optional<std::size_t> source{};

    [[nodiscard]] std::uint64_t end() const { return first + cells.size(); }
    [[nodiscard]] std::string entries_from(std::uint64_t from) const;
  };

  const RunModel& model_;
  std::vector<Log> logs_;  // by node
};

}  // namespace orrery::diagrams
