// An arrow is the packet that carried the end of a message. If that packet was lost, its retransmission is a second
// arrow. Every node has a lane until all marks are known, so a node's index is also that of its lane.
#include "tools/render/diagrams/requests/marks.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/sorting.hpp"
#include "sim/language/words.hpp"
#include "tools/render/diagrams/requests/connections.hpp"
#include "tools/render/diagrams/requests/suspicion.hpp"
#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/events/fault_wording.hpp"
#include "tools/render/events/text.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::diagrams::requests {
namespace {

constexpr std::size_t label_size_max = 170;
constexpr std::size_t reminder_size_max = 36;
constexpr std::size_t request_family = 1;  // as in a decoded run; its color is easy to tell from that of errors
constexpr std::size_t notes_max = 10;      // of each source

/// Rounded to three digits or so: `756 ms`.
std::string rounded_duration(TraceTime duration) {
  TraceTime unit = 1;
  while (duration / unit >= 1000) unit *= 10;
  return time_text(duration / unit * unit);
}

class RequestMarks {
 public:
  RequestMarks(const ViewInput& input, const Activity& activity, const Focus& focus)
      : input_(input),
        model_(input.model),
        activity_(activity),
        focus_(focus),
        connections_(connection_remarks(activity, focus)),
        panel_{.direction = Direction::down, .axis = std::nullopt, .window = input.window} {
    for (std::size_t node = 0; node < model_.nodes.size(); ++node) panel_.add_lane(input.name_mark(node));
    for (const Flight& flight : model_.flights) packets_.emplace(flight.message, &flight);
  }

  LanePanel build() && {
    for (const std::size_t message : focus_.messages) add_message(message);
    for (const std::size_t fault : focus_.faults) add_fault(model_.fault_spans[fault]);
    add_output();
    add_reactions();
    add_cited_operations();
    add_gaps();
    for (const ViolationMark& mark : model_.violations)
      if (mark.time <= input_.window.to)
        add_point(mark.node.value_or(none), {mark.time, mark.record}, "", Tone::harm, Symbol::stop);
    return panel_.with_lanes(used_lanes());
  }

 private:
  using Kind = traffic::Message::Kind;

  /// At the first record of the event, which is the arrival or the timer that made the node run.
  [[nodiscard]] Instant instant_of(traffic::Instant at) const {
    const std::vector<TraceRecord>& records = input_.run.trace.records;
    const auto first = std::ranges::partition_point(records, [&](const TraceRecord& each) {
      return traffic::Instant{each.time, each.event} < at;
    });
    return {at.time, static_cast<Index>(first - records.begin())};
  }

  Mark& add_point(std::size_t node, Instant at, std::string text, Tone tone, Symbol symbol) {
    const auto lane = static_cast<Index>(node);
    Mark mark{.text = std::move(text), .style = {tone}, .detail = required, .node = lane};
    if (symbol != Symbol::text && at.record != none) mark.records = {at.record};
    return panel_.points.emplace_back(PointMark{std::move(mark), lane, at, symbol}).mark;
  }

  void add_note(std::size_t node, Instant at, const std::string& text, Tone tone = Tone::plain) {
    if (!std::ranges::binary_search(input_.nodes, node)) return;
    add_point(node, at, excerpt(text, focus_.identifiers, label_size_max), tone, Symbol::dot);
  }

  [[nodiscard]] bool has_message(std::size_t request, const auto& matches) const {
    return std::ranges::any_of(focus_.messages, [&](std::size_t index) {
      return activity_.messages[index].request == request && matches(activity_.messages[index]);
    });
  }

