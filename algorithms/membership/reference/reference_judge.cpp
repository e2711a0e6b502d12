// Declares the rules of the reference models as invariants, and attributes each deviation to a rule.
#include "algorithms/membership/reference/reference_judge.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>
#include <vector>

#include "algorithms/membership/protocol/facts.hpp"
#include "algorithms/membership/protocol/heartbeat_messages.hpp"
#include "algorithms/membership/protocol/member.hpp"
#include "algorithms/membership/protocol/member_timers.hpp"
#include "algorithms/membership/protocol/watcher.hpp"
#include "algorithms/membership/reference/heartbeat_reference.hpp"
#include "algorithms/membership/reference/reference.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::membership {

namespace {

/// Reachability properties, which follow the rules in swim_rule_infos() and heartbeat_rule_infos().
enum class SwimSeen : std::uint8_t {
  answer_to_earlier_life = static_cast<std::uint8_t>(reference::Rule::follows_orders) + 1,
  learned_again,
  lost_for_good,
  left_for_good,
};
enum class HeartbeatSeen : std::uint8_t {
  from_earlier_life = static_cast<std::uint8_t>(heartbeat_reference::Rule::trusts_fresh_heartbeats) + 1,
  lost_for_good,
};

/// A node that is absent for longer than this is considered permanently gone.
constexpr Duration for_good = std::chrono::minutes(3);

}  // namespace

std::span<const ClaimInfo> swim_rule_infos() {
  static constexpr std::array infos{
      rule_claim("swim.lives_by_its_journal", "An incarnation number is durable before it is sent",
                 "A member logs each new incarnation number, and whether it is in the group, before it sends any "
                 "message. After a restart, it resumes from the last record with the next incarnation number."),
      rule_claim("swim.probes_in_turn", "One probe per period, in round-robin order",
                 "In each protocol period, a member pings one other member with a new sequence number, and pings no "
                 "member twice in a round (SWIM, 3.1 and 4.3)."),
      rule_claim(
          "swim.answers_pings", "Every ping is acknowledged",
          "A member answers each ping with one ack, sent to the sender with the ping's sequence number (SWIM, 3.1)."),
      rule_claim("swim.probes_indirectly", "An unanswered ping leads to indirect probes",
                 "If and only if its ping times out, a member sends a ping-req to the configured number of distinct "
                 "members, preferring those that it does not suspect (SWIM, 3.1)."),
      rule_claim("swim.relays_probes", "A ping-req is relayed",
                 "A member that receives a request for an indirect probe (ping-req) pings the target, and forwards the "
                 "target's ack if it arrives within one protocol period. With the option `local_health`, it reports in "
                 "time that no ack has arrived (a nack) (SWIM, 3.1; Lifeguard).",
                 "indirect"),
      rule_claim("swim.answer_fits_question", "An ack counts only for its own request",
                 "An ack counts once, and only for the probe, ping-req or operator request with the same target and "
                 "sequence number."),
      rule_claim("swim.suspects_the_silent", "A failed probe leads to suspicion",
                 "At the end of a protocol period, a member suspects the target of its probe if no ack has arrived, "
                 "and suspects no other member (SWIM, 4.2)."),
      rule_claim(
          "swim.suspicion_runs_out", "A suspicion times out on time",
          "A suspect that does not refute the suspicion is declared dead exactly when the suspicion timeout expires. "
          "The timeout depends on the group size and the number of independent suspicions (SWIM, 4.2; Lifeguard)."),
      rule_claim("swim.takes_in_news", "Every newer update is applied",
                 "A member applies exactly the updates that are newer than what it knows. If another member's full "
                 "list shows as dead a member that it considers alive, it only suspects that member (SWIM, 4.2)."),
      rule_claim("swim.passes_news_on", "Updates are piggybacked often enough",
                 "Each message piggybacks the updates that the member has sent least often, until each has been sent "
                 "`lambda` * log(group size) times or is replaced by a newer one (SWIM, 4.1)."),
      rule_claim("swim.tells_the_accused", "A member that is considered gone is told so",
                 "Every probe or reply to a member that is considered dead or departed tells it so first, however old "
                 "that update is. With the option `buddy`, the same holds for a suspected member."),
      rule_claim("swim.exchanges_lists", "A member that may have missed updates gets the full list",
                 "A member sends its full membership list to a member that requests it, to an unknown sender, to one "
                 "that tells it that it is suspected or dead, to each dead member in turn, and, with the option "
                 "`push_pull`, to a random member. After a refutation, it sends the list to a random member once every "
                 "`reconnect` until it gets a list in reply."),
      rule_claim("swim.gossips", "Gossip is sent while there are updates",
                 "Once every `gossip_interval`, a member sends its pending updates, if it has any, to `gossip_nodes` "
                 "distinct members (as in HashiCorp's memberlist).",
                 "gossip_interval"),
      rule_claim(
          "swim.minds_its_health", "Local health tracks probes and refutations",
          "A member keeps a score of its own health, which lengthens its timeouts. The score worsens when a member "
          "that it asked to probe indirectly does not reply, when a probe fails without indirect probes, and when it "
          "has to refute a suspicion. It improves with each successful probe (Lifeguard, an extension of SWIM).",
          "local_health"),
      rule_claim(
          "swim.follows_orders", "Nodes join and leave on request",
          "An operator's request to join or leave is retried until it is acknowledged. A leaving member notifies as "
          "many members as any other update would be sent to, and a node outside the group does nothing."),
      titled("A member receives an ack for a ping from before its restart",
             sometimes_claim("swim.answer_to_earlier_life",
                             "A member receives an ack for a ping that it sent before it restarted.",
                             "crash a member for 20ms while the fault `delay` holds back `Ack` messages")),
      titled("A message arrives from a member forgotten in a restart",
             sometimes_claim("swim.learned_again",
                             "A member receives a message from an initial member that it has forgotten.",
                             "`crash` of a member for less time than it takes to be declared dead")),
      titled("A member stays down for three minutes",
             sometimes_claim("swim.lost_for_good",
                             "The group keeps running while one member has been down for three minutes.",
                             "`crash` with `stays`")),
      titled("The run continues for three minutes after a member leaves",
             sometimes_claim("swim.left_for_good",
                             "The run continues for three minutes after a member has left the group permanently, which "
                             "tests long-term behavior.",
                             "run the operation `leave` for a member, and no `join` afterward", "operation=leave")),
  };
  static_assert(infos.size() == static_cast<std::size_t>(SwimSeen::left_for_good) + 1);
  return infos;
}

