#include "tools/render/diagrams/scene/story_frames.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/events/causes.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/events/wording.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t frames_by_default = 16;

Instant instant_of_record(const ViewInput& input, Index record) {
  return {input.run.trace.records[record].time, record};
}

/// The last record up to this time, or the first record of all.
Instant last_instant_until(const ViewInput& input, TraceTime time) {
  const std::vector<TraceRecord>& records = input.run.trace.records;
  const auto count = std::ranges::upper_bound(records, time, {}, &TraceRecord::time) - records.begin();
  return {time, static_cast<Index>(std::max<std::ptrdiff_t>(count, 1) - 1)};
}

/// The last record before the next trigger. A restart is no trigger, so a node is never shown before its recovery.
Instant end_of_handler(const ViewInput& input, Index record) {
  const std::vector<TraceRecord>& records = input.run.trace.records;
  const auto is_trigger = [](const TraceRecord& next) {
    const auto* const step = std::get_if<OperationStep>(&next.what);
    return std::holds_alternative<Delivered>(next.what) || std::holds_alternative<TimerFired>(next.what) ||
           std::holds_alternative<FaultPhase>(next.what) || std::holds_alternative<NoteSaid>(next.what) ||
           (step != nullptr && step->phase == OperationPhase::invoke);
  };
  while (record + 1 < records.size() && records[record + 1].time == records[record].time &&
         !is_trigger(records[record + 1]))
    ++record;
  return instant_of_record(input, record);
}

/// The round that led to the event, or else the one that it began.
EventSet frame_messages(const EventGraph& graph, Index event) {
  const Event& own = graph.events[event];
  if (own.kind == Event::Kind::message) return round_of(graph, own.request == none ? event : own.request);
  const auto messages_in = [&](EventSet events) {
    std::erase_if(events, [&](Index each) { return !graph.is(each, Event::Kind::message); });
    return events;
  };
  const EventSet messages = messages_in(brief_explanation(graph, event));
  return messages.empty() ? messages_in(effects_of(graph, own.handler == none ? own.step : own.handler, 1)) : messages;
}

StoryFrame frame_at(const ViewInput& input, Instant at, std::string sentence, Index event = none) {
  const EventGraph& graph = input.graph;
  if (event != none) at = instant_of_record(input, graph.events[event].record);
  if (at.record == none) at = last_instant_until(input, at.time);
  StoryFrame frame{at, {std::max(at, end_of_handler(input, at.record))}, {std::move(sentence)}};
  if (event == none) return frame;
  frame.moment.messages = frame_messages(graph, event);
  if (graph.is(event, Event::Kind::message)) frame.moment.messages.insert(event);
  if (graph.is(graph.cause(event), Event::Kind::message) && !graph.is(event, Event::Kind::message))
    frame.begin = std::min(at, instant_of_record(input, graph.events[graph.cause(event)].record));
  return frame;
}

/// How far a frame may follow the run: until `next`, or until an earlier crash, which may have no frame of its own.
Instant limit_of(const ViewInput& input, const StoryFrame& frame, Instant next) {
  for (const FaultSpan& fault : input.model.fault_spans)
    if (fault.record > frame.moment.at.record && frame.kind != KeyEvent::Kind::fault &&
        std::get<FaultPhase>(input.run.trace.records[fault.record].what).verb == "crash")
      next = std::min(next, instant_of_record(input, fault.record));
  return next;
}

/// For each key event, the smallest number of leading events that includes it.
std::vector<std::size_t> key_priorities(const std::vector<KeyEvent>& keys, std::size_t count) {
  std::vector<std::size_t> priorities(keys.size(), count);
  for (std::vector<KeyEvent> kept = keys; count > 1 && keys.size() > 1;) {
    count = std::min(count - 1, kept.size());
    kept = leading_events(std::move(kept), count);
    for (std::size_t i = 0, next = 0; i < keys.size() && next < kept.size(); ++i)
      if (keys[i].at == kept[next].at && keys[i].sentence == kept[next].sentence) {
        priorities[i] = count;
        ++next;
      }
  }
  return priorities;
}