  void add_message(std::size_t index) {
    const traffic::Message& message = activity_.messages[index];
    if (message.kind == Kind::hang_up) return add_hang_up(message);
    // Such a reset only answers a late reply, whose label already says that the connection is closed.
    const auto is_own_hang_up = [&](const traffic::Message& other) {
      return other.kind == Kind::hang_up && other.from == message.from;
    };
    if (message.kind == Kind::reset && has_message(message.request, is_own_hang_up)) return;
    const std::string reminder = traffic::truncated(message.text, reminder_size_max);
    add_arrow(index, message.packet, label_of(index), message.retransmission ? "" : problem_of(index));
    if (message.retransmission) add_arrow(index, *message.retransmission, reminder, "resent by TCP");
    const traffic::Instant readable = activity_.readable[index];
    if (readable.happens() && readable != message.arrived)
      add_note(message.to, {readable.time},
               fmt::format("reads {}, {} late", reminder, rounded_duration(readable.time - message.sent.time)));
  }

  void add_arrow(std::size_t index, std::uint64_t packet, const std::string& text, const std::string& problem) {
    const traffic::Message& message = activity_.messages[index];
    ArrowMark arrow =
        arrow_of(model_, *packets_.at(packet), static_cast<Index>(message.from), static_cast<Index>(message.to));
    const bool is_request = message.request == index && message.kind != Kind::reply;
    arrow.mark.text = problem.empty() ? text : fmt::format("{} ({})", text, problem);
    arrow.mark.style = {is_request ? Tone::request : Tone::reply, request_family};
    if (message.is_error || !problem.empty()) arrow.mark.style = {Tone::harm};
    if (focus_.comparison.contains(index)) {
      arrow.mark.style = {Tone::muted};
      arrow.mark.legend = "for comparison: an earlier request of the same kind";
    }
    arrow.mark.detail = required;
    arrow.is_late = activity_.is_held_up(index) && message.lost.empty() && activity_.readable[index] == message.arrived;
    panel_.arrows.push_back(std::move(arrow));
  }

  /// A reply names its request unless it directly follows it among the messages between their two nodes.
  [[nodiscard]] std::string label_of(std::size_t index) {
    const traffic::Message& message = activity_.messages[index];
    std::string label = excerpt(message.text, focus_.identifiers, label_size_max);
    const auto last = last_requests_.try_emplace(std::minmax(message.from, message.to), message.request).first;
    if (std::exchange(last->second, message.request) != message.request && message.kind == Kind::reply &&
        message.request != index)
      label += fmt::format(" (reply to {})",
                           traffic::truncated(activity_.messages[message.request].text, reminder_size_max));
    if (connections_.contains(index)) label += fmt::format(" [{}]", connections_.at(index));
    return label;
  }

  /// What went wrong with a message, other than its loss.
  [[nodiscard]] std::string problem_of(std::size_t index) const {
    const traffic::Message& message = activity_.messages[index];
    const std::string& receiver = input_.name(message.to);
    if (!message.arrived.happens()) return {};
    if (activity_.readable[index] != message.arrived) return "waits: " + receiver + " is paused";
    if (message.is_unread) return "too late: " + receiver + " has closed the connection";
    if (activity_.is_held_up(index))
      return "arrives " + rounded_duration(message.arrived.time - message.sent.time) + " late";
    // An identifier's absence from a long reply cannot be seen in an excerpt.
    const bool is_cut = message.text.size() > label_size_max && message.text.size() < traffic::text_size_max;
    const bool is_checked = !model_.violations.empty() && model_.violations.front().node == message.to;
    if (!is_cut || !is_checked || focus_.identifiers.empty() || mentions_any(message.text, focus_.identifiers))
      return {};
    return fmt::format("does not contain {}", fmt::join(focus_.identifiers, " or "));
  }

  void add_hang_up(const traffic::Message& message) {
    const traffic::Message& request = activity_.messages[message.request];
    const Instant at{message.sent.time, packets_.at(message.packet)->record};
    const std::string& peer = input_.name(message.to);
    if (request.from != message.from)
      return add_note(message.from, at, fmt::format("closes the connection from {} without replying", peer));
    const auto is_received_error = [](const traffic::Message& reply) {
      return reply.kind == Kind::reply && reply.is_error && reply.arrived.happens() && !reply.is_unread;
    };
    if (has_message(message.request, is_received_error)) return;
    add_note(message.from, at,
             fmt::format("gives up on {} after {} and closes the connection", peer,
                         rounded_duration(message.sent.time - request.sent.time)));
  }

