// The seeded bugs. Each overrides the rule that it breaks, and names the property that it should violate first.
#include "algorithms/membership/mutants/swim_mutants.hpp"

#include "algorithms/membership/protocol/member_rules.hpp"

namespace orrery::membership {
namespace {

/// In the order of swim_mutant_specs().
enum class SwimMutant : std::uint8_t {
  no_refutation,
  incarnation_not_compared,
  incarnation_forgotten,
  accuser_raises,
  dead_at_once,
  suspicion_survives,
  helpers_not_asked,
  suspects_asked,
  news_told_once,
  round_restarts,
  dead_for_ever,
  leaves_unsaid,
  old_news_retold,
  dead_not_told,
  any_ack_counts,
  suspects_not_answered,
  relay_keeps_own_number,
  accuser_counts_twice,
  strangers_ignored,
  gossip_stops_when_idle,
  health_never_recovers,
  any_word_saves,
  denial_not_written,
  list_requested_once,
  joins_through_one_node,
  probes_without_pause,
};

class MutatedMemberRules final : public MemberRules {
 public:
  explicit MutatedMemberRules(std::uint64_t mutants) : mutants_(mutants) {}

  bool answers_ping(MemberRole own, Standing sender) const override {
    if (on(SwimMutant::suspects_not_answered) && sender == Standing::suspect) return false;
    return on(SwimMutant::leaves_unsaid) || MemberRules::answers_ping(own, sender);
  }
  bool is_ack_for(const Probe& probe, NodeId from, const Ack& ack) const override {
    return on(SwimMutant::any_ack_counts) ? from == probe.subject : MemberRules::is_ack_for(probe, from, ack);
  }
  bool probes_again_on_ack() const override { return on(SwimMutant::probes_without_pause); }
  bool needs_indirect_probes(const Probe& probe) const override {
    return !on(SwimMutant::helpers_not_asked) && MemberRules::needs_indirect_probes(probe);
  }
  bool is_preferred_helper(Standing standing) const override {
    return on(SwimMutant::suspects_asked) || MemberRules::is_preferred_helper(standing);
  }
  std::uint64_t number_to_relay(const Relay& relay) const override {
    return on(SwimMutant::relay_keeps_own_number) ? relay.number : MemberRules::number_to_relay(relay);
  }
  void record_nack(Probe& probe, NodeId helper, const Nack& nack) const override {
    if (on(SwimMutant::any_word_saves) && nack.number == probe.number) probe.answered = true;
    MemberRules::record_nack(probe, helper, nack);
  }
  Updates updates_for_failed_probe(NodeId target, Incarnation known, NodeId self) const override {
    if (on(SwimMutant::accuser_raises)) ++known;
    Updates updates = MemberRules::updates_for_failed_probe(target, known, self);
    if (on(SwimMutant::dead_at_once)) updates.push_back({target, known, Standing::dead, self});
    return updates;
  }
  std::uint32_t adjusted_health(std::uint32_t score, std::int64_t by, std::uint32_t max) const override {
    return on(SwimMutant::health_never_recovers) && by < 0 ? score : MemberRules::adjusted_health(score, by, max);
  }
  void update_probe_order(Context& context, ProbeOrder& order, const Update& change) const override {
    MemberRules::update_probe_order(context, order, change);
    if (on(SwimMutant::round_restarts)) order.next = 0;
  }
  bool overrides(const Update& update, const Entry& known) const override {
    if (on(SwimMutant::dead_for_ever) && is_gone(known.standing)) return false;
    const bool refutes = update.standing == Standing::alive && known.standing == Standing::suspect;
    return (on(SwimMutant::incarnation_not_compared) && refutes) || MemberRules::overrides(update, known);
  }
  bool ends_suspicion(Standing before, Standing after) const override {
    return !(on(SwimMutant::suspicion_survives) && after == Standing::alive) &&
           MemberRules::ends_suspicion(before, after);
  }
  bool is_confirmation(const Suspicion& suspicion, NodeId accuser) const override {
    return on(SwimMutant::accuser_counts_twice) || MemberRules::is_confirmation(suspicion, accuser);
  }
  bool spreads_known_update(bool confirms_suspicion) const override {
    return on(SwimMutant::old_news_retold) || MemberRules::spreads_known_update(confirms_suspicion);
  }
  std::uint32_t transmissions(const SwimOptions& options, std::uint32_t members) const override {
    return on(SwimMutant::news_told_once) ? 1 : MemberRules::transmissions(options, members);
  }
  bool keeps_gossip_timer(const MemberState& state) const override {
    return on(SwimMutant::gossip_stops_when_idle) ? !state.rumours.rumours.empty()
                                                  : MemberRules::keeps_gossip_timer(state);
  }
  bool notifies(Standing receiver, const SwimOptions& options) const override {
    return !(on(SwimMutant::dead_not_told) && is_gone(receiver)) && MemberRules::notifies(receiver, options);
  }
  bool must_refute(Incarnation accused, Incarnation own) const override {
    return !on(SwimMutant::no_refutation) && MemberRules::must_refute(accused, own);
  }
  void persist_incarnation(Context& context, Incarnation incarnation) const override {
    if (!on(SwimMutant::denial_not_written)) MemberRules::persist_incarnation(context, incarnation);
  }
  Incarnation incarnation_after_restart(const Lived& last) const override {
    return on(SwimMutant::incarnation_forgotten) ? Incarnation{1} : MemberRules::incarnation_after_restart(last);
  }
  bool requests_list_from(Standing sender) const override {
    return !on(SwimMutant::strangers_ignored) && MemberRules::requests_list_from(sender);
  }
  bool repeats_list_request(const MemberState& state) const override {
    return !on(SwimMutant::list_requested_once) && MemberRules::repeats_list_request(state);
  }
  bool is_contact(MemberRole own, NodeId other, Standing standing, const SwimConfig& config) const override {
    if (on(SwimMutant::joins_through_one_node) && own == MemberRole::joining) return other == config.founders.front();
    return MemberRules::is_contact(own, other, standing, config);
  }
  std::uint32_t leave_notifications(const SwimOptions& options, std::uint32_t members) const override {
    return on(SwimMutant::leaves_unsaid) ? 0 : MemberRules::leave_notifications(options, members);
  }

