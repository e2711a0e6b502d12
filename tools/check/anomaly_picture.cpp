// Lists the marks of an anomaly as graphs: one for each cycle, or one without edges for any other finding.
#include "tools/check/anomaly_picture.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "tools/render/diagrams/pages.hpp"

namespace orrery::tools {
namespace {

using diagrams::GraphPanel;
using diagrams::Tone;
using isolation::OpId;
using isolation::Relation;

/// A transaction with its operations; for a long one, only the relevant ones.
GraphPanel::Node transaction_vertex(const ReadTransactions& read, const isolation::Words& words,
                                    isolation::TransactionId id, const std::set<OpId>& relevant) {
  constexpr std::size_t ops_max = 8;
  const isolation::Transaction& own = read.history.transactions[id];
  GraphPanel::Node node{{words.name(id), {own.outcome == Outcome::ok ? Tone::plain : Tone::pending}},
                        {{read.place_of(id)}}};
  bool is_skipping = false;
  for (OpId op = own.first; op < own.first + own.count; ++op) {
    const bool is_shown = own.count <= ops_max || relevant.contains(op);
    if (is_shown) node.details.push_back({words.op(op), {relevant.contains(op) ? Tone::strong : Tone::plain}});
    if (!is_shown && !is_skipping) node.details.push_back({"..."});
    is_skipping = !is_shown;
  }
  return node;
}

/// Of a long cycle, the transactions before the last share one node.
GraphPanel cycle_graph(const ReadTransactions& read, const isolation::Words& words, const isolation::Cycle& steps) {
  constexpr std::size_t steps_max = 10;
  std::set<OpId> relevant;
  for (const isolation::Dependency& step : steps) relevant.insert({step.from_op, step.to_op});
  GraphPanel graph;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const bool is_rest = steps.size() > steps_max && i == steps_max - 2;
    const auto vertex = static_cast<diagrams::Index>(graph.nodes.size());
    if (is_rest) {
      graph.nodes.push_back({{fmt::format("{} more transactions", steps.size() - 1 - i), {Tone::muted}}});
      i = steps.size() - 2;
    } else {
      graph.nodes.push_back(transaction_vertex(read, words, steps[i].from, relevant));
    }
    const Relation relation = steps[i].relation;
    const Tone tone = relation == Relation::rw ? Tone::harm : relation >= Relation::process ? Tone::muted : Tone::plain;
    graph.edges.push_back({{fmt::format("{}: {}", word_of(relation), words.reason(steps[i])), {tone}},
                           vertex,
                           i + 1 < steps.size() ? vertex + 1 : 0,
                           tone != Tone::plain});
  }
  return graph;
}

}  // namespace

std::string anomaly_picture(const ReadTransactions& read, const isolation::Anomaly& anomaly, const std::string& caption,
                            diagrams::ThemeName theme) {
  constexpr std::size_t cases_max = 4;
  const isolation::Words words = read.words();
  diagrams::Scene scene{.title = fmt::format("{}: not {}", name_of(anomaly), name_of(anomaly.breaks)),
                        .headline = std::string(meaning_of(anomaly.kind)),
                        .caption = {caption}};
  const std::size_t cases = std::min(anomaly.cycles.size(), cases_max);
  const bool has_suppositions = anomaly.kind == isolation::Anomaly::Kind::no_version_order;
  for (std::size_t i = 0; i < cases; ++i)
    scene.parts.push_back({.panel = cycle_graph(read, words, anomaly.cycles[i]),
                           .title = has_suppositions ? words.supposition(anomaly.cycles[i]) : "",
                           .height = 1 / static_cast<double>(cases)});
  if (cases > 0 && anomaly.count > cases) scene.remarks = {fmt::format("and {} more cases", anomaly.count - cases)};
  if (cases == 0) {
    GraphPanel graph;
    for (const isolation::TransactionId id : transactions_of(read.history, anomaly))
      graph.nodes.push_back(transaction_vertex(read, words, id, {anomaly.ops.begin(), anomaly.ops.end()}));
    scene.parts.push_back({std::move(graph)});
    scene.remarks = {words.finding(anomaly) + "."};
  }
  return diagrams::pages_of(std::move(scene), {.theme = theme}).front().dot;
}

}  // namespace orrery::tools
