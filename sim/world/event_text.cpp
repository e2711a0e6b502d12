// Events in words: names come from the setup, since a world may be half way through an event when it is asked.
#include "sim/world/event_text.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include <fmt/format.h>

namespace orrery::sim {
namespace {

std::string words_of(const WorldSetup& setup, EventKind kind, NodeId node, NodeId from, std::uint64_t argument,
                     const Type* message) {
  const auto name = [&](NodeId id) -> std::string_view {
    return id.value < setup.nodes.size() ? std::string_view(setup.nodes[id.value].name) : "nobody";
  };
  switch (kind) {
    case EventKind::start:
      return fmt::format("{}, boot", name(node));
    case EventKind::deliver:
      return fmt::format("{}, {} from {}", name(node), message != nullptr ? message->name : "a message", name(from));
    case EventKind::timer: {
      const std::string timer = timer_name(setup, node, TimerId{static_cast<std::uint32_t>(argument)});
      return fmt::format("{}, {}{}", name(node), timer.starts_with("timer ") ? "" : "timer ", timer);
    }
    case EventKind::durable:
      return fmt::format("{}, durable up to {}", name(node), argument);
    case EventKind::arrival:
      return fmt::format("{}, a client's operation", name(node));
    case EventKind::fault:
      break;
  }
  return "a fault";
}

EnsureFailure with_node_name(const EnsureFailure& failure, const std::string& name) {
  const auto* const of_node = dynamic_cast<const orrery::detail::NodeFailure*>(&failure);
  return of_node == nullptr ? failure : EnsureFailure(name + " " + of_node->predicate());
}

}  // namespace

HandlerFailure::HandlerFailure(const EnsureFailure& cause, const std::string& event)
    : EnsureFailure(cause), text_(fmt::format("{} ({})", cause.what(), event)) {}

HandlerFailure::HandlerFailure(const EnsureFailure& cause, const WorldSetup& setup, const Event& event)
    : HandlerFailure(with_node_name(cause, setup.nodes[event.node.value].name), event_text(setup, event)) {}

bool is_handler_failure(std::string_view text) {
  return text.starts_with("ENSURE(") || text.starts_with(EnsureFailure::sentence_prefix);
}

std::string cause_in(const std::string& failure) {
  static constexpr std::string_view mark = " failed in ";
  if (failure.starts_with(EnsureFailure::sentence_prefix)) return failure.substr(0, failure.rfind(" ("));
  const std::size_t function = failure.find(mark);
  if (function == std::string::npos) return failure;
  return failure.substr(0, failure.find(' ', function + mark.size()));
}

std::span<const std::string> timers_of(const WorldSetup& setup, NodeId node) {
  if (setup.system == nullptr || node.value >= setup.nodes.size()) return {};
  const NodeSetup& who = setup.nodes[node.value];
  for (const AddedNodes& added : setup.system->added)
    if (added.name == who.group) return added.timers;
  return who.server ? setup.system->timers : setup.system->client_timers;
}

std::string timer_name(const WorldSetup& setup, NodeId node, TimerId timer) {
  const std::span<const std::string> names = timers_of(setup, node);
  return timer.value < names.size() ? names[timer.value] : fmt::format("timer {}", timer.value);
}

std::string event_text(const WorldSetup& setup, const Event& event) {
  return words_of(setup, event.kind, event.node, event.from, event.argument,
                  event.message.empty() ? nullptr : &event.message.type());
}

std::string event_text(const WorldSetup& setup, const PendingEvent& event) {
  const bool arrival = event.kind == EventKind::arrival && event.argument < setup.streams.size();
  const NodeId node = arrival ? setup.streams[event.argument].client : event.node;
  return words_of(setup, event.kind, node, event.from, event.argument,
                  event.message != nullptr ? &event.message->type() : nullptr);
}

std::string event_text(const WorldSetup& setup, const CrashContext& at) {
  return words_of(setup, at.kind, at.node, at.from, at.argument, at.message);
}

std::string judging_text(std::span<const ClaimInfo> claims) {
  constexpr std::size_t most = 3;
  std::string text = "judging";
  for (std::size_t i = 0; i < std::min(most, claims.size()); ++i)
    text += fmt::format("{} {}", i == 0 ? "" : ",", claims[i].name);
  return claims.size() > most ? fmt::format("{} and {} more", text, claims.size() - most) : text;
}

}  // namespace orrery::sim
