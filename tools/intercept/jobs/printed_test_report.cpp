// The formats are TAP 14 (testanything.org), and the lines that Go's test2json converts.
#include "tools/intercept/jobs/printed_test_report.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/language/words.hpp"

namespace orrery::programs {
namespace {

/// Removes `prefix` if the text begins with it.
bool skip_prefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return false;
  text.remove_prefix(prefix.size());
  return true;
}

std::size_t indent_of_line(std::string_view line) { return std::min(line.find_first_not_of(" \t"), line.size()); }

/// The size of `notes_test.go:13:` at the start of the text, or 0.
std::size_t go_location_size(std::string_view text) {
  const std::string_view word = text.substr(0, text.find(' '));
  return word.contains(".go:") && word.ends_with(':') ? word.size() : 0;
}

}  // namespace

void TapReader::add_line(std::string_view line) {
  const std::string_view text = sim::trimmed(line, " \t\r");
  if (text.empty()) return;
  const std::size_t indent = indent_of_line(line);
  if (point_ && point_->is_in_yaml && indent > point_->indent) return add_yaml(*point_, text, indent);
  has_version_ = has_version_ || text.starts_with("TAP version ");
  if (!report_ && (has_version_ || text.starts_with("1..0"))) report_.emplace();
  if (!add_point(text, indent) && point_) add_diagnostic(*point_, line, indent);
}

/// Without a version line a test point needs its number, because programs print `ok` for other reasons too.
bool TapReader::add_point(std::string_view text, std::size_t indent) {
  const bool has_failed = skip_prefix(text, "not ");
  if (!skip_prefix(text, "ok") || (!text.empty() && !skip_prefix(text, " "))) return false;
  const std::string_view number = text.substr(0, text.find(' '));
  const bool has_number = sim::number_in<std::uint32_t>(number).has_value();
  if (!has_number && !has_version_) return false;

  TestReport& report = report_ ? *report_ : report_.emplace();
  const std::size_t comment = text.starts_with("# ") ? 0 : std::min(text.find(" # "), text.size());
  const std::string directive = sim::lower_case(sim::trimmed(text.substr(comment)));
  point_.reset();
  if (directive.starts_with("# skip") || directive.starts_with("# todo")) return true;
  point_ = Point{has_failed, indent};
  std::string_view name = text.substr(0, comment);
  if (has_number && name != number) name.remove_prefix(number.size() + 1);
  skip_prefix(name, "- ");
  if (has_failed)
    report.failed.push_back({test_excerpt(name)});
  else
    ++report.passed;
  return true;
}

/// The message of a failed test is in its YAML block, in the comments that follow it, or in indented lines.
void TapReader::add_diagnostic(Point& point, std::string_view line, std::size_t indent) {
  std::string_view text = sim::trimmed(line, " \t\r");
  if (text == "---") {
    point.is_in_yaml = true;
  } else if (text.starts_with("1..") || text.starts_with("# Subtest") || text.starts_with("# tests ")) {
    point_.reset();
  } else if (point.has_failed && skip_prefix(text, "# ")) {
    text = sim::trimmed(text);
    if (!text.starts_with("Failed test ") && !text.starts_with("at ")) add_message(text);  // Perl's name and place
  } else if (point.has_failed && indent > point.indent && !text.starts_with("at ")) {
    add_message(text);
  }
}

