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

/// The nodes that an option is `given`, or for `@FILE` those of the file, as nodes_in() finds them. Its notes go to
/// standard error. Also throws BadInput for the name of a file without `@`.
[[nodiscard]] std::vector<hashing::Member> nodes_of(Console& console, std::string_view option,
                                                    const std::string& given);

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

/// A node of a Cassandra cluster. Its datacenter and rack are empty if the file has none.
struct TokenOwner {
  std::string datacenter;
  std::string rack;
  std::vector<std::int64_t> tokens;
};
using TokenOwners = std::map<std::string, TokenOwner>;

/// Reads lines of `NODE TOKEN`, or the output of `nodetool ring`. Throws BadInput for an unreadable file, any other
/// line, or a file without tokens.
[[nodiscard]] TokenOwners tokens_of(Console& console, const std::string& file);

}  // namespace orrery::tools
