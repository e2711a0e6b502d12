// The reader of what programs print for Orrery: assertions, history entries, state records and the messages of
// Antithesis' SDKs.
//
// A record is a JSON object or a line of logfmt. It may stand anywhere in a line, inside a JSON logger's object or a
// quoted message, or be indented over several lines. Text that looks like a record but is none is returned as an
// unreadable one, because the check that it stands for must not be lost in silence.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/trace/json_value.hpp"
#include "tools/intercept/linux/io/line_buffer.hpp"

namespace orrery::programs {

struct PrintedRecord {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  enum class Kind : std::uint8_t { assertion, history_entry, sdk_message, state };
  Kind kind{};
  trace::Json fields{};  ///< an object, with keys in lower case unless it is state; null if it is unreadable
  std::string text{};    ///< the fields as JSON, or else what was printed
};

class RecordReader {
 public:
  using Records = std::vector<PrintedRecord>;

  /// The records that end in this line.
  [[nodiscard]] Records read(const WrittenLine& line);
  /// The records that are complete in this text. It does not count as read.
  [[nodiscard]] Records records_in(std::string_view text) const;
  /// Call at the end of the output. Returns the records that were begun and never finished.
  [[nodiscard]] Records finish();
  /// Whether a line can be read although its newline has not come, and may never come.
  [[nodiscard]] bool is_whole(std::string_view unfinished) const;
  /// Whether any of these unfinished lines, or an object whose last lines have not come, has the start of a record.
  [[nodiscard]] bool is_inside_record(const std::vector<std::string>& unfinished) const;

 private:
  struct OpenObject {
    std::string text;
    int depth = 0;
  };

  /// `depth`: how many strings and objects enclose it.
  void search_text(std::string_view text, int depth, Records& found) const;
  void search_value(const trace::Json& value, int depth, Records& found) const;
  /// `is_bare`: nothing encloses or precedes the object, so it is less likely to be a server's own logging.
  [[nodiscard]] bool is_history_entry(const trace::Json& fields, bool is_bare) const;
  [[nodiscard]] std::optional<PrintedRecord::Kind> kind_resembled_by(std::string_view text) const;
  /// Removes the writer's open object, and appends its records.
  void close(const LineWriter& writer, Records& found);

  std::map<LineWriter, OpenObject> open_;
  // The processes that were seen to invoke an operation, in lower case. The completion may follow in the same text.
  mutable std::set<std::string, std::less<>> clients_;
  std::set<LineWriter> quoting_source_;  // their last line was the frame of a Python traceback
};

/// Null if `object` is not an object, or has no such member.
[[nodiscard]] const trace::Json& member_of(const trace::Json& object, const char* key);
/// A member's text if it is a string, and otherwise its JSON. Empty if there is none.
[[nodiscard]] std::string name_in(const trace::Json& object, const char* key);

}  // namespace orrery::programs
