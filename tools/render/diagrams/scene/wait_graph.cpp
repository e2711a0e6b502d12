// One change may consist of several facts, such as a release and the next grant. They share its number and reporter.
#include "tools/render/diagrams/scene/wait_graph.hpp"

#include <algorithm>
#include <cstdlib>
#include <variant>

#include <nlohmann/json.hpp>

namespace orrery::diagrams {

std::vector<WaitGraph::Edge>::iterator WaitGraph::find(std::size_t node, const std::string& lock, bool holds) {
  return std::ranges::find_if(
      edges_, [&](const Edge& edge) { return edge.node == node && edge.lock == lock && edge.holds == holds; });
}

bool WaitGraph::apply(Index record) {
  const TraceRecord& own = trace_->records[record];
  const auto* const fact = std::get_if<FactObserved>(&own.what);
  if (fact == nullptr) return false;
  bool is_new = true;
  if (const auto text = declared_->number.empty() ? std::nullopt : fact->body.member(declared_->number)) {
    const std::uint64_t number = std::strtoull(text->c_str(), nullptr, 10);
    is_new = number > last_number_ || (number == last_number_ && own.node == last_reporter_);
    if (is_new) {
      last_number_ = number;
      last_reporter_ = own.node;
    }
  }
  for (const bool holds : {false, true}) update(*fact, record, holds, is_new);
  return is_new && fact->type == declared_->stuck;
}

void WaitGraph::update(const FactObserved& fact, Index record, bool holds, bool is_new) {
  const TraceInterval& kind = holds ? declared_->has : declared_->waits;
  const bool begins = fact.type == kind.begins;
  if (!begins && std::ranges::count(kind.ends, fact.type) == 0) return;
  const auto node = node_called(trace_->header.nodes, fact.body.member(kind.whom).value_or(""));
  if (!node) return;
  const std::string lock = fact.body.member(kind.of).value_or("");
  const auto edge = find(*node, lock, holds);
  if (edge == edges_.end()) {
    if (begins && is_new) edges_.push_back({*node, lock, holds, {record}});
  } else if (begins) {
    edge->records.push_back(record);
  } else if (is_new) {
    edges_.erase(edge);
  }
}

/// The blocker holds a lock that the waiter wants, or else is ahead of it in a queue.
void WaitGraph::mark_wait(std::size_t waiter, std::size_t blocker) {
  for (const bool holds : {true, false})
    for (Edge& wait : edges_) {
      const auto block = wait.node == waiter && !wait.holds ? find(blocker, wait.lock, holds) : edges_.end();
      if (block == edges_.end()) continue;
      wait.is_in_cycle = block->is_in_cycle = true;
      return;
    }
}

void WaitGraph::add_deadlock(Index record) {
  const JsonText& body = std::get<FactObserved>(trace_->records[record].what).body;
  std::vector<std::size_t> cycle;
  for (const auto& name : JsonText(body.member(declared_->cycle).value_or("[]")).parse())
    if (const auto node = name.is_string() ? node_called(trace_->header.nodes, name.get<std::string>()) : std::nullopt)
      cycle.push_back(*node);
  if (cycle.empty()) return;
  const std::string lock = body.member(declared_->waits.of).value_or("");
  if (const auto known = find(cycle.front(), lock, false); known != edges_.end()) edges_.erase(known);
  edges_.push_back({cycle.front(), lock, false, {record}, true});
  for (std::size_t i = 0; i < cycle.size(); ++i) mark_wait(cycle[i], cycle[(i + 1) % cycle.size()]);
}

}  // namespace orrery::diagrams
