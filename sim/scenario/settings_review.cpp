// What a system's options need is declared with them. The few requirements of the format's own keys are here.
#include "sim/scenario/settings_review.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/sorting.hpp"
#include "sim/language/words.hpp"
#include "sim/plan/needs.hpp"
#include "sim/scenario/merge.hpp"

namespace orrery::scenario {
namespace {

/// A base file also serves other scenarios, which may have what its settings need.
bool is_inherited(const Binding& binding, const JsonValue& value) {
  return value.place.line != 0 && value.file != nullptr && *value.file != binding.plan.file;
}

/// Whether a scenario of this system could set the path without naming a node or an element of a list.
bool is_settable_path(const System& system, const std::string& path) {
  const std::size_t dot = path.find('.');
  if (dot == std::string::npos) return true;  // an unknown top-level key is an error
  const std::string_view object = std::string_view(path).substr(0, dot);
  const std::string_view key = std::string_view(path).substr(dot + 1);
  if (object == "system" &&
      (option_named(system.options, key) != nullptr || std::ranges::count(system.added, key, &AddedNodes::name) > 0))
    return true;
  return sim::has_word("system network disk clock budget duration", object) &&
         std::ranges::any_of(key_tables(), [&](const KeyTable& table) {
           return table.path == object && find_keyword(table.keys, key) != nullptr;
         });
}

std::string unused_feature_text(const Binding& binding, std::string_view option) {
  return fmt::format("`{}` has no effect: {} does not use that feature", option, binding.system.name);
}

/// The elements of a list, or the values of an object.
std::vector<const JsonValue*> children_at(const JsonValue& root, std::string_view path) {
  std::vector<const JsonValue*> children;
  if (const JsonValue* const parent = find_path(root, path)) {
    for (const JsonValue& item : parent->items) children.push_back(&item);
    for (const JsonMember& member : parent->members) children.push_back(&member.value);
  }
  return children;
}

}  // namespace

void SettingsReview::require(const std::string& setting, const JsonValue& value, bool is_met,
                             const std::string& message) {
  const std::string key = setting + ' ' + message;
  if (!positions_.contains(key)) {
    if (is_closed_) return;
    positions_[key] = requirements_.size();
    requirements_.push_back({setting, value.error(message)});
  }
  Requirement& requirement = requirements_[positions_[key]];
  requirement.is_met |= is_met;
  if (!is_closed_) requirement.variants.insert(variant_);
}

void SettingsReview::review_option(const Binding& binding, const Binding::OptionSetting& setting) {
  const OptionSpec& option = *setting.option;
  const std::string name = setting.selector + ' ' + option.name;
  if (setting.node != no_node) {
    const bool is_local = sim::is_local_to(binding.plan, option, setting.node);
    require(name, *setting.value, is_local,
            option.scope == OptionScope::cluster
                ? fmt::format(R"(`{}` has no effect here: all nodes share it, so set it in "system")", option.name)
                : fmt::format("`{}` has no effect here: only the nodes in \"{}\" use it", option.name,
                              fmt::join(sim::words_in(option.nodes), R"(" and ")")));
    if (!is_local) return;
  }
  if (is_inherited(binding, *setting.value)) return;
  if (sim::has_word(option.needs, "never"))
    return require(name, *setting.value, false, unused_feature_text(binding, option.name));
  for (const AnyNeed& any : parse_needs(option.needs))
    require(name, *setting.value, sim::is_met(binding.plan, any, option.name, setting.node),
            fmt::format("`{}` has no effect unless {}", option.name, needs_text(binding.system, any, option.name)));
}

void SettingsReview::review_hardware(const Binding& binding) {
  std::vector<const JsonValue*> links = children_at(binding.root, "network.links");
  for (const char* list : {"faults", "steps"}) std::ranges::copy(children_at(binding.root, list), back_inserter(links));
  if (const JsonValue* const network = given(binding.root, "network")) links.push_back(network);
  const bool has_bandwidth =
      std::ranges::any_of(links, [](const JsonValue* link) { return given(*link, "bandwidth") != nullptr; });
  for (const JsonValue* link : links)
    if (const JsonValue* const queue = given(*link, "queue"); queue != nullptr && !is_inherited(binding, *queue))
      require("queue", *queue, has_bandwidth, R"("queue" has no effect without "bandwidth": no message has to wait)");

  const sim::Plan& plan = binding.plan;
  if (const JsonValue* const duplicate = find_path(binding.root, "network.duplicate"))
    require("duplicate", *duplicate,
            !plan.network.ordered || plan.network.duplicate == 0 || !plan.links.empty() ||
                is_inherited(binding, *duplicate),
            R"("duplicate" has no effect on "ordered" links)");

  std::vector<const JsonValue*> machines = children_at(binding.root, "per_node");
  machines.push_back(&binding.root);
  const bool has_stall = std::ranges::count(plan.faults, sim::Verb::disk_stall, &sim::Action::verb) > 0;
  for (const JsonValue* machine : machines) {
    const JsonValue* const blocks = find_path(*machine, "disk.blocks");
    if (blocks == nullptr || !blocks->boolean) continue;
    require("blocks", *blocks, binding.system.name != "programs",
            R"("blocks" has no effect on unmodified binaries: only the thread that syncs blocks)");
    require(
        "blocks", *blocks, has_stall || is_inherited(binding, *blocks),
        R"("blocks" has no effect without the fault "disk_stall": a sync that is only slow never blocks the process)");
  }
}

void SettingsReview::review_workloads(const Binding& binding) {
  for (const JsonValue* workload : children_at(binding.root, "workload")) {
    const JsonValue* const kind = given(*workload, "kind");
    if (kind == nullptr) continue;
    const auto spec = std::ranges::find(binding.system.workloads, kind->text, &WorkloadSpec::kind);
    if (spec == binding.system.workloads.end()) continue;
    for (const JsonMember& member : workload->members)
      require(workload->path + member.key, member.value, !sim::has_word(spec->ignores, member.key),
              fmt::format(R"("{}" has no effect on this kind of workload)", member.key));
    if (const JsonValue* const retry = given(*workload, "retry"))
      require(workload->path + "retry", *retry, !binding.system.runs_programs,
              R"("retry" has no effect on the clients of unmodified binaries)");
  }
}

void SettingsReview::review_expectation(const Binding& binding, const JsonValue& expectation) {
  const JsonValue* const condition = given(expectation, "if");
  if (condition == nullptr) return;
  for (const JsonMember& path : condition->members)
    require("if " + path.key, path.key_value(),
            find_path(binding.root, path.key) != nullptr || is_settable_path(binding.system, path.key),
            fmt::format(R"(unknown path "{}", so this expectation never applies; expected a path such as system.nodes)",
                        quotable(path.key)));
  if (is_inherited(binding, *condition)) return;
  const bool applies = std::ranges::all_of(condition->members, [&](const JsonMember& path) {
    const JsonValue* const found = find_path(binding.root, path.key);
    return found != nullptr && canonical_text(*found) == canonical_text(path.value);
  });
  require("if " + canonical_text(*condition), *condition, applies,
          R"(this expectation applies to no run: no variant or sweep of the file sets the values in its "if")");
}

void SettingsReview::add(const Binding& binding, const Document& document) {
  if (given(binding.root, "origin") != nullptr) return;  // a saved failure has all the settings of its swarm
  variant_ = document.variant;
  for (const JsonMember& option : document.ignored_options)
    require(option.key, option.value, is_inherited(binding, option.value), unused_feature_text(binding, option.key));
  for (const Binding::OptionSetting& setting : binding.option_settings) review_option(binding, setting);
  review_hardware(binding);
  review_workloads(binding);
  if (const JsonValue* const expect = given(binding.root, "expect")) {
    review_expectation(binding, *expect);
    for (const JsonValue& each : expect->items) review_expectation(binding, each);
  }
}

std::vector<ScenarioError> SettingsReview::findings(const std::optional<std::string>& variant) const {
  std::vector<ScenarioError> all;
  std::set<std::string> reported;
  for (const Requirement& each : requirements_)
    if (!each.is_met && (!variant || each.variants.contains(*variant)) && reported.insert(each.setting).second)
      all.push_back(each.finding);
  sort_stably(all, {}, &ScenarioError::line);
  return all;
}

}  // namespace orrery::scenario