std::span<const ClaimInfo> heartbeat_rule_infos() {
  static constexpr std::array infos{
      rule_claim("heartbeats.counts_its_lives", "A generation number is durable before it is sent",
                 "At startup, a node logs its next generation number (its count of restarts), and sends no heartbeat "
                 "until that record is on disk."),
      rule_claim("heartbeats.beats_on_time", "Each heartbeat goes to all nodes on schedule",
                 "A node sends its heartbeats to every other node at fixed intervals, counted from its first "
                 "heartbeat. It skips heartbeats whose time it has missed."),
      rule_claim("heartbeats.suspects_when_due", "A node is suspected exactly when its detector times out",
                 "A node suspects another exactly at the deadline that its detector computes from the heartbeats of "
                 "the other node's current generation."),
      rule_claim("heartbeats.trusts_fresh_heartbeats", "Only a fresh heartbeat counts",
                 "A heartbeat that is newer than all earlier ones ends a suspicion. A duplicate, a reordered older "
                 "heartbeat or one from an earlier generation has no effect."),
      sometimes_claim("heartbeats.from_earlier_life", "A heartbeat from before its sender's restart arrives late.",
                      "crash a node for 20ms while the fault `delay` holds back `Heartbeat` messages"),
      titled("A node stays down for three minutes",
             sometimes_claim("heartbeats.lost_for_good",
                             "The other nodes keep running while one has been down for three minutes.",
                             "`crash` with `stays`")),
  };
  static_assert(infos.size() == static_cast<std::size_t>(HeartbeatSeen::lost_for_good) + 1);
  return infos;
}

namespace {

/// Tracks since when each node has been absent, and the longest absence.
class Absences {
 public:
  /// Complexity: linear in the number of absent nodes.
  void note(NodeId node, bool away, Duration now) {
    const auto known = std::ranges::find(since_, node, &std::pair<NodeId, Duration>::first);
    if (away && known == since_.end()) since_.emplace_back(node, now);
    if (!away && known != since_.end()) since_.erase(known);
  }
  [[nodiscard]] bool any_for_good(Duration now) const {
    return !since_.empty() && now - since_.front().second > for_good;
  }

