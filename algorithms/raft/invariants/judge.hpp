// The judge of Raft's claims: one pass over each event, split by topic over claims_*.cpp. Each part sees the same
// Moment.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/raft/claims.hpp"
#include "algorithms/raft/commands.hpp"
#include "algorithms/raft/invariants/ghost.hpp"
#include "algorithms/raft/records.hpp"
#include "algorithms/raft/reference/referee.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

/// claim_infos(), then rule_infos().
[[nodiscard]] std::span<const ClaimInfo> claims_and_rules();

/// Checks each step against the reference model too, after the invariants. If both fail, see precedence.hpp.
class RaftJudge final : public Judge {
 public:
  RaftJudge(std::shared_ptr<const Config> config, Referee referee);

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claims_; }
  [[nodiscard]] bool concerns(const Step& step) const override;
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<RaftJudge>(*this); }
  [[nodiscard]] std::string why_not(std::size_t claim, const WorldView& world, Duration now) const override;
  bool recall(Remembered& memory) const override;

 private:
  /// One event at one server.
  struct Moment {
    const Step& step;
    Verdicts& verdicts;
    const Server& server;
    const Face* before;  ///< null at a boot: what was in memory before it is gone
    const Face& after;
    Ghost& ghost;
    NodeGhost& node;

    template <class Evidence>
    void check(Claim claim, bool holds, Evidence&& evidence) const {
      verdicts.check(claim, holds, step.node, std::forward<Evidence>(evidence));
    }
    void reach(Claim claim, bool reached) const { verdicts.reach(claim, reached); }
    [[nodiscard]] bool booted() const { return before == nullptr; }
    /// It led before and after the event, in one term.
    [[nodiscard]] bool went_on_leading() const {
      return before != nullptr && before->role == Role::leader && after.role == Role::leader &&
             before->term == after.term;
    }
    /// An operator told it to begin anew: that asks no quorum, by design.
    [[nodiscard]] bool forced() const {
      const auto* request = step.message == nullptr ? nullptr : step.message->as<kv::Request>();
      return request != nullptr && request->command.as<ForceNewCluster>() != nullptr;
    }
  };

  // This runs at every event, so all that it calls is inlined into it, except for the rarer parts marked `noinline`.
  [[gnu::flatten]] void judge_server(const Step& step, const Server& server, const Face* after, Verdicts& verdicts);

  [[gnu::noinline]] void size_ghost(Ghost& ghost, std::uint32_t nodes) const;
  /// Runs the reference model in an event that has already violated an invariant.
  [[gnu::cold, gnu::noinline]] void look_for_cause(const Step& step, const Server* server, Verdicts& verdicts);

  // claims_election.cpp
  [[gnu::noinline]] void judge_boot(const Moment& moment);
  [[gnu::noinline]] void judge_role(const Moment& moment);
  void judge_new_leader(const Moment& moment);
  void judge_message(const Moment& moment) const;
  void judge_sent(const Moment& moment, const Send& send) const;
  /// Whether a snapshot is written among them: judged once it is known what is committed.
  bool judge_effects(const Moment& moment);
  [[gnu::noinline]] void judge_snapshots(const Moment& moment) const;
  [[gnu::noinline]] void judge_vote(const Moment& moment, Term term, NodeId candidate, Lsn after);
  [[gnu::noinline]] void judge_grant(const Moment& moment) const;
  void judge_majority(const Moment& moment) const;
  [[gnu::noinline]] void note_vote(const Moment& moment, const RequestVoteReply& reply) const;
  [[gnu::noinline]] void note_ballot(const Moment& moment, const Ballot& ballot) const;
  // claims_log.cpp
  /// Whether entries were replaced.
  [[gnu::noinline, gnu::flatten]] bool judge_log(const Moment& moment);
  void judge_entries(const Moment& moment);
  void judge_log_change(const Moment& moment) const;
  void judge_reach(const Moment& moment);
  [[gnu::noinline]] void judge_size(const Moment& moment, const AppendEntries& append) const;
  void judge_acknowledgement(const Moment& moment, LogIndex match, Lsn after) const;
  void judge_followers(const Moment& moment);
  void judge_retry(const Moment& moment, const AppendEntries& request) const;
  void judge_up_to_date(const Moment& moment, NodeId voter) const;
  // claims_commit.cpp
  void judge_commit(const Moment& moment);
  [[gnu::noinline]] void extend_committed(const Moment& moment, LogIndex upto);
  [[gnu::noinline]] void judge_copies(const Moment& moment) const;
  void judge_applied(const Moment& moment);
  [[gnu::noinline]] void extend_applied(const Moment& moment, LogIndex upto);
  [[gnu::noinline]] void judge_recovery(const Step& step, Verdicts& verdicts, const Ghost& ghost) const;
  void judge_lease(const Moment& moment, const kv::Reply& reply) const;
  [[gnu::noinline]] void judge_answer(const Moment& moment, const kv::Reply& reply) const;
  [[nodiscard]] bool is_of_known_state(const Moment& moment, const AskedAfter& asked, const Message& result) const;
  [[nodiscard]] static bool opens_session(const Step& step);
  [[gnu::noinline]] void judge_client(const Step& step, Verdicts& verdicts);
  // claims_rules.cpp: what one message or one event owes
  [[gnu::noinline]] void judge_refusal(const Moment& moment, const RequestVoteReply& reply) const;
  [[gnu::noinline]] void judge_pre_vote(const Moment& moment, const PreVote& question) const;
  [[gnu::noinline]] void judge_request_vote(const Moment& moment, const RequestVote& request) const;
  [[gnu::noinline]] void judge_old_term(const Moment& moment, Term term) const;
  [[gnu::noinline]] void judge_standing(const Moment& moment) const;
  [[gnu::noinline]] void judge_timeout(const Moment& moment) const;
  [[gnu::noinline]] void judge_retirement(const Moment& moment, std::string_view how) const;
  // claims_leading.cpp
  void begin_leading(const Moment& moment) const;
  void judge_heartbeat(const Moment& moment) const;
  [[gnu::noinline]] void judge_request(const Moment& moment, const kv::Request& request) const;
  void note_answer(const Moment& moment) const;
  [[gnu::noinline]] void forget_silence(const Moment& moment) const;
  // claims_members.cpp
  [[gnu::noinline]] void judge_change(const Moment& moment, LogIndex index) const;
  [[gnu::noinline]] void judge_configuration(const Moment& moment) const;
  [[gnu::noinline]] void judge_snapshot(const Moment& moment, const Snapshot& snapshot) const;
  [[gnu::noinline]] void judge_fact(const Moment& moment, const Message& fact);
  void note_unreached(const Moment& moment) const;

  /// The leader of the greatest term that is up; no_node: there is none.
  [[nodiscard]] NodeId leading(const WorldView& world) const;
  [[nodiscard]] bool may_elect(const WorldView& world) const;
  [[nodiscard]] bool quorum_has_term(const WorldView& world, const Server& leader, Term term) const;
  [[nodiscard]] static bool progresses(const NodeGhost& node, Term term, bool quorum_has_term);
  [[nodiscard]] std::uint32_t servers() const { return static_cast<std::uint32_t>(config_->servers.size()); }
  /// Those ranks of `voters` whose disks are the ones that the configuration knows: no other can vote.
  [[nodiscard]] ServerSet able_to_vote(const WorldView& world, const Configuration& configuration) const;

  std::shared_ptr<const Config> config_;
  std::span<const ClaimInfo> claims_;  // with the rules, where it began with a referee
  Cow<Ghost> ghost_;
  Referee referee_;
};

}  // namespace orrery::raft
