// Everything here is a sum, a minimum or a maximum, so that the order of the runs cannot be seen in the result.
#include "tools/engine/verdict/tally.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <tuple>

namespace orrery::tools {
namespace {

using campaign::SeedRecord;

void add_claim(ClaimTally& into, const ClaimTally& more) {
  into.kind = std::max(into.kind, more.kind);  // an assertion counts as `always` in seeds that never print it
  into.checks += more.checks;
  into.judged += more.judged;
  into.reached += more.reached;
  into.violated += more.violated;
  into.ignored += more.ignored;
  if (more.first_reached && (!into.first_reached || more.first_reached < into.first_reached))
    into.first_reached = more.first_reached;
}

void add_fault(FaultTally& into, const FaultTally& more) {
  into.fired += more.fired;
  into.skipped += more.skipped;
  into.seeds += more.seeds;
  into.owed = into.owed || more.owed;
}

constexpr std::uint64_t one_if(bool condition) { return condition ? 1 : 0; }

ClaimTally tally_of(const SeedRecord::Claim& claim, std::uint64_t seed) {
  const bool is_reached = claim.reached && !claim.ignored;
  return {claim.kind,
          claim.checks,
          one_if(claim.checks > 0 && !claim.ignored),
          one_if(is_reached),
          one_if(claim.violated),
          one_if(claim.ignored),
          is_reached ? std::optional(seed) : std::nullopt};
}

ObligationTally tally_of(const Obligation& obligation, std::optional<std::uint64_t> seed) {
  if (obligation.met > 0) return {.met = obligation.met, .runs_met = 1};
  return {.runs_unmet = one_if(obligation.level != ObligationLevel::waived),
          .level = obligation.level,
          .doubt = obligation.doubt,
          .can_dismiss = obligation.can_dismiss,
          .cause = obligation.cause,
          .seed = obligation.needs_batch ? std::nullopt : seed};
}

/// The lowest is the best example.
auto rank_as_example(const ObligationTally& of) {
  return std::make_tuple(of.level == ObligationLevel::waived, of.doubt.reason.empty(), !of.seed, of.seed,
                         std::cref(of.doubt.reason));
}

bool lacks_evidence(const Obligation& obligation) {
  return obligation.doubt.kind == DoubtKind::no_evidence && obligation.met == 0 &&
         obligation.level != ObligationLevel::waived;
}

/// Follows the causes of open obligations, each of them once.
class RootCauses {
 public:
  explicit RootCauses(const Tally& tally) : tally_(tally) {}

  /// The last open obligation in the chain of causes. If the chain ends in a cycle, the one with the lowest ID in it.
  /// Empty if that is `id` itself.
  [[nodiscard]] std::string of(const std::string& id) {
    std::vector<std::string_view> chain;
    const std::string* last = &id;
    for (const std::string* next = last; next != nullptr; next = open_cause_of(*last)) {
      last = next;
      if (!roots_.try_emplace(*last).second) break;
      chain.emplace_back(*last);
    }
    std::string_view root = roots_.at(*last);
    if (root.empty()) root = *std::min_element(std::ranges::find(chain, *last), chain.end());
    for (const std::string_view each : chain) roots_[each] = root;
    return root == id ? "" : std::string(root);
  }

 private:
  [[nodiscard]] const std::string* open_cause_of(const std::string& id) const {
    const auto cause = tally_.obligations.find(tally_.obligations.at(id).cause);
    const bool is_open = cause != tally_.obligations.end() && tally_.state_of(cause->second) == ObligationState::open;
    return is_open ? &cause->first : nullptr;
  }

