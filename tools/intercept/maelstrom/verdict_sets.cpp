// Reports on broadcast and g-set as jepsen.checker/set-full does. A missing element violates a property only in a final
// read, and only if the nodes have had time to converge.
#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/check/checkers/set.hpp"
#include "tools/intercept/maelstrom/operations.hpp"
#include "tools/intercept/maelstrom/verdict.hpp"

namespace orrery::maelstrom {
namespace {

using checkers::ElementFate;

CheckedOps set_operations(const Config& config, const History& history) {
  CheckedOps all(config);
  for (const Asked& each : history.operations()) {
    if (const auto* const broadcast = each.command.as<Broadcast>()) all.add(each, "add").value = broadcast->message;
    if (const auto* const add = each.command.as<Add>()) all.add(each, "add").value = add->number;
    if (each.command.as<Read>() == nullptr && each.command.as<Final>() == nullptr) continue;
    checkers::Op& read = all.add(each, "read");
    read.is_final = each.command.as<Final>() != nullptr && !each.in_trouble;
    for (const Value& element : each.answer)
      if (element.is_number_integer()) read.result.push_back(element);
  }
  return all;
}

bool was_due_at(const ElementFate& fate, const checkers::Op* read) {
  return fate.was_missed_by(read) && read->is_final && fate.known.time <= read->invoked.time - time_to_agree;
}

/// The time from when the element became known until the last read that lacked it, in milliseconds.
std::int64_t stable_latency(const ElementFate& fate) {
  if (!fate.was_missed_by(fate.last_absent)) return 0;
  return (fate.last_absent->invoked.time - fate.known.time) / std::chrono::milliseconds(1);
}

Value quantiles_of(std::vector<std::int64_t> values) {
  constexpr std::array<std::pair<const char*, std::size_t>, 5> hundredths{
      {{"0", 0}, {"0.5", 50}, {"0.95", 95}, {"0.99", 99}, {"1", 100}}};
  std::ranges::sort(values);
  Value all;
  for (const auto& [name, part] : hundredths)
    all[name] = values[std::min(values.size() - 1, values.size() * part / 100)];
  return all;
}

Ruling missed(Claim claim, const Config& config, std::int64_t element, const ElementFate& fate, const Asked& read) {
  return {
      claim, read.client,
      fmt::format(
          "{} added {} at {}, and it was acknowledged or read at {}; the last read of {}, at {}, does not contain it",
          fate.addition->process, element, print_duration(fate.addition->invoked.time), print_duration(fate.known.time),
          config.names[read.client.value], print_duration(read.invoked.at))};
}

Ruling ruling_on_elements(const CheckedOps& all, const std::map<Value, ElementFate>& fates) {
  for (const checkers::Op* read : all.ops()) {
    if (read->name != "read") continue;
    const Asked& asked = all.origin(read);
    for (const Value& element : asked.answer) {
      const auto fate = fates.find(element);
      if (fate != fates.end() && fate->second.may_be_seen_by(*read)) continue;
      return {Claim::values_written, asked.client,
              fmt::format("{} contains {}, which no client had added, or only with an operation that failed",
                          checkers::mention(*read), in_short(element.dump()))};
    }
  }
  return {Claim::values_written};
}

/// Whether a final read lacks an element for which its node may have had no time. The last writes before the reads do
/// not count, as long as there are older ones.
bool were_read_too_soon(const History& history, const std::map<Value, ElementFate>& fates) {
  return std::ranges::any_of(history.operations(), [&](const Asked& read) {
    if (read.command.as<Final>() == nullptr || !read.is_ok()) return false;
    const std::set<Value> found(read.answer.begin(), read.answer.end());
    bool lacks_any = false;
    bool is_any_due = false;
    for (const auto& [element, fate] : fates) {
      lacks_any = lacks_any || (fate.known.order < read.invoked.order && !found.contains(element));
      is_any_due =
          is_any_due || (fate.known.order < read.invoked.order && fate.known.time <= read.invoked.at - time_to_agree);
    }
    return lacks_any && (read.in_trouble || !is_any_due);
  });
}

}  // namespace

Verdict verdict_on_set(const Config& config, const History& history) {
  Ruling nothing_lost{Claim::nothing_lost};
  Ruling converges{Claim::converges};
  std::vector<std::int64_t> latencies;
  std::vector<std::int64_t> lost;
  std::vector<std::int64_t> stale;
  std::vector<std::int64_t> never_read;
  const CheckedOps all = set_operations(config, history);
  const std::map<Value, ElementFate> fates = checkers::element_fates(all.ops());
  for (const auto& [value, fate] : fates) {
    const auto element = value.get<std::int64_t>();
    if (fate.is_stable()) {
      latencies.push_back(stable_latency(fate));
      if (latencies.back() > 0) stale.push_back(element);
    } else {
      (fate.is_lost() ? lost : never_read).push_back(element);
    }
    if (nothing_lost.evidence.empty() && fate.is_lost() && was_due_at(fate, fate.last_absent))
      nothing_lost = missed(Claim::nothing_lost, config, element, fate, all.origin(fate.last_absent));
    if (converges.evidence.empty() && was_due_at(fate, fate.last_final_absent))
      converges = missed(Claim::converges, config, element, fate, all.origin(fate.last_final_absent));
  }
  Verdict verdict{{{"valid?", lost.empty() && latencies.empty() ? Value(":unknown") : Value(lost.empty())},
                   {"attempt-count", fates.size()},
                   {"stable-count", latencies.size()},
                   {"lost-count", lost.size()},
                   {"lost", lost},
                   {"stale-count", stale.size()},
                   {"stale", stale},
                   {"never-read-count", never_read.size()},
                   {"never-read", never_read}},
                  {}};
  if (!latencies.empty()) verdict.summary["stable-latencies"] = quantiles_of(std::move(latencies));
  if (history.is_over()) verdict.rulings = {nothing_lost, converges};
  verdict.rulings.push_back(ruling_on_elements(all, fates));
  if (history.has_failed_final_read())
    leave_undecided(verdict, Claim::converges, "a final read failed");
  else if (were_read_too_soon(history, fates))
    leave_undecided(verdict, Claim::converges, "a final read lacks an element, but its node had no time to converge");
  return verdict;
}

}  // namespace orrery::maelstrom
