// No code here is algorithm-specific: message and fact types supply their own descriptions.
#include "tools/teach/web/core/words.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <queue>
#include <set>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "sim/trace/reading.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::web {
namespace {

std::string_view words_for(std::string_view loss) {
  static constexpr std::array<std::pair<std::string_view, std::string_view>, 7> words{{
      {"loss", "lost in the network"},
      {"corrupt", "corrupted in the network"},
      {"queue", "the queue was full"},
      {"partition", "the network was partitioned"},
      {"dropped", "dropped"},
      {"crashed", "the receiver was down"},
      {"erring", "the receiver was flaky and was dropping messages"},
  }};
  const auto found = std::find_if(words.begin(), words.end(), [&](const auto& each) { return each.first == loss; });
  return found == words.end() ? loss : found->second;
}

bool was_isolated(const Outline& outline, NodeId node, Duration then) {
  return std::ranges::any_of(outline.model().fault_spans, [&](const diagrams::FaultSpan& span) {
    return std::get<trace::FaultPhase>(outline.graph().recording->trace.records[span.record].what).verb == "isolate" &&
           std::ranges::count(span.nodes, node.value) > 0 && span.from <= then.count() && then.count() < span.to;
  });
}

/// Describes what triggered the event.
std::string trigger_of(const Timeline& timeline, const Happening& happening) {
  const sim::Plan& plan = timeline.plan();
  const Account& account = timeline.account();
  const auto name = [&](NodeId node) -> const std::string& { return plan.nodes[node.value].name; };
  switch (happening.kind) {
    case EventKind::deliver: {
      const Flight& sent = account.sent()[happening.message];
      return fmt::format("{} from {} reached {}{}", sent.kind->type, name(sent.link.from), name(happening.node),
                         sent.label.empty() ? "" : fmt::format(" ({})", sent.label));
    }
    case EventKind::timer:
      return fmt::format("{}'s timer \"{}\" fired", name(happening.node), happening.timer);
    case EventKind::durable:
      return fmt::format("{}'s writes are now durable on disk", name(happening.node));
    case EventKind::arrival:
      return fmt::format("{} invokes an operation", name(happening.node));
    case EventKind::start:
      return fmt::format("{} starts", name(happening.node));
    case EventKind::fault:
      break;
  }
  std::vector<std::string> steps;
  for (const trace::TraceRecord& record : timeline.outline().trace().records) {
    if (record.event != happening.event) continue;
    if (const auto* const note = std::get_if<trace::NoteSaid>(&record.what)) steps.push_back(note->text);
    if (const auto* const fault = std::get_if<trace::FaultPhase>(&record.what))
      steps.push_back(fault->label + (fault->start ? "" : " ends"));
  }
  return steps.empty() ? "The scenario continues" : diagrams::joined(steps);
}

/// `it sends RequestVote to n1, n2`, for each type that left in the event.
std::vector<std::string> sends_of(const Timeline& timeline, Index index) {
  std::vector<std::pair<const trace::TraceMessageType*, std::string>> receivers;
  for (const Flight& sent : timeline.account().sent_in(index)) {
    if (sent.by != index) continue;
    const std::string& name = timeline.plan().nodes[sent.link.to.value].name;
    const auto same =
        std::find_if(receivers.begin(), receivers.end(), [&](const auto& each) { return each.first == sent.kind; });
    if (same == receivers.end())
      receivers.emplace_back(sent.kind, name);
    else
      same->second += ", " + name;
  }
  std::vector<std::string> said;
  said.reserve(receivers.size());
  for (const auto& [kind, names] : receivers) said.push_back(fmt::format("it sends {} to {}", kind->type, names));
  return said;
}

}  // namespace

std::string why_lost(const Timeline& timeline, const Flight& sent) {
  if (sent.lost == name_of(sim::Loss::partition))
    for (const NodeId node : {sent.link.from, sent.link.to})
      if (was_isolated(timeline.outline(), node, sent.gone))
        return timeline.plan().nodes[node.value].name + " was isolated";
  return std::string(words_for(sent.lost));
}

std::string sentence_of(const Timeline& timeline, Index index) {
  const Account& account = timeline.account();
  const Happening& happening = account.happenings()[index];
  const System& system = *timeline.plan().system;
  std::string text = trigger_of(timeline, happening);
  std::vector<std::string> said;
  for (const Told& told : account.told_in(index)) {
    const FactSpec* const spec = trace::spec_named(system.facts, told.type);
    if (spec == nullptr) continue;
    std::string words = told.label.empty() ? spec->about : fmt::format("{} ({})", spec->about, told.label);
    if (std::find(said.begin(), said.end(), words) == said.end()) said.push_back(std::move(words));
  }
  if (said.empty() && happening.kind == EventKind::deliver) {
    const MessageSpec* const spec = trace::spec_named(system.messages, account.sent()[happening.message].kind->type);
    if (spec != nullptr && !spec->about.empty()) said.push_back(spec->about);
  }
  if (said.empty()) said = sends_of(timeline, index);
  for (std::size_t i = 0; i < said.size(); ++i) text += (i == 0 ? ": " : "; ") + said[i];
  return text;
}

std::vector<Index> causes_of(const Account& account, Index happening, Duration since, std::size_t most) {
  std::priority_queue<Index> open;
  std::set<Index> seen{happening};
  std::vector<Index> causes;
  open.push(happening);
  const auto follow = [&](Index from) {
    if (from != nowhere && account.happenings()[from].at >= since && seen.insert(from).second) open.push(from);
  };
  while (!open.empty() && causes.size() < most) {
    const Index next = open.top();
    open.pop();
    causes.push_back(next);
    const Happening& each = account.happenings()[next];
    follow(each.before);
    if (each.kind == EventKind::deliver) follow(account.sent()[each.message].by);
  }
  return causes;
}

}  // namespace orrery::web
