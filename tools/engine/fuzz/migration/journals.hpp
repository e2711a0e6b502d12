// Converts the journals of earlier releases on reading: the first format, whose records are not packed, and
// records that have doubts instead of obligations (see reports.hpp).
#pragma once

#include <string>
#include <vector>

#include "tools/engine/fuzz/journal/journal.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {

/// For the lines of one journal, in order.
class JournalMigration {
 public:
  /// Returns true if the line is of a kind that is no longer written, and has been added to `content` or passed to
  /// `sink`. A header is converted in place.
  [[nodiscard]] bool read(Json& line, JournalContent& content, const RecordSink& sink);

 private:
  std::vector<Json> doubts_;  // indexed by the number that packed records use
};

/// The lines that a rewritten journal needs besides its header and records; usually none.
[[nodiscard]] std::string migration_lines(const JournalContent& content);

/// Call it when all of the journal's records have been added to `report`.
void finish_migration(const JournalContent& content, Report& report);

}  // namespace orrery::campaign