 private:
  std::vector<std::pair<NodeId, Duration>> since_;  // the earliest first
};

/// Whether the fact is a member's conclusion about another member or a probe.
bool is_verdict(const Message& fact) {
  const Type* type = &fact.type();
  return type == &type_of<Began>() || type == &type_of<Joined>() || type == &type_of<Trusted>() ||
         type == &type_of<Suspected>() || type == &type_of<Died>() || type == &type_of<Left>() ||
         type == &type_of<Saved>();
}

/// If both messages have type M and differ only in their updates, returns the rule about those updates.
template <class M>
void blame_news(reference::Rule& rule, NodeId to, const Message& owed, const Message& sent) {
  if (owed.as<M>() == nullptr) return;
  M mended = *sent.as<M>();
  const Updates& news = owed.as<M>()->updates;
  const Updates told = std::exchange(mended.updates, news);
  if (mended != *owed.as<M>()) return;
  const bool accuses =
      !news.empty() && news.front().member == to && news.front().by == to && news.front().standing != Standing::alive;
  const bool untold =
      accuses && (told.empty() || told.front() != news.front() || std::ranges::equal(told, std::span(news).subspan(1)));
  rule = untold ? reference::Rule::tells_the_accused : reference::Rule::passes_news_on;
}
reference::Rule blame_content(reference::Rule rule, NodeId to, const Message& owed, const Message& sent) {
  blame_news<Ping>(rule, to, owed, sent);
  blame_news<Ack>(rule, to, owed, sent);
  blame_news<PingReq>(rule, to, owed, sent);
  blame_news<PingReqAck>(rule, to, owed, sent);
  blame_news<Nack>(rule, to, owed, sent);
  if (rule == reference::Rule::gossips) blame_news<Gossip>(rule, to, owed, sent);
  return rule;
}

/// When a message changes a member's view of another, the cause is the piggybacked updates, whatever the message type.
reference::Rule blame_verdict(reference::Rule governs, const reference::Event& event, const Message& fact) {
  return event.kind == EventKind::deliver && fact.as<Saved>() == nullptr ? reference::Rule::takes_in_news : governs;
}

class SwimReferenceJudge final : public Judge {
 public:
  explicit SwimReferenceJudge(std::shared_ptr<const SwimConfig> config)
      : config_(std::move(config)), nodes_(config_->node_count) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return swim_rule_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override { return conformance::is_eventful(step); }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<SwimReferenceJudge>(*this); }

  void judge(const Step& step, Verdicts& verdicts) override {
    if (step.kind == EventKind::start || step.kind == EventKind::fault)
      down_.note(step.node, !step.world.up(step.node), step.now);
    if (step.kind == EventKind::fault) return;
    Followed& node = nodes_[step.node.value].write();
    if (step.kind != EventKind::start && !node.conduct.conforms) return;
    const reference::Event event(step);
    const auto* face = step.after.get<MemberFace>();
    reference::Duties duties(step, event, face != nullptr ? member_terms_ : operator_terms, node.conduct);
    if (face != nullptr) {
      const bool was_inside = node.member.inside;
      look_out(step, event, node, verdicts);
      reference::step(*config_, node.member, event, drawn(step), duties);
      if (was_inside != node.member.inside) left_.note(step.node, was_inside, step.now);
      if (step.kind == EventKind::start) node.first_ping = node.member.pings;
    } else {
      reference::step(node.client, event, duties);
    }
    duties.close();
    if (face != nullptr) compare(*face, node.member, duties);
    duties.pronounce(verdicts);
  }

 private:
  using Rule = reference::Rule;
  struct Followed {
    conformance::Conduct conduct;
    reference::Member member;
    reference::Operator client;
    std::uint64_t first_ping = 0;  ///< lower numbers are from before its start
  };

  /// The recipients of the node's messages, which is all that the model learns of its random choices.
  std::span<const NodeId> drawn(const Step& step) {
    drawn_.clear();
    if (step.kind == EventKind::deliver && step.message->as<Order>() == nullptr) return {};
    for (const Effect& effect : step.effects)
      if (const auto* send = std::get_if<Send>(&effect)) drawn_.push_back(send->to);
    return drawn_;
  }

  static void compare(const MemberFace& face, const reference::Member& member, reference::Duties& duties) {
    const MemberRole role = !member.inside    ? MemberRole::outside
                            : member.welcomed ? MemberRole::member
                                              : MemberRole::joining;
    duties.shows(duties.governing(), "the role", static_cast<std::uint64_t>(face.role),
                 static_cast<std::uint64_t>(role));
    duties.shows(Rule::lives_by_its_journal, "the incarnation", face.incarnation.value, member.incarnation.value);
    duties.shows(Rule::takes_in_news, "a member count of", face.present, member.inside ? member.members : 0);
    duties.shows(Rule::takes_in_news, "a suspect count of", face.suspects, member.suspicions.size());
    duties.shows(Rule::takes_in_news, "a dead member count of", face.dead, member.dead);
    duties.shows(Rule::minds_its_health, "a local health of", face.health, member.health);
  }

