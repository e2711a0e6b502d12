// Checks every step of lease servers, their clients and their storage against the reference models.
#pragma once

#include <memory>
#include <span>

#include "algorithms/locking/protocol/lease/options.hpp"
#include "algorithms/locking/reference/rules.hpp"

namespace orrery::locking {

/// The rules for Redlock, or for a primary with replicas.
[[nodiscard]] std::span<const Rule> lease_rules(bool independent);
[[nodiscard]] std::unique_ptr<Judge> make_lease_reference_judge(
    std::shared_ptr<const NodeConfigs<LeaseConfig>> configs);

}  // namespace orrery::locking
