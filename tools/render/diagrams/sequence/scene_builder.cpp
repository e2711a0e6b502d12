// Events become items one by one. An event joins an earlier item if that saves a row and changes no lane's order.
#include "tools/render/diagrams/sequence/scene_builder.hpp"

#include <algorithm>
#include <tuple>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/selection.hpp"
#include "tools/render/diagrams/sequence/event_text.hpp"
#include "tools/render/diagrams/sequence/lanes.hpp"
#include "tools/render/diagrams/time_axis.hpp"

namespace orrery::diagrams::sequence {
namespace {

constexpr TraceTime latencies_until_late = 6;

Item::Kind item_kind(Event::Kind kind) {
  switch (kind) {
    case Event::Kind::timer:
    case Event::Kind::state:
      return Item::Kind::timer;
    case Event::Kind::invoke:
    case Event::Kind::result:
      return Item::Kind::operation;
    case Event::Kind::role:
      return Item::Kind::role;
    case Event::Kind::status:
    case Event::Kind::fault:
      return Item::Kind::fault;
    case Event::Kind::note:
      return Item::Kind::note;
    case Event::Kind::violation:
      return Item::Kind::violation;
    default:
      return Item::Kind::fact;
  }
}

bool changes_status(const FaultPhase& fault) {
  return fault.verb == "crash" || fault.verb == "restart" || fault.verb == "pause";
}

bool is_down_at(const Story& story, std::size_t node, TraceTime time) {
  return std::ranges::any_of(
      story.statuses, [&](const StatusSpan& span) { return span.node == node && span.from < time && time < span.to; });
}

void absorb(Item& into, Item other) {
  into.hops.insert(into.hops.end(), other.hops.begin(), other.hops.end());
  into.events.merge(other.events);
  into.emphasis = std::max(into.emphasis, other.emphasis);
}

class ItemList {
 public:
  ItemList(const EventGraph& graph, const Lanes& lanes, const EventSet& drawn, TraceTime latency)
      : graph_(graph), lanes_(lanes), drawn_(drawn), late_(latency * latencies_until_late) {}

  void add(Index event, Emphasis emphasis, const std::string& details) {
    const Event& own = graph_.events[event];
    Item item{.kind = item_kind(own.kind),
              .time = graph_.time(event),
              .text = text_of(graph_, event),
              .remark = details,
              .emphasis = emphasis,
              .is_refusal = is_refusal(graph_, event),
              .step = own.handler == none && own.kind != Event::Kind::message ? own.step : own.handler,
              .events = {event}};
    if (own.kind == Event::Kind::message)
      add_arrow(event, std::move(item));
    else
      add_mark(event, std::move(item));
  }

  std::vector<Item> finish() && {
    for (Item& item : items_)
      if (!item.hops.empty()) finish_arrow(item);
    return std::move(items_);
  }

 private:
  void add_mark(Index event, Item item) {
    if (!item.remark.empty()) item.text += ": " + std::exchange(item.remark, {});
    if (const Index node = graph_.events[event].node; node != none) {
      item.lane = lanes_.of_node[node];
      if (!lanes_.has_own(node) && !item.text.empty()) item.text = graph_.story().nodes[node].name + ": " + item.text;
    }
    if (const Index lane = lane_of_fault(event); lane != none) item.lane = lane;
    if (item.kind == Item::Kind::role) item.style = graph_.role(event).style;
    if (items_.empty()) return items_.push_back(std::move(item));
    Item& last = items_.back();
    const bool ends_invoke = graph_.is(event, Event::Kind::result) &&
                             ends_with_invoke(item.lane, graph_.story().operations[graph_.events[event].detail].label);
    if (ends_invoke || is_said_by(last, item)) return absorb(last, std::exchange(last, std::move(item)));
    for (auto earlier = items_.rbegin(); earlier != items_.rend() && earlier->time == item.time; ++earlier)
      if (is_said_by(item, *earlier)) return absorb(*earlier, std::move(item));
    if (repeats_truncation(item, last)) return absorb(last, std::move(item));
    if (!continues(item, last)) return items_.push_back(std::move(item));
    last.text += "; " + item.text;
    absorb(last, std::move(item));
  }

