// JUnit XML has no standard. All writers agree on <testcase>, and on <failure>, <error> and <skipped> inside it.
#include <algorithm>

#include <pugixml.hpp>

#include "sim/language/words.hpp"
#include "tools/intercept/jobs/printed_test_report.hpp"
#include "tools/intercept/jobs/test_report.hpp"

namespace orrery::programs {
namespace {

/// The converters of Go's output write "Failed" as the message, and that output as the body.
std::optional<FailedTest> go_failure_in(const std::string& name, std::string_view body) {
  GoTestReader reader;
  reader.add_line("--- FAIL: " + name);
  for (const std::string_view line : sim::parts_of(body, '\n'))
    if (!line.starts_with("=== ")) reader.add_line(line);  // a converter may have changed the name
  const std::optional<TestReport> report = reader.result();
  if (!report || report->failed.empty() || report->failed.front().message.empty()) return std::nullopt;
  return FailedTest{name, report->failed.front().message, report->failed.front().details};
}

FailedTest junit_failure(std::string_view name, const pugi::xml_node& failure) {
  const std::string_view message = failure.attribute("message").as_string();
  const std::string_view body = failure.text().as_string();
  FailedTest test{test_excerpt(name)};
  if (message == "Failed") return go_failure_in(test.name, body).value_or(FailedTest{test.name, "Failed", "Failed"});
  const std::string_view summary = message.empty() ? sim::trimmed(body, " \t\n") : message;
  test.add_to_message(summary.substr(0, summary.find('\n')));
  for (const std::string_view line : sim::parts_of(message, '\n')) test.add_to_details(line);
  // pytest quotes the test's source code, and marks the lines of its exceptions.
  constexpr std::string_view mark = "E   ";
  const auto lines = sim::parts_of(body, '\n');
  const bool has_marks = std::ranges::any_of(lines, [&](std::string_view line) { return line.starts_with(mark); });
  for (const std::string_view line : lines)
    if (!has_marks || line.starts_with(mark)) test.add_to_details(line.substr(has_marks ? mark.size() : 0));
  return test;
}

}  // namespace

std::optional<TestReport> read_junit(std::string_view xml) {
  pugi::xml_document document;
  if (!document.load_buffer(xml.data(), xml.size())) return std::nullopt;
  if (!std::string_view(document.document_element().name()).starts_with("testsuite")) return std::nullopt;
  TestReport report;
  for (const pugi::xpath_node& test : document.select_nodes("//testcase[not(skipped)]")) {
    const pugi::xml_node failure = test.node().select_node("failure | error").node();
    if (failure.empty())
      ++report.passed;
    else
      report.failed.push_back(junit_failure(test.node().attribute("name").as_string(), failure));
  }
  return report;
}

}  // namespace orrery::programs
