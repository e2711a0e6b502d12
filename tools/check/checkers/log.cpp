// Checks append-only logs with the rules of jepsen.tests.kafka. Offsets may have gaps, so a record counts as skipped
// only if some client observed it.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "tools/check/checkers/checkers.hpp"

namespace orrery::checkers {
namespace {

struct LogMessage {
  std::int64_t offset = 0;
  Point known{};  // when it was first acknowledged or polled
};

/// Everything that clients observed about one key.
struct ObservedLog {
  std::map<std::int64_t, Json> by_offset;
  std::map<Json, LogMessage> messages;
  std::map<Json, std::uint32_t> attempts;  // the appends that did not fail
  std::map<Json, const Op*> first_attempts;
  std::set<Json> polled;
  std::int64_t last_polled = -1;
  bool has_final_poll = false;
};

class LogChecker {
 public:
  [[nodiscard]] Findings run(const Ops& ops, const Settings& settings) && {
    for (const Op* op : ops)
      if (op->name == "append") count_attempt(*op);
    for (const Op* op : ops) learn_from(*op);
    for (const Op* op : ops) follow(*op);
    for (const Op* op : ops) {
      if (op->name == "append") look_for(*op, settings.is_complete);
      if (op->name == "poll" && op->is_final && op->is_ok()) check_final_poll(*op);
    }
    check_real_time_order(ops);
    return std::move(findings_);
  }

 private:
  /// For one client, the last offset that it has polled and the last that it has sent, by key.
  struct Positions {
    std::map<std::string, std::int64_t> polled;
    std::map<std::string, std::int64_t> sent;
  };

  void report(const char* anomaly, const Op& op, const std::string& what) {
    findings_.add(anomaly, op, fmt::format("{} ({} {})", what, op.process, when(op.invoked)));
  }

  void count_attempt(const Op& append) {
    logs_[append.key].attempts[append.value] += append.outcome == Outcome::fail ? 0U : 1U;
    logs_[append.key].first_attempts.try_emplace(append.value, &append);
  }

  /// The poll of an aborted transaction has a result too. It shows where records are, but consumes none.
  void learn_from(const Op& op) {
    if (op.name == "append" && op.is_ok()) learn(op, op.result.get<std::int64_t>(), op.value);
    if (op.name != "poll") return;
    ObservedLog& log = logs_[op.key];
    log.has_final_poll = log.has_final_poll || (op.is_final && op.is_ok());
    for (const Json& record : op.result) {
      learn(op, record[0].get<std::int64_t>(), record[1]);
      if (!op.is_ok()) continue;
      log.last_polled = std::max(log.last_polled, record[0].get<std::int64_t>());
      check_origin(op, record[1], log.polled.insert(record[1]).second);
    }
  }

  void check_origin(const Op& poll, const Json& message, bool is_new) {
    const Op* const append = logs_[poll.key].first_attempts[message];
    if (is_new && (append == nullptr || append->invoked.order > poll.ended.order))
      report("unexpected", poll, fmt::format("a poll returned {}, which no client had appended", brief(message)));
    if (append != nullptr && append->invoked.order == poll.invoked.order)
      report("precommitted-read", poll,
             fmt::format("a transaction polled {}, which it had not committed", brief(message)));
  }

  void learn(const Op& op, std::int64_t offset, const Json& message) {
    ObservedLog& log = logs_[op.key];
    if (const Json& first = log.by_offset.try_emplace(offset, message).first->second; first != message)
      report("inconsistent-offsets", op,
             fmt::format("offset {} has the messages {} and {}", offset, brief(first), brief(message)));
    LogMessage& seen = log.messages.try_emplace(message, LogMessage{offset}).first->second;
    if (op.ended.order < seen.known.order) seen.known = op.ended;
    if (seen.offset != offset)
      report("duplicated", op,
             fmt::format("the message {} is at the offsets {} and {}", brief(message), seen.offset, offset));
  }

  /// A transaction that is not acknowledged starts from its client's positions, but does not move them.
  Positions& tentative_positions(const Op& op) {
    return tentative_.try_emplace(op.invoked.order, positions_[op.process]).first->second;
  }

  /// Checks the offsets that one client sees.
  void follow(const Op& op) {
    Positions& positions = positions_[op.process];
    if (op.name == "poll" && !op.is_ok() && !op.result.is_null()) return follow_poll(op, tentative_positions(op));
    if (op.outcome == Outcome::unknown) positions.polled.clear();
    if (!op.is_ok()) return;
    if (op.name == "poll") return follow_poll(op, positions);
    if (op.name == "append") return follow_append(op, op.has_ended() ? positions : tentative_positions(op));
    std::set<std::string> assigned;
    for (const Json& key : op.value) assigned.insert(as_name(key));
    for (auto* each : {&positions.polled, &positions.sent})
      std::erase_if(*each, [&](const auto& position) { return !assigned.contains(position.first); });
  }

