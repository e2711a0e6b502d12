// The reference model of SWIM (Das, Gupta and Motivala, DSN 2002), with the rules of Lifeguard and memberlist where an
// option enables them. The sections are events, probes, updates, and joining and leaving.
#include "algorithms/membership/reference/reference.hpp"

#include <algorithm>
#include <chrono>
#include <tuple>
#include <utility>

#include "algorithms/membership/protocol/facts.hpp"
#include "algorithms/membership/protocol/member_timers.hpp"
#include "algorithms/membership/protocol/operator.hpp"
#include "algorithms/process/math.hpp"

namespace orrery::membership::reference {

namespace {

using enum Rule;
using enum Standing;
using conformance::never;

bool counts(Standing standing) { return standing == alive || standing == suspect; }
bool among(const std::vector<NodeId>& nodes, NodeId node) { return std::ranges::find(nodes, node) != nodes.end(); }
/// A higher incarnation, or a more severe state in the same incarnation (section 4.2).
bool overrides(const Update& news, Incarnation incarnation, Standing standing) {
  return std::tie(news.incarnation, news.standing) > std::tie(incarnation, standing);
}
/// The logarithm of n, rounded up.
std::uint32_t digits(double base, std::uint32_t n) {
  std::uint32_t count = 0;
  double power = 1;
  for (; power < n; ++count) power *= base;
  return count;
}

struct Rules {
  const SwimConfig& config;
  const SwimOptions& options;
  Member& me;
  const Event& event;
  std::span<const NodeId> drawn;
  Duties& owed;
  const NodeId self = event.self;
  const NodeId from = event.from;
  const Monotonic now = event.now;

  // --- events

  void start() {
    owed.under(lives_by_its_journal);
    const JournalCut cut = inspect(*event.journal);
    if (!cut.broken.empty()) return owed.halt(lives_by_its_journal);
    const Lived last = cut.usable > 0 ? *event.journal->records[cut.usable - 1].content.as<Lived>() : Lived{};
    const bool founds = cut.usable == 0 && among(config.founders, self);
    live(last.incarnation + 1, founds || last.member, founds);
    owed.report(lives_by_its_journal, Began{me.incarnation, me.inside, founds});
  }

  void timer(TimerId which) {
    if (which == timers::period) return next_period();
    if (which == timers::ping) return ask_helpers();
    if (which == timers::relay) return give_up_errands();
    if (which == timers::suspicion) return bury();
    if (which == timers::gossip) return gossip();
    owed.under(exchanges_lists);
    if (which == timers::connect) return reconnect();
    // The interval doubles above 32 members and triples above 64.
    owed.wake(exchanges_lists, which, now + options.push_pull * (std::max(digits(2, me.members), 5U) - 4));
    if (me.members > 1) owed.send(exchanges_lists, choose({}), Join{list()});
  }

  void message() {
    if (const auto* ping = event.brings<Ping>()) {
      hear(answers_pings, ping->updates);
      owed.send(answers_pings, from, Ack{ping->number, news_for(from)});
    } else if (const auto* ack = event.brings<Ack>()) {
      hear(answer_fits_question, ack->updates);
      if (!answers_probe(from, ack->number)) pass_on(ack->number);
    } else if (const auto* request = event.brings<PingReq>()) {
      hear(relays_probes, request->updates);
      run_errand(*request);
    } else if (const auto* reached = event.brings<PingReqAck>()) {
      hear(answer_fits_question, reached->updates);
      if (answers_probe(reached->about, reached->number))
        owed.report(answer_fits_question, Saved{reached->about, from});
    } else if (const auto* nack = event.brings<Nack>()) {
      hear(answer_fits_question, nack->updates);
      if (nack->about == me.probe.subject && nack->number == me.probe.number) std::erase(me.probe.silent, from);
    } else if (const auto* told = event.brings<Gossip>()) {
      hear(takes_in_news, told->updates);
    } else if (const auto* join = event.brings<Join>()) {
      merge(join->updates);
      owed.send(exchanges_lists, from, Welcome{list()});
    } else if (const auto* welcome = event.brings<Welcome>()) {
      me.needs_list = false;
      merge(welcome->updates);
      if (!std::exchange(me.welcomed, true)) owed.wake(exchanges_lists, timers::connect, now + options.reconnect);
    }
  }

  // --- probes (section 3.1)

