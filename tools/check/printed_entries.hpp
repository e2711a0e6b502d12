// Turns the history entries that programs print into lines of a history file, from which `orrery check` reaches the
// same verdict as the run.
#pragma once

#include <set>
#include <string>

#include "algorithms/process/system.hpp"
#include "tools/check/checkers/recorder.hpp"

namespace orrery::tools {

class PrintedEntries {
 public:
  struct Lines {
    std::string text{};        ///< empty if the fact is no entry
    std::string_view model{};  ///< empty if it belongs to a workload
  };

  explicit PrintedEntries(const SystemSetup& setup);
  [[nodiscard]] Lines take(const Message& fact, Duration now);

 private:
  [[nodiscard]] std::string plain_lines(const checkers::Json& entry, Duration now);

  std::string model_;
  std::string settings_;  // the line that precedes the first entry of a workload; empty after that
  checkers::Recorder recorder_;
  std::set<std::string> open_;  // processes with an operation that has no workload
};

}  // namespace orrery::tools
