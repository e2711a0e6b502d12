// A search owes evidence for what its bounds allow, and a check of each property that the scenario defines or names.
// A property group has members for many occasions, so those are only listed.
#include "tools/engine/explore/search_verdict.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/plan/doubts.hpp"

namespace orrery::tools {
namespace {

void review_skipped_properties(const SearchStart& start, sim::ObligationWriter& list) {
  const auto skip = [&](std::string_view name, ClaimKind kind) {
    const bool is_invariant = kind == ClaimKind::always;
    list.count(sim::obligation_id(sim::topics::property, name), 0,
               kind == ClaimKind::eventually ? sim::doubts::liveness : sim::doubts::property,
               fmt::format("{} was skipped, because {}", name,
                           is_invariant ? "it refers to the scenario's faults or workload"
                                        : "model checking covers only invariants"),
               is_invariant ? "add --at 0s, and --op or --ops for client operations" : "check it with `fuzz`");
  };
  for (const sim::WrittenClaim& each : start.left_out) skip(each.id, each.claim_kind());
  for (const sim::WrittenClaim& each : start.plan.written_claims)
    if (each.claim_kind() != ClaimKind::always) skip(each.id, each.claim_kind());
  for (const sim::ClaimReport& each : start.world.claims())
    if (each.info.kind > ClaimKind::step && !each.ignored &&
        std::ranges::count(start.plan.named_claims, each.info.name) > 0)
      skip(each.info.name, each.info.kind);
}

void review_proof(const SearchStart& start, const explore::CheckerUse& use, sim::ObligationWriter& list) {
  const explore::InvariantSet named = named_invariants(start);
  for (std::size_t i = 0; i < named.size(); ++i) {
    if (!named[i]) continue;
    const std::string_view name = start.world.claims()[i].info.name;
    list.count(sim::obligation_id(sim::topics::property, name), use.checked[i] ? 1 : 0, sim::doubts::property,
               fmt::format(R"({} is in "check", but was never evaluated)", name),
               "raise the bounds, such as --ops or --crashes");
  }
  const explore::Costs most = start.budget.most;
  if (use.evidence.faults_fired == 0 && most.of(explore::Cost::crashes) + most.of(explore::Cost::wipes) > 0)
    list.raise(sim::doubts::no_faults, "the bounds allow crashes, but no node can crash", "allow none");
  if (use.evidence.operations_succeeded == 0 && !start.budget.asks.empty())
    list.raise(sim::doubts::no_load, "no operation succeeded", "raise --timers or --terms");
  if (!use.any_checked && !start.budget.finds_deadlocks)
    list.raise(sim::doubts::no_checks, "nothing was checked", R"(add an invariant to "check")");
}

void review_sampling(const SearchStart& start, const explore::Sampled& sampled, sim::ObligationWriter& list) {
  if (!sampled.sites().empty())
    list.raise(sim::doubts::choices,
               fmt::format("these random choices have too many values, so they were only sampled: {}",
                           fmt::join(sampled.sites(), ", ")));
  if (sampled.timing)
    list.raise(sim::doubts::timing,
               fmt::format("the code reads a clock or has timers that race, and the time between events was {}",
                           start.is_at_boot ? "only sampled" : "not varied"));
}

/// Why a search has no proof, and how to get one.
Doubt doubt_about_end(const SearchLimits& limits, const Exploration& exploration) {
  const auto cut_off = [&](std::string reason) {
    std::string remedy =
        "lower the bounds, or use --keep FILE to make the search resumable; --order novelty searches deeper";
    if (!limits.keep.empty()) remedy = fmt::format("saved in {}: run the same command again to resume", limits.keep);
    if (limits.order == explore::Order::walks) remedy = "random walks prove nothing; use --order breadth";
    return Doubt{"unchecked.states", DoubtKind::unfinished, std::move(reason), std::move(remedy)};
  };
  switch (exploration.end) {
    case Exploration::End::depth:
      return {"unchecked.depth", DoubtKind::unfinished,
              fmt::format("some runs are longer than --depth {}", limits.depth),
              "raise --depth, or lower the other bounds"};
    case Exploration::End::states:
      if (limits.order == explore::Order::walks)
        return cut_off(fmt::format("the random walks reached --states {}", limits.states));
      if (limits.states > exploration.counts.states)
        return cut_off("the number of states exceeds the supported maximum");
      return cut_off(fmt::format("the number of states exceeds --states {}", limits.states));
    case Exploration::End::time:
      return cut_off(fmt::format("--time {} expired", print_duration(limits.time)));
    case Exploration::End::unchecked:
      return {"unchecked.invariants", DoubtKind::unexercised, "no run within these bounds evaluates any invariant",
              "raise them, or see what the checkers' concerns() accept"};
    default:
      return cut_off("the search was interrupted");
  }
}

}  // namespace

Obligation unfinished_search(Doubt doubt) { return {whole_search_id, 0, ObligationLevel::wanted, std::move(doubt)}; }

std::vector<Obligation> obligations_of(const SearchStart& start, const SearchLimits& limits,
                                       const Exploration& exploration) {
  const explore::CheckerUse& use = exploration.counts.checkers;
  const bool is_whole = exploration.end == Exploration::End::exhausted;
  std::vector<Obligation> obligations{is_whole ? Obligation{whole_search_id, 1}
                                               : unfinished_search(doubt_about_end(limits, exploration))};
  sim::ObligationWriter list(obligations, start.plan.system_setup.stances);
  review_skipped_properties(start, list);
  if (is_whole || exploration.end == Exploration::End::depth) review_sampling(start, use.sampled, list);
  if (is_whole) review_proof(start, use, list);
  return obligations;
}

}  // namespace orrery::tools
