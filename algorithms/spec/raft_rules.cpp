// Each rule is the precondition of a step in Figure 2 of the Raft paper or in Ongaro's thesis, or an invariant that
// follows from those. README.md maps the steps to the rules.
#include "algorithms/spec/raft_rules.hpp"

#include <algorithm>
#include <chrono>

#include "algorithms/spec/raft_properties.hpp"

namespace orrery::spec {
namespace {

[[nodiscard]] Rule on_records(ClaimInfo property, std::string_view fields) {
  property.needs = needs_records;
  return {property, fields};
}

/// A rule that fails at the cause of a bug. A scenario that expects the later harm does not check it.
[[nodiscard]] Rule on_cause(ClaimInfo property, std::string_view fields) {
  property.early = true;
  return on_records(property, fields);
}

/// Records do not say how long a library's timers are, so this allows more time than the built-in Raft gets.
[[nodiscard]] ClaimInfo for_any_timers(ClaimInfo liveness) {
  liveness.within = std::chrono::seconds(20);
  return liveness;
}

constexpr ClaimInfo cuts_only_conflicts_info =
    titled("Only conflicting entries are truncated", {"raft.cuts_only_conflicts", ClaimKind::step,
                                                      "A log is truncated exactly at the first entry that conflicts "
                                                      "with one of the leader's entries (Raft paper §5.3)."});
constexpr ClaimInfo match_index_replicated_info = titled(
    "A follower has the entry at its match index",
    {"raft.match_index_replicated", ClaimKind::step,
     "A leader counts an entry as replicated on a follower only if that follower has had it (Raft paper §5.3)."});
constexpr ClaimInfo catches_up_info =
    titled("Every connected follower catches up",
           {"raft.catches_up", ClaimKind::eventually,
            "Every member that can reach the leader gets the committed entries, and does not fall behind again.",
            std::chrono::seconds(5)});

}  // namespace

[[gnu::cold]] const Specification& raft_specification() {
  namespace shared = raft_properties;
  static const Specification specification(
      "raft", {
                  on_records(shared::monotonic_term, "term"),
                  on_records(shared::vote_once, "term vote"),
                  on_cause(shared::only_voters_stand, "term commit entries voters"),
                  on_cause(shared::vote_up_to_date, "term vote entries"),
                  on_records(shared::leader_never_votes, "vote"),
                  on_cause(shared::elected_by_quorum, "term vote"),
                  on_records(shared::election_safety, "term"),
                  on_records(shared::leader_completeness, "term commit entries"),
                  on_cause(shared::candidate_term_not_in_log, "term entries"),
                  on_records(shared::leader_append_only, "term entries"),
                  on_cause(shared::leader_has_its_term, "term entries"),
                  on_records(shared::log_matching, "entries"),
                  on_cause(shared::mono_log, "entries"),
                  on_cause(cuts_only_conflicts_info, "term entries"),
                  on_cause(shared::persisted_before_promise, "term entries match"),
                  on_cause(match_index_replicated_info, "commit entries match"),
                  on_records(shared::monotonic_match_index, "term match"),
                  on_records(shared::next_above_match, "match next"),
                  on_records(shared::never_commit_previous_terms, "term commit entries"),
                  on_records(shared::quorum_log, "commit entries"),
                  on_records(shared::monotonic_commit_index, "commit"),
                  on_records(shared::committed_log_append_only, "commit entries"),
                  on_records(shared::state_machine_safety, "commit entries"),
                  on_cause(shared::applied_within_committed, "commit entries"),
                  on_cause(shared::monotonic_applied_index, "applied base"),
                  on_records(shared::state_machines_agree, "applied digest"),
                  on_records(shared::snapshot_is_committed, "commit entries base base_term"),
                  on_records(shared::config_safety, "term voters"),
                  on_cause(for_any_timers(shared::leader_elected), "term"),
                  on_cause(for_any_timers(shared::progress), "term commit entries"),
                  on_records(catches_up_info, "commit entries"),
              });
  return specification;
}

void tidy_events(ViolationCitations& cites) {
  std::erase(cites.events, 0U);
  std::ranges::sort(cites.events);
  cites.events.erase(std::unique(cites.events.begin(), cites.events.end()), cites.events.end());
}

}  // namespace orrery::spec
