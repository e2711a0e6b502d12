// The coordinator in the store's reference model: ring membership, when an epoch begins, and when older ones are
// dropped.
#include <algorithm>
#include <set>
#include <utility>

#include "algorithms/hashing/commands.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/store/reference/reference.hpp"

namespace orrery::store::reference {

namespace {

using enum Rule;

struct CoordinatorRules {
  static constexpr std::size_t active_most = 5;
  Atlas& atlas;
  Coordinator& me;
  const Event& event;
  Duties& owed;
  const Config& config = *atlas.config;
  const Options& options = config.options;
  const View& view = me.chart.view;

  /// Recovers operator requests and decisions from disk, and gives every node a full timeout to send a heartbeat.
  void start() {
    owed.under(starts_from_its_disk);
    me = {{}, {}, event.now};
    const JournalCut cut = inspect(*event.journal);
    if (!cut.broken.empty()) return owed.halt(starts_from_its_disk);
    for (const NodeId node : config.servers) me.nodes[node] = {{node, true, config.of(node).weight}, {}, event.now};
    for (const NodeId node : config.spares) me.nodes[node] = {{node, false, config.of(node).weight}, {}, event.now};
    const View* last = nullptr;
    for (const auto& [lsn, record] : std::span(event.journal->records).first(cut.usable)) {
      if (const auto* adopted = record.as<ViewAdopted>()) last = &adopted->view;
      if (const auto* wanted = record.as<Wanted>()) me.nodes.at(wanted->node).wanted = *wanted;
    }
    if (last != nullptr) me.chart = atlas.chart(*last);
    for (const MemberOf& member : members()) me.nodes.at(member.identity.node).disk = member.identity.incarnation;
  }

  void message() {
    owed.under(follows_newest_view);
    if (const auto* beat = event.brings<Heartbeat>()) {
      Candidate& node = me.nodes.at(event.from);
      node = {node.wanted, beat->incarnation, event.now, beat->synced};
      if (beat->stamp < me.chart.stamp) owed.send(follows_newest_view, event.from, RingUpdate{view});
      end_handoff();
    } else if (const auto* request = event.brings<GetRing>()) {
      if (request->stamp < me.chart.stamp) owed.send(follows_newest_view, event.from, RingUpdate{view});
    } else if (const auto* ask = event.brings<Ask>()) {
      owed.under(obeys_the_operator);
      const bool done = obey(ask->command);
      owed.send(obeys_the_operator, event.from,
                Answer{ask->session, ask->serial, done ? AnswerStatus::ok : AnswerStatus::rejected, ask->boot,
                       done ? Message::of(kv::Done{}) : Message()});
      if (done) decide();
    }
  }

  /// A node may not leave if that would leave too few for the replicas.
  bool obey(const Message& command) {
    const auto* join = command.as<hashing::Join>();
    const auto* leave = command.as<hashing::Leave>();
    const auto* reweigh = command.as<hashing::Reweigh>();
    for (auto& [node, candidate] : me.nodes) {
      const std::string& name = config.names[node.value];
      Wanted wanted = candidate.wanted;
      if (join != nullptr && join->node == name) {
        wanted.member = true;
      } else if (leave != nullptr && leave->node == name) {
        if (std::exchange(wanted.member, false) && count_wanted() <= options.replicas) return false;
      } else if (reweigh != nullptr && reweigh->node == name) {
        wanted.weight = reweigh->weight;
      } else {
        continue;
      }
      if (std::exchange(candidate.wanted, wanted) != wanted) owed.write(obeys_the_operator, wanted);
      return true;
    }
    return false;
  }
  [[nodiscard]] std::size_t count_wanted() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(me.nodes, [](const auto& n) { return n.second.wanted.member; }));
  }
  [[nodiscard]] std::span<const MemberOf> members() const {
    return view.empty() ? std::span<const MemberOf>() : view.active.back().members;
  }