  void next_period() {
    owed.under(suspects_the_silent,
               "a member may suspect another only after its own probe of that member went unanswered");
    if (const Probe failed = std::exchange(me.probe, {}); failed.subject != no_node) {
      adjust_local_health(failed.helped ? std::ssize(failed.silent) : 1);
      const Known& subject = of(failed.subject);
      learn(suspects_the_silent, {failed.subject, subject.incarnation, suspect, self}, self);
    }
    owed.wake(probes_in_turn, timers::period, now + options.period * (me.health + 1));
    if (me.members == 1) return owed.release(timers::ping);
    me.probe = {next_in_turn(), ++me.pings};
    owed.send(probes_in_turn, me.probe.subject, Ping{me.pings, news_for(me.probe.subject)});
    owed.wake(probes_indirectly, timers::ping, now + options.ping_timeout * (me.health + 1));
  }

  /// Nobody is probed again before all have been (section 4.3).
  NodeId next_in_turn() {
    if (options.probe_order == ProbeChoice::random) return choose({});
    if (options.probe_order == ProbeChoice::sorted) {
      if (me.probed == no_node) return me.probed = choose({});
      do me.probed.value = (me.probed.value + 1) % config.node_count;
      while (!counts(of(me.probed).standing));
      return me.probed;
    }
    const auto all_had = [&] {
      return std::ranges::none_of(me.known, [](const Known& k) { return counts(k.standing) && k.turn == Turn::owed; });
    };
    const NodeId subject = choose({}, [&](const Known& other) { return other.turn != Turn::had || all_had(); });
    Turn& turn = of(subject).turn;
    if (turn == Turn::owed || !all_had()) {
      turn = Turn::had;
    } else if (turn == Turn::newcomer) {
      turn = Turn::perhaps_had;
      me.round_unsure = true;
    } else {
      for (Known& other : me.known)
        other.turn = other.turn == Turn::had || !me.round_unsure ? Turn::owed : Turn::newcomer;
      turn = Turn::had;
      me.round_unsure = false;
    }
    return subject;
  }

  /// Only the target's ack for this probe counts, and only once.
  bool answers_probe(NodeId subject, std::uint64_t number) {
    if (subject != me.probe.subject || number != me.probe.number) {
      owed.under(answer_fits_question, "no probe is waiting for an ack with this target and sequence number");
      owed.leave_alone(timers::ping);
      return false;
    }
    me.probe = {};
    adjust_local_health(-1);
    owed.release(timers::ping);
    return true;
  }

  void ask_helpers() {
    owed.under(probes_indirectly);
    const NodeId subject = me.probe.subject;
    if (subject == no_node) return;
    const std::uint32_t others = me.members - (counts(of(subject).standing) ? 2 : 1);
    std::vector<NodeId> asked{subject};
    while (me.probe.silent.size() < std::min(options.indirect, others)) {
      NodeId helper = choose(asked, [](const Known& other) { return other.standing == alive; });
      if (helper == no_node) helper = choose(asked);
      owed.send(probes_indirectly, helper, PingReq{subject, me.probe.number, news_for(helper)});
      asked.push_back(helper);
      me.probe.silent.push_back(helper);
      me.probe.helped = true;
    }
  }

  void run_errand(const PingReq& request) {
    if (request.about == self) return owed.send(relays_probes, from, PingReqAck{self, request.number, news_for(from)});
    me.errands.push_back({from, request.number, request.about, ++me.pings, now, options.local_health});
    owed.send(relays_probes, request.about, Ping{me.pings, news_for(request.about)});
    mind_errands();
  }

  void pass_on(std::uint64_t number) {
    const auto errand =
        std::ranges::find_if(me.errands, [&](const Errand& e) { return e.subject == from && e.number == number; });
    if (errand == me.errands.end()) return;
    owed.send(relays_probes, errand->asker, PingReqAck{from, errand->asked, news_for(errand->asker)});
    me.errands.erase(errand);
    mind_errands();
  }

  /// A relayed probe lasts one period. With Lifeguard, a nack is sent after four fifths of the ping timeout.
  [[nodiscard]] Monotonic due(const Errand& errand) const {
    return errand.since + (errand.owes_nack ? options.ping_timeout * 4 / 5 : options.period);
  }
  void give_up_errands() {
    owed.under(relays_probes);
    for (Errand& errand : me.errands)
      if (now >= due(errand) && std::exchange(errand.owes_nack, false))
        owed.send(relays_probes, errand.asker, Nack{errand.subject, errand.asked, news_for(errand.asker)});
    std::erase_if(me.errands, [&](const Errand& errand) { return now >= due(errand); });
    mind_errands();
  }
  void mind_errands() {
    Monotonic next = never;
    for (const Errand& errand : me.errands) next = std::min(next, due(errand));
    owed.wake(relays_probes, timers::relay, Monotonic::min(), next);
  }

