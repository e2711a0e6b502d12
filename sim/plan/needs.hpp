// Evaluates the conditions of algorithms/process/needs.hpp for a plan.
#pragma once

#include <string_view>
#include <vector>

#include "algorithms/process/needs.hpp"
#include "sim/plan/plan.hpp"

namespace orrery::sim {

/// Whether the node's own value of the option counts. That is assumed if the option does not declare its scope.
[[nodiscard]] bool is_local_to(const Plan& plan, const OptionSpec& option, NodeId node);

/// The values that an option has, after presets and defaults: that of `node` if it is local to that node, and otherwise
/// those of all nodes. Never empty.
[[nodiscard]] std::vector<const OptionValue*> values_of(const Plan& plan, const OptionSpec& option,
                                                        NodeId node = no_node);

/// `user` is the option that declares the condition, if any. A need is met if one of values_of() meets it.
[[nodiscard]] bool is_met(const Plan& plan, const AnyNeed& any, std::string_view user = {}, NodeId node = no_node);
[[nodiscard]] bool has_what_it_needs(const Plan& plan, std::string_view needs, std::string_view user = {},
                                     NodeId node = no_node);

}  // namespace orrery::sim
