// A message is named by its type and link, and by its position if several match.
#include "tools/engine/shrink/act_steps.hpp"

#include <memory>
#include <string>

#include <fmt/format.h>

#include "sim/run/timer_words.hpp"
#include "sim/scenario/load.hpp"
#include "sim/world/event_text.hpp"
#include "tools/engine/executor/start_world.hpp"

namespace orrery::tools {
namespace {

Json verb_for(const sim::Plan& plan, const explore::Act& act) {
  using MoveKind = explore::Move::Kind;
  const explore::Move& move = act.move;
  const std::string& node = plan.nodes.at(move.node.value).name;
  const auto message = [&] {
    return fmt::format("{}{} {}->{}", act.type, act.matching > 1 ? fmt::format("#{}", act.ordinal) : "",
                       act.from == no_node ? "all" : plan.nodes.at(act.from.value).name, node);
  };
  switch (move.kind) {
    case MoveKind::deliver:
      return {{"deliver", message()}};
    case MoveKind::duplicate:
      return {{"duplicate", message()}, {"by", "0s"}};
    case MoveKind::drop:
    case MoveKind::isolate:
      return {{"drop", message()}};
    case MoveKind::persist:
      return {{"persist", node}};
    case MoveKind::fire:
      return {{"fire", fmt::format("{} {}", sim::word_for_timer(sim::timers_of(plan, move.node), {move.what}), node)}};
    case MoveKind::crash:
      return {{"crash", node}};
    case MoveKind::restart:
      return {{"restart", node}};
    case MoveKind::wipe:
      return {{"replace", node}};
    case MoveKind::wait:
      return {{"run", print_duration(act.span)}};
    case MoveKind::boot:
    case MoveKind::ask:
      break;
  }
  Json step{{"op", nullptr}, {"client", node}};
  if (NodeId{move.which} != no_node) step["to"] = plan.nodes.at(move.which).name;
  return step;
}

}  // namespace

Json step_for(const sim::Plan& plan, const explore::Act& act) {
  Json step = Json::object();
  if (act.at > Duration(0)) step["at"] = print_duration(act.at);
  step.update(verb_for(plan, act));
  if (!act.picks.empty()) step["picks"] = act.picks;
  return step;
}

void add_act(Json& file, const sim::Plan& plan, const explore::Act& act) {
  if (act.move.kind == explore::Move::Kind::boot)
    file["per_node"][plan.nodes.at(act.move.node.value).name]["picks"] = act.picks;
  else
    file["steps"].push_back(step_for(plan, act));
}

Json file_of_acts(const Json& original, const sim::Plan& plan, const FaultRules& rules,
                  std::span<const explore::Act> acts) {
  Json file{{"orrery", 1}, {"name", plan.name}, {"pace", "steps"}, {"luck", "quiet"}};
  for (const char* key : {"strict", "system", "check"})
    if (original.contains(key)) file[key] = original[key];
  if (rules.ordered) file["network"]["ordered"] = true;
  if (rules.any_order) {
    file["steps"].push_back({{"freeze", true}});
  } else {
    file["network"]["latency"] = print_duration(rules.latency.min);
    file["disk"]["sync"] = print_duration(rules.sync.min);
  }
  for (const explore::Act& act : acts) add_act(file, plan, act);
  if (!file.contains("steps")) file["steps"].push_back({{"note", "the nodes boot"}});
  return file;
}

sim::ActShrinker::Boot boot_for_acts(const Json& original, const sim::Plan& plan, const FaultRules& rules) {
  const std::string text = file_of_acts(original, plan, rules, {}).dump();
  return [empty = scenario::load("steps.json", text, std::span(&plan.system, 1)).front()](
             std::span<const explore::Act> boots) {
    sim::Plan own = empty;
    for (const explore::Act& boot : boots)
      own.nodes[boot.move.node.value].boot_choices = std::make_shared<sim::Foretold>(boot.picks);
    return start_world(own, own.seed);
  };
}

}  // namespace orrery::tools
