// Most events of a binary deliver an ACK or fire a timer. Those are described by the node's last message before them.
#include "tools/report/why/request_words.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/requests/focus.hpp"
#include "tools/render/diagrams/requests/output.hpp"
#include "tools/render/traffic/messages.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::tools {
namespace {

/// The node that received a packet or ran in this event; nothing for a fault.
std::optional<std::size_t> node_active_in(const trace::TraceFile& trace, std::uint64_t event) {
  const auto first = std::ranges::lower_bound(trace.records, event, {}, &trace::TraceRecord::event);
  if (first == trace.records.end() || first->event != event) return std::nullopt;
  const bool is_active =
      std::holds_alternative<trace::Delivered>(first->what) || std::holds_alternative<trace::TimerFired>(first->what);
  return is_active ? first->node : std::nullopt;
}

std::string request_text_at(const std::vector<trace::TraceNode>& nodes, const std::vector<traffic::Message>& messages,
                            std::size_t node, std::uint64_t event) {
  constexpr std::size_t size_max = 100;
  const traffic::Message* last = nullptr;
  std::uint64_t last_event = 0;
  for (const traffic::Message& message : messages) {
    if (message.kind == traffic::Message::Kind::hang_up || (message.from != node && message.to != node)) continue;
    const traffic::Instant at = message.from == node ? message.sent : message.arrived;
    if (!at.happens() || at.event > event || at.event < last_event) continue;
    last = &message;
    last_event = at.event;
  }
  if (last == nullptr) return {};
  const bool sends = last->from == node;
  std::string text = fmt::format("`{}`", traffic::truncated(last->text, size_max));
  if (const traffic::Message& request = messages[last->request]; &request != last)
    text += fmt::format(" (in reply to `{}`)", traffic::truncated(request.text, size_max / 2));
  const std::string_view now = sends ? " sends" : " receives";
  const std::string_view earlier = sends ? ", after sending" : ", after receiving";
  return fmt::format("{}{} {} {} {}", nodes[node].name, last_event == event ? now : earlier, text,
                     sends ? "to" : "from", nodes[sends ? last->to : last->from].name);
}

}  // namespace

std::vector<std::string> requests_at_moments(const diagrams::Recording& recording, const sim::Decision& decision) {
  const std::vector<traffic::Message> messages = traffic::messages_of(traffic::packets_of(recording.trace));
  std::vector<std::string> texts;
  for (const sim::DecidedMoment& moment : decision.moments) {
    const std::optional<std::size_t> node = node_active_in(recording.trace, moment.event);
    texts.push_back(node ? request_text_at(recording.model.nodes, messages, *node, moment.event) : std::string());
  }
  return texts;
}

sim::Decision with_requests(sim::Decision decision, const diagrams::Recording& recording) {
  std::vector<std::string> texts = requests_at_moments(recording, decision);
  for (std::size_t i = 0; i < texts.size(); ++i)
    if (!texts[i].empty()) decision.moments[i].what = std::move(texts[i]);
  return decision;
}

ChosenRequests requests_behind_violation(const diagrams::Recording& recording) {
  constexpr std::size_t size_max = 100;
  const diagrams::requests::Activity activity = diagrams::requests::activity_of(recording);
  const diagrams::requests::Focus focus = diagrams::requests::focus_of(activity, {});
  ChosenRequests chosen{focus.reason, {}};
  for (const std::size_t index : focus.messages) {
    const traffic::Message& message = activity.messages[index];
    const bool is_hang_up = message.kind == traffic::Message::Kind::hang_up;
    std::string_view fate;
    if (!is_hang_up && activity.is_held_up(index)) fate = message.arrived.happens() ? " (delayed)" : " (lost)";
    if (!is_hang_up && message.is_unread) fate = " (arrives after the connection is closed)";
    chosen.lines.push_back(
        {message.sent.time,
         fmt::format("{} -> {}: {}{}", recording.model.nodes[message.from].name, recording.model.nodes[message.to].name,
                     is_hang_up ? "gives up and closes the connection" : traffic::truncated(message.text, size_max),
                     fate)});
  }
  return chosen;
}

std::vector<NodeOutput> last_output(const diagrams::Recording& recording) {
  constexpr std::size_t lines_max = 5;
  constexpr std::size_t line_size_max = 300;
  const std::vector<diagrams::requests::OutputLine> output = diagrams::requests::output_of(recording.trace);
  std::vector<NodeOutput> all;
  for (std::size_t node = 0; node < recording.model.nodes.size(); ++node) {
    NodeOutput own{recording.model.nodes[node].name, {}};
    for (const auto& line : diagrams::requests::last_lines(output, node, diagrams::kNever, lines_max))
      own.lines.push_back(traffic::truncated(line.text, line_size_max));
    if (!own.lines.empty()) all.push_back(std::move(own));
  }
  return all;
}

}  // namespace orrery::tools
