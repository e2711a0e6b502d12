// The specification of a lock, over LockRecords. Clients report what they believe, a service reports what it grants,
// and a resource reports the writes that it accepts. Any of the three may be missing: a library on an unmodified Redis
// has only clients.
#pragma once

#include <memory>

#include "algorithms/spec/record_checker.hpp"

namespace orrery::spec {

[[nodiscard]] const Specification& lock_specification();
/// The result is a RecordChecker.
[[nodiscard]] std::unique_ptr<Judge> make_lock_checker();

}  // namespace orrery::spec
