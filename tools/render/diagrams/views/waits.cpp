// The wait-for graph (Holt, "Some deadlock properties of computer systems", 1972). Edges lead from a client to the lock
// that it waits for, and from a lock to its holder, so a deadlock is a cycle.
#include <algorithm>
#include <map>
#include <stdexcept>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/diagrams/scene/wait_graph.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {
namespace {

struct WaitSnapshot {
  WaitGraph graph;
  Instant at;
  bool is_deadlock = false;
};

/// The graph at the first deadlock. Without one, it is the graph at `--to`, or else when the most clients wait.
WaitSnapshot wait_snapshot(const ViewInput& input) {
  const std::vector<TraceRecord>& records = input.run.trace.records;
  WaitGraph graph(input.run.trace);
  std::optional<WaitSnapshot> busiest;
  std::ptrdiff_t waiting_max = 0;
  for (Index i = 0; i < records.size() && records[i].time <= input.window.to; ++i) {
    if (!std::holds_alternative<FactObserved>(records[i].what)) continue;
    if (graph.apply(i) && input.options.event.value_or(records[i].event) == records[i].event) {
      graph.add_deadlock(i);
      const bool has_cycle = !graph.edges().empty() && graph.edges().back().is_in_cycle;
      return {graph, {records[i].time, i}, has_cycle};
    }
    const std::ptrdiff_t waiting = std::ranges::count(graph.edges(), false, &WaitGraph::Edge::holds);
    if (waiting <= waiting_max || input.options.to) continue;
    waiting_max = waiting;
    busiest = WaitSnapshot{graph, {records[i].time, i}};
  }
  return busiest.value_or(WaitSnapshot{graph, {input.window.to}});
}

/// An edge also stands for the operation in which its client asked for the lock, and for all key events of the
/// handlers that reported it.
std::vector<Index> wait_edge_records(const ViewInput& input, const WaitGraph::Edge& edge) {
  std::vector<Index> records = edge.records;
  const Operation* request = nullptr;
  for (const Operation& operation : input.model.operations)
    if (operation.node == edge.node && operation.record < edge.records.front()) request = &operation;
  if (request != nullptr) records.push_back(request->record);
  const auto event_of = [&](Index record) { return input.run.trace.records[record].event; };
  for (const KeyEvent& key : input.key_events) {
    if (key.at.record == none) continue;
    const bool is_in_handler = std::ranges::count(edge.records, event_of(key.at.record), event_of) > 0;
    const bool is_outcome =
        request != nullptr && request->end_record != none && event_of(request->end_record) == event_of(key.at.record);
    if (is_in_handler || is_outcome) records.push_back(key.at.record);
  }
  return records;
}

class WaitPanelBuilder {
 public:
  explicit WaitPanelBuilder(const ViewInput& input) : input_(input) {}

  /// `place`: the client's position in the lock's queue, or 0 if that needs no mention.
  void add(const WaitGraph::Edge& edge, std::size_t place) {
    const Index client = client_vertex(edge.node);
    const Index lock = lock_vertex(edge.lock);
    std::string text = edge.holds ? "is held by" : input_.header.waits->waits.name;
    if (place > 0) text += fmt::format(" (#{})", place);
    panel_.edges.push_back({{.text = text,
                             .style = {edge.is_in_cycle ? Tone::harm : Tone::plain},
                             .records = wait_edge_records(input_, edge),
                             .detail = required},
                            edge.holds ? lock : client,
                            edge.holds ? client : lock,
                            !edge.holds});
  }

  void add_rest_of_queue(const std::vector<WaitGraph::Edge>& edges) {
    Mark mark{edges.size() == 1 ? "waits for" : "wait for"};
    for (const WaitGraph::Edge& edge : edges)
      std::ranges::copy(wait_edge_records(input_, edge), std::back_inserter(mark.records));
    const Index rest = add_vertex({{.text = counted(edges.size(), "more client"), .style = {Tone::muted}}});
    panel_.edges.push_back({std::move(mark), rest, lock_vertex(edges.front().lock), true});
  }

  GraphPanel take() { return std::move(panel_); }

 private:
  Index add_vertex(GraphPanel::Node node) {
    panel_.nodes.push_back(std::move(node));
    return static_cast<Index>(panel_.nodes.size() - 1);
  }

  Index client_vertex(std::size_t node) {
    Mark name = input_.name_mark(node);
    name.style = {Tone::owner, clients_.size()};
    return clients_.contains(node) ? clients_[node] : clients_[node] = add_vertex({name});
  }

