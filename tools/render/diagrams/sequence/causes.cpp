// A handler has one trigger, so causes form a chain and effects a tree.
#include "tools/render/diagrams/sequence/causes.hpp"

#include <utility>

namespace orrery::diagrams::sequence {
namespace {

/// The replies that a broadcast got from the handlers that received it.
EventSet replies_to(const EventGraph& graph, Index request) {
  EventSet replies;
  for (const Index each : broadcast_of(graph, request)) {
    if (graph.events[each].handler == none) continue;
    for (const Index effect : graph.steps[graph.events[each].handler].effects)
      if (graph.events[effect].request == each) replies.insert(effect);
  }
  return replies;
}

bool is_news(const EventGraph& graph, Index event) {
  if (graph.events[event].is_repeat || graph.is(event, Event::Kind::state)) return false;
  return !graph.is(event, Event::Kind::role) || graph.role(event).role_changed;
}

}  // namespace

EventSet broadcast_of(const EventGraph& graph, Index message) {
  EventSet all;
  for (const Index each : graph.steps[graph.events[message].step].effects)
    if (graph.is(each, Event::Kind::message) && graph.flight(each).type == graph.flight(message).type) all.insert(each);
  return all;
}

EventSet causes_of(const EventGraph& graph, Index event, int hops) {
  EventSet causes;
  for (; hops > 0; --hops) {
    Index cause = graph.cause(event);
    // A reply that waited for a timer still answers its request.
    if (graph.is(cause, Event::Kind::timer) && graph.events[event].request != none) cause = graph.events[event].request;
    if (cause == none) break;
    causes.insert(cause);
    if (!graph.is(cause, Event::Kind::message)) break;
    causes.merge(broadcast_of(graph, cause));
    if (const Index request = graph.events[cause].request; request != none) causes.merge(replies_to(graph, request));
    causes.merge(effects_of(graph, graph.events[cause].step, 0));
    event = cause;
  }
  return causes;
}

EventSet effects_of(const EventGraph& graph, Index step, int hops) {
  EventSet effects;
  std::vector<std::pair<Index, int>> pending{{step, hops}};
  while (!pending.empty()) {
    const auto [handler, left] = pending.back();
    pending.pop_back();
    if (handler == none) continue;
    for (const Index effect : graph.steps[handler].effects) {
      if (!is_news(graph, effect) || (left == 0 && graph.is(effect, Event::Kind::message))) continue;
      effects.insert(effect);
      pending.emplace_back(graph.events[effect].handler, left - 1);
    }
  }
  return effects;
}

}  // namespace orrery::diagrams::sequence
