// What a system declares for diagrams (algorithms/process/showing.hpp) is the subject of a view, so no view competes
// with another: the first in a fixed order whose subject occurs in the run is chosen.
#include "tools/render/diagrams/default_view.hpp"

#include <algorithm>
#include <set>
#include <stdexcept>

#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/events/state_records.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams {

namespace {

/// The views of what the header declares, the most specific first. A minimized failure is long waits and then a burst,
/// which no view with a time axis can show.
std::vector<std::string_view> declared_views(const TraceHeader& header, bool is_minimized) {
  std::vector<std::string_view> names;
  if (header.waits) names.emplace_back("waits");
  if (header.handover) names.emplace_back("failover");
  if (header.gauges) names.emplace_back("metrics");
  if (header.gauges || header.handover) names.emplace_back("performance");
  if (header.ring) names.emplace_back("ring");
  if (!header.intervals.empty()) names.insert(names.end(), {"lock", "membership"});
  if (is_minimized) std::erase_if(names, [](std::string_view name) { return name != "waits" && name != "ring"; });
  return names;
}

/// Whether the run has the view's subject, and the view some of the scripted operations on keys. For a failure, the
/// view also needs a mark of its own for the violation, or for each event that it cites. It needs lanes of its own for
/// the messages that the author names.
bool suits_run(const View& view, const ViewInput& input) {
  std::set<Index> shown;
  bool has_lanes = false;
  try {
    for (Scene& scene : view.scenes(input)) {
      const auto* const panel = std::get_if<LanePanel>(&scene.parts.front().panel);
      has_lanes = panel != nullptr;
      if (has_lanes && std::ranges::any_of(panel->lanes, [](const Lane& lane) { return lane.name.is_general; }))
        return false;
      scene.visit_marks([&](const Mark& mark) {
        if (!mark.is_general) shown.insert(mark.records.begin(), mark.records.end());
      });
    }
  } catch (const std::invalid_argument&) {
    return false;
  }
  const auto is_shown = [&](const KeyEvent& key) {
    return std::ranges::any_of(input.records_of(key), [&](Index each) { return shown.contains(each); });
  };
  const auto violation = std::ranges::find(input.key_events, KeyEvent::Kind::violation, &KeyEvent::kind);
  const bool shows_violation = violation != input.key_events.end() && is_shown(*violation);
  const auto is_on_key = [&](const KeyEvent& key) {
    return key.kind == KeyEvent::Kind::operation && !input.graph.operation(key.event).key.empty();
  };
  const auto is_subject = [&](const KeyEvent& key) {
    return input.model.violations.empty() ? is_on_key(key) : key.is_cited;
  };
  const bool has_subject = !input.model.violations.empty() || std::ranges::any_of(input.key_events, is_subject);
  if (has_subject && !shows_violation && !input.has_entries &&
      std::ranges::none_of(input.key_events, [&](const KeyEvent& key) { return is_subject(key) && is_shown(key); }))
    return false;
  return std::ranges::all_of(input.key_events, [&](const KeyEvent& key) {
    if (key.kind == KeyEvent::Kind::shown) return has_lanes || !input.graph.is(key.event, Event::Kind::message);
    return !key.is_cited || key.kind == KeyEvent::Kind::fault || shows_violation || is_shown(key);
  });
}

/// Whether the options ask for a time axis, or for every message.
bool needs_space_time(const ViewOptions& options) {
  return options.packets || !options.only.empty() || options.pages > 1 || options.time != TimeMode::compressed ||
         options.reveal || options.blank;
}

bool can_honor(const View& view, const ViewOptions& options) {
  return (!options.from && options.nodes.empty()) || view.takes.contains(" from ");
}

/// The view of the state records on which the run's violation was found, or null.
const View* view_of_state_records(const Recording& recording) {
  switch (subject_of_violation(recording.trace)) {
    case RecordSubject::log:
      return find_view("log");
    case RecordSubject::lock:
      return find_view("lock");
    case RecordSubject::ring:
      return find_view("ring");
    case RecordSubject::state:
      return find_view("storyboard");
    case RecordSubject::other:
      break;
  }
  return nullptr;
}

}  // namespace

bool selects_messages(const ViewOptions& options) {
  return needs_space_time(options) || options.max_messages || options.from || options.to || !options.nodes.empty() ||
         !options.show.empty() || !options.highlight.empty();
}

ViewChoice choose_view(const Recording& recording, const ViewOptions& options) {
  const bool needs_sequence = options.direction || !options.highlight.empty();
  const ViewChoice sequence{find_view("sequence"), "--direction and --highlight need it"};
  const ViewChoice space_time{find_view("space-time"), "an option selects messages, or needs a time axis"};
  if (needs_space_time(options)) return needs_sequence ? sequence : space_time;
  if (const View* const view = view_of_state_records(recording);
      view != nullptr && !needs_sequence && !options.max_messages && can_honor(*view, options))
    return {view, "it shows the state records that violate the property"};
  if (traffic::has_packets(recording.trace.header) && !options.direction && options.show.empty())
    return {find_view("requests"), "the nodes are unmodified binaries"};
  if (needs_sequence) return sequence;
  if (options.max_messages) return space_time;
  const TraceFile& trace = recording.trace;
  if (!recording.model.violations.empty() && has_lock_records(trace.header) && has_labeled_messages(trace))
    return {sequence.view, "lock records say who held a lock, and only the messages say why"};
  // The page must not influence the choice.
  const ViewOptions part{
      .from = options.from, .to = options.to, .nodes = options.nodes, .show = options.show, .is_view_automatic = true};
  // A scenario that consists of steps has no duration.
  const bool is_minimized = !recording.model.violations.empty() && options.show.empty() &&
                            (options.is_minimized || trace.header.duration == 0);
  std::optional<ViewInput> input;
  for (const std::string_view name : declared_views(trace.header, is_minimized)) {
    const View* const view = find_view(name);
    if (!input) input.emplace(recording, part);
    if (can_honor(*view, options) && suits_run(*view, *input)) return {view, "the system declares what it shows"};
  }
  return {sequence.view, "no other view of this system suits the run"};
}

const View& default_view(const Recording& recording, const ViewOptions& options) {
  return *choose_view(recording, options).view;
}

}  // namespace orrery::diagrams
