// Replaces the names in a trace with display names. Labels, notes and evidence are plain text, so names are found in
// them as whole words: `n1` occurs in "n1's log" but not in "n10".
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "tools/render/diagrams/records.hpp"

namespace orrery::diagrams {

/// Display names, by the name or phrase that they replace. No key is empty.
using DisplayNames = std::map<std::string, std::string, std::less<>>;

/// The display name, or `name` itself if it has none.
[[nodiscard]] std::string display_name(const std::string& name, const DisplayNames& names);

/// Replaces whole words in one pass, so names can be swapped. The longest match wins.
[[nodiscard]] std::string with_display_names(std::string_view text, const DisplayNames& names);

/// Whether `word` is a node, role or message type of the trace, or occurs in a text that rename_in() changes.
[[nodiscard]] bool can_rename(const TraceFile& trace, const std::string& word);

/// Renames nodes, roles, message types and the words of all texts. In JSON bodies only nodes are renamed, and the
/// packets of unmodified binaries stay as they are. Throws std::invalid_argument if two nodes would share a name.
void rename_in(TraceFile& trace, DisplayNames names);

}  // namespace orrery::diagrams
