// The parts of an option's declaration that do not depend on its type.
#include "algorithms/process/options.hpp"

#include <algorithm>

namespace orrery {

OptionSpec OptionSpec::local_to(std::string_view kinds) && {
  scope = OptionScope::node;
  nodes = kinds;
  return std::move(*this);
}

OptionSpec OptionSpec::cluster_wide() && {
  scope = OptionScope::cluster;
  nodes.clear();
  return std::move(*this);
}

OptionSpec OptionSpec::needing(std::string_view condition) && {
  needs = needs.empty() ? std::string(condition) : std::string(condition) + " " + needs;
  return std::move(*this);
}

OptionSpec OptionSpec::sensible(RangeEnd lowest, RangeEnd highest) && {
  return std::move(*this).at_least(std::move(lowest)).at_most(std::move(highest));
}

OptionSpec OptionSpec::at_least(RangeEnd lowest) && {
  lower_ends.push_back(std::move(lowest));
  return std::move(*this);
}

OptionSpec OptionSpec::at_most(RangeEnd highest) && {
  upper_ends.push_back(std::move(highest));
  return std::move(*this);
}

OptionSpec OptionSpec::or_zero() && {
  zero_is_sensible = true;
  return std::move(*this);
}

OptionSpec OptionSpec::sensible_values(std::vector<OptionValue> all) && {
  values = std::move(all);
  return std::move(*this);
}

OptionSpec OptionSpec::preset(std::string choice, OptionValues defaults) && {
  presets.emplace(std::move(choice), std::move(defaults));
  return std::move(*this);
}

const OptionValue* given_value(std::span<const OptionSpec> specs, const OptionValues& values, std::string_view name) {
  if (const auto own = values.find(name); own != values.end()) return &own->second;
  for (const OptionSpec& spec : specs) {
    const auto chosen = spec.presets.empty() ? values.end() : values.find(spec.name);
    if (chosen == values.end()) continue;
    const auto preset = spec.presets.find(std::get<std::string>(chosen->second));
    const std::string_view prefix = std::string_view(spec.name).substr(0, spec.name.rfind('.') + 1);
    if (preset == spec.presets.end() || !name.starts_with(prefix)) continue;
    if (const auto set = preset->second.find(name.substr(prefix.size())); set != preset->second.end())
      return &set->second;
  }
  return nullptr;
}

void detail::store_options(std::span<const OptionSpec> specs, const OptionValues& values, void* options) {
  const bool has_presets = std::ranges::any_of(specs, [](const OptionSpec& spec) { return !spec.presets.empty(); });
  for (const OptionSpec& spec : specs)
    if (const OptionValue* const value = given_value(has_presets ? specs : specs.first(0), values, spec.name))
      spec.store(options, *value);
}

}  // namespace orrery