  /// Lifeguard's local health: a member that doubts its own health gives others more time.
  void adjust_local_health(std::int64_t worse) {
    if (!options.local_health) return;
    owed.also(minds_its_health);
    me.health = static_cast<std::uint32_t>(std::clamp<std::int64_t>(me.health + worse, 0, options.health_max - 1));
  }

  // --- updates (sections 4.1 and 4.2)

  void hear(Rule rule, const Updates& updates) {
    owed.under(rule);
    if (of(from).standing == unknown) owed.send(exchanges_lists, from, Join{list()});
    for (const Update& news : updates) learn(takes_in_news, news, from);
  }
  /// Another member's list may be stale, so a member that is dead there and alive here is only suspected.
  void merge(const Updates& updates) {
    owed.under(exchanges_lists);
    for (const Update& news : updates) {
      const bool doubtful = news.standing == dead && counts(of(news.member).standing);
      learn(takes_in_news, doubtful ? Update{news.member, news.incarnation, suspect, from} : news, from);
    }
  }

  void learn(Rule rule, const Update& news, NodeId teller) {
    const auto [who, incarnation, standing, accuser] = news;
    if (who == self) return deny(news);
    const Known was = of(who);
    if (!overrides(news, was.incarnation, was.standing)) return confirm(news);
    of(who) = {incarnation, standing, counts(was.standing) ? was.turn : Turn::newcomer};
    if (counts(standing) != counts(was.standing)) me.probed = no_node;
    me.members = me.members + (counts(standing) ? 1 : 0) - (counts(was.standing) ? 1 : 0);
    me.dead = me.dead + (standing == dead ? 1 : 0) - (was.standing == dead ? 1 : 0);
    std::erase_if(me.suspicions, [&](const Suspicion& each) { return each.subject == news.member; });
    if (standing == suspect) me.suspicions.push_back({who, now, me.members, {accuser}});
    if (standing == suspect) reckon(me.suspicions.back());
    mind_suspicions();
    spread(news);

    const NodeId by = accuser == self ? teller : accuser;
    if (counts(standing) && !counts(was.standing)) owed.report(rule, Joined{who, incarnation, was.standing != unknown});
    if (standing == alive && counts(was.standing))
      owed.report(rule, Trusted{who, incarnation, was.standing == suspect});
    if (standing == suspect) owed.report(rule, Suspected{who, incarnation, by, least_suspicion(me.members)});
    if (standing == dead) owed.report(rule, Died{who, incarnation, by});
    if (standing == left) owed.report(rule, Left{who, incarnation});
  }

  void deny(const Update& news) {
    if (!overrides(news, me.incarnation, alive)) return;
    adjust_local_health(1);
    me.incarnation = news.incarnation + 1;
    owed.write(lives_by_its_journal, Lived{me.incarnation, true});
    spread({self, me.incarnation, alive, self});
    owed.send(exchanges_lists, from, Join{list()});
    me.needs_list = true;
  }

  /// Lifeguard: each independent confirmation, up to this many, shortens the suspicion timeout.
  [[nodiscard]] std::uint32_t confirmations_wanted(const Suspicion& suspicion) const {
    return suspicion.members < options.suspicion_mult ? 0 : std::max(options.suspicion_mult, 2U) - 2;
  }
  void confirm(const Update& news) {
    if (news.standing != suspect || news.incarnation != of(news.member).incarnation) return;
    for (Suspicion& each : me.suspicions) {
      if (each.subject != news.member || among(each.accusers, news.by)) continue;
      if (each.accusers.size() > confirmations_wanted(each)) return;
      each.accusers.push_back(news.by);
      reckon(each);
      mind_suspicions();
      spread(news);
    }
  }
  [[nodiscard]] Duration least_suspicion(std::uint32_t members) const {
    if (options.suspicion > Duration(0)) return options.suspicion;
    const double scale = members <= 10 ? 1 : natural_log(members) / natural_log(10);
    return options.period * static_cast<std::int64_t>(1000 * scale + 1e-9) / 1000 * options.suspicion_mult;
  }
  void reckon(Suspicion& suspicion) const {
    const Duration least = least_suspicion(suspicion.members);
    const auto accusers = static_cast<double>(suspicion.accusers.size());
    const double enough = confirmations_wanted(suspicion) + 1;
    suspicion.until = suspicion.since + least;
    if (!options.dynamic_suspicion || accusers >= enough) return;
    const Duration most = least * options.suspicion_max_mult;
    const double less = natural_log(accusers) / natural_log(enough) * static_cast<double>((most - least).count());
    const auto lasts = std::chrono::floor<std::chrono::milliseconds>(most - Duration(static_cast<std::int64_t>(less)));
    suspicion.until = std::max(suspicion.until, suspicion.since + lasts);
  }
  void mind_suspicions() {
    Monotonic next = never;
    for (const Suspicion& suspicion : me.suspicions) next = std::min(next, suspicion.until);
    owed.wake(suspicion_runs_out, timers::suspicion, next);
  }
  void bury() {
    owed.under(suspicion_runs_out, "the member has no suspicion whose timeout has expired");
    for (const Suspicion& each : std::vector(me.suspicions))
      if (now >= each.until) learn(suspicion_runs_out, {each.subject, of(each.subject).incarnation, dead, self}, self);
    mind_suspicions();
  }

