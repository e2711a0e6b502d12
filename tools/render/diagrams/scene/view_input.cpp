// Filters apply before the leading events are chosen, so a narrower selection shows more of what it contains.
#include "tools/render/diagrams/scene/view_input.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/scene/asked.hpp"
#include "tools/render/events/show.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {

namespace {

/// How much a page says, however much room it has.
struct PageBudget {
  std::size_t key_events = 24, labels = 36, causes = 9;
};
PageBudget budget_of(const ViewOptions& options) {
  return options.size == PageSize::slide ? PageBudget{14, 15, 7} : PageBudget{};
}

bool is_selected(const ViewInput& input, const KeyEvent& key) {
  if (key.kind == KeyEvent::Kind::violation || key.kind == KeyEvent::Kind::note) return true;
  if (key.node != none && !std::ranges::binary_search(input.nodes, std::size_t{key.node})) return false;
  if (key.kind == KeyEvent::Kind::fault) return input.filter.faults();
  if (key.kind == KeyEvent::Kind::operation) return input.filter.operations();
  if (input.graph.is(key.event, Event::Kind::message)) return input.filter.passes(input.graph.flight(key.event));
  return input.graph.is(key.event, Event::Kind::role) ? input.filter.roles() : input.filter.facts();
}

/// Implied events need no label, so they stay unless the others are too many. Returns how many of those it omits.
std::size_t keep_leading(std::vector<KeyEvent>& keys, std::size_t count) {
  const auto labeled = [&] { return static_cast<std::size_t>(std::ranges::count(keys, false, &KeyEvent::is_implied)); };
  const std::size_t all = labeled();
  if (all > count)
    std::erase_if(keys, [](const KeyEvent& key) { return key.is_implied && key.kind != KeyEvent::Kind::setup; });
  keys = leading_events(std::move(keys), all > count ? count : 2 * count);
  return all - labeled();
}

/// A fault that began before the window may still be the cause of a violation in it.
void add_lasting_faults(std::vector<KeyEvent>& keys, const EventGraph& graph, TimeSpan window) {
  std::vector<KeyEvent> earlier = key_events_of(graph, {0, window.from - 1});
  std::erase_if(earlier, [&](const KeyEvent& key) {
    return key.kind != KeyEvent::Kind::fault ||
           std::ranges::find(graph.model().fault_spans, key.at.record, &FaultSpan::record)->to < window.from;
  });
  keys.insert(keys.begin(), earlier.begin(), earlier.end());
}

/// A failure is a `show` that Orrery writes: what the violation cites, then the faults, then other harm, of each the
/// last ones first.
void number_causes(std::vector<KeyEvent>& keys, std::size_t count) {
  const auto violation = std::ranges::find(keys, KeyEvent::Kind::violation, &KeyEvent::kind);
  if (violation == keys.end()) return;
  const auto tier = [](const KeyEvent* key) { return key->is_cited ? 0 : key->kind == KeyEvent::Kind::fault ? 1 : 2; };
  std::vector<KeyEvent*> causes;
  for (KeyEvent& key : keys)
    if (key.is_cited ||
        (!key.is_implied && key.at <= violation->at && (tier(&key) == 1 || key.kind == KeyEvent::Kind::harm)))
      causes.push_back(&key);
  std::ranges::reverse(causes);
  sort_stably(causes, {}, tier);
  causes.resize(std::min(causes.size(), count));
  std::ranges::sort(causes);
  for (std::size_t i = 0; i < causes.size(); ++i) causes[i]->number = i + 1;
}

/// Adds the messages that `only` names, and the events whose names or labels `highlight` does.
void add_requested_events(ViewInput& input) {
  const EventGraph& graph = input.graph;
  const auto add = [&](bool is_highlighted, const auto& is_wanted) {
    std::vector<Index> events;
    for (Index event = 0; event < graph.events.size(); ++event)
      if (input.window.contains(graph.time(event)) && input.allows(event) && is_wanted(event)) events.push_back(event);
    if (!events.empty()) input.key_events.emplace_back(shown_event(graph, std::move(events))).is_cited = is_highlighted;
  };
  if (input.filter.names_messages()) add(false, [&](Index event) { return graph.is(event, Event::Kind::message); });
  for (const std::string& words : input.options.highlight)
    if (!node_called(input.model.nodes, words))
      add(true, [&](Index event) {
        return !graph.is(event, Event::Kind::state) && !graph.is(event, Event::Kind::timer) &&
               (has_word(text_of(graph, event), words) || std::ranges::count(names_of(graph, event), words) > 0);
      });
}

}  // namespace

ViewInput::ViewInput(const Recording& recording, const ViewOptions& asked)
    : run(recording),
      model(run.model),
      header(run.trace.header),
      options(asked),
      window(asked_window(options, model.end)),
      nodes(nodes_asked_for(model, options)),
      filter(model, options.only),
      graph(graph_of(run, !options.show.empty())),
      key_events(key_events_of(graph, window)) {
  const PageBudget budget = budget_of(options);
  const std::vector<KeyEvent> entries = shown_events(graph, options.show, window);
  has_entries = !entries.empty();
  if (!has_entries && window.from > 0 && !model.violations.empty()) add_lasting_faults(key_events, graph, window);
  std::erase_if(key_events, [&](const KeyEvent& key) { return !is_selected(*this, key); });
  if (has_entries) {
    std::erase_if(key_events, [&](const KeyEvent& key) {
      return key.kind == KeyEvent::Kind::fault &&
             is_network_fault(std::get<FaultPhase>(graph.record(key.event).what)) &&
             std::ranges::count(entries, key.event, &KeyEvent::event) == 0;
    });
    key_events = with_entries(graph, std::move(key_events), entries);
  } else {
    keep_causes(key_events, graph);
    key_events_omitted = keep_leading(key_events, budget.key_events);
    number_causes(key_events, budget.causes);
  }
  add_requested_events(*this);
  constexpr std::size_t pages_max = 16;
  explanations = explanations_of(
      graph, key_events,
      {window, budget.labels * std::min(options.pages, pages_max), options.from || options.to || options.pages > 1});
}

bool ViewInput::allows(Index event) const {
  const auto has = [&](std::size_t node) { return node == none || std::ranges::binary_search(nodes, node); };
  const Event& own = graph.events[event];
  if (own.kind == Event::Kind::violation || own.kind == Event::Kind::note) return true;
  if (!has(own.node)) return false;
  switch (own.kind) {
    case Event::Kind::message:
      return filter.passes(graph.flight(event)) && has(graph.flight(event).to);
    case Event::Kind::invoke:
    case Event::Kind::result:
      return filter.operations();
    case Event::Kind::timer:
    case Event::Kind::role:
      return filter.roles();
    case Event::Kind::status:
    case Event::Kind::fault:
      return filter.faults();
    default:
      return filter.facts();
  }
}

bool ViewInput::had_no_effect(const KeyEvent& key) const {
  const Index handler = key.kind == KeyEvent::Kind::cited ? graph.events[key.event].handler : none;
  return handler != none && graph.is(key.event, Event::Kind::message) && !model.violations.front().node &&
         std::ranges::all_of(graph.steps[handler].effects,
                             [&](Index effect) { return graph.is(effect, Event::Kind::message); });
}

Mark ViewInput::entry_mark(const KeyEvent& key) const {
  return {
      .text = key.sentence, .records = records_of(key), .detail = required, .entry = key.number, .is_numbered = true};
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
