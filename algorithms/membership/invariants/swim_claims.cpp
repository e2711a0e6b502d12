// The claims, judged event by event: what each observer has said so far is the ghost state that the next is held to,
// and so is all that others have told it. What a member was accused of, whom it asked and how long it had to wait is
// read from the messages and worked out here: who is wrong about these would say that all is well.
#include "algorithms/membership/invariants/swim_claims.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/membership/invariants/swim_causes.hpp"
#include "algorithms/membership/invariants/swim_liveness.hpp"
#include "algorithms/membership/protocol/facts.hpp"
#include "algorithms/membership/protocol/messages.hpp"
#include "algorithms/process/cited_evidence.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::membership {

std::span<const ClaimInfo> swim_claim_infos() {
  using enum ClaimKind;
  static constexpr std::array infos{
      titled("A live member refutes a suspicion", {"swim.refutes",
                                                   step,
                                                   "A member that learns that it is suspected or declared dead refutes "
                                                   "this with a higher incarnation number (SWIM, 4.2).",
                                                   {}}),
      titled("Only newer updates apply",
             {"swim.news_only_newer",
              step,
              "A member applies an update only if it has a higher incarnation number, or the same number and a more "
              "severe state (SWIM, 4.2, order of precedence). It disseminates only what it has applied.",
              {}}),
      titled("Only a member increments its own incarnation number",
             {"swim.incarnation_by_owner",
              step,
              "Only a member itself increments its incarnation number: no other member mentions a number before its "
              "owner has used it (SWIM, 4.2).",
              {}}),
      titled("Incarnation numbers increase",
             {"swim.incarnation_grows",
              step,
              "Each new incarnation number of a member is higher than all of its numbers that other members have seen.",
              {}}),
      titled("A member is suspected before it is declared dead",
             {"swim.suspicion_first",
              step,
              "A member declares another dead only after suspecting it for the full suspicion timeout, during which "
              "the suspect can refute (SWIM, 4.2).",
              {}}),
      titled("Indirect probes precede a suspicion",
             {"swim.asks_helpers",
              step,
              "Before a member suspects the target of its probe, it sends a ping-req to the configured number of "
              "members, or to all if there are fewer. It uses suspected members for this only if too few others are "
              "available (SWIM, 3.1; memberlist, probeNode).",
              {}}),
      titled("Members are probed in round-robin order",
             {"swim.round_robin",
              step,
              "With n other members, a member probes each of them again within 2n - 1 protocol periods, plus one for "
              "each member that has joined in the meantime (SWIM, 4.3).",
              {}}),
      titled("Completeness: every failed member is eventually detected",
             ClaimInfo{"swim.completeness",
                       eventually,
                       "Completeness: if a member is down, every live member eventually considers it dead or departed.",
                       {}}),
      titled("Accuracy: live members are eventually considered alive",
             ClaimInfo{
                 "swim.accuracy",
                 eventually,
                 "Accuracy: eventually, every live member knows that each other running member of the group is alive.",
                 {}}),
      titled("Every live member learns the latest incarnation numbers",
             ClaimInfo{"swim.dissemination",
                       eventually,
                       "Every live member eventually learns the latest incarnation number of every other.",
                       {}}),
      sometimes_claim("swim.suspicion", "A running member is wrongly suspected of having failed.",
                      "a member answers neither direct nor indirect probes in time: use the fault `pause` or "
                      "`isolate`, or message `loss`"),
      sometimes_claim("swim.refutation", "A suspicion ends because the suspect refutes it.",
                      "a suspected member recovers before the timeout `suspicion` expires"),
      titled("An indirect probe succeeds after a direct ping times out",
             sometimes_claim("swim.saved",
                             "An indirect probe reaches a member that did not answer the direct ping in time.",
                             "block the link between two members with the fault `cut`, or use message `loss`, while "
                             "they can still reach each other through other members",
                             "indirect")),
      sometimes_claim("swim.death", "A member that is down is declared dead.",
                      "crash a member for longer than one probe plus the timeout `suspicion`"),
      sometimes_claim("swim.rejoin", "A member that was considered gone rejoins the group.",
                      "a member that is unreachable until it is declared dead, and then returns"),
      sometimes_claim("swim.departure", "A member learns that another has left.", "the operation `leave`",
                      "operation=leave"),
  };
  static_assert(infos.size() == swim_claim_count);
  return infos;
}