  /// A label across all lanes is centered, so a fault of one node would seem to strike another.
  [[nodiscard]] Index lane_of_fault(Index event) const {
    const auto* const fault = std::get_if<FaultPhase>(&graph_.record(event).what);
    const bool is_local =
        fault != nullptr && fault->nodes.size() == 1 && fault->groups.empty() && !changes_status(*fault);
    return is_local ? lanes_.of_node[fault->nodes.front()] : none;
  }

  /// The facts of one handler share a label, and so do faults that strike together.
  [[nodiscard]] static bool continues(const Item& item, const Item& last) {
    constexpr std::size_t size_max = 70;
    return (item.kind == Item::Kind::fact || (item.kind == Item::Kind::fault && item.is_across())) &&
           std::tie(item.kind, item.lane, item.step, item.time, item.is_refusal) ==
               std::tie(last.kind, last.lane, last.step, last.time, last.is_refusal) &&
           last.text.size() + item.text.size() <= size_max;
  }

  /// A system may report in a fact what the record of its log has just shown.
  [[nodiscard]] bool repeats_truncation(const Item& item, const Item& last) const {
    const auto* const log = std::get_if<LogChanged>(&graph_.record(*last.events.rbegin()).what);
    return log != nullptr && item.kind == last.kind && item.step == last.step &&
           has_word(item.text, std::to_string(log->from)) && !has_word(item.text, "lost");
  }

  /// An invocation needs no row of its own if the next item repeats its label.
  [[nodiscard]] bool ends_with_invoke(std::size_t lane, const std::string& label) const {
    return !items_.empty() && items_.back().kind == Item::Kind::operation && items_.back().lane == lane &&
           items_.back().text == label;
  }

  /// "crash n1" says no more than "crashes" on n1's lane.
  [[nodiscard]] bool is_said_by(const Item& fault, const Item& status) const {
    if (!fault.is_across() || fault.kind != Item::Kind::fault || status.kind != Item::Kind::fault ||
        status.is_across() || fault.time != status.time || fault.events.size() > 1)
      return false;
    const auto& phase = std::get<FaultPhase>(graph_.record(*fault.events.begin()).what);
    return changes_status(phase) &&
           std::ranges::any_of(phase.nodes, [&](std::size_t node) { return lanes_.of_node[node] == status.lane; });
  }

  [[nodiscard]] std::string remark_on(Index message) const {
    const Flight& flight = graph_.flight(message);
    if (flight.copy) return "duplicate";
    if (flight.fate == Fate::delivered &&
        (flight.ended - flight.sent > late_ || is_down_at(graph_.story(), flight.from, flight.ended)))
      return "sent " + time_text(flight.ended - flight.sent) + " earlier";
    const Index request = graph_.events[message].request;
    const bool is_unclear = request != none && !drawn_.contains(request) && flight.label.find(' ') == std::string::npos;
    return is_unclear ? "reply to " + graph_.flight(request).label : "";
  }

  void add_arrow(Index event, Item item) {
    const Flight& flight = graph_.flight(event);
    item.kind = graph_.story().types[flight.type].reply ? Item::Kind::reply : Item::Kind::request;
    // What the last handler of the run sent had no time to arrive.
    const bool is_cut_off = flight.fate == Fate::in_flight &&
                            flight.event == graph_.recording->trace.records.back().event &&
                            !is_down_at(graph_.story(), flight.to, flight.sent);
    item.hops = {{lanes_.of_node[flight.from], lanes_.of_node[flight.to], is_cut_off ? Fate::delivered : flight.fate}};
    if (const std::string remark = remark_on(event); !remark.empty())
      item.remark += (item.remark.empty() ? "" : ", ") + remark;
    if (ends_with_invoke(item.hops.front().from, item.text))
      return absorb(items_.back(), std::exchange(items_.back(), std::move(item)));
    for (auto earlier = items_.rbegin();
         earlier != items_.rend() && !earlier->is_across() && item.time - earlier->time <= late_; ++earlier) {
      const bool is_alike = earlier->kind == item.kind && earlier->text == item.text && earlier->remark == item.remark;
      if (is_alike && is_same_broadcast(*earlier, event)) return absorb(*earlier, std::move(item));
      if (is_alike && is_same_gather(*earlier, item.hops.front())) {
        absorb(item, std::move(*earlier));
        items_.erase(std::next(earlier).base());
        break;
      }
      if (must_precede(*earlier, item.hops.front(), event)) break;
    }
    items_.push_back(std::move(item));
  }

