// Wherever a consumer may have moved, an `assign` with an unknown outcome makes the checker forget its positions.
#include "tools/check/kafka_operations.hpp"

#include <algorithm>

#include "sim/language/words.hpp"
#include "tools/check/checkers/forms.hpp"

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

/// Whether it is `[OFFSET VALUE]`.
bool is_placed(const checkers::Json& record) { return record.is_array() && record.size() == 2; }

const checkers::Json& message_of_send(const checkers::Json& step) { return is_placed(step[2]) ? step[2][1] : step[2]; }

void add_kafka_polls(const checkers::Op& op, const checkers::Json& step, std::vector<checkers::Op>& parts) {
  if (step.size() == 1 || (step[1].is_null() && !op.is_ok())) return;
  if (step.size() != 2 || !step[1].is_object())
    throw checkers::FormatError("expected [:poll {KEY [[OFFSET VALUE] ...]}], found " + checkers::brief(step));
  for (const auto& [key, records] : step[1].items()) {
    checkers::Op& poll = parts.emplace_back(log_part(op, "poll", key, Outcome::ok));
    poll.result = records;
    checkers::check_form("log", poll);
    poll.outcome = op.outcome;
  }
}

}  // namespace

bool has_kafka_steps(const checkers::Json& value) {
  const auto is_step = [](const checkers::Json& step) {
    return step.is_array() && !step.empty() && (step[0] == "poll" || (step[0] == "send" && step.size() == 3));
  };
  return value.is_array() && !value.empty() && std::all_of(value.begin(), value.end(), is_step);
}

KafkaHistory::KafkaHistory(const std::vector<checkers::Op>& operations) {
  for (const checkers::Op& op : operations) {
    may_rebalance_ = may_rebalance_ || op.name == "subscribe";
    if (!op.is_ok() || !has_kafka_steps(op.result)) continue;
    for (const checkers::Json& step : op.result)
      if (step[0] == "poll" && step.back().is_object())
        for (const auto& [key, records] : step.back().items())
          for (const checkers::Json& record : records)
            if (is_placed(record)) polled_.try_emplace({key, record[1]}, record[0]);
  }
  if (may_rebalance_)
    unchecked_.insert(
        "poll-skip and nonmonotonic-poll are not checked between operations, because consumers subscribe");
}

checkers::Json KafkaHistory::polled_offset(const checkers::Json& step) const {
  const auto found =
      step[0] == "send" ? polled_.find({checkers::as_name(step[1]), message_of_send(step)}) : polled_.end();
  return found == polled_.end() ? checkers::Json() : found->second;
}

/// A send that was never acknowledged has no end, even if it is known to have committed.
checkers::Op KafkaHistory::append_of_send(const checkers::Op& op, const checkers::Json& step, bool has_committed) {
  checkers::Op append = log_part(op, "append", checkers::as_name(step[1]), op.outcome);
  append.value = message_of_send(step);
  if (!has_committed) return append;
  append.result = is_placed(step[2]) && !step[2][0].is_null() ? step[2][0] : polled_offset(step);
  append.outcome = append.result.is_null() ? Outcome::unknown : Outcome::ok;
  if (!op.is_ok()) append.ended = {};
  if (op.is_ok() && !append.is_ok())
    unchecked_.insert("lost and unseen are not checked for acknowledged sends that have no offset");
  return append;
}

std::vector<checkers::Op> KafkaHistory::log_operations_of(const checkers::Op& op) {
  std::vector<checkers::Op> parts;
  const auto forget_positions = [&] {
    parts.emplace_back(log_part(op, "assign", "", Outcome::unknown)).value = checkers::Json::array();
  };
  if (may_rebalance_ || op.name == "crash") forget_positions();
  if (sim::has_word("assign subscribe", op.name))
    parts.emplace_back(log_part(op, "assign", "", op.outcome)).value =
        op.value.is_array() ? op.value : checkers::Json::array();
  if (sim::has_word("assign subscribe crash debug-topic-partitions", op.name)) return parts;

  const checkers::Json& steps = op.is_ok() || has_kafka_steps(op.result) ? op.result : op.value;
  if (!has_kafka_steps(steps))
    throw checkers::FormatError("expected a list of [:send KEY VALUE] and [:poll], found " + checkers::brief(steps));
  if (steps.size() > 1) unchecked_.insert("dependency cycles between transactions (G0, G1c) are not checked");
  const auto was_polled = [this](const checkers::Json& step) { return !polled_offset(step).is_null(); };
  const bool has_committed =
      op.is_ok() || (op.outcome == Outcome::unknown && std::any_of(steps.begin(), steps.end(), was_polled));
  for (const checkers::Json& step : steps)
    if (step[0] == "send")
      parts.push_back(append_of_send(op, step, has_committed));
    else
      add_kafka_polls(op, step, parts);
  if (!op.is_ok() && op.name != "txn") forget_positions();  // only a transaction rewinds its consumer
  return parts;
}

}  // namespace orrery::tools