  /// An update replaces older ones about the same member, but not the same suspicion from a different accuser.
  void spread(const Update& news) {
    std::erase_if(me.rumours, [&](const Rumour& rumour) {
      const Update& old = rumour.news;
      return old.member == news.member && (overrides(news, old.incarnation, old.standing) || old.by == news.by);
    });
    me.rumours.insert(me.rumours.begin(), {news});
  }
  [[nodiscard]] std::uint32_t retellings() const {
    if (options.retransmit_mult > 0) return options.retransmit_mult * digits(10, me.members + 1);
    return options.lambda * digits(2.718281828459045, me.members + 1);
  }
  /// The updates to piggyback: first any accusation of the receiver, so that it can refute it, then the least sent.
  Updates news_for(NodeId to) {
    Updates news;
    if (const Known& k = of(to); k.standing >= dead || (k.standing == suspect && options.buddy)) {
      owed.also(tells_the_accused);
      news.push_back({to, k.incarnation, k.standing, to});
    }
    if (me.rumours.empty()) return news;
    owed.also(passes_news_on);
    news.reserve(me.rumours.size() + 1);
    for (Rumour& rumour : std::span(me.rumours).first(std::min<std::size_t>(options.piggyback, me.rumours.size()))) {
      news.push_back(rumour.news);
      ++rumour.told;
    }
    std::erase_if(me.rumours, [enough = retellings()](const Rumour& rumour) { return rumour.told >= enough; });
    if (!std::ranges::is_sorted(me.rumours, {}, &Rumour::told)) std::ranges::stable_sort(me.rumours, {}, &Rumour::told);
    return news;
  }
  void gossip() {
    owed.under(gossips);
    owed.wake(gossips, timers::gossip, now + options.gossip_interval);
    for (std::vector<NodeId> told;
         !me.rumours.empty() && told.size() < std::min(options.gossip_nodes, me.members - 1);) {
      told.push_back(choose(told));
      owed.send(gossips, told.back(), Gossip{news_for(told.back())});
    }
  }

  // --- joining and leaving

  /// An incarnation starts with its log record and no knowledge of others. Ping numbers are never reused.
  void live(Incarnation incarnation, bool inside, bool founds) {
    owed.write(lives_by_its_journal, Lived{incarnation, inside});
    me = {};
    me.incarnation = incarnation;
    me.inside = inside;
    me.welcomed = founds;
    me.pings = incarnation.value << 32U;
    me.contact = self;
    me.known.resize(config.node_count);
    for (TimerId each{}; each <= timers::push_pull; ++each.value) owed.wake(follows_orders, each, never);
    if (!inside) return;
    owed.wake(probes_in_turn, timers::period, now, now + options.period);
    if (options.gossip_interval > Duration(0)) owed.wake(gossips, timers::gossip, now, now + options.gossip_interval);
    if (options.push_pull > Duration(0)) owed.wake(exchanges_lists, timers::push_pull, now, now + options.push_pull);
    if (!founds) {
      spread({self, incarnation, alive, self});
      return reconnect();
    }
    for (const NodeId founder : config.founders)
      if (founder != self) of(founder) = {{1}, alive};
    me.members = static_cast<std::uint32_t>(config.founders.size());
    owed.wake(exchanges_lists, timers::connect, now + options.reconnect);
  }