  [[nodiscard]] bool is_same_broadcast(const Item& arrow, Index message) const {
    return std::ranges::all_of(arrow.events, [&](Index each) {
      return graph_.is(each, Event::Kind::invoke) || graph_.events[each].step == graph_.events[message].step;
    });
  }

  /// Whether the arrow has equal messages from other nodes to the same receiver.
  [[nodiscard]] bool is_same_gather(const Item& arrow, const Hop& hop) const {
    return std::ranges::all_of(arrow.hops, [&](const Hop& each) {
      return each.to == hop.to && each.fate == hop.fate && (each.from != hop.from || hop.from == lanes_.nodes.size());
    });
  }

  /// Whether the item happened at the receiver before the message arrived, or at the sender before it left.
  [[nodiscard]] static bool must_precede(const Item& item, const Hop& hop, Index message) {
    if (item.lane == hop.from && *item.events.begin() < message) return true;
    const auto meets = [&](const Hop& other) {
      return other.from == hop.to || (other.to == hop.to && other.fate == Fate::delivered);
    };
    return hop.fate == Fate::delivered && (item.lane == hop.to || std::ranges::any_of(item.hops, meets));
  }

  void finish_arrow(Item& arrow) const {
    const std::size_t count = arrow.hops.size();
    if (count > 1 && arrow.kind == Item::Kind::reply) arrow.text += fmt::format(" ×{}", count);
    std::vector<std::string> remarks;
    if (!arrow.remark.empty()) remarks.push_back(arrow.remark);
    for (const Fate fate : {Fate::lost, Fate::in_flight}) {
      const auto affected = static_cast<std::size_t>(std::ranges::count(arrow.hops, fate, &Hop::fate));
      if (affected == 0) continue;
      const Index one = *std::ranges::find_if(arrow.events, [&](Index each) {
        return graph_.is(each, Event::Kind::message) && graph_.flight(each).fate == fate;
      });
      remarks.push_back((affected == count ? "" : fmt::format("{} ", affected)) + fate_text(graph_.flight(one)));
    }
    arrow.remark = joined(remarks);
  }

  const EventGraph& graph_;
  const Lanes& lanes_;
  const EventSet& drawn_;
  TraceTime late_;
  std::vector<Item> items_;
};

}  // namespace

SceneBuilder::SceneBuilder(const EventGraph& graph, const Subject& subject, std::size_t lanes_max)
    : graph_(graph),
      subject_(subject),
      details_(graph, subject.evidence),
      lanes_max_(lanes_max),
      latency_(median_flight(graph.story())) {
  for (Index event = 0; event < graph.events.size(); ++event)
    if (graph.is(event, Event::Kind::role) || item_kind(graph.events[event].kind) == Item::Kind::fault)
      state_changes_.push_back(event);
}

Scene SceneBuilder::build(const EventSet& events, const EventSet& foreground) {
  const Lanes lanes = lanes_for(graph_, subject_, events, lanes_max_);
  std::vector<Index> in_order(events.begin(), events.end());
  std::ranges::stable_sort(in_order, {}, [&](Index event) {  // a violation comes after all that its handler did
    return std::tuple(graph_.record(event).event, graph_.is(event, Event::Kind::violation),
                      graph_.events[event].record);
  });
  ItemList items(graph_, lanes, events, latency_);
  for (const Index event : in_order) {
    const Emphasis plain = foreground.contains(event) ? Emphasis::normal : Emphasis::faded;
    items.add(event, subject_.evidence.events.contains(event) ? Emphasis::highlighted : plain, details_.of(event));
  }
  Scene scene{.lanes = lanes.names, .items = std::move(items).finish(), .row_time = latency_ / 2};
  if (!subject_.outcome.empty() && !scene.items.empty())
    scene.items.push_back({.kind = Item::Kind::gap, .time = scene.items.back().time, .text = subject_.outcome});
  scene.spans = spans_of(graph_, state_changes_, lanes, scene.items);
  return scene;
}

}  // namespace orrery::diagrams::sequence