/// The key event as a storyboard words it. An operation's sentence gives its result, so if `next` comes before that
/// result, the two are told apart. The box of a violation names its property.
KeyEvent reworded_key(const ViewInput& input, KeyEvent key, Instant next) {
  if (key.kind == KeyEvent::Kind::violation) key.sentence = "A property is violated";
  if (key.kind != KeyEvent::Kind::operation || !input.graph.is(key.event, Event::Kind::invoke) || key.end == none)
    return key;
  const Operation& operation = input.graph.operation(key.event);
  if (operation.outcome != OperationPhase::ok || Instant{operation.to, operation.end_record} <= next) return key;
  key.sentence = fmt::format("{} invokes `{}`", input.name(operation.node), operation.label);
  key.end_sentence = fmt::format("{}'s `{}` completes{}", input.name(operation.node), operation.label,
                                 text_of(input.graph, key.end).substr(operation.label.size()));
  return key;
}

/// A frame for each key event and for its end, in the order of the run.
std::vector<StoryFrame> key_frames(const ViewInput& input, const std::vector<KeyEvent>& keys, std::size_t count) {
  const std::vector<std::size_t> priorities =
      2 * keys.size() + 2 > count ? key_priorities(keys, count) : std::vector<std::size_t>(keys.size());
  std::vector<StoryFrame> frames;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const KeyEvent key = reworded_key(input, keys[i], i + 1 < keys.size() ? keys[i + 1].at : Instant{input.window.to});
    if (key.kind == KeyEvent::Kind::setup) continue;  // the opening frame shows it
    const auto add = [&](StoryFrame frame) {
      frame.records = input.records_of(key);
      frame.nodes = {key.node};
      frame.kind = key.kind;
      frame.outcome = key.kind == KeyEvent::Kind::operation && key.end_sentence.empty() ? key.end : none;
      frame.is_implied = key.is_implied;
      frame.priority = key.kind == KeyEvent::Kind::violation ? 0 : priorities[i];
      if (frame.moment.at.time <= input.window.to) frames.push_back(std::move(frame));
    };
    add(key.kind == KeyEvent::Kind::unresolved ? frame_at(input, {key.at.time}, key.sentence)
                                               : frame_at(input, key.at, key.sentence, key.event));
    if (key.end != none && !key.end_sentence.empty()) add(frame_at(input, {}, key.end_sentence, key.end));
  }
  sort_stably(frames, {}, [](const StoryFrame& frame) { return frame.moment.at; });
  return frames;
}

/// In a scenario of steps, a note heads the frames up to the next note. It has a frame of its own only if there are
/// none, which then shows the outcome of its steps.
void apply_notes(const ViewInput& input, std::vector<StoryFrame>& frames) {
  std::vector<StoryFrame> headed;
  std::string note;
  for (std::size_t i = 0; i < frames.size(); ++i) {
    const bool is_last = i + 1 == frames.size();
    if (frames[i].kind == KeyEvent::Kind::note) {
      note = std::exchange(frames[i].sentences, {""}).front();
      if (!is_last && frames[i + 1].kind != KeyEvent::Kind::note && frames[i + 1].kind != KeyEvent::Kind::unresolved)
        continue;
      const Instant end = is_last ? last_instant_until(input, input.window.to)
                                  : instant_of_record(input, std::max<Index>(frames[i + 1].begin.record, 1) - 1);
      frames[i].begin = frames[i].moment.at = std::max(end, frames[i].moment.at);
    }
    // The last frame before a note's closing faults shows what its steps have led to.
    const auto next = std::find_if(frames.begin() + static_cast<std::ptrdiff_t>(i) + 1, frames.end(),
                                   [](const StoryFrame& frame) { return frame.kind != KeyEvent::Kind::fault; });
    if (!note.empty() && !is_last && next != frames.end() && next->kind == KeyEvent::Kind::note) {
      const Index end = limit_of(input, frames[i], frames[i + 1].begin).record;
      frames[i].moment.at = std::max(frames[i].moment.at, instant_of_record(input, std::max<Index>(end, 1) - 1));
    }
    headed.emplace_back(std::move(frames[i])).note = note;
  }
  frames = std::move(headed);
}

