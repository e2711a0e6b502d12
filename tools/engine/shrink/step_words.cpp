// Step words: selectors as short as they can be.
#include "tools/engine/shrink/step_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/visit.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/step.hpp"
#include "sim/run/timer_words.hpp"
#include "sim/trace/operation_text.hpp"

namespace orrery::tools {
namespace {

using sim::NodeSet;
using sim::ReplayStep;

std::vector<std::string> names_of_set(NodeSet set, const StepNames& names) {
  std::vector<std::string> found;
  for (std::uint32_t i = 0; i < names.nodes.size(); ++i)
    if (sim::has(set, {i})) found.push_back(names.nodes[i]);
  return found;
}

/// As nodes_of(), within a text: `n1`, `[n1,n2]`, `all`.
std::string selector_of(NodeSet set, const StepNames& names) {
  const Json nodes = nodes_of(set, names);
  if (nodes.is_string()) return nodes.get<std::string>();
  return fmt::format("[{}]", fmt::join(names_of_set(set, names), ","));
}

std::string messages_of(const ReplayStep& step, const sim::StepReplayer& replayer, const StepNames& names) {
  std::string text = replayer.patterns()[step.pattern].text;
  if (step.ordinal != 0 && step.matching > 1) text += fmt::format("#{}", step.ordinal);
  const NodeSet everybody = (NodeSet{1} << names.nodes.size()) - 1;
  if (!text.empty() && step.nodes == everybody && step.from == everybody) return text;
  if (!text.empty()) text += ' ';
  return text + fmt::format("{}->{}", selector_of(step.from, names), selector_of(step.nodes, names));
}

/// The timer's first word, and whose.
std::string timer_of(const ReplayStep& step, const StepNames& names) {
  return fmt::format("{} {}", timer_word(step, names).value_or(""), selector_of(step.nodes, names));
}

Json operation_of(const ReplayStep& step, const StepNames& names) {
  const auto words = operation_words(*names.system, step.command);
  Json line{{"op", fmt::format("{}", fmt::join(words.value(), " "))}, {"client", nodes_of(step.nodes, names)}};
  if (step.to != no_node) line["to"] = names.nodes.at(step.to.value);
  return line;
}

}  // namespace

std::optional<std::string> timer_word(const ReplayStep& step, const StepNames& names) {
  std::optional<std::string> word;
  for (std::uint32_t i = 0; i < names.timers.size(); ++i) {
    if (!sim::has(step.nodes, {i})) continue;
    const std::string own = sim::word_for_timer(names.timers[i], {step.timer});
    if (word && *word != own) return std::nullopt;
    word = own;
  }
  return word;
}

std::optional<std::vector<std::string>> operation_words(const System& system, const Message& command) {
  const std::string text = trace::operation_text(system.operations, command);
  std::vector<std::string> words;
  for (const std::string_view word : sim::words_in(text, " ")) words.emplace_back(word);
  for (const OperationSpec& operation : system.operations) {
    if (words.empty() || operation.name != words.front()) continue;
    const std::vector<std::string_view> arguments(words.begin() + 1, words.end());
    try {
      if (operation.parse(arguments) == command) return words;
    } catch (const OperationError&) {
      break;
    }
  }
  return std::nullopt;
}

Json nodes_of(NodeSet set, const StepNames& names) {
  const NodeSet everybody = (NodeSet{1} << names.nodes.size()) - 1;
  const NodeSet servers = (NodeSet{1} << names.servers) - 1;
  const std::vector<std::string> list = names_of_set(set, names);
  if (list.size() == 1) return list.front();
  if (set == everybody) return "all";
  if (set == servers) return "servers";
  return list;
}

Json step_of(const ReplayStep& step, const sim::StepReplayer& replayer, const StepNames& names) {
  const auto one = [](const char* verb, Json whom) {
    Json line;
    line[verb] = std::move(whom);
    return line;
  };
  switch (step.kind) {
    case ReplayStep::Kind::fire:
      return one("fire", timer_of(step, names));
    case ReplayStep::Kind::deliver:
      return one("deliver", messages_of(step, replayer, names));
    case ReplayStep::Kind::drop:
      return one("drop", messages_of(step, replayer, names));
    case ReplayStep::Kind::duplicate:
      return one("duplicate", messages_of(step, replayer, names));
    case ReplayStep::Kind::persist:
      return one("persist", nodes_of(step.nodes, names));
    case ReplayStep::Kind::settle: {
      Json line = one("settle", nodes_of(step.nodes, names));
      if (step.pattern != 0) line["only"] = replayer.patterns()[step.pattern].text;
      return line;
    }
    case ReplayStep::Kind::operation:
      return operation_of(step, names);
    case ReplayStep::Kind::crash: {
      Json line = one("crash", nodes_of(step.nodes, names));
      if (step.lose != sim::Lose::unsynced) line["lose"] = name_of(step.lose);
      return line;
    }
    case ReplayStep::Kind::restart:
      return one("restart", nodes_of(step.nodes, names));
    case ReplayStep::Kind::act:
      return names.acts[step.action];
    case ReplayStep::Kind::run:
      break;
  }
  return one("run", print_duration(step.span));
}

}  // namespace orrery::tools
