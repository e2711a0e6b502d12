// Wherever a consumer may have moved, an `assign` without keys makes the checker forget its positions.
#include "tools/check/kafka_operations.hpp"

#include <algorithm>

#include "sim/language/words.hpp"

namespace orrery::tools {
namespace {

checkers::Op log_part(const checkers::Op& whole, const char* name, std::string key, Outcome outcome) {
  return {.process = whole.process,
          .name = name,
          .key = std::move(key),
          .outcome = outcome,
          .invoked = whole.invoked,
          .ended = whole.ended};
}

/// A send without an offset cannot be placed, so it counts as one that may have happened.
checkers::Op append_of_send(const checkers::Op& op, const checkers::Json& step) {
  checkers::Op append = log_part(op, "append", checkers::as_name(step[1]), op.outcome);
  const bool is_placed = op.is_ok() && step[2].is_array() && step[2].size() == 2;
  append.value = is_placed ? step[2][1] : step[2];
  if (is_placed) append.result = step[2][0];
  if (op.is_ok() && append.result.is_null()) append.outcome = Outcome::unknown;
  return append;
}

void add_kafka_polls(const checkers::Op& op, const checkers::Json& step, std::vector<checkers::Op>& parts) {
  if (step.size() != 2 || !step[1].is_object())
    throw checkers::FormatError("expected [:poll {KEY [[OFFSET VALUE] ...]}], found " + checkers::brief(step));
  for (const auto& [key, records] : step[1].items())
    parts.emplace_back(log_part(op, "poll", key, Outcome::ok)).result = records;
}

}  // namespace

bool has_kafka_steps(const checkers::Json& value) {
  const auto is_step = [](const checkers::Json& step) {
    return step.is_array() && !step.empty() && (step[0] == "poll" || (step[0] == "send" && step.size() == 3));
  };
  return value.is_array() && !value.empty() && std::all_of(value.begin(), value.end(), is_step);
}

std::vector<checkers::Op> log_operations_of(const checkers::Op& op, bool may_rebalance) {
  std::vector<checkers::Op> parts;
  const bool is_control = sim::has_word("assign subscribe crash debug-topic-partitions", op.name);
  if (is_control || may_rebalance || !op.is_ok())
    parts.emplace_back(log_part(op, "assign", "", Outcome::ok)).value = checkers::Json::array();
  if (is_control) return parts;
  const checkers::Json& steps = op.is_ok() ? op.result : op.value;
  if (!has_kafka_steps(steps))
    throw checkers::FormatError("expected a list of [:send KEY VALUE] and [:poll], found " + checkers::brief(steps));
  for (const checkers::Json& step : steps)
    if (step[0] == "send")
      parts.push_back(append_of_send(op, step));
    else if (op.is_ok())
      add_kafka_polls(op, step, parts);
  return parts;
}

}  // namespace orrery::tools
