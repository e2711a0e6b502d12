// Nodes on a command line: names, zones and weights, and the keys that are placed on them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/hashing/members.hpp"
#include "tools/base/console/console.hpp"
#include "tools/base/input/name_list.hpp"

namespace orrery::tools {

/// Parses a list such as `a,b:11211@zone=2.5`: a name, an optional zone after `@`, and an optional weight (default 1)
/// after `=` or a space. Also accepts the formats of node_forms.hpp. The placement validates names and weights. Throws
/// BadInput.
[[nodiscard]] std::vector<hashing::Member> nodes_of(const GivenList& list);

/// Assigns zones from a list such as `a=east,b=west`. Throws BadInput for an unknown node or one with two zones.
void add_zones(std::vector<hashing::Member>& nodes, const GivenList& zones);

struct KeyList {
  std::vector<std::string> keys;
  std::vector<std::string> notes;  ///< how the text was read, to show to the user
};

/// Parses keys, which may contain any character: one per line, a JSON or YAML list, or the column `key` of a table.
/// Quotes are removed only if every key has them. Throws NoList like items_in(), and for a table whose header names no
/// key column.
[[nodiscard]] KeyList keys_in(std::string_view text);

/// The keys of a file, or of standard input for `-`, as keys_in() finds them; its notes go to standard error. Throws
/// BadInput: a file that can't be read, or is no list.
[[nodiscard]] std::vector<std::string> keys_of(Console& console, const std::string& file);

/// Tokens by node, from the first and last word of each line. Reads `NODE TOKEN` and the output of `nodetool ring`,
/// whose headers and lone tokens are skipped. Throws BadInput for an unreadable file, a line without a token, or a file
/// without any.
[[nodiscard]] std::map<std::string, std::vector<std::int64_t>> tokens_of(Console& console, const std::string& file);

}  // namespace orrery::tools