namespace {

/// The news that a message brings; null: it is of another kind.
const Updates* news_in(const Message& message) {
  if (const auto* ping = message.as<Ping>()) return &ping->updates;
  if (const auto* ack = message.as<Ack>()) return &ack->updates;
  if (const auto* request = message.as<PingReq>()) return &request->updates;
  if (const auto* reached = message.as<PingReqAck>()) return &reached->updates;
  if (const auto* nack = message.as<Nack>()) return &nack->updates;
  if (const auto* gossip = message.as<Gossip>()) return &gossip->updates;
  if (const auto* join = message.as<Join>()) return &join->updates;
  if (const auto* welcome = message.as<Welcome>()) return &welcome->updates;
  return nullptr;
}
/// That the node is told in this event; null: none.
const Updates* news_told(const Step& step) {
  return step.kind == EventKind::deliver ? news_in(*step.message) : nullptr;
}
/// Whether the node is told that the subject is that in this incarnation, or worse. Else it is its own finding.
bool is_told(const Step& step, NodeId subject, Incarnation incarnation, Standing standing) {
  const Updates* news = news_told(step);
  return news != nullptr && std::any_of(news->begin(), news->end(), [&](const Update& update) {
           return update.member == subject && update.incarnation == incarnation && update.standing >= standing;
         });
}

constexpr std::size_t index_of(SwimClaim claim) { return static_cast<std::size_t>(claim); }

/// What an observer has said of a subject.
struct Cell {
  std::uint64_t incarnation = 0;
  std::uint32_t probed = 0;  ///< the observer's period in which it last probed the subject, or came to know it
  std::uint32_t joined = 0;  ///< how many had joined by then
  Standing standing{};
};
/// A suspicion that an observer has told of.
struct Told {
  NodeId subject;
  Monotonic since;  ///< by the observer's clock
  Duration timeout;
};
struct Observer {
  bool up = false;
  bool member = false;
  std::uint64_t incarnation = 0;  ///< that it has taken last
  std::uint64_t heard = 0;        ///< the greatest that others have said of it
  std::uint32_t periods = 0;
  std::uint32_t joined = 0;       ///< members that it has taken in
  std::uint32_t others = 0;       ///< members that it knows, besides itself
  std::uint32_t trusted = 0;      ///< of these, taken for alive
  std::uint32_t most_others = 0;  ///< in this life
  NodeId asked_about = no_node;   ///< the helpers that it asked last were asked about this member
  std::uint32_t helpers = 0;
  std::uint32_t candidates = 0;  ///< others that it could have asked then
  std::vector<Told> told;
  Cow<std::vector<Cell>> cells;  ///< by subject
};
struct Wrong {
  std::int64_t trusted = 0;  ///< gone, and counted as a member
  std::int64_t doubted = 0;  ///< a member, and not taken for alive
  std::int64_t stale = 0;    ///< a member whose latest incarnation is not known
};

class SwimJudge final : public LivenessCitingJudge, public SwimCauses {
 public:
  explicit SwimJudge(std::shared_ptr<const SwimConfig> config) : config_(std::move(config)) {
    observers_.resize(config_->node_count);
    const Duration without_delays = sum_of(convergence_terms(*config_, {}));
    for (ClaimInfo& info : infos_)
      if (info.kind == ClaimKind::eventually) info.within = without_delays;
  }
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return infos_; }
  [[nodiscard]] bool concerns(const Step& step) const override {
    if (step.kind == EventKind::start || step.kind == EventKind::fault) return true;
    if (const Updates* news = news_told(step); news != nullptr && !news->empty()) return true;
    return std::any_of(step.effects.begin(), step.effects.end(),
                       [](const Effect& effect) { return std::holds_alternative<Observe>(effect); });
  }
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<SwimJudge>(*this); }
  [[nodiscard]] CitedEvidence obstacle(std::size_t claim, const WorldView& world) const override;
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays& delays) const override {
    return convergence_terms(*config_, delays);
  }

 private:
  /// Returns the greatest incarnation in which the node hears that it is suspected or gone; 0: it hears no such thing.
  std::uint64_t judge_news(const Step& step, const Updates& news, Verdicts& verdicts);
  void judge_fact(const Step& step, const Message& fact, Verdicts& verdicts);
  void judge_died(const Step& step, const Died& died, Verdicts& verdicts);
  void judge_asked(const Step& step, const HelpersAsked& asked, Verdicts& verdicts);
  void judge_suspected(const Step& step, const Suspected& suspected, Verdicts& verdicts);
  void judge_probed(const Step& step, NodeId subject, Verdicts& verdicts);
  void judge_told(const Step& step, const Updates& news, Verdicts& verdicts);
  void judge_taken(const Step& step, std::uint64_t incarnation, Verdicts& verdicts);
  /// The observer says this of the subject from now on.
  void take(const Step& step, NodeId subject, Incarnation incarnation, Standing standing, Verdicts& verdicts);
  void begin_life(NodeId node, const Began& began);
  void end_told(NodeId observer, NodeId subject);
  /// Calls `change`, which may change what is so of the node and what it has said. O(nodes).
  template <class Change>
  void change_node(NodeId node, Change&& change);
  /// Adds, or takes away, what is wrong with what the observer says of the subject.
  void count(NodeId observer, NodeId subject, std::int64_t by);
  void count_all(NodeId node, std::int64_t by);

  std::shared_ptr<const SwimConfig> config_;
  std::vector<ClaimInfo> infos_{swim_claim_infos().begin(), swim_claim_infos().end()};
  std::vector<Observer> observers_;  // by node
  Wrong wrong_;
  bool marked_ = false;
};

