// Applies a scenario's `per_node` settings to the configuration of a lock system.
#pragma once

#include <algorithm>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "algorithms/locking/types.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::locking {

/// A node takes only the options that are local to its kind. `check` is called with each distinct set of options.
template <class Config, class Check>
[[nodiscard]] NodeConfigs<Config> node_configs(const Config& common, std::span<const OptionSpec> specs,
                                               const SystemSetup& setup, Check check) {
  check(common.options);
  NodeConfigs<Config> configs(setup.node_count(), std::make_shared<const Config>(common));
  for (const auto& [node, values] : setup.per_node) {
    std::string_view kind = node == common.storage ? "storage" : "clients";
    if (std::ranges::count(setup.servers, node) > 0) kind = "servers";
    Config own = common;
    for (const OptionSpec& spec : specs)
      if (values.contains(spec.name) && spec.nodes.contains(kind)) spec.store(&own.options, values.at(spec.name));
    check(own.options);
    configs.at(node.value) = std::make_shared<const Config>(std::move(own));
  }
  return configs;
}

/// Gives the servers a value that follows from the options of all clients.
template <class Config, class Options, class T>
void set_on_servers(NodeConfigs<Config>& configs, const SystemSetup& setup, T Options::*option, T value) {
  for (const NodeId server : setup.servers) {
    if (configs[server.value]->options.*option == value) continue;
    Config own = *configs[server.value];
    own.options.*option = value;
    configs[server.value] = std::make_shared<const Config>(std::move(own));
  }
}

}  // namespace orrery::locking