  Index lock_vertex(const std::string& lock) {
    return locks_.contains(lock) ? locks_[lock] : locks_[lock] = add_vertex({{.text = "lock " + lock}, {}, false});
  }

  const ViewInput& input_;
  GraphPanel panel_;
  std::map<std::size_t, Index> clients_;
  std::map<std::string, Index> locks_;
};

/// The edges of each lock. Locks on the cycle come first, and then those with the longest queues.
std::vector<std::vector<WaitGraph::Edge>> edges_by_lock(const WaitGraph& graph) {
  std::map<std::string, std::vector<WaitGraph::Edge>> by_name;
  for (const WaitGraph::Edge& edge : graph.edges()) by_name[edge.lock].push_back(edge);
  std::vector<std::vector<WaitGraph::Edge>> locks;
  locks.reserve(by_name.size());
  for (auto& [name, edges] : by_name) locks.push_back(std::move(edges));
  sort_stably(locks, std::greater{}, [](const std::vector<WaitGraph::Edge>& edges) {
    return std::pair(std::ranges::any_of(edges, &WaitGraph::Edge::is_in_cycle), edges.size());
  });
  return locks;
}

/// Draws the whole cycle, and as much else as suits the page. Says in the caption which locks are omitted.
GraphPanel wait_panel(const ViewInput& input, const WaitGraph& graph, std::vector<std::string>& caption) {
  const bool is_slide = input.options.size == PageSize::slide;
  const bool has_cycle = std::ranges::any_of(graph.edges(), &WaitGraph::Edge::is_in_cycle);
  const std::size_t queue_max = has_cycle ? 1 : 4;
  const std::size_t edges_max = is_slide ? 8 : 30;
  WaitPanelBuilder builder(input);
  std::vector<std::string> omitted;
  std::size_t drawn = 0;
  for (const std::vector<WaitGraph::Edge>& edges : edges_by_lock(graph)) {
    if (drawn >= edges_max && std::ranges::none_of(edges, &WaitGraph::Edge::is_in_cycle)) {
      omitted.push_back(edges.front().lock);
      continue;
    }
    const bool has_queue = std::ranges::count(edges, false, &WaitGraph::Edge::holds) > 1;
    std::size_t place = 0;
    std::vector<WaitGraph::Edge> rest;
    for (const WaitGraph::Edge& edge : edges) {
      if (!edge.holds && ++place > queue_max && !edge.is_in_cycle)
        rest.push_back(edge);
      else
        builder.add(edge, has_queue && !edge.holds ? place : 0);
    }
    if (!rest.empty()) builder.add_rest_of_queue(rest);
    drawn += edges.size() - rest.size();
  }
  if (!omitted.empty()) caption.push_back("locks not shown: " + joined(omitted));
  return builder.take();
}

std::string wait_headline(const ViewInput& input, const WaitSnapshot& snapshot) {
  const std::vector<WaitGraph::Edge>& edges = snapshot.graph.edges();
  const std::string time = time_text(snapshot.at.time);
  if (!snapshot.is_deadlock && !edges.empty() && input.model.is_excerpt) return "At " + time;  // one may still follow
  if (!snapshot.is_deadlock)
    return fmt::format("At {}, {}", time, edges.empty() ? "no locks are held" : "no deadlock was found by then");
  return fmt::format("At {}, {} {} {}, which would deadlock, so its request is rejected", time,
                     input.name(edges.back().node), input.header.waits->waits.name, edges.back().lock);
}

std::vector<Scene> waits_scenes(const ViewInput& input) {
  if (!input.header.waits)
    throw std::invalid_argument(
        "this view needs a system that reports which clients wait for each other, and this one does not");
  const WaitSnapshot snapshot = wait_snapshot(input);
  if (input.options.is_view_automatic && !snapshot.is_deadlock) throw std::invalid_argument("the run has no deadlock");
  Scene scene = scene_for(input, input.window);
  scene.headline = wait_headline(input, snapshot);
  scene.caption = {"who holds each lock, and who waits for it"};
  scene.parts.push_back({wait_panel(input, snapshot.graph, scene.caption)});
  return {scene};
}

}  // namespace

extern const View waits_view{.name = "waits",
                             .help = "the wait-for graph at a deadlock: who holds each lock and who waits for it",
                             .takes = " to event ",
                             .scenes = waits_scenes};

}  // namespace orrery::diagrams
