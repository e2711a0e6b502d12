// The timeline's outline lacks routine messages and log changes, which a violation may cite. So the run is recorded
// once more in full.
#include "tools/teach/web/core/violation.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "tools/engine/shrink/recent_records.hpp"
#include "tools/render/diagrams/scene/hidden_fields.hpp"
#include "tools/render/events/key_events.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::web {
namespace {

using diagrams::KeyEvent;

diagrams::Recording recorded_again(const Timeline& timeline) {
  const sim::Plan& plan = timeline.plan();
  tools::RecentRecords records;
  trace::Recorder recorder(plan, showing_of(*plan.system), [&](const auto& record) { records.add(record); });
  recorder.finish(sim::run(plan, timeline.seed(), &recorder));
  return records.recording(plan);
}

std::vector<KeyEvent> causes_of_violation(const diagrams::EventGraph& graph) {
  constexpr std::size_t causes_max = 8;
  std::vector<KeyEvent> keys = diagrams::key_events_of(graph);
  diagrams::keep_causes(keys, graph);
  std::erase_if(keys, [](const KeyEvent& key) {
    using enum KeyEvent::Kind;
    return !key.is_cited && (key.is_implied || key.kind == note || key.kind == workload || key.kind == setup);
  });
  return diagrams::leading_events(std::move(keys), causes_max);
}

/// The key events, and the messages that triggered the cited ones.
std::map<diagrams::Index, std::string> sentences_for(const diagrams::EventGraph& graph,
                                                     const std::vector<KeyEvent>& keys) {
  std::map<diagrams::Index, std::string> sentences;
  diagrams::EventSet cited;
  for (const KeyEvent& key : keys) {
    if (key.event == diagrams::none) continue;
    const bool is_violation = key.kind == KeyEvent::Kind::violation;
    if (!is_violation) sentences[key.event] = key.sentence;
    if (!is_violation && !key.is_cited) continue;
    cited.insert(key.event);
    if (graph.is(key.cause, diagrams::Event::Kind::message))
      sentences.emplace(key.cause, diagrams::sentence_of(graph, key.cause));
  }
  diagrams::EventSet shown;
  for (const auto& [event, sentence] : sentences) shown.insert(event);
  for (const auto& [event, fields] : diagrams::hidden_fields(graph, shown, cited))
    sentences.at(event) += " (" + fields + ")";
  return sentences;
}

}  // namespace

Explanation explain_violation(const Timeline& timeline) {
  const sim::Violation& violation = timeline.ending().value().violation.value();
  const diagrams::Recording recording = recorded_again(timeline);
  const diagrams::EventGraph graph = diagrams::graph_of(recording);
  const Index last = timeline.account().happening_at(violation.event);
  const std::string place = violation.node == no_node ? "" : timeline.plan().nodes[violation.node.value].name + ": ";
  Explanation explanation{.causes = {last}, .told = {{last, place + violation.evidence}}};
  for (auto& [event, sentence] : sentences_for(graph, causes_of_violation(graph))) {
    const Index happening = std::min(happening_of(graph.record(event).event), last);
    if (std::ranges::count(explanation.causes, happening) == 0) explanation.causes.push_back(happening);
    explanation.told.push_back({happening, std::move(sentence)});
  }
  // The graph has a message where it was sent, but its sentence is about its arrival.
  std::ranges::stable_sort(explanation.told.begin() + 1, explanation.told.end(), {}, &Explanation::Line::happening);
  return explanation;
}

}  // namespace orrery::web
