// The last lines of a program's output, for reports.
#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::programs {

/// At most `size_max` bytes of the text and an ellipsis, as valid UTF-8.
[[nodiscard]] std::string excerpt_of(std::string_view text, std::size_t size_max);

/// The line without what differs between two occurrences of one failure: words with digits, and trailing data.
[[nodiscard]] std::string signature_of_line(std::string_view line);

class OutputTail {
 public:
  void add(std::string_view line);
  [[nodiscard]] std::vector<std::string> last(std::size_t count) const;
  /// The last lines but for stack frames, joined by " | ".
  [[nodiscard]] const std::string& joined() const { return joined_; }
  /// The last of those; empty if there is none.
  [[nodiscard]] const std::string& last_message() const { return last_message_; }
  /// `. Last output: ` and joined(); empty if that is.
  [[nodiscard]] std::string as_suffix() const { return joined_.empty() ? "" : ". Last output: " + joined_; }

 private:
  std::deque<std::string> lines_;
  std::string joined_;
  std::string last_message_;
};

}  // namespace orrery::programs
