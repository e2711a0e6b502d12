// The store behind the backends, if a scenario has one: the nodes of failover under other names, and its options within
// the object `store`.
#pragma once

#include <cstdint>
#include <memory>
#include <vector>

#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::cluster {

/// `stores`, `sentinels`, `controllers`: by default there are none.
[[nodiscard]] std::vector<AddedNodes> store_nodes();
/// Those of failover, within `store`.
[[nodiscard]] std::vector<OptionSpec> store_option_specs();
/// Appends the store's groups, which are empty in half of the runs, and its roles, expendable nodes and limitations.
void add_store_space(ConfigurationSpace& space);
/// The store of this world, whose callers are `backends`; null: there is none. `mutants`: those of failover. Throws
/// OptionError.
[[nodiscard]] std::shared_ptr<const failover::Config> store_of(const SystemSetup& setup,
                                                               const std::vector<NodeId>& backends,
                                                               std::uint64_t mutants);
/// The process of one of its nodes; null: it is none of them.
[[nodiscard]] std::unique_ptr<Process> store_process(const std::shared_ptr<const failover::Config>& store, NodeId node);
/// What is on its disk before the first boot.
[[nodiscard]] std::vector<Message> store_founding(const std::shared_ptr<const failover::Config>& store, NodeId node);

/// Requests that a store with these options serves in a second; 0: as many as come.
[[nodiscard]] std::uint64_t store_capacity(const OptionValues& options);

}  // namespace orrery::cluster