  [[nodiscard]] static std::string fault_label(const std::string& text) {
    return sim::replaced(traffic::escaped(text), "Segment[kind=data,by_opener=false]", "replies");
  }

  [[nodiscard]] std::string end_text(const FaultSpan& fault) const {
    const auto* const end =
        fault.end_record == none ? nullptr : std::get_if<FaultPhase>(&input_.run.trace.records[fault.end_record].what);
    return end != nullptr && !end->start ? fault_text(model_, *end) : "ended: " + fault.text;
  }

  void add_fault(const FaultSpan& fault) {
    const std::string text = fault_label(fault.text);
    const bool ends = !fault.moment && fault.to != kNever;
    const std::size_t node = fault.nodes.size() == 1 ? fault.nodes.front() : none;
    add_point(node, {fault.from, fault.record},
              ends ? fmt::format("{}, for {}", text, rounded_duration(fault.to - fault.from)) : text, Tone::fault,
              Symbol::diamond);
    if (ends && fault.to <= input_.window.to)
      add_point(node, {fault.to, fault.end_record == none ? instant_of({fault.to, 0}).record : fault.end_record},
                fault_label(end_text(fault)), Tone::fault, Symbol::diamond);
    add_fault_spans(panel_, input_.run, fault);
    if (const StatusSpan* const crash = crash_in(model_, fault)) add_last_sync(*crash);
  }

  /// Whether a request before a crash survives it depends on the last fsync.
  void add_last_sync(const StatusSpan& crash) {
    const auto precedes_crash = [&](std::size_t index) {
      return activity_.messages[index].to == crash.node && activity_.messages[index].arrived.time <= crash.from &&
             !focus_.comparison.contains(index);
    };
    if (std::ranges::none_of(focus_.messages, precedes_crash)) return;
    for (Index index = crash.record; index-- > 0;) {
      const TraceRecord& record = input_.run.trace.records[index];
      const auto* const fact = std::get_if<FactObserved>(&record.what);
      if (record.time < input_.window.from) return;
      if (fact == nullptr || record.node != crash.node || fact->type != "Syncing") continue;
      const std::string file = traffic::escaped(fact->body.member("file").value_or(""));
      return add_note(crash.node, {record.time, index},
                      "starts its last fsync before the crash" + (file.empty() ? "" : ": " + file));
    }
  }

  [[nodiscard]] bool follows_fault(TraceTime time) const {
    constexpr TraceTime aftermath = 2'000'000'000;
    return time <= input_.window.to && std::ranges::any_of(focus_.faults, [&](std::size_t index) {
             return model_.fault_spans[index].from <= time && time - aftermath <= model_.fault_spans[index].to;
           });
  }

  /// Whether the node was busy with a shown call at this time.
  [[nodiscard]] bool is_in_shown_call(std::size_t node, TraceTime time) const {
    const auto is_shown = [&](std::size_t index) {
      const traffic::Message& message = activity_.messages[index];
      return focus_.messages.contains(index) && (message.from == node || message.to == node);
    };
    return std::ranges::any_of(activity_.calls, [&](const Call& call) {
      return call.from <= time && time <= call.to && std::ranges::any_of(call.messages, is_shown);
    });
  }

  /// Adds lines that mention an identifier, or if there are no identifiers, those of a shown call after a fault. What
  /// was printed with the violation appears below the diagram instead.
  void add_output() {
    std::size_t count = 0;
    traffic::Instant previous;
    for (const OutputLine& line : activity_.output) {
      if (!input_.window.contains(line.at.time) || line.text.starts_with(' ')) continue;
      if (line.text.contains(" HTTP/1.1\" ")) continue;  // an access log repeats the arrows
      if (!model_.violations.empty() && line.at.event >= model_.violations.front().shown) break;
      if (focus_.identifiers.empty() ? !follows_fault(line.at.time) || !is_in_shown_call(line.node, line.at.time)
                                     : !mentions_any(line.text, focus_.identifiers))
        continue;
      // Further lines of the same moment are usually a stack trace.
      if (focus_.identifiers.empty() && std::exchange(previous, line.at) == line.at) continue;
      add_note(line.node, {line.at.time, line.record}, "logs: " + line.text);
      if (++count == notes_max) break;
    }
  }

