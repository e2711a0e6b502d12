// Reads the reports that test runners print among other output: TAP, and that of `go test`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "tools/intercept/jobs/test_report.hpp"

namespace orrery::programs {

class TapReader {
 public:
  void add_line(std::string_view line);
  /// Nothing if no line belonged to a report.
  [[nodiscard]] const std::optional<TestReport>& result() const { return report_; }

 private:
  /// The last test point, for as long as what follows is about it.
  struct Point {
    bool has_failed = false;
    std::size_t indent = 0;
    bool is_in_yaml = false;
    std::optional<std::size_t> block_indent{};  ///< of the YAML key whose value continues on the next lines
    bool is_block_message = false;
  };

  /// False if the line is no test point.
  bool add_point(std::string_view text, std::size_t indent);
  void add_diagnostic(Point& point, std::string_view line, std::size_t indent);
  void add_yaml(Point& point, std::string_view text, std::size_t indent);
  void add_message(std::string_view text);

  std::optional<TestReport> report_;
  bool has_version_ = false;
  std::optional<Point> point_;
};

class GoTestReader {
 public:
  void add_line(std::string_view line);
  /// Nothing if no line belonged to a report.
  [[nodiscard]] std::optional<TestReport> result() const;

 private:
  void begin_message(std::string_view text, std::size_t indent);
  void continue_message(std::string_view text);

  std::optional<TestReport> report_;
  std::string test_;                            // to which messages belong
  std::map<std::string, FailedTest> messages_;  // by test: its first one
  std::optional<std::size_t> message_indent_;   // while that may continue
  bool skips_section_ = false;                  // of a message of testify
};

/// Follows the output of one run of a job.
class PrintedTestReport {
 public:
  void add_line(std::string_view line) {
    tap_.add_line(line);
    go_.add_line(line);
  }
  /// Nothing if no line belonged to a report.
  [[nodiscard]] std::optional<TestReport> result() const;

 private:
  TapReader tap_;
  GoTestReader go_;
};

}  // namespace orrery::programs
