// Where Raft leaves a server a choice, the model knows only bounds, and the expected value is the nearest within them.
#include "algorithms/raft/reference/referee_fields.hpp"

#include <algorithm>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/conformance/field_text.hpp"
#include "algorithms/raft/flatten.hpp"

namespace orrery::raft {
namespace {

class FieldComparison {
 public:
  FieldComparison(const State& state, const ExpectedFields& expected, const Step& step,
                  std::span<const Verdicts::Mark> marks)
      : state_(state), expected_(expected), model_(expected.model), step_(step), marks_(marks) {}

  std::optional<StateDifference> run() {
    same(starts_from_its_journal, "replica", state_.replica, model_.replica);
    same(requests_are_served, "leader", state_.leader, model_.leader);
    if (!state_.votes.empty() || !model_.votes.empty()) compare_votes();
    compare_log();
    compare_disk();
    compare_membership();
    compare_machine();
    if (state_.role == Role::leader) compare_leader();
    return std::move(difference_);
  }

 private:
  using enum Rule;

  /// Its own vote is left out, because the model may learn that the vote is durable before the server does.
  void compare_votes() {
    ServerSet actual = state_.votes;
    ServerSet granted;
    for (const NodeId voter : model_.votes) granted.add(rank_of(voter));
    actual.add(rank_of(model_.self));
    granted.add(rank_of(model_.self));
    same(state_.role == Role::pre_candidate ? stands_when_due : leads_when_elected, "votes", actual, granted);
  }

  void compare_log() {
    const Log& log = state_.log;
    const Snapshots& snapshots = *state_.snapshots;
    const auto* snapshot = model_.snapshot.as<Snapshot>();
    const Rule rule = unless_loaded(snapshots_its_state);
    same(rule, "snapshots.last_index", snapshots.last_index, snapshot == nullptr ? LogIndex{} : snapshot->last_index);
    same(rule, "log.base_index", log.base_index, model_.base);
    same(rule, "log.base_term", log.base_term, model_.base_term);
    same(snapshots_travel_whole, "snapshots.arriving", snapshots.arriving, model_.arriving);
    if (model_.arriving != LogIndex{})
      same(snapshots_travel_whole, "snapshots.arrived.size", snapshots.arrived.size(), model_.arrived);
    // The entries that this step wrote or recovered.
    if (step_.effects.empty()) return;
    const Lsn before = step_.kind == EventKind::start ? Lsn{} : step_.inputs.appended;
    const LogIndex base = std::max(log.base_index, model_.base);
    for (LogIndex index = model_.last_index(); index > base && model_.at(index).lsn > before; index = index - 1) {
      same(unless_loaded(stores_what_it_is_sent), "log.entry", log.at(index).entry, model_.at(index).entry);
      same(waits_for_its_disk, "log.lsn", log.at(index).lsn, model_.at(index).lsn);
    }
  }

  void compare_disk() {
    same(waits_for_its_disk, "ballot_lsn", state_.ballot_lsn, expected_.ballot_lsn);
    if (step_.kind == EventKind::durable || step_.kind == EventKind::start) {
      const Lsn reported = step_.inputs.durable;  // more than is durable, if the disk lies
      same(waits_for_its_disk, "durable", state_.durable,
           std::max(reported, std::min(state_.durable, expected_.durable)));
    }
    // Entries that an installed snapshot covers count as durable.
    const LogIndex covered = std::max(model_.base, state_.snapshots->last_index);
    LogIndex index = std::clamp(state_.durable_index, model_.base, model_.last_index());
    while (index > covered && model_.at(index).lsn > state_.durable) index = index - 1;
    while (index < model_.last_index() && model_.at(index + 1).lsn <= state_.durable) ++index;
    same(waits_for_its_disk, "durable_index", state_.durable_index, index);
  }

  void compare_membership() {
    const Membership& membership = *state_.membership;
    const ConfigurationAt& newest = model_.configurations->back();
    const bool is_unchanged =
        newest.index <= expected_.occasion.commit && newest.index == membership.configurations.back().index;
    if (is_unchanged && step_.kind != EventKind::timer && step_.kind != EventKind::start) return;
    Voters voters;
    ServerSet members;
    for (const Member& each : model_.members()) {
      const std::uint32_t rank = rank_of(each.server);
      members.add(rank);
      if (each.voter) voters.incoming.add(rank);
      if (each.outgoing) voters.outgoing.add(rank);
    }
    const Rule rule = unless_loaded(members_change_as_due);
    same(rule, "membership.configurations", membership.configurations.back(), newest);
    same(rule, "membership.voters", membership.voters, voters);
    same(rule, "membership.members", membership.members, members);
  }

