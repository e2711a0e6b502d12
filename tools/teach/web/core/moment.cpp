// Observable state, labels, logs and rings come from the system's declarations. No code here is algorithm-specific.
#include "tools/teach/web/core/moment.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "sim/plan/step.hpp"
#include "sim/run/timer_words.hpp"
#include "sim/trace/json_value.hpp"
#include "sim/trace/reading.hpp"
#include "sim/world/event_text.hpp"
#include "tools/teach/web/core/verdict.hpp"
#include "tools/teach/web/core/words.hpp"

namespace orrery::web {
namespace {

/// The number of log entries that the page's table shows for each node.
constexpr std::uint64_t log_columns = 24;

trace::JsonTextVisitor::NameOf names_of(const sim::Plan& plan) {
  return [&plan](NodeId node) -> std::string_view { return plan.nodes[node.value].name; };
}

/// Whether the node is partitioned from all others in both directions.
bool is_cut_off(const sim::World& world, NodeId node) {
  for (std::uint32_t i = 0; i < world.node_count(); ++i) {
    const NodeId other{i};
    if (other != node && !(world.network().link(node, other).cut && world.network().link(other, node).cut))
      return false;
  }
  return world.node_count() > 1;
}

/// If the servers are partitioned into groups, adds the group of each server, and of each other node that reaches only
/// one group. A fully isolated server does not count as a group.
void add_sides(Json& nodes, const sim::World& world, const sim::Plan& plan) {
  const auto linked = [&](std::uint32_t a, std::uint32_t b) {
    return !world.network().link({a}, {b}).cut || !world.network().link({b}, {a}).cut;
  };
  std::vector<std::uint32_t> servers;
  for (std::uint32_t i = 0; i < world.node_count(); ++i)
    if (plan.nodes[i].kind() == "server" && !is_cut_off(world, {i})) servers.push_back(i);
  std::map<std::uint32_t, std::uint32_t> side_of;
  std::uint32_t sides = 0;
  for (const std::uint32_t first : servers) {
    if (!side_of.emplace(first, sides).second) continue;
    for (std::vector<std::uint32_t> open{first}; !open.empty() && side_of.size() < servers.size();) {
      const std::uint32_t from = open.back();
      open.pop_back();
      for (const std::uint32_t to : servers)
        if (from != to && linked(from, to) && side_of.emplace(to, sides).second) open.push_back(to);
    }
    ++sides;
  }
  if (sides < 2) return;
  for (std::uint32_t i = 0; i < world.node_count(); ++i) {
    std::set<std::uint32_t> reached;
    for (const auto& [server, side] : side_of)
      if (server == i || linked(i, server)) reached.insert(side);
    if (reached.size() == 1) nodes[i]["side"] = *reached.begin();
  }
}

Json nodes_json(const sim::World& world, const sim::Plan& plan) {
  Json nodes = Json::array();
  for (std::uint32_t i = 0; i < world.node_count(); ++i) {
    const sim::Node& node = world.node({i});
    Json each{{"status", name_of(node.status)}};
    if (const RoleSpec* role = trace::role_of(*plan.system, node.face)) {
      each["role"] = role->name;
      each["rank"] = trace::rank_of(*plan.system, node.face);
    }
    if (is_cut_off(world, {i})) each["cut_off"] = true;
    if (const std::optional<Tally> tally = tally_of(*plan.system, world.process({i})))
      each["tally"] = {
          {"what", tally->what}, {"has", tally->from.size()}, {"of", tally->of}, {"needed", tally->needed}};
    each["face"] = trace::json_of(node.face, names_of(plan));
    each["timers"] = Json::array();
    nodes.push_back(std::move(each));
  }
  return nodes;
}

/// Adds each node's log, limited to the most recent indexes across all nodes.
void add_logs(Json& nodes, const sim::World& world, const LogSpec& spec) {
  std::uint64_t last = 0;
  std::vector<std::optional<LogExtent>> extents;
  for (std::uint32_t i = 0; i < world.node_count(); ++i) {
    extents.push_back(spec.extent(world.node({i}).face));
    if (extents.back()) last = std::max(last, extents.back()->last);
  }
  const std::uint64_t from = last > log_columns ? last - log_columns + 1 : 1;
  for (std::uint32_t i = 0; i < extents.size(); ++i) {
    if (!extents[i]) continue;
    Json cells = Json::array();
    const std::uint64_t first = std::max(from, extents[i]->first);
    for (std::uint64_t index = first; index <= extents[i]->last; ++index) {
      const LogCell cell = spec.cell(world.process({i}), index);
      cells.push_back({{"rank", cell.rank}, {"label", cell.label}});
    }
    nodes[i]["log"] = {
        {"from", first}, {"last", extents[i]->last}, {"settled", extents[i]->settled}, {"cells", std::move(cells)}};
  }
}

Json message_json(std::uint64_t id, const Flight& sent) {
  return {{"id", id},
          {"from", sent.link.from.value},
          {"to", sent.link.to.value},
          {"type", sent.kind->type},
          {"family", sent.kind->family},
          {"reply", sent.kind->reply},
          {"label", sent.label},
          {"sent", sent.at.count()}};
}

/// How the scenario language names a message in flight: the `ordinal`-th of `count` that are alike.
std::string selector_of(const sim::Plan& plan, const sim::PendingEvent& event, std::uint32_t ordinal,
                        std::uint32_t count) {
  return fmt::format("{}{} {}->{}", event.message->type().name, count > 1 ? fmt::format("#{}", ordinal) : "",
                     plan.nodes[event.from.value].name, plan.nodes[event.node.value].name);
}

/// Adds pending timers to their nodes, and returns the messages in flight.
Json pending_json(Json& nodes, const Timeline& timeline, const sim::World& world) {
  const sim::Plan& plan = timeline.plan();
  const std::vector<sim::PendingEvent> pending = world.pending();
  std::map<std::tuple<const Type*, NodeId, NodeId>, std::uint32_t> alike;
  for (const sim::PendingEvent& event : pending)
    if (event.kind == EventKind::deliver) ++alike[{&event.message->type(), event.from, event.node}];
  std::map<std::tuple<const Type*, NodeId, NodeId>, std::uint32_t> seen;
  Json messages = Json::array();
  for (const sim::PendingEvent& event : pending) {
    if (event.kind == EventKind::timer) {
      const TimerId timer{static_cast<std::uint32_t>(event.argument)};
      const std::string word = sim::word_for_timer(sim::timers_of(plan, event.node), timer);
      nodes[event.node.value]["timers"].push_back(
          {{"name", sim::timer_name(plan, event.node, timer)},
           {"due", event.at.count()},
           {"fire", fmt::format("{} {}", word, plan.nodes[event.node.value].name)}});
    } else if (event.kind == EventKind::deliver && event.argument < timeline.account().sent().size()) {
      const Flight& sent = timeline.account().sent()[event.argument];
      if (sent.kind == nullptr) continue;
      const std::tuple kind{&event.message->type(), event.from, event.node};
      Json message = message_json(event.argument, sent);
      message["due"] = event.at.count();
      message["selector"] = selector_of(plan, event, ++seen[kind], alike[kind]);
      if (!sent.lost.empty()) message["lost"] = why_lost(timeline, sent);
      messages.push_back(std::move(message));
    }
  }
  return messages;
}

/// The latency of the last delivered message before this one.
Duration usual_flight(const std::vector<Flight>& sent, std::size_t id) {
  constexpr std::size_t most = 200;
  for (std::size_t i = id; i-- > id - std::min(id, most);)
    if (sent[i].arrived != nowhere) return sent[i].gone - sent[i].at;
  return std::chrono::milliseconds(1);
}

/// Lost messages. Each stays visible for twice its likely latency after it was sent, so that the user can see it.
Json lost_json(const Timeline& timeline, Index happening, Duration now) {
  constexpr std::size_t most = 400;  // messages that are looked at
  const std::vector<Flight>& sent = timeline.account().sent();
  const std::vector<Happening>& all = timeline.account().happenings();
  const std::size_t end = happening + 1 < all.size() ? all[happening + 1].sends : sent.size();
  Json messages = Json::array();
  for (std::size_t id = std::min(end, sent.size()); id-- > end - std::min(end, most);) {
    const Flight& each = sent[id];
    if (each.by == nowhere || each.lost.empty() || each.gone > now) continue;
    const Duration flight = each.at_receiver ? each.gone - each.at : usual_flight(sent, id);
    if (timeline.plan().steps_only ? each.by != happening : each.at + 2 * flight < now) continue;
    Json message = message_json(id, each);
    message["due"] = (each.at + flight).count();
    message["gone"] = each.gone.count();
    message["lost"] = why_lost(timeline, each);
    messages.push_back(std::move(message));
  }
  return messages;
}

/// The intervals that are open after an event, ordered by start.
Json standing_json(const trace::Intervals& intervals, std::uint64_t event) {
  Json list = Json::array();
  for (const trace::Interval& each : intervals.so_far()) {
    if (!each.holds_after(event)) continue;
    const trace::TraceInterval& kind = intervals.kinds()[each.kind];
    list.push_back({{"name", kind.name},
                    {"node", each.node},
                    {"by", each.by},
                    {"of", each.of},
                    {"words", each.words},
                    {"since", each.from},
                    {"truth", kind.truth},
                    {"doubt", kind.doubt.set},
                    {"wants", kind.wants.set}});
  }
  return list;
}

/// The state of the ring before the last change up to this event, or null.
const trace::JsonText* previous_ring(const Account& account, Index happening) {
  const trace::JsonText* const current = account.ring_at(happening);
  const auto events = std::views::iota(Index{0}, happening + 1);
  const Index change = *std::ranges::partition_point(events, [&](Index at) { return account.ring_at(at) != current; });
  return change == 0 ? nullptr : account.ring_at(change - 1);
}

/// If the scenario specifies every step, the step in progress comes before any action that the user takes now.
std::uint32_t steps_begun(const Timeline& timeline, std::uint32_t stop) {
  return timeline.stops()[stop].steps + (timeline.plan().steps_only && stop > 0 ? 1 : 0);
}

}  // namespace

Json moment_json(Timeline& timeline, const Showing& showing, std::uint32_t stop) {
  const sim::World& world = timeline.at(stop);
  const std::vector<Stop>& stops = timeline.stops();
  const Index happening = timeline.account().happening_at(stops[stop].event);
  Json moment{{"stop", stop},
              {"event", stops[stop].event},
              {"ns", stops[stop].at.count()},
              {"steps", steps_begun(timeline, stop)},
              {"digest", to_string(world.digest())}};
  if (stop + 1 < stops.size()) moment["next"] = stops[stop + 1].at.count();
  moment["nodes"] = nodes_json(world, timeline.plan());
  add_sides(moment["nodes"], world, timeline.plan());
  if (showing.log) add_logs(moment["nodes"], world, *showing.log);
  moment["messages"] = pending_json(moment["nodes"], timeline, world);
  if (happening == nowhere) return moment;
  moment["lost"] = lost_json(timeline, happening, stops[stop].at);
  moment["happening"] = happening;
  moment["sentence"] = sentence_of(timeline, happening);
  const Happening& last = timeline.account().happenings()[happening];
  if (last.node != no_node) moment["node"] = last.node.value;
  moment["standing"] = standing_json(timeline.account().intervals(), stops[stop].event);
  if (const trace::JsonText* ring = timeline.account().ring_at(happening)) {
    moment["ring"] = ring->parse();
    if (const trace::JsonText* old = previous_ring(timeline.account(), happening))
      moment["ring"]["before"] = old->parse();
  }
  return moment;
}

Json node_json(Timeline& timeline, std::uint32_t stop, NodeId id) {
  const sim::World& world = timeline.at(stop);
  const sim::Plan& plan = timeline.plan();
  const sim::Node& node = world.node(id);
  const auto show = [&](Visitor& visitor) { node.process->visit_with(visitor); };
  const Duration wall = node.clock.wall(world.now()).time_since_epoch();
  return {{"name", plan.nodes[id.value].name},
          {"status", name_of(node.status)},
          {"face", trace::json_of(node.face, names_of(plan))},
          {"state", trace::json_of(show, names_of(plan))},
          {"disk", {{"written", node.disk.appended().value}, {"safe", node.disk.truly_durable().value}}},
          {"clock", {{"ahead", print_duration(wall - world.now())}, {"drift_ppm", node.clock.drift_ppm()}}}};
}

Json stretch_json(const Timeline& timeline, Duration from, Duration to, std::size_t most) {
  const Account& account = timeline.account();
  Json messages = Json::array();
  std::size_t more = 0;
  const std::vector<Flight>& sent = account.sent();
  for (std::size_t id = sent.size(); id-- > 0;) {  // the newest first: they are wanted most
    const Flight& each = sent[id];
    if (each.by == nowhere || each.at > to || each.gone < from) continue;
    if (messages.size() >= most) {
      ++more;
      continue;
    }
    Json message = message_json(id, each);
    message["by"] = each.by;
    if (each.gone != Duration::max()) message["gone"] = each.gone.count();
    if (each.arrived != nowhere) message["arrived"] = each.arrived;
    if (!each.lost.empty()) message["lost"] = each.lost;
    messages.push_back(std::move(message));
  }
  return {{"messages", std::move(messages)}, {"more", more}};
}

Json marks_json(const Timeline& timeline, std::size_t first) {
  const trace::TraceFile& outline = timeline.outline().trace();
  Json list = Json::array();
  for (const trace::TraceRecord& record : std::span(outline.records).subspan(first)) {
    const auto add = [&](std::string_view kind, std::string_view text, std::string_view detail) {
      const std::uint64_t event = std::max<std::uint64_t>(record.event, 1);
      list.push_back({{"kind", kind}, {"event", event}, {"ns", record.time}, {"text", text}, {"detail", detail}});
      if (record.node) list.back()["node"] = *record.node;
    };
    if (const auto* const face = std::get_if<trace::FaceChanged>(&record.what)) {
      add("role", face->role, face->role.empty() ? "" : trace::rank_of(outline.header, *face));
    } else if (const auto* const changed = std::get_if<trace::StatusChanged>(&record.what)) {
      add("status", name_of(changed->status), changed->why);
    } else if (const auto* const note = std::get_if<trace::NoteSaid>(&record.what)) {
      add("note", note->text, "");
    } else if (const auto* const violated = std::get_if<trace::ClaimViolated>(&record.what)) {
      add("violation", violated->claim, violated->evidence);
    } else if (const auto* const fault = std::get_if<trace::FaultPhase>(&record.what)) {
      add("fault", fault->verb, fault->label);
      if (fault->nodes.size() == 1) list.back()["node"] = fault->nodes.front();
      if (!fault->start) list.back()["ends"] = true;
    }
  }
  return list;
}

}  // namespace orrery::web
