// Some released keys have a second spelling, the field's standard term: `recovery` for `calm`. Both work for ever.
// A standard key becomes the released one when its file is merged, so the rest of the loader and JSON output know only
// the released one. Text for people calls standard_key().
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/error.hpp"
#include "sim/scenario/json_document.hpp"

namespace orrery::scenario {

/// Returns the standard spelling of a key or a fault verb, which is `released` itself for most.
[[nodiscard]] std::string_view standard_key(std::string_view released);

/// Returns `released`, and its standard spelling if that differs.
[[nodiscard]] std::vector<std::string_view> spellings_of(std::string_view released);

/// Whether a verb, in either spelling, affects each message apart. Others have a `chance` instead of a `probability`.
[[nodiscard]] bool takes_probability(std::string_view verb);

/// Returns a scenario, or a patch of one, with released keys. Names that users choose are left alone, as are
/// `variants` and `sweep`, which are converted when they are applied. An object with both spellings is an error.
[[nodiscard]] JsonValue with_released_keys(JsonValue scenario, ErrorList& errors);

/// The same for one member of a patch.
[[nodiscard]] JsonMember with_released_keys(JsonMember member, ErrorList& errors);

/// The same for a path from the top of a scenario, such as `faults.gc.permanent`.
[[nodiscard]] std::string released_path(std::string_view path);

}  // namespace orrery::scenario