  void look_out(const Step& step, const reference::Event& event, const Followed& node, Verdicts& verdicts) const {
    if (step.kind == EventKind::start || (step.kind == EventKind::timer && event.timer == timers::connect)) {
      verdicts.reach(SwimSeen::lost_for_good, down_.any_for_good(step.now));
      verdicts.reach(SwimSeen::left_for_good, left_.any_for_good(step.now));
    }
    if (!node.member.inside) return;
    if (const auto* ack = event.brings<Ack>())
      verdicts.reach(SwimSeen::answer_to_earlier_life, ack->number < node.first_ping);
    if (event.brings<Ping>() != nullptr)
      verdicts.reach(SwimSeen::learned_again, node.member.known[event.from.value].standing == Standing::unknown &&
                                                  config_->is_founder(event.from) && config_->is_founder(step.node));
  }

  static constexpr std::array<std::string_view, 1> operator_timers{"again"};
  static constexpr conformance::Terms<Rule> operator_terms{Rule::follows_orders, nullptr, operator_timers, nullptr};

  std::shared_ptr<const SwimConfig> config_;
  conformance::Terms<Rule> member_terms_{Rule::lives_by_its_journal, is_verdict, member_timer_names(), blame_content,
                                         blame_verdict};
  std::vector<Cow<Followed>> nodes_;  // by node
  Absences down_;
  Absences left_;
  std::vector<NodeId> drawn_;  // of this step
};

class HeartbeatReferenceJudge final : public Judge {
 public:
  explicit HeartbeatReferenceJudge(std::shared_ptr<const HeartbeatConfig> config)
      : config_(std::move(config)), nodes_(config_->node_count) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return heartbeat_rule_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.node.value < nodes_.size() && conformance::is_eventful(step);
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override {
    return std::make_unique<HeartbeatReferenceJudge>(*this);
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    if (step.kind == EventKind::start || step.kind == EventKind::fault)
      down_.note(step.node, !step.world.up(step.node), step.now);
    if (step.kind == EventKind::fault) return;
    Followed& node = nodes_[step.node.value].write();
    if (step.kind != EventKind::start && !node.conduct.conforms) return;
    const conformance::Event event(step);
    if (const auto* beat = event.brings<Heartbeat>()) {
      verdicts.reach(HeartbeatSeen::from_earlier_life,
                     beat->generation < node.watcher.peers.at(event.from.value).newest.generation);
      verdicts.reach(HeartbeatSeen::lost_for_good, down_.any_for_good(step.now));
    }
    heartbeat_reference::Duties duties(step, event, terms, node.conduct);
    if (node.setting.nodes == 0) node.setting = heartbeat_reference::setting_of(*config_, step.node);
    const NodeId sender = step.kind == EventKind::deliver ? step.from : step.node;
    node.setting.options.interval = config_->options[sender.value].interval;
    heartbeat_reference::step(node.setting, node.watcher, event, phase(step), duties);
    duties.close();
    const auto suspects = std::ranges::count_if(node.watcher.peers, [](const auto& peer) { return peer.suspected; });
    duties.shows(duties.governing(), "a suspect count of", step.after.get<WatcherFace>()->suspects,
                 static_cast<std::uint64_t>(suspects));
    duties.pronounce(verdicts);
  }

 private:
  using Rule = heartbeat_reference::Rule;
  struct Followed {
    conformance::Conduct conduct;
    heartbeat_reference::Setting setting;
    heartbeat_reference::Watcher watcher;
  };
  /// The delay of the node's first timer, which is all that the model learns of its random choices.
  static Duration phase(const Step& step) {
    if (step.kind != EventKind::start) return {};
    for (const Effect& effect : step.effects)
      if (const auto* set = std::get_if<SetTimer>(&effect); set != nullptr && set->timer == TimerId{0})
        return set->after;
    return {};
  }

  static constexpr std::array<std::string_view, 2> timer_names{"beat", "judge"};
  static constexpr conformance::Terms<Rule> terms{
      Rule::counts_its_lives, [](const Message& fact) { return fact.as<Listens>() == nullptr; }, timer_names, nullptr};

  std::shared_ptr<const HeartbeatConfig> config_;
  std::vector<Cow<Followed>> nodes_;  // by node
  Absences down_;
};

}  // namespace

std::unique_ptr<Judge> make_swim_reference_judge(std::shared_ptr<const SwimConfig> config) {
  return std::make_unique<SwimReferenceJudge>(std::move(config));
}

std::unique_ptr<Judge> make_heartbeat_reference_judge(std::shared_ptr<const HeartbeatConfig> config) {
  return std::make_unique<HeartbeatReferenceJudge>(std::move(config));
}

}  // namespace orrery::membership
