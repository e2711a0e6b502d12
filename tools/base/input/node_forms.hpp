// Reads nodes, with their weights and zones, as people type and save them: as a list, a table, JSON or YAML.
#pragma once

#include <string>
#include <vector>

#include "algorithms/hashing/members.hpp"
#include "tools/base/input/name_list.hpp"

namespace orrery::tools {

struct NodeList {
  std::vector<hashing::Member> nodes;
  std::vector<std::string> notes;  ///< what was skipped, to show to the user
};

/// Parses one of these:
/// - A list such as `a,b:11211@zone=2.5`: a name, an optional zone after `@`, and an optional weight after `=` or a
///   space.
/// - A table whose header names a column of nodes, and perhaps of weights and zones.
/// - `{"a": 2}` or `[{"name": "a", "weight": 2, "zone": "east"}]`, also as YAML or as one object per line.
///
/// Throws BadInput or scenario::BadScenario, with the line, for anything that may not be what it seems to be. The
/// placement rejects duplicates and weights that are out of range.
[[nodiscard]] NodeList nodes_in(const GivenList& list);

}  // namespace orrery::tools
