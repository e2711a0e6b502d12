// What a campaign makes of the counts of spec::raft_activities.
#pragma once

#include <optional>
#include <string>

#include "tools/engine/verdict/tally.hpp"

namespace orrery::campaign {

/// Such as `212 leader changes, 31 log truncations, ...`; empty if no program printed Raft's state records.
[[nodiscard]] std::string raft_activity_text(const tools::Tally& tally);

/// The doubt of a complete campaign without failures that had fewer leader changes than seeds.
[[nodiscard]] std::optional<Doubt> too_few_leader_changes(const tools::Tally& tally);

/// Whether the scenario asks for leader changes. If not, too few are only worth a warning.
[[nodiscard]] bool asks_for_leader_changes(const tools::Tally& tally);

}  // namespace orrery::campaign