  const Tally& tally_;
  std::map<std::string_view, std::string_view> roots_;  // empty for those in the chain that is being followed
};

}  // namespace

void ObligationTally::join(const ObligationTally& other) {
  const ObligationLevel weakest = level == ObligationLevel::waived || other.level == ObligationLevel::waived
                                      ? std::max(level, other.level)
                                      : std::min(level, other.level);
  if (rank_as_example(other) < rank_as_example(*this))
    std::tie(doubt, can_dismiss, cause, seed, file) =
        std::tie(other.doubt, other.can_dismiss, other.cause, other.seed, other.file);
  level = weakest;
  met += other.met;
  runs_met += other.runs_met;
  runs_unmet += other.runs_unmet;
}

void Tally::add(const SeedRecord& run) {
  ++runs;
  failed += one_if(run.failure.has_value());
  ++outcomes.at(static_cast<std::size_t>(run.outcome));
  for (const SeedRecord::Claim& each : run.claims) add_claim(claims[each.name], tally_of(each, run.seed));
  for (const SeedRecord::Fault& each : run.faults)
    add_fault(faults[each.id], {each.fired, each.skipped, one_if(each.fired > 0), each.owed});
  for (const Obligation& each : run.obligations)
    obligations[each.id].join(tally_of(each, run.mutations.empty() ? std::optional(run.seed) : std::nullopt));
  for (const std::string& each : run.warnings) ++warnings[each];
  if (!run.evidence) return;
  add_evidence(*run.evidence);
  if (run.outcome != sim::RunOutcome::pass) return;
  ++passing_runs;
  runs_with_evidence += one_if(std::ranges::none_of(run.obligations, lacks_evidence));
}

void Tally::join(const Tally& other) {
  runs += other.runs;
  failed += other.failed;
  known += other.known;
  for (std::size_t i = 0; i < outcomes.size(); ++i) outcomes[i] += other.outcomes[i];
  add_evidence(other.evidence);
  passing_runs += other.passing_runs;
  runs_with_evidence += other.runs_with_evidence;
  for (const auto& [name, each] : other.claims) add_claim(claims[name], each);
  for (const auto& [id, each] : other.faults) add_fault(faults[id], each);
  for (const auto& [id, each] : other.obligations) obligations[id].join(each);
  for (const auto& [text, count] : other.warnings) warnings[text] += count;
}

void Tally::add_evidence(const PassEvidence& more) {
  evidence.faults_fired += more.faults_fired;
  evidence.operations_succeeded += more.operations_succeeded;
  evidence.checks_after_fault += more.checks_after_fault;
}

void Tally::add_overall(const Obligation& obligation) {
  ObligationTally own = tally_of(obligation, std::nullopt);
  own.runs_unmet = 0;
  obligations[obligation.id].join(own);
}

void Tally::add_disproved(const std::string& id, const std::string& reason) {
  obligations[id] = {.level = ObligationLevel::expected, .doubt = {"", DoubtKind::unfinished, reason}};
}

ClaimStatus Tally::status_of(const ClaimTally& claim) const {
  if (claim.violated > 0) return ClaimStatus::violated;
  if (claim.judged == 0) return claim.ignored >= runs ? ClaimStatus::ignored : ClaimStatus::not_judged;
  if (claim.kind == ClaimKind::sometimes) return claim.reached > 0 ? ClaimStatus::reached : ClaimStatus::not_reached;
  return claim.kind == ClaimKind::eventually && claim.reached == 0 ? ClaimStatus::not_judged : ClaimStatus::held;
}

// The state of an obligation is that of the first row that applies:
//
//   level      kind of doubt   condition                                    state
//   any        unexercised     some run met it                              met
//   waived     any                                                          met if some run met it, else waived
//   wanted     no_evidence     one run had faults, load and checks          met
//   any        unexercised     runs are missing, as in one shard            deferred
//   expected   any                                                          failed
//   wanted     either of those a run failed, and might have met it          deferred
//   wanted     any                                                          open
//
// Only what runs have asked for can be met by another run or deferred. The verdict is "violated" if a run has a new
// failure or an obligation has failed, else "undecided" if one is open, and else "passed".
ObligationState Tally::state_of(const ObligationTally& obligation) const {
  using enum ObligationState;
  const bool is_unexercised = obligation.doubt.kind == DoubtKind::unexercised;
  const bool needs_one_run = obligation.runs_unmet > 0 && is_unexercised;
  const bool needs_evidence = obligation.runs_unmet > 0 && obligation.doubt.kind == DoubtKind::no_evidence;
  if (is_unexercised && obligation.runs_met > 0) return met;
  if (obligation.level == ObligationLevel::waived) return obligation.runs_met > 0 ? met : waived;
  if (needs_evidence && runs_with_evidence > 0) return met;
  if (needs_one_run && is_partial) return deferred;
  if (obligation.level == ObligationLevel::expected) return ObligationState::failed;
  if ((needs_one_run || needs_evidence) && has_new_failure()) return deferred;
  return open;
}

std::vector<ListedObligation> Tally::listed() const {
  std::vector<ListedObligation> all;
  all.reserve(obligations.size());
  RootCauses roots(*this);
  for (const auto& [id, each] : obligations) {
    const ObligationState state = state_of(each);
    all.push_back({each, id, state, state == ObligationState::open ? roots.of(id) : ""});
  }
  return all;
}

std::vector<ListedObligation> Tally::listed(ObligationState state) const {
  std::vector<ListedObligation> all = listed();
  std::erase_if(all, [state](const ListedObligation& each) { return each.state != state; });
  return all;
}

TestVerdict Tally::verdict() const {
  ObligationState worst = ObligationState::met;
  for (const auto& [id, each] : obligations) worst = std::max(worst, state_of(each));
  if (has_new_failure() || worst == ObligationState::failed) return TestVerdict::violated;
  return worst == ObligationState::open ? TestVerdict::undecided : TestVerdict::passed;
}

TestVerdict worst_verdict(std::span<const Tally> all) {
  TestVerdict worst = TestVerdict::passed;
  for (const Tally& each : all) worst = std::max(worst, each.verdict());
  return worst;
}

ExitStatus exit_status_of(std::span<const Tally> all) {
  const TestVerdict worst = worst_verdict(all);
  return worst == TestVerdict::violated ? finding : worst == TestVerdict::undecided ? undecided : as_expected;
}

}  // namespace orrery::tools
