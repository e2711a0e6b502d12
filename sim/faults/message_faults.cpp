// A step that holds messages also gets a rule, which matches nothing and only identifies what to release.
#include "sim/faults/message_faults.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace orrery::sim {
namespace {

constexpr Site site_share("step.share");
constexpr Site site_step_by("step.by");

void add_message_rule(const Injection& fault, RuleVerb verb) {
  World& world = fault.world;
  const Action& action = fault.action;
  MessageRule rule;
  rule.verb = verb;
  if (action.messages.pattern) {
    const auto& pattern = *action.messages.pattern;
    if (pattern.ordinals) {
      rule.first = pattern.ordinals->first;
      rule.last = pattern.ordinals->last ? *pattern.ordinals->last : ~std::uint64_t{0};
    }
    // Names in the pattern are bound now, so that the rule needs no world.
    std::vector<std::pair<std::string, std::int64_t>> numbers;
    numbers.reserve(fault.plan->nodes.size() + fault.state.bound.size());
    for (std::uint32_t i = 0; i < fault.plan->nodes.size(); ++i) numbers.emplace_back(fault.plan->nodes[i].name, i);
    for (const auto& [name, nodes] : fault.state.bound)
      if (nodes.size() == 1) numbers.emplace_back(name, nodes.front().value);
    rule.matches = [plan = fault.plan, &pattern, numbers = std::move(numbers)](const Message& message) {
      return sim::matches(message, pattern, [&](std::string_view name) {
        const auto found = std::ranges::find_if(numbers, [&](const auto& each) { return each.first == name; });
        return found == numbers.end() ? std::int64_t{-1} : found->second;
      });
    };
  }
  if (action.messages.link) {
    rule.links.resize(std::size_t{world.node_count()} * world.node_count());
    for (const Link link : fault.instance.targets.links)
      rule.links[std::size_t{link.from.value} * world.node_count() + link.to.value] = true;
  }
  rule.share = action.share;
  rule.by = action.by;
  fault.instance.handles.push_back(world.change_network().add_rule(std::move(rule)));
}

void act_in_flight(const Injection& fault, RuleVerb verb) {
  World& world = fault.world;
  const Action& action = fault.action;
  if (verb == RuleVerb::hold) {
    MessageRule rule;
    rule.verb = RuleVerb::hold;
    rule.last = 0;  // holds nothing that is sent from now on
    fault.instance.handles.push_back(world.change_network().add_rule(std::move(rule)));
  }
  std::uint64_t nth = 0;
  for (const PendingEvent& event :
       messages_in_flight(world, Evaluator(world, *fault.plan, fault.state), action.messages)) {
    const std::uint64_t key = mix(action.key, nth++);
    if (action.share < billion && world.pick(site_share, key, billion) < billion - action.share) continue;
    const Duration by =
        action.by.is_fixed() ? action.by.usual() : action.by.at(world.pick(site_step_by, key, full_range));
    ++fault.messages_hit;
    switch (verb) {
      case RuleVerb::delay:
        world.delay_in_flight(event.id, by);
        break;
      case RuleVerb::duplicate:
        world.duplicate_in_flight(event.id, by);
        break;
      case RuleVerb::hold:
        world.hold_in_flight(event.id, fault.instance.handles.front());
        break;
      default:
        world.drop_in_flight(event.id);
        break;
    }
  }
}

}  // namespace

std::vector<PendingEvent> messages_in_flight(const World& world, const Evaluator& evaluator, const Messages& messages) {
  std::vector<PendingEvent> meant;
  for (const PendingEvent& event : world.pending())
    if (event.kind == EventKind::deliver && evaluator.matches(messages, {{event.from, event.node}, *event.message}))
      meant.push_back(event);
  if (!messages.pattern || !messages.pattern->ordinals) return meant;
  const Ordinals& ordinals = *messages.pattern->ordinals;
  const std::size_t first = std::min<std::size_t>(ordinals.first - 1, meant.size());
  const std::size_t last = std::min<std::size_t>(ordinals.last.value_or(~std::uint32_t{0}), meant.size());
  return first < last ? std::vector<PendingEvent>(meant.begin() + static_cast<std::ptrdiff_t>(first),
                                                  meant.begin() + static_cast<std::ptrdiff_t>(last))
                      : std::vector<PendingEvent>();
}

void start_message_fault(const Injection& fault, RuleVerb verb) {
  if (fault.action.is_step)
    act_in_flight(fault, verb);
  else
    add_message_rule(fault, verb);
}

void end_message_fault(const Injection& fault, RuleVerb verb) {
  const std::uint64_t handle = fault.instance.handles.front();
  if (verb == RuleVerb::hold) fault.world.release(handle);
  if (const MessageRule* rule = fault.world.network().rule(handle)) fault.messages_hit += rule->acted;
  fault.world.change_network().remove_rule(handle);
}

}  // namespace orrery::sim
