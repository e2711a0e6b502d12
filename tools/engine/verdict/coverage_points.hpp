// Coverage points ("deeds"): each message type that a system can deliver, each fact that it can emit, and each kind of
// fault. A campaign has not tested a point that it never reached, however many seeds passed.
#pragma once

#include <string>
#include <vector>

#include "sim/run/run.hpp"

namespace orrery::campaign {

/// The system's coverage points, sorted and unique: `message TimeoutNow`, `fact BecameLeader`, `fault disk_rot`.
[[nodiscard]] std::vector<std::string> coverage_points_of(const System& system);

/// A bitmap of the points in coverage_points_of() that the run reached, with four bits per letter to keep journals
/// small.
[[nodiscard]] std::string coverage_of_run(const sim::Plan& plan, const sim::RunResult& result);

/// Whether the point with this index is set in a result of coverage_of_run().
[[nodiscard]] bool is_covered(const std::string& done, std::size_t place);

}  // namespace orrery::campaign
