// A name that the system does not have counts as met: a property may be shared by systems with different options.
#include "sim/plan/needs.hpp"

#include <algorithm>

#include "sim/language/words.hpp"

namespace orrery::sim {
namespace {

bool has_scripted_operation(const Plan& plan, std::string_view name) {
  for (const Script& script : plan.scripts)
    for (const ScriptedOperation& operation : script.operations)
      if (std::string_view(operation.text).substr(0, operation.text.find(' ')) == name) return true;
  return false;
}

bool has_workload(const Plan& plan, std::string_view kind) {
  for (const StreamSetup& stream : plan.streams)
    if (stream.spec != nullptr && stream.spec->kind == kind) return true;
  const auto spec = std::ranges::find(plan.system->workloads, kind, &WorkloadSpec::kind);
  return spec != plan.system->workloads.end() &&
         std::ranges::any_of(spec->operations, [&](const auto& name) { return has_scripted_operation(plan, name); });
}

/// The properties of an embedded algorithm name its options without their prefix.
const OptionSpec* embedded_option(const System& system, std::string_view name) {
  for (const OptionSpec& spec : system.options)
    if (spec.name.ends_with(name) && spec.name.size() > name.size() &&
        spec.name[spec.name.size() - name.size() - 1] == '.')
      return &spec;
  return nullptr;
}

bool satisfies(const OptionValue& value, const Need& need) {
  if (const auto* flag = std::get_if<bool>(&value)) return *flag;
  if (const auto* count = std::get_if<std::int64_t>(&value))
    return *count > sim::number_in<std::int64_t>(need.operand).value_or(0);
  if (const auto* duration = std::get_if<Duration>(&value)) return *duration != Duration(0);
  if (const auto* spread = std::get_if<Spread>(&value)) return *spread != Spread();
  if (const auto* ratio = std::get_if<Ratio>(&value)) return ratio->parts_per_billion != 0;
  if (const auto* nodes = std::get_if<std::vector<NodeId>>(&value)) return !nodes->empty();
  if (const auto* text = std::get_if<std::string>(&value))
    return need.relation == '=' ? has_word(need.operand, *text, '|') : !text->empty();
  return true;
}

bool is_one_met(const Plan& plan, const Need& need, std::string_view user, NodeId node) {
  if (need.name == "never") return false;
  // A scenario does not say which workloads and state records its programs print.
  if (need.name == "printed-workload" || need.name == "state-records") return false;
  if ((need.name == "workload" || need.name == "operation") && need.relation == '=') {
    const auto has = need.name == "workload" ? has_workload : has_scripted_operation;
    return need.is_negated !=
           std::ranges::any_of(parts_of(need.operand, '|'), [&](std::string_view name) { return has(plan, name); });
  }
  const OptionSpec* option = option_named(plan.system->options, need.name, user);
  if (option == nullptr && is_node_kind(*plan.system, need.name))
    return need.is_negated != satisfies(std::int64_t{std::ssize(nodes_of_kind(plan.system_setup, need.name))}, need);
  if (option == nullptr) option = embedded_option(*plan.system, need.name);
  if (option == nullptr) return need.relation != '=' || need.is_negated;  // no choice of a missing option is made
  return std::ranges::any_of(values_of(plan, *option, node),
                             [&](const OptionValue* value) { return need.is_negated != satisfies(*value, need); });
}

}  // namespace

bool is_local_to(const Plan& plan, const OptionSpec& option, NodeId node) {
  return option.scope == OptionScope::undeclared ||
         std::ranges::any_of(words_in(option.nodes), [&](std::string_view kind) {
           return contains(nodes_of_kind(plan.system_setup, kind), node);
         });
}

std::vector<const OptionValue*> values_of(const Plan& plan, const OptionSpec& option, NodeId node) {
  const OptionValue* const common = given_value(plan.system->options, plan.system_setup.options, option.name);
  std::vector<const OptionValue*> values{common == nullptr ? &option.standard : common};
  const bool is_own = node != no_node && is_local_to(plan, option, node);
  for (const auto& [each, overrides] : plan.system_setup.per_node) {
    const auto found = overrides.find(option.name);
    if (found == overrides.end() || !is_local_to(plan, option, each)) continue;
    if (each == node) return {&found->second};
    if (!is_own) values.push_back(&found->second);
  }
  return values;
}

bool is_met(const Plan& plan, const AnyNeed& any, std::string_view user, NodeId node) {
  return std::ranges::any_of(any, [&](const Need& need) { return is_one_met(plan, need, user, node); });
}

bool has_what_it_needs(const Plan& plan, std::string_view needs, std::string_view user, NodeId node) {
  return std::ranges::all_of(parse_needs(needs), [&](const AnyNeed& any) { return is_met(plan, any, user, node); });
}

}  // namespace orrery::sim
