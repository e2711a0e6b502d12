// Writes test results as JUnit XML, which CI systems display. All texts are given unescaped.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace orrery::tools {

struct JunitCase {
  enum class Outcome : std::uint8_t { passed, failed, errored, skipped };

  std::string name{};
  Outcome outcome = Outcome::passed;
  std::string message{};  ///< why it did not pass
  std::string text{};     ///< the details of a failure or an error, or the output of a case that passed
  std::string type{};     ///< of a failure or an error; may be empty
  std::string class_name{};
  std::optional<double> seconds{};
};

struct JunitSuite {
  using Pairs = std::vector<std::pair<std::string, std::string>>;

  std::string name{};
  std::vector<JunitCase> cases{};
  Pairs attributes{};  ///< besides the name and the counts of cases
  Pairs properties{};
  /// If set, the suite has both <system-out> and <system-err>, as Ant's schema requires.
  std::optional<std::string> standard_error{};
};

[[nodiscard]] std::string junit_xml(const std::vector<JunitSuite>& suites);

}  // namespace orrery::tools