  /// Contacts one node at a time: the founders until it is welcomed, then dead members and founders that it has never
  /// heard from. A member that still needs a list also requests it from a random member.
  void reconnect() {
    owed.wake(exchanges_lists, timers::connect, now + (me.welcomed ? options.reconnect : options.period));
    if (me.needs_list && me.welcomed && me.members > 1) owed.send(exchanges_lists, choose({}), Join{list()});
    for (std::uint32_t i = 1; i <= config.node_count; ++i) {
      const NodeId other{(me.contact.value + i) % config.node_count};
      const Standing standing = of(other).standing;
      const bool sought = me.welcomed ? standing == unknown : standing != left;
      if (other == self || !((me.welcomed && standing == dead) || (sought && among(config.founders, other)))) continue;
      me.contact = other;
      return owed.send(exchanges_lists, other, Join{list()});
    }
  }
  [[nodiscard]] Updates list() const {
    Updates all;
    all.reserve(me.members + me.dead);
    all.push_back({self, me.incarnation, alive, self});
    for (NodeId other{}; other.value < config.node_count; ++other.value)
      if (const Known& k = of(other); k.standing != unknown) all.push_back({other, k.incarnation, k.standing, other});
    return all;
  }

  /// A leaving member immediately notifies as many members as an update would eventually be sent to.
  void handle_operator_order(const Order& order) {
    owed.under(follows_orders);
    if (order.join && !me.inside) live(me.incarnation + 1, true, false);
    if (!order.join && me.inside) {
      std::vector<NodeId> told;
      while (told.size() < std::min(retellings(), me.members - 1)) told.push_back(choose(told));
      live(me.incarnation, false, false);
      for (const NodeId other : told) owed.send(follows_orders, other, Gossip{{{self, me.incarnation, left, self}}});
    }
    owed.send(follows_orders, from, OrderTaken{order.number});
  }

  // --- others

  [[nodiscard]] Known& of(NodeId other) const { return me.known[other.value]; }
  /// A member that is not in `but` and that `fits`: the one chosen at random, else the first; no_node if there is none.
  template <class Fits>
  NodeId choose(const std::vector<NodeId>& but, const Fits& fits) {
    const auto allowed = [&](NodeId node) { return counts(of(node).standing) && !among(but, node) && fits(of(node)); };
    if (!drawn.empty() && allowed(drawn.front())) return std::exchange(drawn, drawn.subspan(1)).front();
    for (NodeId other{}; other.value < config.node_count; ++other.value)
      if (allowed(other)) return other;
    return no_node;
  }
  NodeId choose(const std::vector<NodeId>& but) {
    return choose(but, [](const Known&) { return true; });
  }
};

}  // namespace

void step(const SwimConfig& config, Member& member, const Event& event, std::span<const NodeId> drawn, Duties& duties) {
  Rules rules{config, config.options[event.self.value], member, event, drawn, duties};
  if (event.kind == EventKind::start) return rules.start();
  if (const auto* order = event.brings<Order>()) return rules.handle_operator_order(*order);
  if (!member.inside) return duties.under(follows_orders, "the node is not a member of the group");
  if (event.kind == EventKind::timer) rules.timer(event.timer);
  if (event.kind == EventKind::deliver) rules.message();
}

void step(Operator& client, const Event& event, Duties& duties) {
  using namespace std::chrono_literals;
  constexpr TimerId again{0};
  const auto end = [&](Outcome outcome) {
    duties.finish(follows_orders, std::exchange(client.operation, {}), outcome);
    duties.release(again);
  };
  duties.under(event.kind == EventKind::deliver ? answer_fits_question : follows_orders);
  if (event.kind == EventKind::start) client = {};
  if (event.kind == EventKind::arrival) {
    const Operation& operation = *event.operation;
    if (operation.to == no_node) return duties.finish(follows_orders, operation.id, Outcome::fail);
    const Order order{operation.command.as<Enter>() != nullptr, client.order.number + 1};
    client = {operation.id, operation.to, order, event.now + (operation.timeout > 0s ? operation.timeout : 5s)};
  }
  if (client.operation == OperationId{}) return;
  if (const auto* taken = event.brings<OrderTaken>()) {
    if (taken->number == client.order.number) end(Outcome::ok);
  } else if (event.now >= client.deadline) {
    end(Outcome::unknown);
  } else {
    duties.send_now(follows_orders, client.to, client.order);
    duties.wake(follows_orders, again, event.now + 200ms);
  }
}

}  // namespace orrery::membership::reference
