// Which tests a job has run, as its test runner reports them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::programs {

/// For names and messages in reports.
[[nodiscard]] std::string test_excerpt(std::string_view text);

struct FailedTest {
  std::string name;
  std::string message{};  ///< shortened, for reports
  /// The lines of the whole message, without what any failure of this test would have: its name, its source code, and
  /// the places in a stack trace.
  std::string details{};

  void add_to_message(std::string_view part);
  /// Ignores empty lines and the frames of a stack trace.
  void add_to_details(std::string_view line);

  [[nodiscard]] std::string text() const { return message.empty() ? name : name + ": " + message; }
  /// Like text(), but the same for all numbered cases of one test.
  [[nodiscard]] std::string cause() const;
};

/// Tests that were skipped, or are expected to fail, are in neither member.
struct TestReport {
  std::uint32_t passed = 0;
  std::vector<FailedTest> failed{};
  bool was_printed = false;  ///< among other output, which may only look like a report

  /// `2 tests failed`, and a line for each of the first few.
  [[nodiscard]] std::string failures_text() const;
};

/// Nothing if the text is no JUnit report. Throws tools::BadInput if this build cannot read XML.
[[nodiscard]] std::optional<TestReport> read_junit(std::string_view xml);

}  // namespace orrery::programs