void SwimJudge::count(NodeId observer, NodeId subject, std::int64_t by) {
  const Observer& who = observers_[observer.value];
  const Observer& whom = observers_[subject.value];
  if (observer == subject || !who.up || !who.member) return;
  const Cell& cell = (*who.cells)[subject.value];
  if (!whom.up || !whom.member) {
    if (is_present(cell.standing)) wrong_.trusted += by;
    return;
  }
  if (cell.standing != Standing::alive) wrong_.doubted += by;
  if (cell.incarnation != whom.incarnation) wrong_.stale += by;
}

void SwimJudge::count_all(NodeId node, std::int64_t by) {
  for (NodeId other{}; other.value < observers_.size(); ++other.value) {
    if (other == node) continue;
    if (!observers_[node.value].cells->empty()) count(node, other, by);
    if (!observers_[other.value].cells->empty()) count(other, node, by);
  }
}

template <class Change>
void SwimJudge::change_node(NodeId node, Change&& change) {
  count_all(node, -1);
  change(observers_[node.value]);
  count_all(node, 1);
}

void SwimJudge::judge(const Step& step, Verdicts& verdicts) {
  if (!marked_) {
    marked_ = true;
    for (const SwimClaim claim : {SwimClaim::suspicion, SwimClaim::refutation, SwimClaim::saved, SwimClaim::death,
                                  SwimClaim::rejoin, SwimClaim::departure})
      verdicts.reach(claim, false);
  }
  const bool up = step.world.up(step.node);
  if (observers_[step.node.value].up != up) change_node(step.node, [&](Observer& node) { node.up = up; });
  const std::uint64_t before = observers_[step.node.value].incarnation;
  const Updates* news = news_told(step);
  const std::uint64_t accused = news == nullptr ? 0 : judge_news(step, *news, verdicts);
  for (const Effect& effect : step.effects) {
    if (const auto* observe = std::get_if<Observe>(&effect)) judge_fact(step, observe->fact, verdicts);
    const auto* send = std::get_if<Send>(&effect);
    if (send == nullptr) continue;
    // Its own probes begin with a period; those that it makes for others, with their request.
    if (step.kind == EventKind::timer && send->message.as<Ping>() != nullptr) judge_probed(step, send->to, verdicts);
    if (const Updates* told = news_in(send->message)) judge_told(step, *told, verdicts);
  }
  if (accused > 0) {
    const std::uint64_t now = observers_[step.node.value].incarnation;
    verdicts.check(SwimClaim::refutes, now > accused, step.node, [&] {
      return cited(step.world, "{} learns that it is suspected in incarnation {}, but stays in incarnation {}",
                   step.node, accused, before);
    });
  }
  verdicts.hold(SwimClaim::completeness, wrong_.trusted == 0);
  verdicts.hold(SwimClaim::accuracy, wrong_.doubted == 0);
  verdicts.hold(SwimClaim::dissemination, wrong_.stale == 0);
}

