// A lease that runs out has no record, so its fact is inserted at that time. A renewal only continues its interval.
#include "tools/render/events/reported_locks.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/text_values.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::diagrams {
namespace {

void declare_lock_intervals(TraceHeader& header) {
  const std::string held(ReportedLocks::held_fact);
  if (std::ranges::count(header.intervals, held, &TraceInterval::begins) > 0) return;
  header.intervals.insert(header.intervals.end(),
                          {{"believes", false, held, {"LockReleased"}, "lock", "client"},
                           {"waits", false, "LockWanted", {held, "LockReleased"}, "lock", "client", false, false, true},
                           {"holds", true, "LockGranted", {"LockFreed"}, "lock", "client"},
                           {"resource", true, "LockedWrite", {}, "resource", "", false, true}});
}

std::string lease_text(TraceTime lease) { return print_duration(tools::round_ms(Duration(lease))); }

}  // namespace

void ReportedLocks::add(const TraceRecord& origin, const nlohmann::ordered_json& record) {
  const std::string state = record.at("state");
  Holder holder{state == "granted" || state == "freed", record.at("name"), record.at("client"), origin.node.value()};
  if (holder.client.empty()) holder.client = trace_.header.nodes[holder.reporter].name;
  Terms terms;
  if (!record.at("token").is_null()) terms.token = record.at("token").dump();
  if (!record.at("lease").is_null()) {
    terms.lease = sim::parse_duration(record.at("lease").get<std::string>(), sim::Sign::allowed).count();
    terms.expiry = origin.time + std::min(*terms.lease, kNever - origin.time);
  }
  declare_lock_intervals(trace_.header);
  if (state == "written") return add_write(origin, holder, terms);
  if (state == "held" || state == "granted")
    return terms.expiry > origin.time ? begin_hold(origin, holder, terms) : end_hold(origin, holder, true);
  if (state != "waiting" || holders_.contains(holder)) end_hold(origin, holder, false);
  if (state == "waiting")
    add_fact(origin, holder, {},
             {"LockWanted", {}, {}, Significance::routine, fmt::format("{} waits for {}", holder.client, holder.lock)});
}

void ReportedLocks::advance_to(TraceTime time) {
  const auto expiry_of = [](const auto& entry) { return entry.second.expiry; };
  while (!holders_.empty()) {
    const auto next = std::ranges::min_element(holders_, {}, expiry_of);
    if (next->second.expiry > time) return;
    const Holder holder = next->first;
    const std::uint64_t event = trace_.records.empty() ? 0 : trace_.records.back().event;
    end_hold({event, next->second.expiry, holder.reporter, {}, {}}, holder, true);
  }
}

void ReportedLocks::crash(std::size_t node) {
  std::erase_if(holders_, [&](const auto& entry) { return !entry.first.is_grant && entry.first.reporter == node; });
}

void ReportedLocks::begin_hold(const TraceRecord& origin, const Holder& holder, const Terms& terms) {
  const auto old = holders_.find(holder);
  const bool is_renewal = old != holders_.end() && (terms.token.empty() || terms.token == old->second.token);
  FactObserved fact{holder.is_grant ? "LockGranted" : std::string(held_fact), {}, {}};
  if (is_renewal) {
    old->second.expiry = terms.expiry;
    fact.summary = fmt::format("{}'s lease on {} is renewed", holder.client, holder.lock);
    return add_fact(origin, holder, terms, std::move(fact));
  }
  if (old != holders_.end()) end_hold(origin, holder, false);
  holders_[holder] = terms;
  const std::string& reporter = trace_.header.nodes[holder.reporter].name;
  const std::string action =
      holder.is_grant ? fmt::format("grants {} to {}", holder.lock, holder.client) : "holds " + holder.lock;
  const std::string token = terms.token.empty() ? "" : ", token " + terms.token;
  const std::string& actor = holder.is_grant ? reporter : holder.client;
  fact.significance = Significance::decision;
  fact.summary = fmt::format("{} {}{}", actor, action, token);
  fact.label =
      (actor == reporter ? action + token : fact.summary) + (terms.lease ? ", lease " + lease_text(*terms.lease) : "");
  add_fact(origin, holder, terms, std::move(fact));
}

void ReportedLocks::end_hold(const TraceRecord& origin, const Holder& holder, bool has_expired) {
  const bool had_hold = holders_.erase(holder) > 0;
  if (holder.is_grant && !has_expired)  // another replica may have reported the grant
    std::erase_if(holders_, [&](const auto& entry) {
      return entry.first.is_grant && entry.first.lock == holder.lock && entry.first.client == holder.client;
    });
  const std::string& reporter = trace_.header.nodes[holder.reporter].name;
  FactObserved fact{holder.is_grant ? "LockFreed" : "LockReleased", {}, {}};
  if (has_expired) {
    fact.label = had_hold ? "lease expires" : "lease already over";
    fact.significance = Significance::harm;
    fact.summary = had_hold ? fmt::format("{}'s lease on {} expires", holder.client, holder.lock)
                            : fmt::format("{} gets {} after its lease has ended", holder.client, holder.lock);
    if (holder.is_grant) fact.summary += " at " + reporter;
    if (!had_hold) {  // no bar ends here that could carry the label, so it gets a point of its own
      add_fact(origin, holder, {}, {fact.type, {}, {}});
      fact.type = "LockAcquiredLate";
    }
  } else {
    fact.summary = holder.is_grant ? fmt::format("{} takes {} back from {}", reporter, holder.lock, holder.client)
                                   : fmt::format("{} releases {}", holder.client, holder.lock);
  }
  add_fact(origin, holder, {}, std::move(fact));
}

/// Further writes of one client with one token are a single interval.
void ReportedLocks::add_write(const TraceRecord& origin, const Holder& writer, const Terms& terms) {
  const std::string label = writer.client + (terms.token.empty() ? "" : ", token " + terms.token);
  const bool is_new = std::exchange(last_writes_[writer.lock], label) != label;
  const nlohmann::ordered_json body{{"lock", writer.lock}, {"resource", "writes under " + writer.lock}};
  append_like(trace_, origin,
              FactObserved{is_new ? "LockedWrite" : "RepeatedWrite", is_new ? label : "",
                           JsonText(trace::line_of(body)), Significance::routine,
                           fmt::format("the resource of {} accepts a write from {}", writer.lock, label)});
}

void ReportedLocks::add_fact(const TraceRecord& origin, const Holder& holder, const Terms& terms, FactObserved fact) {
  nlohmann::ordered_json body{{"lock", holder.lock}, {"client", holder.client}};
  if (!terms.token.empty()) body["token"] = terms.token;
  if (terms.lease) body["lease"] = lease_text(*terms.lease);
  fact.body.text() = trace::line_of(body);
  append_like(trace_, origin, std::move(fact));
}

}  // namespace orrery::diagrams
