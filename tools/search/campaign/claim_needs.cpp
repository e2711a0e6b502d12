// An option counts as enabled unless it is false, 0 or empty. The options of an embedded algorithm have a prefix.
#include "tools/search/campaign/claim_needs.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <variant>

#include "sim/language/words.hpp"

namespace orrery::campaign {
namespace {

constexpr std::string_view workload_prefix = "workload=";
constexpr std::string_view operation_prefix = "operation=";

/// Whether a script, a step or a fault asks for the operation.
bool asks_for_operation(const sim::Plan& plan, std::string_view name) {
  for (const sim::Script& script : plan.scripts)
    for (const sim::ScriptedOperation& operation : script.operations)
      if (std::string_view(operation.text).substr(0, operation.text.find(' ')) == name) return true;
  return false;
}

bool asks_for(const sim::Plan& plan, std::string_view workload) {
  if (std::ranges::any_of(plan.streams, [&](const sim::StreamSetup& stream) {
        return stream.spec != nullptr && stream.spec->kind == workload;
      }))
    return true;
  return std::ranges::any_of(plan.system->workloads, [&](const WorkloadSpec& spec) {
    return spec.kind == workload && std::ranges::any_of(spec.operations, [&](const std::string& name) {
             return asks_for_operation(plan, name);
           });
  });
}

/// The value of the option with this name, or null if there is no such option.
const OptionValue* value_of(const sim::Plan& plan, std::string_view name) {
  for (const OptionSpec& spec : plan.system->options) {
    const std::string_view own = spec.name;
    if (own != name && !(own.ends_with(name) && own[own.size() - name.size() - 1] == '.')) continue;
    const auto given = plan.system_setup.options.find(spec.name);
    return given == plan.system_setup.options.end() ? &spec.standard : &given->second;
  }
  return nullptr;
}

bool is_on(const OptionValue& value) {
  if (const auto* flag = std::get_if<bool>(&value)) return *flag;
  if (const auto* count = std::get_if<std::int64_t>(&value)) return *count != 0;
  if (const auto* duration = std::get_if<Duration>(&value)) return *duration != Duration(0);
  if (const auto* ratio = std::get_if<Ratio>(&value)) return ratio->parts_per_billion != 0;
  return true;
}

bool has(const sim::Plan& plan, std::string_view need) {
  if (need == "printed-workload") return false;  // a scenario does not say which workloads its programs print
  if (need.starts_with(workload_prefix))
    return std::ranges::any_of(sim::parts_of(need.substr(workload_prefix.size()), '|'),
                               [&](std::string_view kind) { return asks_for(plan, kind); });
  if (need.starts_with(operation_prefix)) return asks_for_operation(plan, need.substr(operation_prefix.size()));
  const std::size_t equals = std::min(need.find('='), need.size());
  const OptionValue* value = value_of(plan, need.substr(0, equals));
  if (value == nullptr) return true;
  if (equals == need.size()) return is_on(*value);
  const auto* choice = std::get_if<std::string>(value);
  return choice == nullptr || sim::has_word(need.substr(equals + 1), *choice, '|');
}

}  // namespace

bool has_what_it_needs(const sim::Plan& plan, std::string_view needs) {
  return std::ranges::all_of(sim::parts_of(needs, ' '), [&](std::string_view need) { return has(plan, need); });
}

}  // namespace orrery::campaign