CitedEvidence SwimJudge::obstacle(std::size_t claim, const WorldView& world) const {
  for (NodeId who{}; who.value < observers_.size(); ++who.value)
    for (NodeId whom{}; whom.value < observers_.size(); ++whom.value) {
      const Observer& observer = observers_[who.value];
      const Observer& subject = observers_[whom.value];
      if (who == whom || !observer.up || !observer.member) continue;
      const Cell& cell = (*observer.cells)[whom.value];
      const bool there = subject.up && subject.member;
      if (claim == index_of(SwimClaim::completeness) && !there && is_present(cell.standing))
        return cited(world, "{} still considers {} a member", who, whom);
      if (claim == index_of(SwimClaim::accuracy) && there && cell.standing != Standing::alive)
        return cited(world, "{} does not consider {} alive", who, whom);
      if (claim == index_of(SwimClaim::dissemination) && there && cell.incarnation != subject.incarnation)
        return cited(world, "{} knows incarnation {} for member {}, whose current incarnation is {}", who,
                     cell.incarnation, whom, subject.incarnation);
    }
  return {};
}

std::uint64_t SwimJudge::judge_news(const Step& step, const Updates& news, Verdicts& verdicts) {
  std::uint64_t accused = 0;
  for (const Update& update : news) {
    Observer& whom = observers_[update.member.value];
    if (update.member == step.node) {
      // Who is no member does not answer for itself, nor need it.
      if (whom.member && is_news(update, {{whom.incarnation}, Standing::alive}))
        accused = std::max(accused, update.incarnation.value);
      continue;
    }
    verdicts.check(SwimClaim::incarnation_by_owner, update.incarnation.value <= std::max(whom.incarnation, whom.heard),
                   step.from, [&] {
                     return cited(
                         step.world,
                         "{} sends {} an update with incarnation {} for member {}, whose latest incarnation is {}",
                         step.from, step.node, update.incarnation.value, update.member, whom.incarnation);
                   });
    whom.heard = std::max(whom.heard, update.incarnation.value);
  }
  return accused;
}

void SwimJudge::judge_fact(const Step& step, const Message& fact, Verdicts& verdicts) {
  Observer& self = observers_[step.node.value];
  if (const auto* asked = fact.as<HelpersAsked>()) {
    judge_asked(step, *asked, verdicts);
  } else if (fact.as<Saved>() != nullptr) {
    verdicts.reach(SwimClaim::saved, true);
  } else if (const auto* began = fact.as<Began>()) {
    judge_taken(step, began->incarnation.value, verdicts);
    begin_life(step.node, *began);
  } else if (const auto* raised = fact.as<Raised>()) {
    judge_taken(step, raised->incarnation.value, verdicts);
    const bool enters = !self.member;
    change_node(step.node, [&](Observer& node) {
      node.incarnation = raised->incarnation.value;
      node.member = true;
    });
    if (enters) begin_life(step.node, Began{raised->incarnation, true, false});
  } else if (fact.as<Departed>() != nullptr) {
    change_node(step.node, [](Observer& node) { node.member = false; });
  } else if (const auto* joined = fact.as<Joined>()) {
    if (joined->again) verdicts.reach(SwimClaim::rejoin, true);
    take(step, joined->subject, joined->incarnation, Standing::alive, verdicts);
  } else if (const auto* suspected = fact.as<Suspected>()) {
    judge_suspected(step, *suspected, verdicts);
  } else if (const auto* trusted = fact.as<Trusted>()) {
    if (trusted->suspected) verdicts.reach(SwimClaim::refutation, true);
    take(step, trusted->subject, trusted->incarnation, Standing::alive, verdicts);
    end_told(step.node, trusted->subject);
  } else if (const auto* died = fact.as<Died>()) {
    judge_died(step, *died, verdicts);
  } else if (const auto* left = fact.as<Left>()) {
    verdicts.reach(SwimClaim::departure, true);
    take(step, left->subject, left->incarnation, Standing::left, verdicts);
    end_told(step.node, left->subject);
  }
}

