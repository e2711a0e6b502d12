// The specification of consistent hashing, over RingRecords. It has no ring or hash function of its own: it compares
// the owners that nodes report with their members, with their earlier reports and with each other.
#pragma once

#include <memory>

#include "algorithms/spec/record_checker.hpp"

namespace orrery::spec {

[[nodiscard]] const Specification& ring_specification();
/// The result is a RecordChecker.
[[nodiscard]] std::unique_ptr<Judge> make_ring_checker();

}  // namespace orrery::spec
