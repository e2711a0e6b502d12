// Checks every step of the lock service, its clients and its storage against the reference models. The log is read from
// the records that servers write. Leadership and the commit index are taken from Raft, whose own properties check them.
#pragma once

#include <memory>
#include <span>

#include "algorithms/locking/protocol/service/lock_options.hpp"
#include "algorithms/locking/reference/rules.hpp"

namespace orrery::locking {

[[nodiscard]] std::span<const Rule> service_rules(LockService service);
[[nodiscard]] std::unique_ptr<Judge> make_service_reference_judge(
    std::shared_ptr<const NodeConfigs<LockConfig>> configs, LockService service);

}  // namespace orrery::locking
