// Collects the operations of workloads from JSON lines, as programs print them and `--history` writes them.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tools/check/checkers/workload.hpp"

namespace orrery::checkers {

class Recorder {
 public:
  /// Returns the workload to which the line belongs. Null: it is other output, or an entry without a workload. Throws
  /// FormatError if it is meant as an entry of a workload, but is invalid.
  const Workload* take(std::string_view line, Duration time, std::uint32_t line_number = 0);

  /// By the name of the workload.
  [[nodiscard]] const std::map<std::string_view, std::vector<Op>>& operations() const { return operations_; }

 private:
  struct Client {
    const Workload* workload = nullptr;  // of its last operation
    std::size_t index = 0;
  };

  void reject_incomplete(const Json& entry) const;
  const Workload* invoke(const std::string& process, const Json& entry, const Point& point);
  const Workload* complete(const std::string& process, const Json& entry, const Point& point);

  std::map<std::string_view, std::vector<Op>> operations_;
  std::map<std::string, Client> clients_;
  history::Position position_ = 0;
};

/// The line as JSON. It is discarded, in nlohmann's sense, if it is invalid or nested too deeply.
[[nodiscard]] Json parse_entry(std::string_view line);
/// How messages refer to a process: `c1`, `process 3`.
[[nodiscard]] std::string process_label(const std::string& name);

}  // namespace orrery::checkers
