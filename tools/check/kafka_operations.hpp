// Converts the operations of jepsen.tests.kafka, which are lists of sends and polls on several keys, to those of the
// workload `log`.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/check/checkers/operation.hpp"

namespace orrery::tools {

/// Whether the value is a list such as `[["send", 1, 5], ["poll"]]`.
[[nodiscard]] bool has_kafka_steps(const checkers::Json& value);

class KafkaHistory {
 public:
  /// Here an operation has the value of its completion as its result, whatever its outcome.
  explicit KafkaHistory(const std::vector<checkers::Op>& operations);

  /// Throws FormatError.
  [[nodiscard]] std::vector<checkers::Op> log_operations_of(const checkers::Op& op);
  /// The rules of Jepsen's checker that are not checked, and could matter for the operations so far.
  [[nodiscard]] const std::set<std::string>& unchecked() const { return unchecked_; }

 private:
  /// The offset at which a poll has returned the message of a step `send`; null if none has.
  [[nodiscard]] checkers::Json polled_offset(const checkers::Json& step) const;
  [[nodiscard]] checkers::Op append_of_send(const checkers::Op& op, const checkers::Json& step, bool has_committed);

  bool may_rebalance_ = false;  // consumers subscribe, so their positions may change between operations
  std::map<std::pair<std::string, checkers::Json>, checkers::Json> polled_;  // offsets, by key and message
  std::set<std::string> unchecked_;
};

}  // namespace orrery::tools
