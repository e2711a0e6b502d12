// The decisions that SWIM's correctness depends on, each with its reason. Section numbers refer to the SWIM paper.
// Rules are virtual only so that a test can replace one with a bug.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "algorithms/membership/protocol/member.hpp"
#include "algorithms/membership/protocol/timers.hpp"

namespace orrery::membership {

class MemberRules {
 public:
  virtual ~MemberRules() = default;

  // --- probes

  /// 4.2: a suspect is still a member, and gets an answer. A node outside the group must not appear to be alive.
  [[nodiscard]] virtual bool answers_ping(MemberRole own, Standing /*sender*/) const {
    return own != MemberRole::outside;
  }
  /// An ack for an earlier ping does not show that the target is alive now.
  [[nodiscard]] virtual bool is_ack_for(const Probe& probe, NodeId from, const Ack& ack) const {
    return from == probe.subject && ack.number == probe.number;
  }
  /// 3.1: one probe per period, however soon it is answered, keeps a member's load constant.
  [[nodiscard]] virtual bool probes_again_on_ack() const { return false; }
  /// 3.1: one lost message or one bad link must not cause a suspicion.
  [[nodiscard]] virtual bool needs_indirect_probes(const Probe& probe) const {
    return probe.subject != no_node && !probe.answered;
  }
  /// A suspect may have failed too, so it is asked only if there are too few others.
  [[nodiscard]] virtual bool is_preferred_helper(Standing standing) const { return standing == Standing::alive; }
  /// The requester knows the number of its own probe, but not that of the helper's ping.
  [[nodiscard]] virtual std::uint64_t number_to_relay(const Relay& relay) const { return relay.asked; }
  /// A nack shows only that the helper is reachable. A duplicate has no effect.
  virtual void record_nack(Probe& probe, NodeId helper, const Nack& nack) const {
    if (nack.about == probe.subject && nack.number == probe.number) std::erase(probe.silent, helper);
  }
  /// 4.2: the target is only suspected, and in its current incarnation, so that it can refute that.
  [[nodiscard]] virtual Updates updates_for_failed_probe(NodeId target, Incarnation known, NodeId self) const {
    return {{target, known, Standing::suspect, self}};
  }
  /// Lifeguard: the score rises with failures and falls with successes, so timeouts return to normal.
  [[nodiscard]] virtual std::uint32_t adjusted_health(std::uint32_t score, std::int64_t by, std::uint32_t max) const {
    return static_cast<std::uint32_t>(std::clamp<std::int64_t>(score + by, 0, std::int64_t{max} - 1));
  }
  /// 4.3: the round continues when a member joins or is removed, which bounds the time between two probes of another.
  virtual void update_probe_order(Context& context, ProbeOrder& order, const Update& change) const {
    if (is_present(change.standing)) return order.insert(context, change.member);
    order.remove(change.member);
  }

  // --- updates

  /// 4.2: updates are totally ordered, so members that receive the same ones agree.
  [[nodiscard]] virtual bool overrides(const Update& update, const Entry& known) const {
    return is_news(update, known);
  }
  /// A suspicion's timer must not outlive the entry that started it.
  [[nodiscard]] virtual bool ends_suspicion(Standing before, Standing /*after*/) const {
    return before == Standing::suspect;
  }
  /// Lifeguard: only suspicions from different members are independent evidence.
  [[nodiscard]] virtual bool is_confirmation(const Suspicion& suspicion, NodeId accuser) const {
    return std::ranges::count(suspicion.accusers, accuser) == 0;
  }
  /// Any other update that is already known would circulate forever.
  [[nodiscard]] virtual bool spreads_known_update(bool confirms_suspicion) const { return confirms_suspicion; }
  /// 4.1: an update must be sent a logarithmic number of times in order to reach everyone.
  [[nodiscard]] virtual std::uint32_t transmissions(const SwimOptions& options, std::uint32_t members) const {
    if (options.retransmit_mult > 0) return std::max(memberlist_retransmits(options.retransmit_mult, members), 1U);
    return retellings(options.lambda, members);
  }
  /// The timer also runs while there are no updates, because nothing else would restart it.
  [[nodiscard]] virtual bool keeps_gossip_timer(const MemberState& state) const {
    return state.role != MemberRole::outside;
  }

  // --- refutation

  /// A member can refute only what it receives. Lifeguard's buddy system also notifies a suspect directly.
  [[nodiscard]] virtual bool notifies(Standing receiver, const SwimOptions& options) const {
    return is_gone(receiver) || (options.buddy && receiver == Standing::suspect);
  }
  /// 4.2: only a higher incarnation number overrides an accusation.
  [[nodiscard]] virtual bool must_refute(Incarnation accused, Incarnation own) const { return accused >= own; }
  /// Others will see the new number, so a restart must continue above it.
  virtual void persist_incarnation(Context& context, Incarnation incarnation) const {
    context.append(Lived{incarnation, true});
  }
  /// The last incarnation may have been declared dead in the meantime.
  [[nodiscard]] virtual Incarnation incarnation_after_restart(const Lived& last) const { return last.incarnation + 1; }

  // --- joining and leaving

  /// After a restart, a member may never receive an update about a sender that it has forgotten.
  [[nodiscard]] virtual bool requests_list_from(Standing sender) const { return sender == Standing::unknown; }
  /// The request after a refutation may be lost. Without `push_pull`, nothing else would bring the missed updates.
  [[nodiscard]] virtual bool repeats_list_request(const MemberState& state) const {
    return state.awaits_list && state.role != MemberRole::joining;
  }
  /// A joining node tries all initial members, because any of them may be down. A member tries those that it has lost.
  [[nodiscard]] virtual bool is_contact(MemberRole own, NodeId other, Standing standing,
                                        const SwimConfig& config) const {
    if (own == MemberRole::joining) return standing != Standing::left && config.is_founder(other);
    return standing == Standing::dead || (standing == Standing::unknown && config.is_founder(other));
  }
  /// A member that has left cannot retransmit, so it sends all copies of its last update at once.
  [[nodiscard]] virtual std::uint32_t leave_notifications(const SwimOptions& options, std::uint32_t members) const {
    return std::min(transmissions(options, members), members - 1);
  }
};

}  // namespace orrery::membership
