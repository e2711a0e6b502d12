// The simple checkers: echo, unique-ids and the counters (maelstrom.workload.echo, jepsen.checker/unique-ids,
// maelstrom.workload.pn-counter), and availability (maelstrom.checker).
#include "tools/intercept/maelstrom/verdict.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/intercept/maelstrom/operations.hpp"

namespace orrery::maelstrom {
namespace {

Verdict verdict_on_echoes(const History& history) {
  Ruling ruling{Claim::echoes};
  Value errors;
  for (const Asked& each : history.operations()) {
    const auto* const echo = each.command.as<Echo>();
    if (echo == nullptr || !each.has_ended() || each.answer == text_of(*echo)) continue;
    const std::string error = fmt::format("expected the echo \"{}\", got {}", text_of(*echo),
                                          each.is_ok() ? in_short(each.answer.dump()) : "none");
    if (errors.empty()) ruling = {Claim::echoes, each.client, error};
    errors.push_back(error);
  }
  return {{{"valid?", errors.empty()}, {"errors", errors}}, {ruling}};
}

Verdict verdict_on_ids(const Config& config, const History& history) {
  Ruling ruling{Claim::unique_ids};
  CheckedOps acknowledged(config);
  for (const Asked& each : history.operations())
    if (each.is_ok()) acknowledged.add(each, "generate").result = each.answer;
  Value duplicated = Value::object();
  for (const checkers::Finding& finding : checkers::check_unique_ids(acknowledged.ops(), {}).found) {
    if (duplicated.empty()) ruling = {Claim::unique_ids, acknowledged.origin(finding.op).client, finding.evidence};
    const std::string id = finding.op->result.dump();
    duplicated[id] = duplicated.value(id, 1) + 1;
  }
  return {{{"valid?", duplicated.empty()},
           {"attempted-count", history.operations().size()},
           {"acknowledged-count", acknowledged.ops().size()},
           {"duplicated-count", duplicated.size()},
           {"duplicated", duplicated}},
          {ruling}};
}

/// Closed, disjoint intervals in ascending order.
using Ranges = std::vector<std::pair<std::int64_t, std::int64_t>>;

/// The possible sums: all additions acknowledged by `sure_until`, plus any subset of the indeterminate ones.
Ranges sums_of(const History& history, Duration sure_until) {
  Ranges sums{{0, 0}};
  for (const Asked& each : history.operations()) {
    const auto* const add = each.command.as<Add>();
    if (add == nullptr || each.outcome == Outcome::fail) continue;
    Ranges all = each.is_ok() && each.ended.at <= sure_until ? Ranges() : sums;
    for (const auto& [least, most] : sums) all.emplace_back(least + add->number, most + add->number);
    std::ranges::sort(all);
    sums.clear();
    for (const auto& range : all)
      if (!sums.empty() && range.first <= sums.back().second + 1)
        sums.back().second = std::max(sums.back().second, range.second);
      else
        sums.push_back(range);
  }
  return sums;
}

bool has(const Ranges& ranges, std::int64_t number) {
  return std::ranges::any_of(ranges, [&](const auto& each) { return each.first <= number && number <= each.second; });
}

std::string text_of(const Ranges& ranges) {
  std::vector<std::string> parts;
  for (const auto& [least, most] : ranges)
    parts.push_back(least == most ? std::to_string(least) : fmt::format("{} to {}", least, most));
  return in_short(fmt::format("{}", fmt::join(parts, " or ")));
}

/// A read may miss any addition, but cannot exceed those that began before it ended.
Ruling ruling_on_counter_values(const History& history) {
  std::map<std::uint64_t, std::pair<std::int64_t, std::int64_t>> bounds{{0, {0, 0}}};  // by Moment::order
  for (const Asked& each : history.operations()) {
    const auto* const add = each.command.as<Add>();
    if (add == nullptr || each.outcome == Outcome::fail) continue;
    auto next = bounds.rbegin()->second;
    (add->number < 0 ? next.first : next.second) += add->number;
    bounds.emplace(each.invoked.order, next);
  }
  for (const Asked& each : history.operations()) {
    if (!each.is_ok() || (each.command.as<Read>() == nullptr && each.command.as<Final>() == nullptr)) continue;
    const Ranges possible{std::prev(bounds.upper_bound(each.ended.order))->second};
    if (!has(possible, each.answer.get<std::int64_t>()))
      return {Claim::values_written, each.client,
              fmt::format("the read at {} returned {}, but the additions that did not fail allow only {}",
                          print_duration(each.invoked.at), each.answer.dump(), text_of(possible))};
  }
  return {Claim::values_written};
}

Verdict verdict_on_counter(const History& history) {
  const Ranges acceptable = sums_of(history, Duration::max());
  Verdict verdict{{{"acceptable", acceptable}, {"final-reads", Value::array()}, {"errors", nullptr}}, {}};
  bool was_too_soon = false;
  for (const Asked& each : history.operations()) {
    if (each.command.as<Final>() == nullptr || !each.is_ok()) continue;
    const auto found = each.answer.get<std::int64_t>();
    verdict.summary["final-reads"].push_back(found);
    if (!has(acceptable, found)) verdict.summary["errors"].push_back(found);
    if (!history.is_over()) continue;
    const Ranges by_then = sums_of(history, each.invoked.at - time_to_agree);
    was_too_soon = was_too_soon || (each.in_trouble && !has(by_then, found));
    if (each.in_trouble && !has(by_then, found)) continue;
    verdict.rulings.push_back(
        {Claim::counter_in_bounds, each.client,
         has(by_then, found)
             ? ""
             : fmt::format("the final read returned {}, but the additions sum to {}", found, text_of(by_then))});
  }
  verdict.summary["valid?"] = verdict.summary["errors"].is_null();
  verdict.rulings.push_back(ruling_on_counter_values(history));
  if (history.has_failed_final_read()) leave_undecided(verdict, Claim::counter_in_bounds, "a final read failed");
  if (was_too_soon) leave_undecided(verdict, Claim::counter_in_bounds, "a node had no time to converge");
  return verdict;
}

}  // namespace

std::optional<Claim> final_property_of(Workload workload) {
  if (workload == Workload::broadcast || workload == Workload::g_set) return Claim::converges;
  if (workload == Workload::kafka) return Claim::records_kept;
  if (has_final_reads(workload)) return Claim::counter_in_bounds;
  return std::nullopt;
}

void leave_undecided(Verdict& verdict, Claim property, std::string_view why) {
  std::erase_if(verdict.rulings, [&](const Ruling& each) { return each.claim == property && each.evidence.empty(); });
  if (verdict.summary["valid?"] == true) verdict.summary["valid?"] = ":unknown";
  verdict.summary["error"] = std::string(why);
}

checkers::Op& CheckedOps::add(const Asked& asked, const char* name) {
  origins_.push_back(&asked);
  return ops_.emplace_back(checkers::Op{.process = config_.names[asked.client.value],
                                        .name = name,
                                        .outcome = asked.outcome,
                                        .invoked = {asked.invoked.order, asked.invoked.at},
                                        .ended = {asked.ended.order, asked.ended.at}});
}

Verdict verdict_on(const Config& config, const History& history) {
  switch (config.workload) {
    case Workload::echo:
      return verdict_on_echoes(history);
    case Workload::unique_ids:
      return verdict_on_ids(config, history);
    case Workload::broadcast:
    case Workload::g_set:
      return verdict_on_set(config, history);
    case Workload::g_counter:
    case Workload::pn_counter:
      return verdict_on_counter(history);
    case Workload::kafka:
      return verdict_on_logs(config, history);
    case Workload::txn_list_append:
    case Workload::txn_rw_register:
      return verdict_on_transactions(config, history);
    case Workload::lin_kv:
      break;
  }
  return {{{"valid?", true}}, {}};  // the simulator checks `linearizable` itself
}

Verdict verdict_on_availability(const Config& config, const History& history) {
  constexpr std::int64_t billion = 1'000'000'000;
  const auto asked = static_cast<std::int64_t>(history.operations().size());
  const std::int64_t ok = std::ranges::count_if(history.operations(), &Asked::is_ok);
  const bool is_enough = ok * billion >= asked * config.options.availability.parts_per_billion;
  Verdict verdict{
      {{"valid?", is_enough}, {"ok-fraction", asked == 0 ? 1.0 : static_cast<double>(ok) / static_cast<double>(asked)}},
      {}};
  if (history.is_over())
    verdict.rulings.push_back({Claim::available, no_node,
                               is_enough
                                   ? ""
                                   : fmt::format("{} of {} operations succeeded; expected a fraction of at least {}",
                                                 ok, asked, print_ratio(config.options.availability))});
  return verdict;
}

}  // namespace orrery::maelstrom