  /// Adds takeovers and harm, such as data that a disk has lost, if they closely follow a shown fault.
  void add_reactions() {
    std::size_t count = 0;
    for (const FaceMark& mark : model_.faces)
      if (mark.role_changed && mark.style == RoleStyle::active && follows_fault(mark.time) && count++ < notes_max)
        add_note(mark.node, {mark.time, mark.record}, "becomes " + traffic::escaped(mark.words()), Tone::decision);
    count = 0;
    for (Index index = 0; index < input_.run.trace.records.size(); ++index) {
      const TraceRecord& record = input_.run.trace.records[index];
      const auto* const fact = std::get_if<FactObserved>(&record.what);
      if (fact == nullptr || !record.node || fact->label.empty()) continue;
      if (fact->significance == Significance::harm && follows_fault(record.time) && count++ < notes_max)
        add_note(*record.node, {record.time, index}, traffic::escaped(fact->label), Tone::harm);
    }
  }

  /// A program that talks to nobody shows what it does only in the operations that it prints.
  void add_cited_operations() {
    if (!activity_.messages.empty()) return;
    for (const KeyEvent& key : input_.key_events) {
      if (!key.is_cited || !input_.graph.is(key.event, Event::Kind::invoke)) continue;
      Mark& mark = add_event(panel_, input_.graph, key.end == none ? key.event : key.end);
      mark.text = traffic::escaped(mark.text);
      mark.detail = required;
    }
  }

  /// Says where many messages are omitted.
  void add_gaps() {
    constexpr std::size_t omitted_min = 10;
    std::optional<std::size_t> previous;
    for (const std::size_t index : focus_.messages) {
      const std::size_t omitted = index - std::exchange(previous, index + 1).value_or(index);
      if (omitted >= omitted_min)
        add_point(none, instant_of(activity_.messages[index - 1].sent), counted(omitted, "other message"), Tone::muted,
                  Symbol::text);
    }
  }

  [[nodiscard]] std::vector<Index> used_lanes() const {
    std::vector<Index> lanes;
    std::map<Index, std::size_t> depths;  // 0 for a pure client, 1 for the nodes that it calls, and so on
    const auto add = [&](Index lane, std::size_t depth) {
      if (lane != none && depths.try_emplace(lane, depth).second) lanes.push_back(lane);
    };
    for (const std::size_t index : focus_.messages) {
      const traffic::Message& request = activity_.messages[activity_.messages[index].request];
      add(static_cast<Index>(request.from), 0);
      add(static_cast<Index>(request.to), depths.at(static_cast<Index>(request.from)) + 1);
    }
    for (const PointMark& point : panel_.points)
      add(point.lane, point.symbol == Symbol::stop ? 0 : panel_.lanes.size());
    sort_stably(lanes, {}, [&](Index lane) { return depths.at(lane); });
    // The client that comes first in time is drawn next to the servers, and a final check on the outside.
    std::reverse(lanes.begin(), std::ranges::find_if(lanes, [&](Index lane) { return depths.at(lane) > 0; }));
    return lanes;
  }

  const ViewInput& input_;
  const RunModel& model_;
  const Activity& activity_;
  const Focus& focus_;
  std::map<std::size_t, std::string> connections_;
  std::map<std::uint64_t, const Flight*> packets_;
  std::map<std::pair<std::size_t, std::size_t>, std::size_t> last_requests_;  // by pair of nodes
  LanePanel panel_;
};

}  // namespace

LanePanel panel_of(const ViewInput& input, const Activity& activity, const Focus& focus) {
  return RequestMarks(input, activity, focus).build();
}

}  // namespace orrery::diagrams::requests
