// Kinds of fault are left out one after another, and stay out if the seed still fails in the same way.
#include "tools/engine/signature/cause.hpp"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/spec/record_checker.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/backend.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::campaign {
namespace {

constexpr std::string_view reason_mark = "reason: ";
constexpr std::string_view fault_mark = "fault: ";
constexpr std::string_view no_fault = "none";

bool is_part_of_cause(const std::string& part) { return part.starts_with(reason_mark) || part.starts_with(fault_mark); }

/// A program's own message names the cause better. But it is not about the state records that another one printed.
bool needs_cause(const sim::Plan& plan, const sim::RunResult& failed) {
  if (failed.outcome != sim::RunOutcome::violation) return false;
  const bool is_rule_of_records = std::ranges::any_of(failed.claims, [&](const sim::ClaimReport& each) {
    return each.info.name == failed.violation->claim && each.info.needs == spec::needs_records &&
           each.info.kind != ClaimKind::eventually;
  });
  return is_rule_of_records || (sim::backend_of(*plan.system).runs_binaries && failed.remarks.signature.empty());
}

bool fails_alike(const sim::RunResult& first, const sim::RunResult& other) {
  return other.violation && other.violation->claim == first.violation->claim &&
         other.violation->cites.reason == first.violation->cites.reason;
}

/// The faults keep their places, so that a guided campaign's mutations still apply. Steps cannot be left out.
sim::Plan with_only(sim::Plan plan, const std::set<std::string>& kinds) {
  for (sim::Action& fault : plan.faults)
    if (const std::string kind = kind_of_fault(fault.verb); !kind.empty() && !kinds.contains(kind)) fault.chance = 0;
  return plan;
}

}  // namespace

bool FailureCause::explains(const FailureCause& other) const {
  return reason == other.reason && std::ranges::includes(other.faults, faults);
}

bool FailureCause::contradicts(const FailureCause& other) const {
  const auto is_shared = [&](const std::string& kind) { return other.faults.contains(kind); };
  return reason != other.reason ||
         (!faults.empty() && !other.faults.empty() && std::ranges::none_of(faults, is_shared));
}

std::vector<std::string> FailureCause::parts() const {
  std::vector<std::string> parts;
  if (!reason.empty()) parts.push_back(fmt::format("{}{}", reason_mark, reason));
  for (const std::string& kind : faults) parts.push_back(fmt::format("{}{}", fault_mark, kind));
  if (faults.empty()) parts.push_back(fmt::format("{}{}", fault_mark, no_fault));
  return parts;
}

std::string FailureCause::text() const { return fmt::format("{}", fmt::join(parts(), "; ")); }

std::optional<FailureCause> cause_in_signature(const std::vector<std::string>& signature) {
  if (signature.empty() || !signature.back().starts_with(fault_mark)) return std::nullopt;
  FailureCause cause;
  for (const std::string& part : signature) {
    if (part.starts_with(reason_mark)) cause.reason = part.substr(reason_mark.size());
    if (part.starts_with(fault_mark)) cause.faults.insert(part.substr(fault_mark.size()));
  }
  cause.faults.erase(std::string(no_fault));
  return cause;
}

std::optional<FailureCause> cause_in_text(const std::string& signature) {
  std::vector<std::string> parts;
  for (const std::string_view part : sim::parts_of(signature, ';')) parts.emplace_back(sim::trimmed(part));
  return std::ranges::all_of(parts, is_part_of_cause) ? cause_in_signature(parts) : std::nullopt;
}

std::vector<std::string> without_cause(std::vector<std::string> signature) {
  while (!signature.empty() && is_part_of_cause(signature.back())) signature.pop_back();
  return signature;
}

std::string kind_of_fault(sim::Verb verb) {
  using sim::Verb;
  const sim::FaultKind& kind = sim::fault_kind(verb);
  const std::string_view name = name_of(verb);
  if (kind.is(sim::FaultKind::benign)) return {};
  if (kind.target != sim::FaultTarget::nodes || kind.is(sim::FaultKind::isolates_node) || name.starts_with("tcp_"))
    return "network";
  if (verb == Verb::terminate || verb == Verb::replace) return "crash";
  if (verb == Verb::slow) return "pause";
  return std::string(name.substr(0, name.find('_')));
}

std::optional<FailureCause> find_cause(const sim::Plan& plan, const sim::RunResult& failed,
                                       const std::function<sim::RunResult(const sim::Plan&)>& run) {
  if (!needs_cause(plan, failed)) return std::nullopt;
  FailureCause cause{.reason = failed.violation->cites.reason};
  std::set<std::string> of_steps;
  for (std::size_t i = 0; i < std::min(plan.faults.size(), failed.faults.size()); ++i)
    if (const std::string kind = kind_of_fault(plan.faults[i].verb); !kind.empty() && failed.faults[i].fired > 0) {
      cause.faults.insert(kind);
      if (plan.faults[i].is_step) of_steps.insert(kind);
    }
  for (const std::string& kind : std::set(cause.faults)) {
    if (of_steps.contains(kind)) continue;
    cause.faults.erase(kind);
    if (!fails_alike(failed, run(with_only(plan, cause.faults)))) cause.faults.insert(kind);
  }
  return cause;
}

}  // namespace orrery::campaign
