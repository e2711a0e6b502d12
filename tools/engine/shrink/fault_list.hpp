// Lists of faults that are made from the faults of a recorded run, for passes that can afford only a few attempts.
#pragma once

#include <cstddef>
#include <optional>

#include "sim/plan/fault_kinds.hpp"
#include "tools/engine/shrink/recorded.hpp"

namespace orrery::tools {

[[nodiscard]] Json faults_in(const Json& file);
/// An entry that has lost its verb counts as an operation, and is left for the loader to reject.
[[nodiscard]] const sim::FaultKind& kind_of_entry(const Json& entry);
/// Returns 0 if the entry has no fixed time.
[[nodiscard]] Duration start_of_fault(const Json& fault);

/// The number of faults that started before the failure. A violation in a history may be found long after its time.
[[nodiscard]] std::size_t faults_before_failure(const Recorded& recorded);

/// Entries that give the first `count` faults of the run and no others, so that the run is repeated exactly until the
/// next fault is due. Most faults are written out. An entry whose effect depends on further random choices, such as the
/// system call that it waits for, stays as it is and gets `times`. Entries are in the order of their last faults.
[[nodiscard]] Json first_faults(const Recorded& recorded, std::size_t count);

/// The list with every entry of the original scenario replaced by the faults that it started, in the order of time.
[[nodiscard]] Json written_out_faults(const Recorded& recorded, const Json& faults);

/// When the last fault ends, or starts if it has no end. Returns nullopt if there is none or a start is not fixed.
[[nodiscard]] std::optional<Duration> end_of_faults(const Json& faults);

/// Moves the entries from `first` on together, which keeps the time for recovery between them.
[[nodiscard]] Json moved_earlier(Json faults, Duration by, std::size_t first = 0);

/// Entries without a fixed time come first.
void sort_by_start(Json& lines);

/// The file with this list, or without a list if it is empty.
[[nodiscard]] Json with_faults(Json file, Json faults);

}  // namespace orrery::tools