void TapReader::add_yaml(Point& point, std::string_view text, std::size_t indent) {
  if (!report_) return;
  if (point.block_indent && indent > *point.block_indent) {
    if (point.is_block_message) add_message(text);
    return;
  }
  const bool is_message = point.has_failed && (text.starts_with("error: ") || text.starts_with("message: "));
  const std::string_view value = sim::trimmed(text.substr(std::min(text.find(": "), text.size() - 1) + 1));
  point.block_indent = indent;
  point.is_block_message = is_message;
  // Node.js reports a suite in addition to its tests. Of a failure, it has the cause in only one of them.
  const bool is_echo = point.has_failed
                           ? text == "failureType: 'subtestsFailed'" || text == "failureType: 'cancelledByParent'"
                           : text == "type: 'suite'";
  if (is_echo && point.has_failed) report_->failed.pop_back();
  if (is_echo && !point.has_failed) --report_->passed;
  if (is_message && !value.starts_with('|') && !value.starts_with('>')) add_message(sim::trimmed(value, "'\""));
  if (is_echo || text == "...") point_.reset();
}

void TapReader::add_message(std::string_view text) {
  if (!report_) return;
  report_->failed.back().add_to_message(text);
  report_->failed.back().add_to_details(text);
}

/// With -v the messages of a test come before its result, and otherwise after it.
void GoTestReader::add_line(std::string_view line) {
  std::string_view text = sim::trimmed(line, " \t\r");
  const std::size_t indent = indent_of_line(line);
  if (message_indent_ && indent > *message_indent_ && !text.starts_with("--- FAIL: ") &&
      !text.starts_with("--- PASS: "))
    return continue_message(line.substr(*message_indent_));
  message_indent_.reset();
  const auto report = [this]() -> TestReport& { return report_ ? *report_ : report_.emplace(); };
  if (skip_prefix(text, "=== RUN ") || skip_prefix(text, "=== CONT ") || skip_prefix(text, "=== NAME ")) {
    test_ = test_excerpt(sim::trimmed(text));
    report();
  } else if (text.starts_with("--- PASS: ")) {
    ++report().passed;
  } else if (skip_prefix(text, "--- FAIL: ")) {
    test_ = test_excerpt(text.substr(0, text.find(' ')));
    std::erase_if(report().failed, [this](const FailedTest& parent) {
      return test_.starts_with(parent.name + "/") && !messages_.contains(parent.name);
    });
    report().failed.push_back({test_});
  } else if (!test_.empty() && (go_location_size(text) > 0 || text.starts_with("panic: "))) {
    begin_message(text, indent);
  }
}

/// What follows the first message of a test is mostly its consequence, or comes from the cleanup.
void GoTestReader::begin_message(std::string_view text, std::size_t indent) {
  const auto [entry, is_first] = messages_.try_emplace(test_, FailedTest{test_});
  if (!is_first) return;
  entry->second.add_to_message(text);
  entry->second.add_to_details(sim::trimmed(text.substr(go_location_size(text))));
  message_indent_ = indent;
  skips_section_ = false;
}

/// Testify prints a table, with a tab before each column and a label in the first line of each section.
void GoTestReader::continue_message(std::string_view text) {
  text = sim::trimmed(text, " ");
  if (skip_prefix(text, "\t") && text.contains('\t')) {
    const std::string_view label = sim::trimmed(text.substr(0, text.find('\t')));
    if (!label.empty()) skips_section_ = label == "Error Trace:" || label == "Test:";
    text.remove_prefix(text.find('\t') + 1);
  }
  if (skips_section_) return;
  FailedTest& test = messages_.at(test_);
  test.add_to_message(sim::trimmed(text, " \t\r"));
  test.add_to_details(text);
}

std::optional<TestReport> GoTestReader::result() const {
  std::optional<TestReport> report = report_;
  if (!report) return report;
  for (FailedTest& test : report->failed)
    if (const auto message = messages_.find(test.name); message != messages_.end()) test = message->second;
  return report;
}

std::optional<TestReport> PrintedTestReport::result() const {
  std::optional<TestReport> go = go_.result();
  if (!go && !tap_.result()) return std::nullopt;
  TestReport report = tap_.result().value_or(TestReport());
  report.was_printed = true;
  if (!go) return report;
  report.passed += go->passed;
  std::ranges::move(go->failed, std::back_inserter(report.failed));
  return report;
}

}  // namespace orrery::programs
