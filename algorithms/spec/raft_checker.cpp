// Applies each record to its server, hands the change to the safety rules, and checks the one liveness rule itself.
#include "algorithms/spec/raft_checker.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "algorithms/spec/raft_ballots.hpp"
#include "algorithms/spec/raft_catch_up.hpp"
#include "algorithms/spec/raft_leaders.hpp"
#include "algorithms/spec/raft_logs.hpp"

namespace orrery::spec {
namespace {

/// Records do not say what the election timeout is. This is the default of etcd and of hashicorp/raft.
constexpr std::chrono::seconds usual_election_timeout{1};

class RaftChecker final : public RecordChecker {
 public:
  explicit RaftChecker(IsNewMessage is_new_message)
      : RecordChecker(raft_specification()), is_new_message_(std::move(is_new_message)) {}

  [[nodiscard]] bool concerns(const Step& step) const override {
    return servers_.contains(step.node) || changes_faults(step) || reports<RaftRecord>(step);
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    if (step.kind == EventKind::start) crash(step.node);
    for (const Effect& effect : step.effects) {
      if (const auto* const record = record_in<RaftRecord>(effect)) check_record(step, *record, verdicts);
      if (record_in<ProcessEnded>(effect) != nullptr) shut_down(step.node);
      if (const auto* const send = std::get_if<Send>(&effect)) add_send(step.node, *send);
    }
    if (servers_.contains(step.node)) ballots_.set_durable(step.node, step.world.truly_durable(step.node));
    if (changes_faults(step)) {
      target_.raise(step.now, logs_.committed_index());
      target_.on_faults_changed();
    }
    if (changes_faults(step) || reports<RaftRecord>(step) || target_.needs_check(step.now))
      check_catching_up(step, verdicts);
  }

  [[nodiscard]] CitedEvidence obstacle(std::size_t, const WorldView& world) const override {
    const NodeId leader = current_leader(world);
    const NodeId behind = leader == no_node ? no_node : lagging_member(world, leader);
    if (behind == no_node) return {};
    const RaftServer& server = servers_.at(behind);
    if (!server.status().role)
      return cited(world, {.reason = "silent"}, "{} has reported no record since it started", behind);
    return cited(world, {.index = target_.index()},
                 "{} lacks the committed entry {}, although it can reach the leader {}; its commit index is {}", behind,
                 target_.index(), leader, server.status().commit);
  }

  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<RaftChecker>(*this); }

  bool recall(Remembered& memory) const override {
    for (const auto& [node, server] : servers_) {
      const RaftStatus& status = server.status();
      memory.note_values("server", node, status.role, status.term, status.vote, status.commit, server.base());
      if (status.voters) memory.note_values("voters", node, status.voters->current, status.voters->old);
      for (const auto& [index, entry] : server.log()) memory.note_values("entry", node, index, entry.term, entry.id);
    }
    ballots_.recall(memory);
    leaders_.recall(memory);
    logs_.recall(memory);
    return true;
  }

 private:
  static bool changes_faults(const Step& step) {
    return step.kind == EventKind::start || step.kind == EventKind::fault;
  }

  void crash(NodeId node) {
    const auto found = servers_.find(node);
    if (found == servers_.end()) return;
    found->second.crash();
    ballots_.crash(node);
  }

  void shut_down(NodeId node) {
    crash(node);
    if (const auto found = servers_.find(node); found != servers_.end()) found->second.shut_down();
  }

  void add_send(NodeId node, const Send& send) {
    if (!servers_.contains(node) || (is_new_message_ && !is_new_message_(node, send))) return;
    if (send.to != node && servers_.contains(send.to)) ballots_.add_send(node, send.after);
  }

