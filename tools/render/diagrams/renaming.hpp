// Replaces the names in a text or a trace with display names. Labels, notes and evidence are plain text, so names are
// found in them as whole words: `n1` occurs in "n1's log" but not in "n10".
#pragma once

#include <functional>
#include <map>
#include <string>
#include <string_view>

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

/// Display names, by the name or phrase that they replace. No key is empty.
using DisplayNames = std::map<std::string, std::string, std::less<>>;

/// The display name, or `name` itself if it has none.
[[nodiscard]] std::string display_name(const std::string& name, const DisplayNames& names);

/// Replaces whole words in one pass, so names can be swapped. The longest match wins.
[[nodiscard]] std::string with_display_names(std::string_view text, const DisplayNames& names);

/// Adds the nodes that keep their names, so that a shorter name is not replaced inside one of those, and the roles as
/// labels spell them. Throws std::invalid_argument if two nodes would share a name.
[[nodiscard]] DisplayNames names_for(const TraceHeader& header, DisplayNames names);

/// The points of the node B on a ring are labeled B0, B1 and so on. If B is renamed, this makes them "B.0", where the
/// name is a word of its own.
void separate_number(std::string& label, const std::string& node, const DisplayNames& names);

/// Whether `word` is a node, role, message type, or point or key of a ring, or occurs in a text of the trace.
[[nodiscard]] bool can_rename(const TraceFile& trace, const std::string& word);

/// For exports: renames nodes, roles, message types and the words of all texts. In JSON bodies only nodes are renamed,
/// and the packets of unmodified binaries are not changed. Throws as names_for() does.
void rename_in(TraceFile& trace, const DisplayNames& asked);

}  // namespace orrery::diagrams