void SwimJudge::judge_taken(const Step& step, std::uint64_t incarnation, Verdicts& verdicts) {
  const Observer& self = observers_[step.node.value];
  // What no other has heard of may be taken once more: it was lost with the disk's last writes.
  const bool first = incarnation == 1 && self.heard <= 1;
  verdicts.check(SwimClaim::incarnation_grows, first || incarnation > self.heard, step.node, [&] {
    return cited(step.world, "{} moves to incarnation {}, but others have already seen its incarnation {}", step.node,
                 incarnation, self.heard);
  });
}

void SwimJudge::begin_life(NodeId node, const Began& began) {
  change_node(node, [&](Observer& self) {
    const std::uint64_t heard = self.heard;
    self = {};
    self.up = true;
    self.member = began.member;
    self.heard = std::max<std::uint64_t>(heard, 1);
    self.incarnation = began.incarnation.value;
    std::vector<Cell>& cells = self.cells.write();
    cells.resize(observers_.size());
    if (!began.founder) return;
    for (const NodeId founder : config_->founders) cells[founder.value] = {1, 0, 0, Standing::alive};
    self.others = self.trusted = self.most_others = static_cast<std::uint32_t>(config_->founders.size()) - 1;
  });
}

void SwimJudge::take(const Step& step, NodeId subject, Incarnation incarnation, Standing standing, Verdicts& verdicts) {
  Observer& self = observers_[step.node.value];
  Observer& whom = observers_[subject.value];
  const Cell known = (*self.cells)[subject.value];
  const Update update{subject, incarnation, standing, no_node};
  verdicts.check(SwimClaim::news_only_newer, is_news(update, {{known.incarnation}, known.standing}), step.node, [&] {
    return cited(step.world,
                 "{} marks {} as {} in incarnation {}, but had already recorded that member as {} in incarnation {}",
                 step.node, subject, name_of(standing), incarnation.value, name_of(known.standing), known.incarnation);
  });
  verdicts.check(SwimClaim::incarnation_by_owner, incarnation.value <= whom.incarnation, step.node, [&] {
    return cited(step.world, "{} reports incarnation {} for member {}, whose latest incarnation is {}", step.node,
                 incarnation.value, subject, whom.incarnation);
  });
  whom.heard = std::max(whom.heard, incarnation.value);
  count(step.node, subject, -1);
  Cell& cell = self.cells.write()[subject.value];
  cell.incarnation = incarnation.value;
  cell.standing = standing;
  if (known.standing == Standing::alive) --self.trusted;
  if (standing == Standing::alive) ++self.trusted;
  count(step.node, subject, 1);
  if (is_present(standing) && !is_present(known.standing)) {
    self.most_others = std::max(self.most_others, ++self.others);
    cell.joined = ++self.joined;
    cell.probed = self.periods;
  } else if (!is_present(standing) && is_present(known.standing)) {
    --self.others;
  }
}

/// What a member tells others of a third is what it has taken in last: nothing that it
/// has kept to itself, and nothing that is over.
void SwimJudge::judge_told(const Step& step, const Updates& news, Verdicts& verdicts) {
  const Observer& self = observers_[step.node.value];
  if (!self.member || self.cells->empty()) return;
  for (const Update& update : news) {
    if (update.member == step.node) continue;
    const Cell& cell = (*self.cells)[update.member.value];
    const bool same = update.incarnation.value == cell.incarnation && update.standing == cell.standing;
    verdicts.check(SwimClaim::news_only_newer, same, step.node, [&] {
      return cited(step.world,
                   "{} reports that {} is {} in incarnation {}, but has recorded that member as {} in incarnation {}",
                   step.node, update.member, name_of(update.standing), update.incarnation.value, name_of(cell.standing),
                   cell.incarnation);
    });
  }
}

void SwimJudge::judge_probed(const Step& step, NodeId subject, Verdicts& verdicts) {
  Observer& self = observers_[step.node.value];
  ++self.periods;
  self.asked_about = no_node;
  if (config_->options[step.node.value].probe_order != ProbeChoice::round_robin &&
      !verdicts.is_named(SwimClaim::round_robin))
    return;
  Cell& cell = self.cells.write()[subject.value];
  const std::uint32_t gap = self.periods - cell.probed;
  const std::uint32_t most = 2 * self.most_others - 1 + self.joined - cell.joined;
  verdicts.check(SwimClaim::round_robin, gap <= most, step.node, [&] {
    return cited(step.world, "{} probes {} after {} periods, with {} other members in its round-robin order", step.node,
                 subject, gap, self.most_others);
  });
  cell.probed = self.periods;
  cell.joined = self.joined;
}