  /// A node without a zone counts as its own zone.
  using Zone = std::pair<std::string_view, NodeId>;
  [[nodiscard]] Zone zone(NodeId node) const {
    return {config.zones[node.value], config.zones[node.value].empty() ? node : no_node};
  }
  [[nodiscard]] bool is_alive(const Candidate& node) const {
    return node.disk != Incarnation{} && event.now <= node.heard + config.of(event.self).suspect_after;
  }
  [[nodiscard]] bool has_waited() const { return event.now > me.started + config.of(event.self).suspect_after; }
  /// The nodes that should be members and have sent a heartbeat recently, plus any current members without which the
  /// replicas would lack a node or a zone. If the first ring still lacks a node after the timeout, a live server that
  /// is to leave fills the gap.
  [[nodiscard]] std::vector<MemberOf> next_members() const {
    const auto node_of = [](const MemberOf& member) { return member.identity.node; };
    std::vector<MemberOf> next;
    next.reserve(me.nodes.size());
    for (const auto& [node, each] : me.nodes)
      if (each.wanted.member && is_alive(each)) next.push_back({{node, each.disk}, each.wanted.weight});
    if (view.empty() && has_waited())
      for (const NodeId node : config.servers) {
        const Candidate& each = me.nodes.at(node);
        if (!each.wanted.member && is_alive(each) && next.size() < options.replicas)
          next.push_back({{node, each.disk}, each.wanted.weight});
      }
    for (const MemberOf& member : members()) {
      if (std::ranges::find(next, node_of(member), node_of) != next.end()) continue;
      std::set<Zone> wanted;
      std::set<Zone> there;
      for (const auto& [node, each] : me.nodes)
        if (each.wanted.member) wanted.insert(zone(node));
      for (const MemberOf& other : next) there.insert(zone(node_of(other)));
      const bool too_few_zones = there.size() < std::min<std::size_t>(wanted.size(), options.replicas);
      if (next.size() < options.replicas || (too_few_zones && !there.contains(zone(node_of(member)))))
        next.push_back(member);
    }
    std::ranges::sort(next, {}, node_of);
    return next;
  }

  /// The first ring waits for all nodes, or for a timeout. Later rings wait while too many configurations are active,
  /// unless a disk was lost.
  void decide() {
    owed.under(ring_follows_members, "no ring change is needed");
    std::vector<MemberOf> next = next_members();
    if (std::ranges::equal(next, members())) return;
    const bool waited = has_waited() && next.size() >= options.replicas;
    if (view.empty() && next.size() < count_wanted() && !waited) return;
    const auto has_its_disk = [&](const MemberOf& member) { return is_there(member.identity); };
    if (view.active.size() >= active_most && std::ranges::all_of(members(), has_its_disk)) return;
    View longer = view;
    longer.active.push_back({me.chart.stamp.epoch + 1, std::move(next)});
    announce(ring_follows_members, longer);
    end_handoff();
  }
  [[nodiscard]] bool is_there(const Identity& identity) const {
    return me.nodes.at(identity.node).disk == identity.incarnation;
  }

  /// Ends the handoff once a majority of every key's replicas has reported that it is synced in this epoch.
  void end_handoff() {
    owed.under(handoff_ends_when_synced,
               "a handoff ends only when a majority of every replica group has received all its data");
    if (view.active.size() < 2) return;
    const auto synced = [&](const Identity& replica) {
      return is_there(replica) && me.nodes.at(replica.node).synced == me.chart.stamp.epoch;
    };
    for (const auto& [point, group] : me.chart.rings.back()->points)
      if (!most_of(group, synced)) return;
    announce(handoff_ends_when_synced, View{{view.active.back()}});
  }

  void announce(Rule rule, const View& decided) {
    me.chart = atlas.chart(decided);
    owed.write(rule, ViewAdopted{decided});
    const RingUpdate update{decided};
    for (const auto* nodes : {&config.servers, &config.spares, &config.routers})
      for (const NodeId node : *nodes) owed.send(rule, node, update);
  }
};

}  // namespace

void step(Atlas& atlas, Coordinator& coordinator, const Event& event, Duties& duties) {
  CoordinatorRules rules{atlas, coordinator, event, duties};
  if (event.kind == EventKind::deliver) return rules.message();
  if (event.kind == EventKind::start) rules.start();
  if (event.kind == EventKind::timer) rules.decide();
  if (event.kind != EventKind::durable)
    duties.wake(ring_follows_members, TimerId{0}, event.now + atlas.config->of(event.self).heartbeat);
}

}  // namespace orrery::store::reference
