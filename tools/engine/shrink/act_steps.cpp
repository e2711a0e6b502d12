// A single message is named by its type and link, and by its position if several match. Selectors are as short as they
// can be.
#include "tools/engine/shrink/act_steps.hpp"

#include <algorithm>
#include <memory>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "sim/language/words.hpp"
#include "sim/run/timer_words.hpp"
#include "sim/scenario/vocabulary.hpp"
#include "sim/trace/operation_text.hpp"
#include "sim/world/event_text.hpp"
#include "tools/engine/executor/start_world.hpp"

namespace orrery::tools {
namespace {

explore::NodeSet all_nodes_in(const sim::Plan& plan) {
  return explore::NodeSet::first(static_cast<std::uint32_t>(plan.nodes.size()));
}

/// A name, `all`, `servers` or a list of names.
Json selector_for(const sim::Plan& plan, explore::NodeSet nodes) {
  std::vector<std::string> names;
  for (const NodeId node : nodes.members()) names.push_back(plan.nodes.at(node.value).name);
  if (names.size() == 1) return names.front();
  if (nodes == all_nodes_in(plan)) return "all";
  if (nodes == explore::NodeSet::first(static_cast<std::uint32_t>(plan.system_setup.servers.size()))) return "servers";
  return names;
}

/// A selector within a longer text, where a list is written as `[n1,n2]`.
std::string inline_selector(const Json& selector) {
  if (selector.is_string()) return selector.get<std::string>();
  return fmt::format("[{}]", fmt::join(selector.get<std::vector<std::string>>(), ","));
}

std::string pattern_text(const explore::TypePattern& type) {
  return fmt::format("{}{}", type.name, type.is_prefix ? "*" : "");
}

std::string messages_text(const sim::Plan& plan, const explore::Act& act, const Json& receivers) {
  std::string type = pattern_text(act.type);
  if (act.matching > 1) type += fmt::format("#{}", act.ordinal);
  if (!type.empty() && act.nodes == all_nodes_in(plan) && act.senders == act.nodes) return type;
  const std::string senders = act.is_grouped()      ? inline_selector(selector_for(plan, act.senders))
                              : act.from == no_node ? "all"
                                                    : plan.nodes.at(act.from.value).name;
  return fmt::format("{}{}{}->{}", type, type.empty() ? "" : " ", senders, inline_selector(receivers));
}

Json verb_for(const sim::Plan& plan, const explore::Act& act) {
  using MoveKind = explore::Move::Kind;
  const explore::Move& move = act.move;
  if (act.is(MoveKind::run) || act.is(MoveKind::wait)) return {{"run", print_duration(act.span)}};
  const NodeId first = act.is_grouped() ? act.nodes.members().front() : move.node;
  const Json nodes = act.is_grouped() ? selector_for(plan, act.nodes) : Json(plan.nodes.at(first.value).name);
  Json step = Json::object();
  switch (move.kind) {
    case MoveKind::deliver:
      step["deliver"] = messages_text(plan, act, nodes);
      break;
    case MoveKind::duplicate:
      step["duplicate"] = messages_text(plan, act, nodes);
      break;
    case MoveKind::drop:
    case MoveKind::isolate:
      step["drop"] = messages_text(plan, act, nodes);
      break;
    case MoveKind::persist:
      step["persist"] = nodes;
      break;
    case MoveKind::fire:
      step["fire"] = sim::word_for_timer(sim::timers_of(plan, first), {move.what}) + " " + inline_selector(nodes);
      break;
    case MoveKind::settle:
      step["settle"] = nodes;
      if (!act.type.name.empty()) step["only"] = pattern_text(act.type);
      break;
    case MoveKind::ask:
      step["op"] = act.command.empty() ? Json() : Json(operation_line(*plan.system, act.command).value());
      step["client"] = nodes;
      if (NodeId{move.which} != no_node) step["to"] = plan.nodes.at(move.which).name;
      break;
    case MoveKind::crash:
      step["crash"] = nodes;
      if (act.lose != sim::Lose::unsynced) step["lose"] = name_of(act.lose);
      break;
    case MoveKind::restart:
      step["restart"] = nodes;
      break;
    case MoveKind::wipe:
      step["replace"] = nodes;
      break;
    case MoveKind::action:
      step[std::string(scenario::verb_key(plan.faults.at(plan.steps.at(move.what).index).verb))] = nodes;
      break;
    case MoveKind::boot:
    case MoveKind::run:
    case MoveKind::wait:
      break;
  }
  return step;
}

}  // namespace

std::optional<std::vector<std::string>> operation_words(const System& system, const Message& command) {
  for (const int depth : {1, 2}) {  // the second includes the items of a list, as in `set_voters n1 n2`
    const std::string text = trace::operation_text(system.operations, command, depth);
    const std::vector<std::string_view> words = sim::words_in(text, " ");
    if (words.empty()) break;
    const auto spec = std::ranges::find(system.operations, words.front(), &OperationSpec::name);
    try {
      if (spec != system.operations.end() && spec->parse(std::span(words).subspan(1)) == command)
        return std::vector<std::string>(words.begin(), words.end());
    } catch (const OperationError&) {  // these are not its arguments
    }
  }
  return std::nullopt;
}

std::optional<std::string> operation_line(const System& system, const Message& command) {
  const std::optional<std::vector<std::string>> words = operation_words(system, command);
  return words ? std::optional(fmt::format("{}", fmt::join(*words, " "))) : std::nullopt;
}

Json step_for(const sim::Plan& plan, const explore::Act& act) {
  Json step = Json::object();
  if (act.at > Duration(0)) step["at"] = print_duration(act.at);
  step.update(verb_for(plan, act));
  if (!act.picks.empty()) step["picks"] = act.picks;
  return step;
}

void add_act(Json& file, const sim::Plan& plan, const explore::Act& act) {
  if (act.is(explore::Move::Kind::boot))
    file["per_node"][plan.nodes.at(act.move.node.value).name]["picks"] = act.picks;
  else
    file["steps"].push_back(step_for(plan, act));
}

Json idle_client(std::string_view name, const std::string& operation) {
  return {{"clients", name},
          {"note", "this entry only declares the client, so that it exists from the start of the run"},
          {"ops", Json::array({{{"when", "count(all) < 0"}, {"op", operation}}})}};
}

Json file_for_rules(const Json& original, const sim::Plan& plan, const FaultRules& rules) {
  Json file{{"orrery", 1}, {"name", plan.name}, {"pace", "steps"}, {"randomness", "quiet"}};
  for (const char* key : {"system", "zones", "groups", "mutants", "check"})
    if (original.contains(key)) file[key] = original[key];
  if (rules.ordered) file["network"]["ordered"] = true;
  if (rules.any_order) {
    file["steps"].push_back({{"freeze", true}});
  } else {
    file["network"]["latency"] = print_duration(rules.latency.min);
    file["disk"]["sync"] = print_duration(rules.sync.min);
  }
  return file;
}

Json with_acts(Json file, const sim::Plan& plan, std::span<const explore::Act> acts) {
  for (const explore::Act& act : acts) add_act(file, plan, act);
  if (!file.contains("steps")) file["steps"].push_back({{"note", "the nodes boot"}});
  return file;
}

sim::World world_after_boots(sim::Plan plan, std::uint64_t seed, std::span<const explore::Act> boots,
                             sim::Observer* observer) {
  for (const explore::Act& boot : boots)
    plan.nodes[boot.move.node.value].boot_choices = std::make_shared<sim::Foretold>(boot.picks);
  return start_world(plan, seed, observer);
}

}  // namespace orrery::tools
