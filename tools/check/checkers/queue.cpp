// Checks that what goes into a queue comes out once, in any order, like jepsen.checker/total-queue. Unlike there, a
// dequeue with an unknown outcome may have consumed a value.
#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "tools/check/checkers/checkers.hpp"

namespace orrery::checkers {
namespace {

struct QueuedValue {
  Ops enqueues;  // that did not fail
  const Op* rejected = nullptr;
  Ops deliveries;
};
using QueuedValues = std::map<Json, QueuedValue>;

void deliver(const Op& op, const Json& value, QueuedValues& values, Findings& findings) {
  QueuedValue& queued = values[value];
  queued.deliveries.push_back(&op);
  if (queued.deliveries.size() <= queued.enqueues.size()) return;
  const std::string delivery = fmt::format("{} returned {}", mention(op), brief(value));
  if (queued.enqueues.empty() && queued.rejected == nullptr)
    findings.add("unexpected", op, delivery + ", which no client had enqueued", {}, value);
  else if (queued.deliveries.size() > 1)
    findings.add("duplicated", op, fmt::format("{}, and so did {}", delivery, mention(*queued.deliveries.front())),
                 {queued.deliveries.front()}, value);
  else
    findings.add("aborted", op, fmt::format("{}, although {} failed", delivery, mention(*queued.rejected)),
                 {queued.rejected}, value);
}

/// The enqueues that were acknowledged before the drain, and whose values never came out.
Ops undelivered(const QueuedValues& values, const Op& drain) {
  Ops missing;
  for (const auto& [value, queued] : values) {
    std::size_t due = 0;
    for (const Op* enqueue : queued.enqueues)
      if (enqueue->precedes(drain) && ++due > queued.deliveries.size()) missing.push_back(enqueue);
  }
  return missing;
}

void find_lost(const Ops& ops, const Ops& missing, const Op& drain, Findings& findings) {
  const auto unknown = [&](std::string_view name) {
    return std::ranges::count_if(ops,
                                 [&](const Op* op) { return op->name == name && op->outcome == Outcome::unknown; });
  };
  if (missing.empty()) return;
  const std::ptrdiff_t excused = unknown("dequeue");
  if (std::ssize(missing) <= excused) {
    findings.caveat = "some values never came out, but dequeues with an unknown outcome may have taken them";
    return;
  }
  if (unknown("drain") > 0) {
    findings.undecided = "some values never came out, but a drain with an unknown outcome may have taken them";
    return;
  }
  const std::string excuse =
      excused == 0 ? "" : fmt::format("; dequeues with an unknown outcome explain at most {} of the losses", excused);
  for (const Op* enqueue : missing)
    findings.add("lost", drain,
                 fmt::format("{} enqueued {}, which was acknowledged {}, but it had not come out after {}{}",
                             enqueue->process, brief(enqueue->value), when(enqueue->ended), mention(drain), excuse),
                 {enqueue}, enqueue->value);
}

}  // namespace

Findings check_queue(const Ops& ops, const Settings& settings) {
  Findings findings;
  QueuedValues values;
  const Op* drain = nullptr;  // the last that succeeded
  for (const auto& [op, is_completion] : events_of(ops)) {
    if (!is_completion) {
      if (op->name == "drain" && op->is_ok()) drain = op;
      if (op->name == "enqueue" && op->outcome == Outcome::fail) values[op->value].rejected = op;
      if (op->name == "enqueue" && op->outcome != Outcome::fail) values[op->value].enqueues.push_back(op);
    } else if (op->name == "drain") {
      for (const Json& value : op->result) deliver(*op, value, values, findings);
    } else if (op->name == "dequeue" && !op->result.is_null()) {
      deliver(*op, op->result, values, findings);
    }
  }
  if (!settings.is_complete) return findings;  // a value may still come out
  const Op end_of_history;
  if (drain != nullptr) {
    const Ops missing = undelivered(values, *drain);
    if (missing.size() < undelivered(values, end_of_history).size())
      findings.caveat = "some values were enqueued after the last drain began, so their loss would not be noticed";
    find_lost(ops, missing, *drain, findings);
  } else if (!undelivered(values, end_of_history).empty()) {
    findings.undecided = "some values never came out, and no drain succeeded, so they may be lost or still queued";
  }
  return findings;
}

}  // namespace orrery::checkers
