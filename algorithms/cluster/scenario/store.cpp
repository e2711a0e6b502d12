// Names are translated here and nowhere else: what failover calls nodes and monitors are stores and sentinels in a
// cluster, which has nodes and monitors of its own.
#include "algorithms/cluster/scenario/store.hpp"

#include <string>
#include <string_view>
#include <utility>

#include "algorithms/failover/mutants/mutants.hpp"
#include "algorithms/failover/protocol/controller.hpp"
#include "algorithms/failover/protocol/log_monitor.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/scenario/initial.hpp"
#include "algorithms/failover/scenario/labels.hpp"

namespace orrery::cluster {
namespace {

struct StoreOptions {
  failover::Options store;
};
constexpr std::string_view within = "store.";
constexpr failover::CastWords words{"store", "sentinel", "backend"};

/// The options as failover names them.
OptionValues store_values(const OptionValues& values) {
  OptionValues own;
  for (const auto& [name, value] : values)
    if (std::string_view(name).substr(0, within.size()) == within) own.emplace(name.substr(within.size()), value);
  return own;
}

/// An error about an option of failover, as the scenario names it.
OptionError in_cluster(const OptionError& error) {
  if (error.option() == "monitors") return OptionError("sentinels", "expected at least one if there are stores");
  return OptionError(std::string(within) + error.option(), error.what());
}

}  // namespace

std::vector<AddedNodes> store_nodes() {
  return {{"stores",
           "the nodes of the sharded primary-backup store that the backends use",
           "s",
           0,
           1000,
           {process_spec<failover::Node>()},
           {"beat", "ship", "lease", "promotion", "service", "renewal"}},
          {"sentinels", "monitor the nodes of the store and decide which is primary", "w", 0, 64,
           failover::monitor_specs(), failover::monitor_timers()},
          {"controllers",
           "fencing controllers, one per store node; each can block its node's network port so that a deposed primary "
           "cannot respond",
           "f",
           0,
           1000,
           {process_spec<failover::Controller>()},
           {"work"}}};
}

[[gnu::cold]] std::vector<OptionSpec> store_option_specs() {
  std::vector<OptionSpec> specs = failover::option_specs_in(words);
  for (OptionSpec& spec : specs) spec = std::move(spec).needing("stores");
  return options_within("store", &StoreOptions::store, std::move(specs));
}

void add_store_space(ConfigurationSpace& space) {
  space.groups.push_back({"stores", 1, 4, "", true});
  space.groups.push_back({"sentinels", 1, 3, "stores"});
  space.groups.push_back({"controllers", 1, 2, "stores"});
  failover::add_fault_space(space, words, within);
}

std::shared_ptr<const failover::Config> store_of(const SystemSetup& setup, const std::vector<NodeId>& backends,
                                                 std::uint64_t mutants) {
  failover::Cast cast{setup.added_called("stores"), setup.added_called("sentinels"), setup.added_called("controllers"),
                      backends, words};
  if (cast.nodes.empty()) {
    if (!cast.monitors.empty())
      throw OptionError("sentinels", "there is nothing to monitor: expected \"stores\" as well");
    return nullptr;
  }
  SystemSetup own = setup;
  own.options = store_values(setup.options);
  for (auto& [node, values] : own.per_node) values = store_values(values);
  try {
    return failover::make_config(read_options<failover::Options>(failover::option_specs(), own.options),
                                 std::move(cast), mutants, own);
  } catch (const OptionError& error) {
    throw in_cluster(error);
  }
}

std::unique_ptr<Process> store_process(const std::shared_ptr<const failover::Config>& store, NodeId node) {
  return store == nullptr ? nullptr : failover::make_process(store, node);
}

std::vector<Message> store_founding(const std::shared_ptr<const failover::Config>& store, NodeId node) {
  return store == nullptr ? std::vector<Message>() : failover::founding_records(*store, node);
}

std::uint64_t store_capacity(const OptionValues& options) {
  return failover::showing().handover->capacity(store_values(options));
}

}  // namespace orrery::cluster
