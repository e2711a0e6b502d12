// Reading the reports of test runners. probes_test.py does the same with the real pytest, Node.js and Go.
#include "tools/intercept/jobs/test_report.hpp"

#include <string>

#include <doctest/doctest.h>

#include "sim/language/words.hpp"
#include "tools/base/input/files.hpp"
#include "tools/intercept/jobs/printed_test_report.hpp"
#include "tools/intercept/nodes/regex.hpp"

namespace orrery::programs::test_report_test {
namespace {

std::string tests_in_brief(const std::optional<TestReport>& report) {
  if (!report) return "no report";
  std::string text = std::to_string(report->passed) + " passed";
  for (const FailedTest& test : report->failed) text += "; " + test.text();
  return text;
}

std::optional<TestReport> report_printed_in(std::string_view output) {
  PrintedTestReport reader;
  for (const std::string_view line : sim::parts_of(output, '\n')) reader.add_line(line);
  return reader.result();
}

std::string tests_printed_in(std::string_view output) { return tests_in_brief(report_printed_in(output)); }

TEST_CASE("in the reports of real runners, only the test that could not connect has a message about the network") {
  const Regex network("(?i)refused|reset|closed|EOF|timed? ?out|\\b1[34]\\b");  // the numbers are those of lines
  for (const std::string name :
       {"pytest.xml", "go.txt", "go-verbose.txt", "gotestsum.xml", "mocha.tap", "mocha.xml", "node.tap", "node.xml"}) {
    CAPTURE(name);
    const std::string text = tools::read_file("tests/data/test_reports/" + name).value();
    const TestReport report = (name.ends_with(".xml") ? read_junit(text) : report_printed_in(text)).value();
    CHECK(report.passed == (name == "go.txt" ? 0 : 1));
    REQUIRE(report.failed.size() == 2);
    const FailedTest& wrong = report.failed.front();
    CAPTURE(wrong.details);
    CHECK_FALSE(network.search(wrong.details));
    CHECK_FALSE(wrong.message.empty());
    CHECK(wrong.details.find("90") != std::string::npos);
    // In XML, Node.js omits the error of a hook.
    CHECK(network.search(report.failed.back().details).has_value() == (name != "node.xml"));
  }
}

TEST_CASE("TAP counts neither suites nor quoted test points, and needs no numbers after its version") {
  CHECK(tests_printed_in("TAP version 13\n    ok 1 - a # SKIP\nok 1 - all\n  ---\n  type: 'suite'\n  ...") ==
        "0 passed");
  CHECK(tests_printed_in("TAP version 14\nok\nokay\nok - a\nok # SKIP\nnot ok - b\n# lost") == "2 passed; b: lost");
  CHECK(tests_printed_in("not ok 1 a\n  ---\n  error: |-\n    ok 1 was expected\n  ...") ==
        "0 passed; a: ok 1 was expected");
}

TEST_CASE("TAP has directives, diagnostics and subtests") {
  CHECK(tests_printed_in("ok\nok then\nok  \tnotes\t0.1s") == "no report");
  CHECK(tests_printed_in("1..0 # no database") == "0 passed");
  CHECK(tests_printed_in("ok 1 a\nok 2 b # SKIP\nnot ok 3 c # todo\nnot ok 4\n# got 5") == "1 passed; 4: got 5");
  CHECK(tests_printed_in("    not ok 1 - pays\n      ---\n      error: |-\n        not equal:\n\n        1 !== 2\n"
                         "      code: 'E'\n      ...\nnot ok 1 - shop\n  ---\n  failureType: 'subtestsFailed'\n"
                         "  error: '1 subtest failed'\n  ...\n# fail 1") == "0 passed; pays: not equal: 1 !== 2");
}

TEST_CASE("go test prints a message before or after the result") {
  CHECK(tests_printed_in("--- FAIL: TestA (0.00s)\n    a_test.go:3: lost\nFAIL") ==
        "0 passed; TestA: a_test.go:3: lost");
  CHECK(tests_printed_in("=== RUN   TestA\n=== RUN   TestA/x\n    a_test.go:3: lost\n=== RUN   TestA/y\n"
                         "--- FAIL: TestA (0s)\n    --- FAIL: TestA/x (0s)\n    --- PASS: TestA/y (0s)") ==
        "1 passed; TestA/x: a_test.go:3: lost");
  CHECK(tests_printed_in("=== RUN   TestA\n--- SKIP: TestA (0s)\nPASS") == "0 passed");
}

TEST_CASE("JUnit XML has failures, errors and skipped tests") {
  const std::string file = R"(<?xml version="1.0"?><testsuite><testcase name="a"/></testsuite>)";
  CHECK(tests_in_brief(read_junit(file + "\n" + file)) == "2 passed");
  CHECK(tests_in_brief(read_junit("<testsuite><testcase name='a'><failure message='Failed'>=== RUN   TestA\n"
                                  "    a_test.go:3: lost</failure></testcase></testsuite>")) ==
        "0 passed; a: a_test.go:3: lost");
  CHECK(tests_in_brief(read_junit("<html/>")) == "no report");
  CHECK(tests_in_brief(read_junit("<testsuite><testcase")) == "no report");
  CHECK(tests_in_brief(read_junit(R"(<testsuites><testsuite><testcase name="a"/>
      <testcase name="b"><skipped/></testcase><testcase name="c"><failure message="1 &lt; 2&#10;more"/></testcase>
      <testcase name="d"><error><![CDATA[ boom ]]></error></testcase></testsuite></testsuites>)")) ==
        "1 passed; c: 1 < 2; d: boom");
}

}  // namespace
}  // namespace orrery::programs::test_report_test
