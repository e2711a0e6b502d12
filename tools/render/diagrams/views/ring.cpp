// A hash ring before and after a change, the keys that moved, and each node's load. Each change is one scene. Paper has
// space for both rings; a slide shows the new one, with the old owners as an outer arc.
#include <algorithm>
#include <map>
#include <ranges>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/remarks.hpp"
#include "tools/render/diagrams/scene/ring_marks.hpp"
#include "tools/render/events/show.hpp"
#include "tools/render/events/state_records.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {

namespace {

/// The records of the rings that one node reported, and the position among them of the last one that is asked for.
struct RingReports {
  std::vector<Index> records;
  std::size_t last = 0;
};

RingReports ring_reports(const ViewInput& input, const RingHistory& history) {
  if (!input.header.ring)
    throw std::invalid_argument(
        R"(this view needs a hash ring, and no node reports one; print state records such as )"
        R"({"ring": ["a", "b"], "owners": {"key": "a"}}, or observe spec::RingRecord in a C++ test)");
  const std::vector<TraceRecord>& records = input.run.trace.records;
  std::vector<Index> reports = history.records();
  std::erase_if(reports, [&](Index i) {
    return !input.options.nodes.empty() && std::ranges::count(input.nodes, records[i].node) == 0;
  });
  if (reports.empty()) throw std::invalid_argument("expected this run to report a hash ring, found none");

  const bool stops_at_violation = input.model.goes_on && !input.model.violations.empty();
  const TraceTime to = input.options.to.value_or(stops_at_violation ? input.model.violations.front().time : kNever);
  Index last = none;
  std::vector<std::string> events;
  for (const Index i : reports) {
    if (records[i].time <= to && input.options.event.value_or(records[i].event) == records[i].event) last = i;
    events.push_back(std::to_string(records[i].event));
  }
  if (last == none)
    throw std::invalid_argument("expected a ring change in this part of the run; the ring is reported in events " +
                                joined(events));
  std::erase_if(reports, [&](Index i) { return records[i].node != records[last].node; });
  const auto position = static_cast<std::size_t>(std::ranges::find(reports, last) - reports.begin());
  return {std::move(reports), position};
}

std::string token_word_of(const RingState& state) { return state.token_word.empty() ? "point" : state.token_word; }

/// A system describes its ring by its settings, which no longer give the number of tokens once weights differ.
std::string ring_description(const RingState& state) {
  const std::size_t nodes = state.owners().size();
  const auto has_equal_share = [&](Index node) {
    return static_cast<std::size_t>(std::ranges::count(state.tokens, node, &RingState::Token::owner)) * nodes ==
           state.tokens.size();
  };
  if (std::ranges::all_of(state.owners(), has_equal_share)) return state.about;
  return fmt::format("{} with {} in all", counted(nodes, "node"), counted(state.tokens.size(), token_word_of(state)));
}

std::string ring_rule(const RingState& state) {
  if (state.tokens.empty()) return state.keys.empty() ? "placement without a ring" : "who owns which keys";
  const bool is_passed_on = std::ranges::any_of(
      state.keys, [&](const RingState::Key& key) { return key.has_position && key.owner != state.owner_at(key.at); });
  return fmt::format("a key belongs to the next {} clockwise{}", token_word_of(state),
                     is_passed_on ? ", or is passed on" : "");
}

std::string ring_headline(const ViewInput& input, const RingChange& change) {
  if (!change.before) return {};
  const std::vector<TraceRecord>& records = input.run.trace.records;
  const TraceRecord& report = records[change.after.record];
  if (change.is_comparison)
    return fmt::format("{}: the ring of {} differs from that of {}", time_text(report.time),
                       input.name(report.node.value()), input.name(records[change.before->record].node.value()));
  return fmt::format("{}: {}", time_text(report.time), change.after.change.empty() ? "a change" : change.after.change);
}

/// The keys that each numbered key event names. Entries about keys match the same event, so their captions and their
/// order tell them apart.
std::map<std::size_t, std::vector<std::string>> keys_by_number(const ViewInput& input, const RingState& state) {
  std::map<std::size_t, std::vector<std::string>> keys;
  for (const std::string& entry : input.options.show) {
    const std::optional<KeyEvent> own = ShowEntry(entry).key_event(input.graph, input.window);
    const auto key = std::ranges::find_if(input.key_events, [&](const KeyEvent& each) {
      return own && each.number > 0 && !keys.contains(each.number) && each.event == own->event &&
             each.caption == own->caption;
    });
    if (input.has_entries && key != input.key_events.end()) keys[key->number] = keys_named_by(entry, state);
  }
  return keys;
}

bool is_operation(const ViewInput& input, const KeyEvent& key) {
  return input.graph.is(key.event, Event::Kind::invoke) || input.graph.is(key.event, Event::Kind::result);
}

/// The number of an entry stands at the keys that it names, or else at a token of the node that it is about.
void add_caption(RingPanel& panel, const ViewInput& input, const KeyEvent& key, const std::vector<std::string>& keys) {
  Mark& caption = panel.captions.emplace_back(input.entry_mark(key));
  if (key.caption.empty() && !keys.empty() && !is_operation(input, key)) caption.text = joined(keys);
  const auto number = [&](Mark& mark) {
    if (std::exchange(mark.is_numbered, true)) return;
    mark.entry = key.number;
    mark.records = caption.records;
  };
  for (RingPanel::Walk& walk : panel.walks)
    if (std::ranges::count(keys, walk.key.mark.text) > 0) number(walk.key.mark);
  const auto token = std::ranges::find_if(panel.tokens, [&](const RingPanel::Position& each) {
    const Index node = each.mark.node;
    return node != none && !each.mark.text.empty() && !each.mark.is_numbered &&
           (is_operation(input, key) ? has_word(text_of(input.graph, key.event), input.name(node)) : key.node == node);
  });
  if (keys.empty() && token != panel.tokens.end()) number(token->mark);
}

/// The last part has the captions and the summary.
std::vector<Part> ring_parts(const ViewInput& input, const RingHistory& history, const RingChange& change,
                             const std::vector<KeyEvent>& entries) {
  const ViewOptions& options = input.options;
  std::map<std::size_t, std::vector<std::string>> keys = keys_by_number(input, change.after);
  std::vector<std::string> walked;
  for (const std::string& name : keys | std::views::values | std::views::join)
    if (std::ranges::count(walked, name) == 0) walked.push_back(name);
  const bool are_named = !walked.empty();
  if (!are_named) walked = example_keys(input, change);
  RingPanel after = ring_panel(input, history, change, walked, are_named);
  for (const KeyEvent& key : entries) add_caption(after, input, key, keys[key.number]);
  if (change.after.tokens.empty() && !change.after.keys.empty())
    return {{ring_key_table(input, history, change), "", 0.55}, {std::move(after), "", 0.45}};
  if (!change.before || change.is_comparison || change.before->tokens.empty() || options.after_only ||
      options.build > 1 || options.size == PageSize::slide)
    return {{std::move(after)}};
  RingPanel before = ring_panel(input, history, {.after = *change.before}, walked, are_named);
  for (const KeyEvent& key : entries) add_caption(before, input, key, keys[key.number]);
  before.captions.clear();
  before.summary.clear();
  before.loads.clear();
  RingPanel numbers;
  std::swap(numbers.captions, after.captions);
  std::swap(numbers.summary, after.summary);
  std::swap(numbers.total, after.total);
  std::swap(numbers.loads_title, after.loads_title);
  std::swap(numbers.loads, after.loads);

  return {{std::move(before), "before: " + counted(change.before->owners().size(), "node"), 0.5, 0.45},
          {std::move(after), "after: " + counted(change.after.owners().size(), "node"), 0.5, 0.45},
          {std::move(numbers), "", 1, 0.5}};
}

/// The scene stands for the key events in (from, to]. The last operation before the change that is about no key is the
/// command that caused it, and a node's bar shows that it joined or left.
void add_ring_events(Scene& scene, const ViewInput& input, Index change, Instant from, Instant to) {
  std::vector<KeyEvent> events = input.key_events;
  std::erase_if(events, [&](const KeyEvent& key) { return key.at <= from || key.at > to; });
  Index command = none;
  for (const KeyEvent& key : events)
    if (key.kind == KeyEvent::Kind::operation && key.at.record < change)
      if (const auto* const step = std::get_if<OperationStep>(&input.run.trace.records[key.at.record].what);
          step != nullptr && step->key.empty())
        command = key.at.record;
  auto& panel = std::get<RingPanel>(scene.parts.back().panel);
  Mark& summary = panel.summary.front();
  if (command != none) summary.records.push_back(command);
  for (RingPanel::Load& load : panel.loads)
    for (const KeyEvent& key : events)
      if (key.node == load.name.node && input.graph.is(key.event, Event::Kind::role))
        load.count.records.push_back(key.at.record);
  add_remarks(scene, input, std::move(events));
}

/// The earlier report, of any node, that a violation cites as it occurs with this one; else none.
Index cited_report(const ViewInput& input, const RingHistory& history, Index report) {
  const std::vector<TraceRecord>& records = input.run.trace.records;
  const auto violation = std::ranges::find(input.model.violations, records[report].event, &ViolationMark::event);
  if (violation == input.model.violations.end()) return none;
  const std::vector<std::uint64_t>& cited = std::get<ClaimViolated>(records[violation->record].what).events;
  const auto found = std::ranges::find_if(history.records(), [&](Index other) {
    return records[other].event < records[report].event && std::ranges::count(cited, records[other].event) > 0;
  });
  return found == history.records().end() ? none : *found;
}

std::vector<Scene> ring_scenes(const ViewInput& input) {
  constexpr std::size_t automatic_changes = 4;
  const ViewOptions& options = input.options;
  const RingHistory history(input.run.trace);
  const auto [reports, last] = ring_reports(input, history);
  const bool explains_violation = subject_of_violation(input.run.trace) == RecordSubject::ring;
  if (options.is_view_automatic && last == 0 && !explains_violation && !input.model.operations.empty())
    throw std::invalid_argument("the ring does not change in this run");
  const auto instant_of = [&](Index record) { return Instant{input.run.trace.records[record].time, record}; };

  // A build starts with the ring as it was, and each further frame shows one change.
  const bool is_build = options.build > 1;
  std::size_t wanted =
      std::max(options.pages, options.is_view_automatic && !explains_violation ? automatic_changes : 1);
  if (input.has_entries) wanted = std::max<std::size_t>(last, 1);
  if (options.event) wanted = 1;
  const std::size_t count = is_build ? std::min(options.build, last + 1) : std::clamp<std::size_t>(last, 1, wanted);
  const std::size_t first = last + 1 - count;

  std::vector<Scene> scenes;
  for (std::size_t i = first; i <= last; ++i) {
    RingChange change{.after = history.state(reports[i])};
    if (i > (is_build ? first : 0)) change.before = history.state(reports[i - 1]);
    if (const Index other = explains_violation ? cited_report(input, history, reports[i]) : none;
        other != none && (i == 0 || other != reports[i - 1])) {
      change.before = history.state(other);
      change.after.keys_moved.reset();
      change.is_comparison = !std::ranges::binary_search(reports, other);
    }
    const Instant at = instant_of(reports[i]);
    Scene scene = scene_for(input, input.window);
    std::vector<KeyEvent> entries;  // each belongs to the change that follows it
    for (const KeyEvent& key : input.key_events)
      if (input.has_entries && key.number > 0 && (i == last || key.at <= at) &&
          (i == first || key.at > instant_of(reports[i - 1])))
        entries.push_back(key);
    if (input.has_entries && entries.empty() && !is_build) continue;
    if (i < last) scene.violation.reset();
    scene.headline = is_build && !change.before ? "Before" : ring_headline(input, change);
    if (change.before && !change.is_comparison && reports.size() > 2)
      scene.headline += fmt::format(" (change {} of {})", i, reports.size() - 1);
    if (!entries.empty() && !is_build && change.before) scene.caption.push_back(std::exchange(scene.headline, ""));
    if (!change.after.about.empty()) scene.caption.push_back(ring_description(change.after));
    scene.caption.push_back(ring_rule(change.after));

    scene.parts = ring_parts(input, history, change, entries);
    scene.is_frame = is_build;
    add_ring_events(scene, input, reports[i], i == first ? Instant{-1} : instant_of(reports[i - 1]),
                    i == last ? Instant{kNever} : at);
    add_passed_properties(scene, input, input.header.ring->claims);
    scenes.push_back(std::move(scene));
  }
  return scenes;
}

}  // namespace

extern const View ring_view{.name = "ring",
                            .help = "a hash ring before and after a change, the keys that moved, and each node's load",
                            .takes = " to event pages nodes ",
                            .scenes = ring_scenes,
                            .shows_consequences = true};

}  // namespace orrery::diagrams