void SwimJudge::judge_asked(const Step& step, const HelpersAsked& asked, Verdicts& verdicts) {
  Observer& self = observers_[step.node.value];
  const std::vector<Cell>& cells = *self.cells;
  const Standing subject = cells[asked.subject.value].standing;
  std::vector<NodeId> helpers;
  for (const Effect& effect : step.effects)
    if (const auto* send = std::get_if<Send>(&effect))
      if (const auto* request = send->message.as<PingReq>(); request != nullptr && request->about == asked.subject)
        if (std::find(helpers.begin(), helpers.end(), send->to) == helpers.end()) helpers.push_back(send->to);
  self.asked_about = asked.subject;
  self.helpers = static_cast<std::uint32_t>(helpers.size());
  self.candidates = self.others - (is_present(subject) ? 1 : 0);
  const auto trusted = static_cast<std::uint32_t>(std::count_if(
      helpers.begin(), helpers.end(), [&](NodeId helper) { return cells[helper.value].standing == Standing::alive; }));
  const std::uint32_t most = self.trusted - (subject == Standing::alive ? 1 : 0);
  verdicts.check(SwimClaim::asks_helpers, trusted == std::min(self.helpers, most), step.node, [&] {
    return cited(
        step.world,
        "{} asks {} members to probe {} indirectly, and considers only {} of them alive, although it has {} alive "
        "members to choose from",
        step.node, self.helpers, asked.subject, trusted, most);
  });
}

void SwimJudge::judge_suspected(const Step& step, const Suspected& suspected, Verdicts& verdicts) {
  Observer& self = observers_[step.node.value];
  const NodeId subject = suspected.subject;
  verdicts.reach(SwimClaim::suspicion, step.world.up(subject));
  if (!is_told(step, subject, suspected.incarnation, Standing::suspect)) {
    const bool tried = self.asked_about == subject;
    const std::uint32_t wanted =
        std::min(config_->options[step.node.value].indirect, tried ? self.candidates : self.others - 1);
    const bool asked = (tried && self.helpers >= wanted) || wanted == 0;
    verdicts.check(SwimClaim::asks_helpers, asked, step.node, [&] {
      return cited(step.world, "{} suspects {} after requesting only {} of {} indirect probes", step.node, subject,
                   tried ? self.helpers : 0, wanted);
    });
  }
  take(step, subject, suspected.incarnation, Standing::suspect, verdicts);
  end_told(step.node, subject);
  self.told.push_back({subject, step.inputs.now, config_->options[step.node.value].suspicion_min_of(self.others + 1)});
}

void SwimJudge::judge_died(const Step& step, const Died& died, Verdicts& verdicts) {
  const Observer& self = observers_[step.node.value];
  verdicts.reach(SwimClaim::death, !step.world.up(died.subject));
  if (!is_told(step, died.subject, died.incarnation, Standing::dead)) {
    const auto told = std::find_if(self.told.begin(), self.told.end(),
                                   [&](const Told& each) { return each.subject == died.subject; });
    const bool waited = told != self.told.end() && step.inputs.now - told->since >= told->timeout;
    verdicts.check(SwimClaim::suspicion_first, waited, step.node, [&] {
      return cited(step.world, "{} declares {} dead {}", step.node, died.subject,
                   told == self.told.end()
                       ? std::string("without suspecting it first")
                       : fmt::format("after {} ns of suspicion instead of {} ns",
                                     (step.inputs.now - told->since).count(), told->timeout.count()));
    });
  }
  take(step, died.subject, died.incarnation, Standing::dead, verdicts);
  end_told(step.node, died.subject);
}

void SwimJudge::end_told(NodeId observer, NodeId subject) {
  std::erase_if(observers_[observer.value].told, [&](const Told& each) { return each.subject == subject; });
}

}  // namespace

std::unique_ptr<Judge> make_swim_judge(std::shared_ptr<const SwimConfig> config) {
  return std::make_unique<SwimJudge>(std::move(config));
}

}  // namespace orrery::membership
