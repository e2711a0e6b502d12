// Filters apply before the leading events are chosen, so a narrower selection shows more of what it contains.
#include "tools/render/diagrams/scene/view_input.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/asked.hpp"
#include "tools/render/diagrams/scene/filter.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

bool is_selected(const ViewInput& input, const Filter& filter, const KeyEvent& key) {
  if (key.kind == KeyEvent::Kind::violation || key.kind == KeyEvent::Kind::note) return true;
  if (key.node != none && !std::ranges::binary_search(input.nodes, std::size_t{key.node})) return false;
  if (key.kind == KeyEvent::Kind::fault) return filter.faults();
  if (key.kind == KeyEvent::Kind::operation) return filter.operations();
  if (input.graph.is(key.event, Event::Kind::message)) return filter.passes(input.graph.flight(key.event));
  return input.graph.is(key.event, Event::Kind::role) ? filter.roles() : filter.facts();
}

}  // namespace

ViewInput::ViewInput(const Recording& recording, const ViewOptions& asked)
    : run(recording),
      model(run.model),
      header(run.trace.header),
      options(asked),
      window(asked_window(options, model.end)),
      nodes(nodes_asked_for(model, options)),
      graph(graph_of(run)),
      key_events(key_events_of(graph, window)) {
  const Filter filter(model, options.only);
  std::erase_if(key_events, [&](const KeyEvent& key) { return !is_selected(*this, filter, key); });
  const std::size_t selected = key_events.size();
  key_events = leading_events(std::move(key_events));
  key_events_omitted = selected - key_events.size();
}

std::vector<Index> ViewInput::records_of(const KeyEvent& key) const {
  std::vector<Index> records;
  if (key.at.record != none) records.push_back(key.at.record);
  for (const Index repeat : key.repeats) records.push_back(graph.events[repeat].origin);
  return records;
}

std::string title_of(const TraceHeader& header) {
  if (header.variant.empty()) return header.real ? header.scenario + kSeparator + "real run" : header.scenario;
  std::string variant = header.variant + (header.real ? ", real run" : "");
  std::replace(variant.begin(), variant.end(), '-', ' ');
  return header.scenario + kSeparator + variant;
}

std::string run_caption(const TraceHeader& header) {
  std::string text = header.file.empty() ? std::string("run") : header.file;
  if (!header.variant.empty()) text += "#" + header.variant;
  text += fmt::format("{}seed {}", kSeparator, header.seed);
  if (!header.mutants.empty()) text += kSeparator + "mutants: " + joined(header.mutants);
  std::vector<std::string> set = header.overrides;
  std::erase_if(set, [](const std::string& word) { return word.starts_with("seed="); });  // it is said already
  if (!set.empty()) text += kSeparator + "set: " + joined(set);
  return text;
}

Scene scene_for(const ViewInput& input, TimeSpan window) {
  Scene scene{.title = title_of(input.header), .footer = {run_caption(input.header)}};
  for (const ViolationMark& mark : input.model.violations)
    if (window.contains(mark.time)) scene.violation = {mark.title, mark.evidence, mark.time};
  return scene;
}

void add_passed_properties(Scene& scene, const ViewInput& input, const std::vector<std::string>& names) {
  for (const TraceRecord& record : input.run.trace.records) {
    const auto* const result = std::get_if<ClaimJudged>(&record.what);
    if (result != nullptr && result->status == ClaimStatus::held && std::ranges::count(names, result->claim) > 0)
      scene.footer.push_back(
          fmt::format("✓ {}: {}", result->claim, result->title.empty() ? result->about : result->title));
  }
}

}  // namespace orrery::diagrams
