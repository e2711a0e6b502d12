// The standard terms of the field, such as "invariant" and "model checking", for `orrery describe` and `orrery list`.
// Each has a short definition and names the identifiers that Orrery uses for it.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "tools/report/results/glossary.hpp"

namespace orrery::tools {

/// All standard terms. Their kind is "term".
[[nodiscard]] std::vector<Term> standard_terms();

/// The term with this name or synonym. Ignores case and a plural s, and treats `-` and `_` as spaces.
[[nodiscard]] std::optional<Term> standard_term(std::string_view name);

}  // namespace orrery::tools
