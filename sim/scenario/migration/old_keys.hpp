// Stored scenarios have an old spelling of seven keys, such as `calm` for `recovery`, and a few settings that no longer
// exist. They are converted when they are read. Every value keeps its place, so errors point into the file as written.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/error.hpp"
#include "sim/scenario/json_document.hpp"

namespace orrery::scenario {

/// Returns a scenario, or a patch of one, with today's keys and paths. Names that users choose are left alone. An
/// object with both spellings of a key is an error.
[[nodiscard]] JsonValue migrated(JsonValue scenario, ErrorList& errors);

/// The same for one member of a patch.
[[nodiscard]] JsonMember migrated(JsonMember member, ErrorList& errors);

/// The same for a path from the top of a scenario, such as `faults.gc.stays`.
[[nodiscard]] std::string migrated_path(std::string_view path);

/// The same for the paths in a label, such as `a.json [calm=1s, duration=5s]`.
[[nodiscard]] std::string migrated_label(std::string_view label);

/// The reverse of migrated_path(). A sweep orders its axes by it, so that stored campaigns keep their order.
[[nodiscard]] std::string old_path(std::string_view path);

/// Removes the settings that no longer exist. REQUIRES: the scenario is merged, because they depend on its system.
/// Returns the options among them that never had an effect.
std::vector<JsonMember> drop_removed_settings(JsonValue& scenario);

/// Returns the old spelling of a key, which is `key` itself for most. Random choices, digests and the default IDs of
/// faults are derived from this spelling, so that stored seeds repeat and stored campaigns resume.
[[nodiscard]] std::string_view old_spelling(std::string_view key);

/// The canonical_text() of a merged scenario, or of an element of one of its lists, with old_spelling() keys.
[[nodiscard]] std::string hashed_text(JsonValue value);

}  // namespace orrery::scenario
