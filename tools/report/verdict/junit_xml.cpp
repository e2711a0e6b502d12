// The elements of a suite are in the order that Ant's schema requires.
#include "tools/report/verdict/junit_xml.hpp"

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include "tools/base/console/encodings.hpp"
#include "tools/base/output/output_mark.hpp"

namespace orrery::tools {
namespace {

std::string xml_attribute(std::string_view name, std::string_view value) {
  return fmt::format(R"( {}="{}")", name, escape_xml(value));
}

/// Empty for a case that passed without output.
std::string junit_case_body(const JunitCase& one) {
  using enum JunitCase::Outcome;
  if (one.outcome == passed)
    return one.text.empty() ? "" : fmt::format("<system-out>{}</system-out>", escape_xml(one.text));
  const std::string message = xml_attribute("message", one.message);
  if (one.outcome == skipped) return fmt::format("<skipped{}/>", message);
  return fmt::format("<{0}{1}{2}>{3}</{0}>", one.outcome == failed ? "failure" : "error",
                     one.type.empty() ? "" : xml_attribute("type", one.type), message, escape_xml(one.text));
}

std::string junit_case_xml(const JunitCase& one) {
  std::string xml = "    <testcase" + xml_attribute("name", one.name) + xml_attribute("classname", one.class_name);
  if (one.seconds) xml += fmt::format(R"( time="{:.3f}")", *one.seconds);
  const std::string body = junit_case_body(one);
  return xml + (body.empty() ? "/>\n" : fmt::format(">\n      {}\n    </testcase>\n", body));
}

std::string junit_suite_xml(const JunitSuite& suite) {
  using enum JunitCase::Outcome;
  const auto count = [&](auto outcome) { return std::ranges::count(suite.cases, outcome, &JunitCase::outcome); };
  std::string xml =
      fmt::format(R"(  <testsuite{} tests="{}" failures="{}" errors="{}" skipped="{}")",
                  xml_attribute("name", suite.name), suite.cases.size(), count(failed), count(errored), count(skipped));
  for (const auto& [name, value] : suite.attributes) xml += xml_attribute(name, value);
  xml += ">\n";
  std::string properties;
  for (const auto& [name, value] : suite.properties)
    properties += fmt::format("      <property{}{}/>\n", xml_attribute("name", name), xml_attribute("value", value));
  if (!properties.empty()) xml += fmt::format("    <properties>\n{}    </properties>\n", properties);
  for (const JunitCase& each : suite.cases) xml += junit_case_xml(each);
  if (const std::optional<std::string>& errors = suite.standard_error)
    xml += fmt::format("    <system-out/>\n    {}\n",
                       errors->empty() ? "<system-err/>" : "<system-err>" + escape_xml(*errors) + "</system-err>");
  return xml + "  </testsuite>\n";
}

}  // namespace

std::string junit_xml(const std::vector<JunitSuite>& suites) {
  std::string xml = fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?><!-- {} -->\n<testsuites>\n", output_mark);
  for (const JunitSuite& suite : suites) xml += junit_suite_xml(suite);
  return xml + "</testsuites>\n";
}

}  // namespace orrery::tools
