// Notable records are widened to whole steps, given the scenario's notes, merged with similar neighbors, and ranked.
#include "tools/render/diagrams/storyboard/key_events.hpp"

#include <algorithm>
#include <cctype>
#include <cstdlib>
#include <map>
#include <span>
#include <utility>
#include <variant>

#include "sim/trace/reading.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/storyboard/cluster.hpp"
#include "tools/render/diagrams/storyboard/notable_records.hpp"

namespace orrery::diagrams::storyboard {
namespace {

constexpr TraceTime kMergeWindow = 30'000'000;
constexpr TraceTime kNoteWindow = 500'000'000;  // the longest time that a note covers in a timed run
constexpr std::size_t kClausesMax = 2;
constexpr std::size_t kListedNodesMax = 6;
constexpr double kNoteWeight = 200;
constexpr double kRepeatPenalty = 0.25;  // for each earlier event of the same kind since the last fault
constexpr double kStartupPenalty = 1;

// Adds the clauses of `next` to `event`. Returns false, and changes nothing, if the sentence would be too long.
bool merge_clauses(KeyEvent& event, const KeyEvent& next) {
  std::vector<Clause> clauses = event.clauses;
  for (const Clause& clause : next.clauses) {
    const auto same = std::ranges::find(clauses, clause.predicate, &Clause::predicate);
    if (same == clauses.end())
      clauses.push_back(clause);
    else
      same->nodes.insert(same->nodes.end(), clause.nodes.begin(), clause.nodes.end());
  }
  if (clauses.size() > kClausesMax) return false;
  event.clauses = std::move(clauses);
  event.end = next.end;
  if (event.note.empty()) event.note = next.note;
  return true;
}

// Whether the record is the first of a step. Faults, notes and requests carry the number of the event before them.
bool begins_step(const std::vector<TraceRecord>& records, std::size_t at) {
  const TraceRecord& record = records[at];
  const auto* status = std::get_if<StatusChanged>(&records[at - 1].what);
  // A node reports its recovered state in the event after its restart. Until then, it would appear in its old role.
  if (status != nullptr && trace::is_boot(*status) && record.node == records[at - 1].node &&
      record.time == records[at - 1].time)
    return false;
  const auto* operation = std::get_if<OperationStep>(&record.what);
  return record.event != records[at - 1].event || record.time != records[at - 1].time ||
         std::holds_alternative<FaultPhase>(record.what) || std::holds_alternative<NoteSaid>(record.what) ||
         (operation != nullptr && operation->phase == OperationPhase::invoke);
}

// Combines two events of one step. The less important one is mentioned only if it is a consequence worth knowing.
void absorb(KeyEvent& event, KeyEvent other) {
  if (other.topic > event.topic) std::swap(event, other);
  const bool is_consequence = (event.topic == Topic::ring && other.topic == Topic::fact) ||
                              (event.topic == Topic::fault && other.topic == Topic::overwrite);
  if (other.topic == Topic::fault && event.topic == Topic::fault)
    merge_clauses(event, other);
  else if (is_consequence && !event.clauses.empty() && event.clauses.back().nodes == other.clauses.back().nodes)
    event.clauses.back().predicate += " and " + other.clauses.back().predicate;
}

// Widens each event to its whole step.
std::vector<KeyEvent> one_per_step(std::vector<KeyEvent> found, const std::vector<TraceRecord>& records) {
  std::vector<KeyEvent> events;
  for (KeyEvent& event : found) {
    while (event.begin > 0 && !begins_step(records, event.begin)) --event.begin;
    while (event.end < records.size() && !begins_step(records, event.end)) ++event.end;
    if (events.empty() || events.back().end != event.end)
      events.push_back(std::move(event));
    else
      absorb(events.back(), std::move(event));
  }
  std::erase_if(events, [](const KeyEvent& event) { return event.clauses.empty() && event.note.empty(); });
  return events;
}

// The event that shows the outcome of a note's events: the last one, unless they end with a crash. That would hide the
// role of the node, so the event before those faults is used. REQUIRES: at least one event.
KeyEvent& outcome_of(std::span<KeyEvent> events) {
  const auto before =
      std::find_if(events.rbegin(), events.rend(), [](const KeyEvent& event) { return event.topic != Topic::fault; });
  const auto status = std::find_if(events.rbegin(), before, [](const KeyEvent& event) {
    return !event.clauses.empty() && !event.clauses.back().nodes.empty();
  });
  const bool ends_with_crash = status != before && status->clauses.back().predicate == status_name(NodeStatus::crashed);
  return ends_with_crash && before != events.rend() ? *before : events.back();
}

// A note announces what happens next, so it belongs to the last event that it covers, when it has come true.
void attach_notes(std::vector<KeyEvent>& events, const TraceFile& trace) {
  const std::vector<TraceRecord>& records = trace.records;
  const bool is_timed = trace.header.duration > 0;  // otherwise, nothing happens but the scenario's steps
  std::size_t next_note = records.size();
  for (std::size_t at = records.size(); at-- > 0;) {
    const auto* note = std::get_if<NoteSaid>(&records[at].what);
    if (note == nullptr) continue;
    const auto first = std::ranges::upper_bound(events, at, {}, &KeyEvent::end);
    const auto end = std::find_if(first, events.end(), [&](const KeyEvent& event) {
      const bool is_late = records[event.begin].time - records[first->begin].time > kNoteWindow;
      return event.end > next_note || event.topic == Topic::violation ||
             (!event.note.empty() && event.note != note->text) || (is_timed && is_late);
    });
    for (auto event = first; event != end; ++event) event->note.clear();
    if (first == end) {  // the note is about messages alone
      const std::size_t limit = first == events.end() ? next_note : std::min(next_note, first->begin);
      KeyEvent event{at, at + 1, Topic::fact, {}, note->text};
      while (event.end < limit && records[event.end].time - records[at].time <= kNoteWindow) ++event.end;
      events.insert(first, std::move(event));
    } else {
      outcome_of({first, end}).note = note->text;
    }
    next_note = at;
  }
}

// Merges events in which different nodes do the same kind of thing at about the same time.
std::vector<KeyEvent> merge_similar(std::vector<KeyEvent> steps, const std::vector<TraceRecord>& records) {
  std::vector<KeyEvent> events;
  const auto is_similar = [&](const KeyEvent& last, const KeyEvent& next) {
    for (const Clause& clause : next.clauses)
      if (clause.nodes.empty() || last.involves(clause.nodes.front())) return false;
    return last.topic == next.topic && !next.clauses.empty() && last.note.empty() &&
           records[next.begin].time - records[last.begin].time <= kMergeWindow;
  };
  for (KeyEvent& step : steps)
    if (events.empty() || !is_similar(events.back(), step) || !merge_clauses(events.back(), step))
      events.push_back(std::move(step));
  return events;
}

// A node often syncs its disk before it sends. Extends the event to those messages, but not beyond `limit`.
void include_sends(KeyEvent& event, const std::vector<TraceRecord>& records, std::size_t limit) {
  const TraceTime latest = records[event.end - 1].time + kMergeWindow;
  for (std::size_t at = event.end; at < limit && records[at].time <= latest; ++at) {
    const TraceRecord& record = records[at];
    if (!record.node || !event.involves(*record.node)) continue;
    if (std::holds_alternative<Delivered>(record.what) || std::holds_alternative<TimerFired>(record.what)) break;
    if (std::holds_alternative<Sent>(record.what)) event.end = at + 1;
  }
  while (event.end < limit && !begins_step(records, event.end)) ++event.end;
}

}  // namespace

bool KeyEvent::involves(std::size_t node) const {
  return std::ranges::any_of(clauses, [&](const Clause& clause) { return std::ranges::count(clause.nodes, node) > 0; });
}

std::string KeyEvent::sentence(const TraceHeader& header) const {
  if (clauses.empty()) return {};
  std::vector<std::string> parts;
  parts.reserve(clauses.size());
  for (const Clause& clause : clauses)
    parts.push_back(joined({node_list(header, clause.nodes), clause.predicate}, " "));
  std::string text = joined(parts, ", and ");
  if (clauses.front().nodes.empty()) text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
  return text.ends_with('.') ? text : text + ".";
}

std::vector<KeyEvent> key_events(const Recording& recording) {
  const std::vector<TraceRecord>& records = recording.trace.records;
  std::vector<KeyEvent> events = one_per_step(notable_records(recording), records);
  attach_notes(events, recording.trace);
  events = merge_similar(std::move(events), records);
  for (std::size_t i = 0; i < events.size(); ++i) {
    include_sends(events[i], records, i + 1 < events.size() ? events[i + 1].begin : records.size());
    events[i].time = records[events[i].end - 1].time;
  }
  return events;
}

std::vector<KeyEvent> most_important(const std::vector<KeyEvent>& events, std::size_t count) {
  const auto is_action = [](const KeyEvent& event) {
    return event.topic == Topic::fault || event.topic == Topic::request;
  };
  const auto violation = std::ranges::find(events, Topic::violation, &KeyEvent::topic);
  bool is_startup = std::ranges::any_of(events, is_action);
  std::map<Topic, double> repeats;
  std::vector<std::pair<double, std::size_t>> ranking;  // negated weight, position
  for (auto event = events.begin(); event != events.end(); ++event) {
    if (is_action(*event)) is_startup = false;
    if (event->topic == Topic::fault) repeats = {{Topic::fault, repeats[Topic::fault]}};
    double penalty = kRepeatPenalty * repeats[event->topic]++ + (is_startup ? kStartupPenalty : 0);
    // In a failing run, events matter more the closer they are to the violation.
    if (violation != events.end() && event->topic > Topic::fact)
      penalty = std::min(penalty + 1, static_cast<double>(std::abs(violation - event)) / static_cast<double>(count));
    if (event->topic == Topic::boundary) penalty = 0;
    ranking.emplace_back(-static_cast<double>(event->topic) / (1 + penalty) - (event->note.empty() ? 0 : kNoteWeight),
                         ranking.size());
  }
  std::ranges::sort(ranking);
  ranking.resize(std::min(count, ranking.size()));
  std::ranges::sort(ranking, {}, &std::pair<double, std::size_t>::second);
  std::vector<KeyEvent> chosen;
  chosen.reserve(ranking.size());
  for (const auto& [weight, position] : ranking) chosen.push_back(events[position]);
  return chosen;
}

std::string node_list(const TraceHeader& header, std::vector<std::size_t> nodes) {
  std::ranges::sort(nodes);
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const std::size_t node : nodes) names.push_back(header.nodes[node].name);
  if (names.size() > kListedNodesMax) names = {names[0], names[1], counted(names.size() - 2, "other")};
  if (names.size() < 2) return joined(names);
  return joined({names.begin(), names.end() - 1}) + " and " + names.back();
}

}  // namespace orrery::diagrams::storyboard