 private:
  [[nodiscard]] bool on(SwimMutant mutant) const { return mutants_.on(mutant); }

  Mutants<SwimMutant> mutants_;
};

}  // namespace

std::shared_ptr<const MemberRules> member_rules_with(std::uint64_t mutants) {
  if (mutants == 0) return std::make_shared<const MemberRules>();
  return std::make_shared<const MutatedMemberRules>(mutants);
}

[[gnu::cold]] std::vector<MutantSpec> swim_mutant_specs() {
  return {
      replacing("MemberRules::must_refute",
                {"swim.no_refutation", "a member that learns that it is suspected does not refute the suspicion",
                 "swim.refutes", "violates a rule in SWIM, section 4.2"}),
      replacing("MemberRules::overrides",
                {"swim.incarnation_not_compared",
                 "any update that says that a member is alive ends its suspicion, regardless of the update's "
                 "incarnation number",
                 "swim.news_only_newer", "violates a rule in SWIM, section 4.2, the order of precedence"}),
      replacing("MemberRules::incarnation_after_restart",
                {"swim.incarnation_forgotten", "a member resets its incarnation number when it restarts",
                 "swim.incarnation_grows", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "MemberRules::updates_for_failed_probe",
          {"swim.accuser_raises",
           "a member that suspects another increments the suspect's incarnation number, so that its update takes "
           "precedence",
           "swim.incarnation_by_owner", "violates a rule in SWIM, section 4.2: only the member itself increments it"}),
      replacing("MemberRules::updates_for_failed_probe",
                {"swim.dead_at_once", "the target of a failed probe is declared dead without being suspected first",
                 "swim.suspicion_first", "SWIM without the suspicion mechanism of its section 4.2"}),
      replacing(
          "MemberRules::ends_suspicion",
          {"swim.suspicion_survives", "the suspicion timer keeps running after the suspect has refuted the suspicion",
           "swim.suspicion_first", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "MemberRules::needs_indirect_probes",
          {"swim.helpers_not_asked", "a member is suspected as soon as a direct ping fails, without indirect probes",
           "swim.asks_helpers", "SWIM without the indirect probes of its section 3.1"}),
      replacing("MemberRules::is_preferred_helper",
                {"swim.suspects_asked",
                 "suspected members are asked to probe indirectly even when unsuspected members are available",
                 "swim.asks_helpers",
                 "HashiCorp's memberlist avoids this bug by choosing only alive members (kRandomNodes)"}),
      replacing("MemberRules::transmissions",
                {"swim.news_told_once", "an update is piggybacked on only one message", "swim.dissemination",
                 "violates a rule in SWIM, section 4.1: each update is sent a number of times that grows with the "
                 "logarithm of "
                 "the group size"}),
      replacing("MemberRules::update_probe_order",
                {"swim.round_restarts", "every change to the membership list restarts the round-robin probe order",
                 "swim.round_robin", "invented for Orrery; it violates a rule in SWIM, section 4.3"}),
      replacing("MemberRules::overrides",
                {"swim.dead_for_ever", "a member that has been declared dead can never rejoin", "swim.accuracy",
                 "invented for Orrery; with this bug, the group never recovers from a network partition"}),
      replacing("MemberRules::leave_notifications",
                {"swim.leaves_unsaid", "a member that leaves does not notify the others, and keeps answering pings",
                 "swim.completeness", "invented for Orrery, not taken from a bug report"}),
      replacing("MemberRules::spreads_known_update",
                {"swim.old_news_retold", "a member disseminates every update that it receives, even outdated ones",
                 "swim.news_only_newer", "invented for Orrery; with this bug, stale gossip keeps circulating"}),
      replacing("MemberRules::notifies",
                {"swim.dead_not_told",
                 "a member that is considered dead but still sends messages is not told that it is considered dead",
                 "swim.tells_the_accused", "invented for Orrery; a member cannot refute what it never receives"}),
      replacing("MemberRules::is_ack_for",
                {"swim.any_ack_counts", "any ack from the target completes the probe, even an ack for an earlier ping",
                 "swim.answer_fits_question", "invented for Orrery, not taken from a bug report"}),
      replacing("MemberRules::answers_ping",
                {"swim.suspects_not_answered", "pings from a suspected member are not answered", "swim.answers_pings",
                 "violates a rule in SWIM, section 4.2: a suspect is a member"}),
      replacing("MemberRules::number_to_relay",
                {"swim.relay_keeps_own_number",
                 "a member that relays a ping-req forwards the ack with the sequence number of its own ping",
                 "swim.relays_probes", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "MemberRules::is_confirmation",
          {"swim.accuser_counts_twice", "repeated suspicions from the same member count as independent confirmations",
           "swim.suspicion_runs_out",
           "Lifeguard, an extension of SWIM, avoids this bug by counting only suspicions from different members"}),
      replacing(
          "MemberRules::requests_list_from",
          {"swim.strangers_ignored",
           "a member that receives a message from a member that it has forgotten does not request its membership list",
           "swim.exchanges_lists", "invented for Orrery, not taken from a bug report"}),
      replacing("MemberRules::keeps_gossip_timer",
                {"swim.gossip_stops_when_idle", "the gossip timer is not restarted when there are no updates to send",
                 "swim.gossips", "invented for Orrery, not taken from a bug report"}),
      replacing("MemberRules::adjusted_health",
                {"swim.health_never_recovers",
                 "successful probes do not improve a member's score of its own health, so its timeouts stay long",
                 "swim.minds_its_health", "violates the local health rule of Lifeguard, an extension of SWIM"}),
      replacing("MemberRules::record_nack",
                {"swim.any_word_saves", "a report that an indirect probe failed (a nack) counts as a successful probe",
                 "swim.suspects_the_silent", "invented for Orrery; it confuses two similar message types"}),
      replacing("MemberRules::persist_incarnation",
                {"swim.denial_not_written", "the incarnation number of a refutation is not written to disk",
                 "swim.lives_by_its_journal", "invented for Orrery, not taken from a bug report"}),
      replacing("MemberRules::repeats_list_request",
                {"swim.list_requested_once",
                 "after a refutation, a member requests the full membership list once, even if no reply arrives",
                 "swim.exchanges_lists", "a bug that Orrery's own SWIM implementation once had"}),
      replacing("MemberRules::is_contact",
                {"swim.joins_through_one_node",
                 "a joining node contacts only the first initial member, even if that one is gone",
                 "swim.joins_complete", "invented for Orrery, not taken from a bug report"}),
      replacing("MemberRules::probes_again_on_ack",
                {"swim.probes_without_pause", "a member begins its next period as soon as a probe is answered",
                 "swim.bounded_messages", "violates a rule in SWIM, section 3.1: one probe per period"}),
  };
}

}  // namespace orrery::membership
