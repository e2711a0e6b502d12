// Reports on the Kafka workload with the names of jepsen.tests.kafka. Of the anomalies that Maelstrom does not look
// for, only a message that nobody sent counts.
#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "tools/intercept/maelstrom/operations.hpp"
#include "tools/intercept/maelstrom/verdict.hpp"

namespace orrery::maelstrom {
namespace {

struct KafkaError {
  std::string_view anomaly;
  const char* name;  // Jepsen's
  Claim claim;
};
constexpr std::array kafka_errors = std::to_array<KafkaError>({
    {"inconsistent-offsets", "inconsistent-offsets", Claim::offsets_agree},
    {"duplicated", "duplicate", Claim::offsets_agree},
    {"aborted", "G1a", Claim::offsets_agree},
    {"nonmonotonic-send", "nonmonotonic-send", Claim::offsets_in_order},
    {"nonmonotonic-poll", "nonmonotonic-poll", Claim::offsets_in_order},
    {"int-nonmonotonic-poll", "int-nonmonotonic-poll", Claim::offsets_in_order},
    {"poll-skip", "poll-skip", Claim::offsets_in_order},
    {"int-poll-skip", "int-poll-skip", Claim::offsets_in_order},
    {"lost", "lost-write", Claim::records_kept},
    {"unseen", "unseen", Claim::records_kept},
    {"unexpected", "unexpected", Claim::values_written},
});

void add_log_operations(const Asked& asked, CheckedOps& all) {
  if (const auto* const send = asked.command.as<SendRecord>()) {
    checkers::Op& append = all.add(asked, "append");
    append.key = std::to_string(send->key);
    append.value = send->message;
    append.result = asked.answer;
  } else if (const auto* const assign = asked.command.as<Assign>()) {
    Value& keys = all.add(asked, "assign").value;
    for (std::int64_t i = 0; i < assign->count; ++i) keys.push_back(assign->first + i);
  } else {
    if (asked.outcome == Outcome::unknown || asked.command.as<Final>() != nullptr)
      all.add(asked, "assign");  // the client starts afresh
    for (const Value& answer : asked.answer)
      for (const auto& [key, records] : answer.items()) {
        checkers::Op& poll = all.add(asked, "poll");
        poll.key = key;
        poll.result = records;
      }
  }
}

void add_kafka_case(Value& cases, const std::string& text) {
  constexpr std::size_t cases_max = 8;
  const int count = cases.is_null() ? 1 : cases.at("count").get<int>() + 1;
  cases["count"] = count;
  if (cases["errs"].size() < cases_max) cases["errs"].push_back(text);
}

}  // namespace

Verdict verdict_on_logs(const Config& config, const History& history) {
  CheckedOps all(config);
  for (const Asked& each : history.operations()) add_log_operations(each, all);
  const auto is_fair_end = [](const Asked& each) { return each.command.as<Final>() != nullptr && !each.in_trouble; };
  const auto end = std::ranges::find_if(history.operations(), is_fair_end);
  const bool is_whole = history.is_over() && end != history.operations().end();
  Value errors = Value::object();
  std::map<Claim, Ruling> rulings;  // the first violation of each property
  for (const checkers::Finding& finding : checkers::check_log(all.ops(), {.is_complete = is_whole}).found) {
    const auto error = std::ranges::find(kafka_errors, std::string_view(finding.anomaly), &KafkaError::anomaly);
    if (error == kafka_errors.end()) continue;
    const Asked& asked = all.origin(finding.op);
    if (error->claim == Claim::records_kept && asked.ended.at > end->invoked.at - time_to_agree) continue;
    const std::string text = fmt::format("key {}: {}", in_short(finding.op->key), finding.evidence);
    add_kafka_case(errors[error->name], text);
    rulings.try_emplace(error->claim, Ruling{error->claim, asked.client, fmt::format("{}: {}", error->name, text)});
  }
  Verdict verdict{errors, {}};
  Value& types = verdict.summary["error-types"] = Value::array();
  for (const auto& [name, cases] : errors.items()) types.push_back(":" + name);
  verdict.summary["valid?"] = errors.empty();
  for (const Claim claim : {Claim::offsets_agree, Claim::offsets_in_order, Claim::records_kept, Claim::values_written})
    if (claim != Claim::records_kept || is_whole)
      verdict.rulings.push_back(rulings.try_emplace(claim, Ruling{claim}).first->second);
  return verdict;
}

}  // namespace orrery::maelstrom
