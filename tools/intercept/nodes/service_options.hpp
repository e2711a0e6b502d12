// The options that describe a node as a service: its host names, its environment and its stop signal.
#pragma once

#include <string_view>
#include <vector>

#include "tools/intercept/linux/net/name_server.hpp"
#include "tools/intercept/nodes/config.hpp"

namespace orrery::programs {

/// Throws OptionError.
void check_service_options(const Config& config, NodeId node);

/// The node's time of day at the start of a run, since the Unix epoch. Throws OptionError.
[[nodiscard]] Duration start_time_of(const Config& config, NodeId node);

/// The host names of all nodes besides their own names.
[[nodiscard]] std::vector<HostAlias> host_aliases(const Config& config);

/// Throws tools::BadInput if the node's image names an unknown signal.
[[nodiscard]] int stop_signal_of(const Config& config, NodeId node);

/// Throws tools::BadInput if the node has the option `missing_image`, because this machine is then the likely cause of
/// its failure to start.
void blame_missing_image(const Config& config, NodeId node, std::string_view failure);

}  // namespace orrery::programs
