// Migrates reports and journals from before runs counted their obligations. Such a run recorded only its doubts, so a
// migrated campaign keeps the verdict that it had, by the rules of its time.
#pragma once

#include "algorithms/process/remarks.hpp"

namespace orrery::campaign {

struct ScenarioTally;

[[nodiscard]] Obligation obligation_of_old_doubt(const Doubt& doubt);

/// Derives the obligations that the scenario's seeds did not record. Call it once, after all shards are joined.
void complete_old_tally(ScenarioTally& scenario);

}  // namespace orrery::campaign