  void check_record(const Step& step, const RaftRecord& record, Verdicts& verdicts) {
    add_fields(record);
    forget_replaced_server(step.node, record);
    RaftServer& server = servers_.try_emplace(step.node, std::string(step.world.name(step.node))).first->second;
    const RaftStatus before = server.status();
    const std::uint64_t base_before = server.base();
    const std::uint64_t last_before = server.last_index();
    const RaftServer::Entries removed = server.apply(record);
    if (server.base() > last_before) target_.on_snapshot_installed(step.now, logs_.committed_index());
    if (!server.is_leader() && before.role && server.status().commit > before.commit && record.entries.empty())
      reports_commits_alone_ = true;
    const RaftStep change{step, verdicts, record, servers_, server, before, base_before, removed};
    leaders_.check(change);
    ballots_.check(change);
    logs_.check(change);
  }

  /// A node that restarts with another ID has lost its disk, and joins as a new server.
  void forget_replaced_server(NodeId node, const RaftRecord& record) {
    const auto old = servers_.find(node);
    if (old == servers_.end() || !record.id || *record.id == old->second.id()) return;
    if (old->second.status().role.value_or(RaftRole::shutdown) != RaftRole::shutdown) return;
    servers_.erase(old);
    ballots_.forget(node);
  }

  void add_fields(const RaftRecord& record) {
    add_reported("role");
    if (record.from) add_reported("entries");
    for_each_field(record, [this](std::string_view name, const auto& value) {
      if constexpr (requires { value.has_value(); }) {
        if (value) add_reported(name);
      } else if constexpr (requires { value.empty(); }) {
        if (!value.empty()) add_reported(name);
      }
    });
  }

  void check_catching_up(const Step& step, Verdicts& verdicts) {
    const std::uint64_t committed = logs_.committed_index();
    target_.advance(step.now, committed);
    const NodeId leader = current_leader(step.world);
    if (leader == no_node || !is_reported("entries") || !is_reported("commit") || may_be_unreported(leader))
      return verdicts.excuse(RaftRule::catches_up);
    CatchUpTarget::Followers followers;
    if (const NodeId behind = lagging_member(step.world, leader); behind != no_node)
      followers = {false, committed - std::min(committed, servers_.at(behind).status().commit)};
    target_.report(followers, RaftRule::catches_up, verdicts);
  }

  /// Some programs print a record only when they append. If no entry follows, those don't show that they caught up.
  [[nodiscard]] bool may_be_unreported(NodeId leader) const {
    return !reports_commits_alone_ && servers_.at(leader).last_index() <= target_.index();
  }

  /// The running leader with the highest term; no_node if there is none.
  [[nodiscard]] NodeId current_leader(const WorldView& world) const {
    NodeId leader = no_node;
    for (const auto& [node, server] : servers_)
      if (server.is_leader() && world.up(node) &&
          (leader == no_node || server.status().term > servers_.at(leader).status().term))
        leader = node;
    return leader;
  }

  /// A snapshot alone is no progress: a follower that rejects every later entry is sent snapshots forever.
  [[nodiscard]] NodeId lagging_member(const WorldView& world, NodeId leader) const {
    const std::optional<RaftVoters>& voters = servers_.at(leader).status().voters;
    for (const auto& [node, server] : servers_) {
      const RaftStatus& status = server.status();
      const bool is_member = status.role != RaftRole::shutdown && (!voters || voters->contains(server.id()));
      const std::uint64_t due = target_.index();
      const bool has_caught_up = status.role && (status.commit >= due || logs_.is_in_log(server, due));
      if (is_member && !has_caught_up && world.up(node) && !world.parted(node, leader)) return node;
    }
    return no_node;
  }

  IsNewMessage is_new_message_;
  RaftServers servers_;
  RaftBallots ballots_;
  RaftLeaders leaders_;
  RaftLogs logs_;
  CatchUpTarget target_{usual_election_timeout};
  bool reports_commits_alone_ = false;  // a follower has reported a new commit index without entries
};

}  // namespace

std::unique_ptr<Judge> make_raft_checker(IsNewMessage is_new_message) {
  return std::make_unique<RaftChecker>(std::move(is_new_message));
}

}  // namespace orrery::spec