  void compare_machine() {
    const LogIndex index = state_.commit_index;
    same(unless_loaded(commits_what_a_quorum_has), "applied_index", state_.applied_index, index);
    if (index <= std::max(expected_.occasion.commit, model_.base) ||
        index > std::min(expected_.history.last_index(), model_.last_index()))
      return;
    const reference::History::Result& result = expected_.history.at(index);
    // After force_new_cluster, the history may have entries that the cluster has lost.
    if (result.request.empty() || result.request != model_.at(index).entry.command) return;
    same(answers_match_requests, "machine.executed", state_.machine.executed, result.executed);
    same(answers_match_requests, "machine.sessions.size", state_.machine.sessions.table->size(), result.sessions);
  }

  void compare_leader() {
    const reference::Office& office = model_.office;
    same(leads_when_elected, "term_begins", state_.term_begins, office.begins);
    same(reads_are_confirmed, "round", state_.round, std::max(state_.round, office.round));
    same(hands_over_when_ready, "duties.handed_over", state_.duties->handed_over, office.handed_over);
    if (office.transfers)
      same(hands_over_when_ready, "duties.transferee", state_.duties->transferee, office.heirs.front());
    const bool touches_all = expected_.elected || expected_.occasion.heartbeat;
    for (const Member& each : model_.members())
      if (each.server != model_.self && (touches_all || each.server == expected_.occasion.peer)) compare_follower(each);
  }

  void compare_follower(const Member& member) {
    follower_ = member.server;
    const std::uint32_t rank = rank_of(member.server);
    const Progress& progress = state_.progress[rank];
    const reference::Peer& peer = model_.office.peers[member.server.value];
    same(commits_what_a_quorum_has, "progress.replica", progress.replica, peer.replica);
    same(commits_what_a_quorum_has, "strangers", state_.strangers.has(rank), peer.replica != member.replica);
    same(commits_what_a_quorum_has, "match_index", state_.match_index[rank], peer.match);
    same(feeds_its_followers, "progress.next_index", progress.next_index,
         std::clamp(progress.next_index, peer.match + 1, model_.last_index() + 1));
    same(reads_are_confirmed, "progress.round", progress.round, peer.round);
    const bool gets_snapshot = progress.mode == Progress::Mode::snapshot;
    same(snapshots_travel_whole, "progress.snapshot", gets_snapshot ? progress.snapshot : LogIndex{}, peer.snapshot);
    if (gets_snapshot) same(snapshots_travel_whole, "progress.received", progress.received, peer.received);
    if (member.server != expected_.occasion.peer) return;
    same(steps_down_when_due, "progress.active", progress.active, true);
    same(feeds_its_followers, "progress.unanswered", progress.unanswered, 0);
  }

  /// A wrong value that comes from the disk or from a leader's snapshot is a bug in loading it.
  [[nodiscard]] Rule unless_loaded(Rule rule) const {
    if (!loads_) return rule;
    return step_.kind == EventKind::start ? starts_from_its_journal : snapshots_travel_whole;
  }
  [[nodiscard]] std::uint32_t rank_of(NodeId server) const { return model_.config->rank_of(server); }

  template <class T>
  void same(Rule rule, const char* field, const T& actual, const std::type_identity_t<T>& expected) {
    if (actual != expected) [[unlikely]]
      report(rule, field, T(actual), T(expected));  // copies, so that the originals can stay in registers
  }
  template <class T>
  [[gnu::cold, gnu::noinline]] void report(Rule rule, const char* field, const T& actual, const T& expected) {
    if (difference_ || marks_[static_cast<std::size_t>(rule)].ignored) return;
    difference_ = {rule, fmt::format("has `{}` = {}{}, but the model has {}", field, text(actual),
                                     follower_ == no_node ? "" : " for " + text(follower_), text(expected))};
  }
  template <class T>
  [[nodiscard]] std::string text(const T& value) const {
    return conformance::field_text(value, step_.world);
  }
  [[nodiscard]] std::string text(ServerSet set) const {
    std::vector<NodeId> servers = model_.config->servers;
    std::erase_if(servers, [&](NodeId each) { return !set.has(rank_of(each)); });
    return text(servers);
  }
  [[nodiscard]] std::string text(const Voters& voters) const {
    return text(voters.incoming) + (voters.outgoing.empty() ? "" : " jointly with " + text(voters.outgoing));
  }

  const State& state_;
  const ExpectedFields& expected_;
  const reference::Server& model_;
  const Step& step_;
  std::span<const Verdicts::Mark> marks_;
  bool loads_ = may_load_snapshot(step_);
  NodeId follower_ = no_node;  // whose progress is being compared
  std::optional<StateDifference> difference_;
};

}  // namespace

ORRERY_FLATTEN std::optional<StateDifference> difference_in_fields(const State& state, const ExpectedFields& expected,
                                                                   const Step& step,
                                                                   std::span<const Verdicts::Mark> marks) {
  return FieldComparison(state, expected, step, marks).run();
}

}  // namespace orrery::raft
