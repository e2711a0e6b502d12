// Converts the reports of earlier releases on reading. Before runs counted their obligations, they recorded only
// their doubts, so such a campaign keeps the verdict that it had, by the rules of its time.
#pragma once

#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {

/// Adds the keys that every report has today.
void add_missing_report_keys(Json& json);

/// If the report has no obligations, adds its doubts to `report`, which was read from it, and returns true.
[[nodiscard]] bool migrate_doubts(const Json& json, Report& report);

[[nodiscard]] Obligation obligation_of_doubt(const Doubt& doubt);

/// Derives the obligations that the seeds did not record. Call it once, after all shards are joined.
void derive_obligations(Report& report);

}  // namespace orrery::campaign