  void follow_append(const Op& append, Positions& positions) {
    const auto offset = append.result.get<std::int64_t>();
    const auto [last, is_first] = positions.sent.try_emplace(append.key, offset);
    if (!is_first && offset <= last->second && out_of_order_.insert(&append).second)
      report("nonmonotonic-send", append,
             fmt::format("a send returned offset {} after an earlier one returned {}", offset, last->second));
    last->second = offset;
  }

  void follow_poll(const Op& poll, Positions& positions) {
    if (!poll.value.is_null() || poll.is_final) positions.polled.erase(poll.key);
    if (!poll.value.is_null() && !poll.result.empty()) check_start(poll);
    if (poll.result.empty() && poll.value.is_number() && poll.value >= 0)
      positions.polled[poll.key] = poll.value.get<std::int64_t>() - 1;
    bool within = false;  // whether the previous record came from this poll
    for (const Json& record : poll.result) {
      const auto offset = record[0].get<std::int64_t>();
      const auto [last, is_first] = positions.polled.try_emplace(poll.key, offset);
      if (!is_first && offset <= last->second) {
        report(within ? "int-nonmonotonic-poll" : "nonmonotonic-poll", poll,
               fmt::format("offset {} was polled after {}", offset, last->second));
      } else if (!is_first) {
        if (const std::int64_t next = logs_.at(poll.key).by_offset.upper_bound(last->second)->first; next != offset)
          report(within ? "int-poll-skip" : "poll-skip", poll,
                 fmt::format("offset {} was polled after {}, skipping {}", offset, last->second, next));
      }
      last->second = offset;
      within = true;
    }
  }

  void check_start(const Op& poll) {
    const auto start = poll.value.get<std::int64_t>();
    const auto first = poll.result[0][0].get<std::int64_t>();
    if (first < start)
      report("nonmonotonic-poll", poll, fmt::format("a poll from offset {} began at {}", start, first));
    else if (const std::int64_t next = logs_.at(poll.key).by_offset.lower_bound(start)->first; next != first)
      report("poll-skip", poll, fmt::format("a poll from offset {} began at {}, skipping {}", start, first, next));
  }

  void look_for(const Op& append, bool is_complete) {
    const ObservedLog& log = logs_.at(append.key);
    const bool is_polled = log.polled.contains(append.value);
    if (is_polled && log.attempts.at(append.value) == 0)
      report("aborted", append,
             fmt::format("the message {} was rejected, but a poll returned it", brief(append.value)));
    if (!append.is_ok() || is_polled || !is_complete || log.has_final_poll) return;
    const auto offset = append.result.get<std::int64_t>();
    if (offset >= log.last_polled && !append.has_ended()) return;
    report(offset < log.last_polled ? "lost" : "unseen", append,
           fmt::format("the message {} was assigned offset {}, but no poll returned it", brief(append.value), offset));
  }

  void check_final_poll(const Op& poll) {
    std::set<Json> present;
    for (const Json& record : poll.result) present.insert(record[1]);
    for (const auto& [message, seen] : logs_.at(poll.key).messages) {
      const bool is_in_range = poll.value.is_null() || poll.value.get<std::int64_t>() <= seen.offset;
      if (is_in_range && seen.known.order < poll.invoked.order && !present.contains(message))
        report("lost", poll,
               fmt::format("the message {} had offset {} {}, but the final poll lacks it", brief(message), seen.offset,
                           when(seen.known)));
    }
  }

  void check_real_time_order(const Ops& ops) {
    std::map<std::string, const Op*> furthest;  // by key, of the acknowledged appends
    for (const auto& [op, is_completion] : events_of(ops)) {
      if (op->name != "append" || !op->is_ok()) continue;
      const Op*& known = furthest[op->key];
      if (is_completion && (known == nullptr || known->result < op->result)) known = op;
      if (!is_completion && known != nullptr && op->result < known->result && !out_of_order_.contains(op))
        report("reordered", *op,
               fmt::format("an append returned offset {}, although offset {} was acknowledged {}", brief(op->result),
                           brief(known->result), when(known->ended)));
    }
  }

  std::map<std::string, ObservedLog> logs_;
  std::map<std::string, Positions> positions_;        // by process
  std::map<history::Position, Positions> tentative_;  // by the invocation of a transaction
  std::set<const Op*> out_of_order_;                  // the appends that are reported as nonmonotonic
  Findings findings_;
};

}  // namespace

Findings check_log(const Ops& ops, const Settings& settings) { return LogChecker().run(ops, settings); }

}  // namespace orrery::checkers
