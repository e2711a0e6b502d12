// The parsers for the history formats. Each fills a RawHistory.
#pragma once

#include "tools/check/raw_history.hpp"

namespace orrery::tools {

/// Skips blanks, and comments from `# ` or `//` to the end of the line. Without a space, `#` begins an EDN tag.
void skip_comments(Cursor& cursor);

/// Detects the format and reads it.
void read_any_format(Cursor& cursor, RawHistory& raw);

void read_edn(Cursor& cursor, RawHistory& raw);
/// Reads a sequence of JSON objects, with any line breaks, or one array of objects.
void read_json(Cursor& cursor, RawHistory& raw);
/// Reads lines of `PROCESS :TYPE :OPERATION VALUE ERROR`, either bare as in Jepsen's history.txt, or after a log prefix
/// as in jepsen.log and on the console. Other log lines are ignored.
void read_jepsen_text(Cursor& cursor, RawHistory& raw);
/// The name under which Jepsen logs the operations in this text; empty if the text is not a Jepsen log.
[[nodiscard]] std::string_view jepsen_logger_in(std::string_view text);

}  // namespace orrery::tools