/// A frame for each entry of `show`, after its last event before the next entry, and one for the violation.
std::vector<StoryFrame> entry_frames(const ViewInput& input) {
  const EventGraph& graph = input.graph;
  std::vector<const KeyEvent*> keys;
  for (const KeyEvent& key : input.key_events)
    if (key.number > 0 || key.kind == KeyEvent::Kind::violation) keys.push_back(&key);
  std::vector<StoryFrame> frames;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    const KeyEvent& key = *keys[i];
    const Instant next = i + 1 < keys.size() ? keys[i + 1]->at : Instant{kNever};
    Index event = key.event;
    for (const Index each : key.occurrences)
      if (graph.events[each].origin < next.record && !graph.is(each, Event::Kind::message)) event = each;
    StoryFrame frame =
        frame_at(input, key.at, key.number > 0 ? sentence_of(graph, event) : "A property is violated", event);
    if (graph.is(event, Event::Kind::message)) {
      frame.begin = frame.moment.at = key.at;
      frame.moment.messages.clear();
      for (const Index each : key.occurrences)
        if (graph.is(each, Event::Kind::message) && round_number(graph, each) == round_number(graph, event)) {
          frame.moment.messages.insert(each);
          frame.moment.at = std::max(frame.moment.at, instant_of_record(input, graph.events[each].origin));
        }
    }
    if (key.caption.empty() && key.number > 0) frame.sentences = {""};
    if (!frames.empty()) frame.moment.at = std::max(frame.moment.at, frames.back().moment.at);
    frame.kind = key.kind;
    frame.nodes = {key.node};
    frame.entry = key.number > 0 ? &key : nullptr;
    frames.push_back(std::move(frame));
  }
  return frames;
}

/// Simultaneous events share a frame, as long as its headline stays short.
std::vector<StoryFrame> merged_frames(const ViewInput& input, std::vector<StoryFrame> frames) {
  constexpr std::size_t headline_max = 130;  // characters
  std::vector<StoryFrame> merged;
  for (StoryFrame& frame : frames) {
    StoryFrame* const last = merged.empty() ? nullptr : &merged.back();
    // In a scenario of steps, time does not pass between one step and the next.
    const bool is_simultaneous =
        last != nullptr && last->note == frame.note && last->moment.at.time == frame.moment.at.time &&
        (input.header.duration > 0 || last->moment.at == frame.moment.at || last->kind == frame.kind);
    if (!is_simultaneous || joined(last->sentences).size() + frame.sentences.front().size() > headline_max) {
      merged.push_back(std::move(frame));
      continue;
    }
    last->moment.at = frame.moment.at;
    last->moment.messages.merge(frame.moment.messages);
    if (last->is_implied && !frame.is_implied) last->sentences.clear();
    if (last->is_implied || !frame.is_implied) last->sentences.push_back(frame.sentences.front());
    last->is_implied = last->is_implied && frame.is_implied;
    last->kind = std::max(last->kind, frame.kind);
    last->outcome = frame.outcome;
    last->records.insert(last->records.end(), frame.records.begin(), frame.records.end());
    last->nodes.push_back(frame.nodes.front());
    last->priority = std::min(last->priority, frame.priority);
  }
  return merged;
}

/// A frame follows its messages until the next frame begins. If that one is about the same round, it only shows the
/// first messages on their way, which a node may send only after it has waited for its disk.
void complete_rounds(const ViewInput& input, std::vector<StoryFrame>& frames) {
  for (std::size_t i = 0; i < frames.size(); ++i) {
    const Instant limit =
        limit_of(input, frames[i], i + 1 < frames.size() ? frames[i + 1].begin : Instant{input.window.to});
    ClusterMoment& moment = frames[i].moment;
    const auto extend_to = [&](Index record) {
      const Instant end = end_of_handler(input, record);
      if (end <= limit) moment.at = std::max(moment.at, end);
      return end <= limit;
    };
    if (const Index outcome = frames[i].outcome; outcome != none && extend_to(input.graph.events[outcome].record))
      moment.messages.merge(frame_messages(input.graph, outcome));
    if (moment.messages.empty()) continue;
    extend_to(input.graph.events[*moment.messages.begin()].origin);
    const auto is_in_next = [&](Index message) { return frames[i + 1].moment.messages.contains(message); };
    if (i + 1 < frames.size() && std::ranges::any_of(moment.messages, is_in_next)) continue;
    for (const Index message : moment.messages) extend_to(input.graph.events[message].record);
    // No later frame shows the replies of a round that fails.
    const EventSet round = round_of(input.graph, *moment.messages.begin());
    const auto is_refused = [&](Index message) { return is_refusal(input.graph, message); };
    if (input.has_entries || std::ranges::none_of(round, is_refused)) continue;
    for (const Index message : round)
      if (input.graph.is(message, Event::Kind::message) && extend_to(input.graph.events[message].record))
        moment.messages.insert(message);
  }
}

