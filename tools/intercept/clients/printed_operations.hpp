// Parses the operations that a program prints (see tools/docs/reference/history-formats.md): JSON lines with "process",
// "type", "op", "key", "value" and "result". They become facts for conditions and diagrams.
// Checkers use only the text of the entry.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "algorithms/process/context.hpp"
#include "algorithms/process/showing.hpp"
#include "tools/intercept/checks/record_reader.hpp"
#include "tools/intercept/nodes/facts.hpp"

namespace orrery::programs {

/// REQUIRES: the record is a history entry.
[[nodiscard]] Operated operated_fact(const PrintedRecord& record);

class PrintedOperations {
 public:
  struct LockChange {
    std::string lock;
    std::string process;
    bool holds = false;
  };
  /// Returns what the entry changes about who holds a lock. REQUIRES: the record is a history entry.
  std::optional<LockChange> take(Context& context, const PrintedRecord& record);
  /// Whether the record is an entry of an operation that acquires or releases a lock.
  [[nodiscard]] bool is_about_lock(const PrintedRecord& record) const;

 private:
  std::map<std::string, std::pair<std::string, std::string>> open_;  // by process: the operation and its key
};

/// What diagrams show: operations, which client believes that it holds a lock, and data lost on disks.
[[nodiscard]] const Showing& showing();

}  // namespace orrery::programs