/// The last of the records with which the nodes report their initial state.
Instant end_of_boot(const ViewInput& input) {
  Index last = 0;
  for (const Event& event : input.graph.events)
    if (event.kind == Event::Kind::role && event.is_repeat && input.run.trace.records[event.record].time == 0)
      last = event.record;
  return {0, last};
}

StoryFrame plain_frame(const ViewInput& input, Instant at) {
  return frame_at(input, at, at.time == 0 ? "The cluster starts" : "The cluster at " + rounded_time_text(at.time));
}

/// The frame for `--event`: that of its key event, if it has one.
StoryFrame numbered_frame(const ViewInput& input, std::uint64_t number) {
  const std::vector<TraceRecord>& records = input.run.trace.records;
  if (number > records.back().event)
    throw std::invalid_argument(
        fmt::format("--event {}: expected a number from 0 to {}", number, records.back().event));
  for (const KeyEvent& key : key_events_of(input.graph))
    if (key.event != none && input.graph.record(key.event).event == number)
      return frame_at(input, key.at, key.sentence, key.event);
  const auto after =
      std::find_if(records.begin() + 1, records.end(), [&](const auto& each) { return each.event > number; });
  const Instant at = instant_of_record(input, static_cast<Index>(after - records.begin() - 1));
  StoryFrame frame = plain_frame(input, at);
  for (Index event = 0; event < input.graph.events.size(); ++event)
    if (input.graph.is(event, Event::Kind::message) &&
        (input.graph.record(event).event == number || records[input.graph.events[event].origin].event == number))
      frame.moment.messages.insert(event);
  return frame;
}

}  // namespace

std::vector<StoryFrame> story_frames(const ViewInput& input, std::size_t& omitted) {
  const ViewOptions& options = input.options;
  if (options.event) return {numbered_frame(input, *options.event)};
  if (input.has_entries) {
    std::vector<StoryFrame> frames = entry_frames(input);
    complete_rounds(input, frames);
    return frames;
  }
  const TraceTime until = std::clamp(options.reveal.value_or(kNever), input.window.from, input.window.to);
  if (until == input.window.from) return {plain_frame(input, {until})};
  std::size_t count = std::max(options.pages, options.build);
  if (count == 1) count = std::max(frames_by_default, input.model.notes.size() + input.model.violations.size());

  std::vector<KeyEvent> keys = input.key_events;
  omitted = input.key_events_omitted;
  if (omitted > 0 && count > keys.size()) {
    keys = key_events_of(input.graph, input.window);
    std::erase_if(
        keys, [&](const KeyEvent& key) { return key.node != none && std::ranges::count(input.nodes, key.node) == 0; });
    omitted = keys.size();
    keys = leading_events(std::move(keys), count);
    omitted -= keys.size();
  }
  std::vector<StoryFrame> frames = key_frames(input, keys, count);
  if (input.header.duration == 0) apply_notes(input, frames);
  frames = merged_frames(input, std::move(frames));
  complete_rounds(input, frames);
  std::erase_if(frames, [&](const StoryFrame& frame) { return frame.moment.at.time > until; });

  StoryFrame opening = plain_frame(input, input.window.from == 0 ? end_of_boot(input) : Instant{input.window.from});
  opening.priority = count / 2;
  if (frames.empty() || opening.moment.at < frames.front().moment.at) frames.insert(frames.begin(), opening);
  if (frames.back().kind != KeyEvent::Kind::violation && frames.back().moment.at.time < until)
    frames.push_back(plain_frame(input, {until}));
  if (options.after_only) return {frames.back()};
  for (; frames.size() > count; ++omitted)  // of equally important frames, the last goes first
    frames.erase(std::ranges::max_element(frames.rbegin(), frames.rend(), {}, &StoryFrame::priority).base() - 1);
  return frames;
}

}  // namespace orrery::diagrams
