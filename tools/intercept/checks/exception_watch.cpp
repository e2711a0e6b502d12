// Python prints the frames first and the exception last. Node.js and the JVM print the exception first.
#include "tools/intercept/checks/exception_watch.hpp"

#include <algorithm>
#include <array>
#include <initializer_list>

#include "sim/language/words.hpp"
#include "tools/intercept/checks/output_tail.hpp"
#include "tools/intercept/checks/record_syntax.hpp"

namespace orrery::programs {
namespace {

constexpr std::size_t exception_size_max = 400;
constexpr std::string_view traceback_heading = "Traceback (most recent call last):";
/// Up to Python 3.12, the interpreter writes the parts of a line one by one. The modules `traceback` and `logging` need
/// one write for a line, and print() needs two.
constexpr std::uint32_t interpreter_writes_min = 3;

bool has_any_part(std::string_view line, std::initializer_list<std::string_view> parts) {
  return std::ranges::any_of(parts, [&](std::string_view part) { return line.contains(part); });
}

bool has_any_prefix(std::string_view line, std::initializer_list<std::string_view> prefixes) {
  return std::ranges::any_of(prefixes, [&](std::string_view prefix) { return line.starts_with(prefix); });
}

bool is_indented(std::string_view line) { return line.starts_with(' ') || line.starts_with('\t'); }

/// The headings of Flask, socketserver, Django, uvicorn and asyncio.
bool is_framework_heading(std::string_view line) {
  return has_any_part(
      line, {"Exception on /", "Exception occurred during processing of request", "Internal Server Error: /",
             "Exception in ASGI application", "Task exception was never retrieved", "Exception in callback "});
}

/// The headings of threading and multiprocessing.
bool is_death_heading(std::string_view line) {
  return line.ends_with(':') && has_any_prefix(line, {"Exception in thread ", "Process "});
}

/// Where they catch the exception. A program's own log line may look like their headings.
bool is_bootstrap_frame(std::string_view line) { return has_any_part(line, {" in _bootstrap"}); }

/// What the handlers of a runtime's last resort usually log.
bool says_uncaught(std::string_view line) {
  return has_any_part(line, {"ncaught exception", "ncaughtException", "nhandled exception", "nhandledRejection"});
}

/// Python draws a margin beside the traceback of an ExceptionGroup, as asyncio's TaskGroup raises it.
std::string_view without_group_margin(std::string_view line) {
  const std::size_t bar = std::min(line.find_first_not_of(' '), line.size());
  return bar > 0 && line.substr(bar).starts_with("| ") ? line.substr(bar + 2) : line;
}

bool begins_member_of_group(std::string_view line) { return is_indented(line) && sim::trimmed(line).starts_with("+-"); }

/// A script that does not compile gets no heading, and its frame names no function.
bool is_frame_of_syntax_error(std::string_view line) {
  const std::size_t number = line.rfind("\", line ");
  return line.starts_with("  File \"") && number < line.size() && !has_any_part(line.substr(number), {" in "});
}

bool is_library_frame(std::string_view line) {
  return has_any_part(line, {"/lib/python", "/lib64/python", "-packages/", "File \"<"});
}

bool is_chain_heading(std::string_view line) {
  return has_any_prefix(line, {"During handling of the above exception", "The above exception was the direct"});
}

bool is_error_log(std::string_view line) { return has_any_part(line, {"ERROR", "WARNING", "CRITICAL"}); }

bool is_top_level_frame(std::string_view line) {
  return has_any_part(line, {" in <module>", " in _run_module_as_main"});
}

std::string_view from_column(std::string_view line, std::size_t column) {
  return line.substr(std::min(column, line.size()));
}

constexpr std::array python_bug_types{"AttributeError", "IndexError", "KeyError",          "NameError",
                                      "RecursionError", "TypeError",  "UnboundLocalError", "ZeroDivisionError"};

bool is_python_bug(std::string_view line) {
  return std::ranges::any_of(python_bug_types, [&](const char* type) { return line.starts_with(type); });
}

/// The line from the type on, if it has a failed assertion or a programming error of JavaScript; otherwise empty. A
/// failed fetch() is a TypeError too, so that type alone means nothing.
std::string_view from_thrown_bug(std::string_view line) {
  return from_column(line, std::min({line.find("AssertionError:"), line.find("AssertionError ["),
                                     line.find("java.lang.AssertionError"), line.find("ReferenceError: "),
                                     line.find("TypeError: Cannot read prop")}));
}

}  // namespace

std::string_view programming_error_in(std::string_view line) {
  if (says_uncaught(line) || has_any_part(line, {"Task exception was never retrieved"})) return "an uncaught exception";
  if (line.starts_with("Assertion failed")) return "a failed assertion";  // console.assert() only prints
  if (!has_any_part(line, {"Error", "Exception"}) || has_any_part(line, {"fetch failed", "TypeError: terminated"}))
    return {};
  for (const char* const type :
       {"AssertionError", "ClassCastException", "ConcurrentModificationException", "IndexOutOfBoundsException",
        "NoMethodError", "NullPointerException", "ReferenceError"})
    if (has_any_part(line, {type})) return type;
  for (const char* const type : python_bug_types)
    if (has_any_part(line, {type})) return type;
  return {};
}

bool is_programming_error(std::string_view exception) {
  return has_any_prefix(exception, {"AssertionError", "ReferenceError"}) ||
         has_any_part(exception, {".NullPointerException"}) ||
         (is_python_bug(exception) && exception != "TypeError: fetch failed");
}

void ExceptionWatch::add(std::string_view line, bool follows_in_write, std::uint32_t writes) {
  add_version_of_node(line);
  if (line.empty()) return;
  if (!is_indented(line)) ++lines_since_top_level_;
  if (!follows_in_write) logged_at_top_level_.clear();
  // A line that is not indented may be another thread's, but `python -c` has no source lines to go by.
  if (writes >= interpreter_writes_min && (is_indented(line) || frame_.starts_with("File \"<string>")))
    is_by_interpreter_ = true;
  add_python(without_group_margin(line), follows_in_write);
  if (decorated_ && !add_decorated(*decorated_, line)) decorated_.reset();
  begin_decorated(line, follows_in_write);
  add_ruby(line);
  add_javascript_or_java(line, follows_in_write);
  if (has_any_part(line, {R"(\n  File \")", R"(\n    at )", R"(\n\tat )"})) add_quoted_traces(line);
}

/// A crash report ends with the stack, an empty line and `Node.js v20.1.0`. Servers also print that when they start.
void ExceptionWatch::add_version_of_node(std::string_view line) {
  const bool follows_stack = std::exchange(may_end_stack_, line.empty() || line == "}" || line.starts_with("    at "));
  const std::size_t start = line.find("Node.js v");
  if (found_ || std::ranges::count(from_column(line, start), ' ') != 1) return;
  if (start == 0 && follows_stack) found_ = thrown_.text.empty() ? Exception{previous_, ""} : thrown_;
  if (start > 0 && !is_indented(line) && sim::trimmed(line.substr(0, start)) == sim::trimmed(previous_))
    found_ = {excerpt_of(line, exception_size_max), ""};  // every line has a prefix
}

/// JSON and logfmt loggers put a whole stack trace into one string.
void ExceptionWatch::add_quoted_traces(std::string_view line) {
  while (!found_ && !(line = from_column(line, line.find('"'))).empty()) {
    const std::optional<std::string> text = take_quoted(line);
    if (!text) return;
    ExceptionWatch quoted;
    quoted.previous_ = previous_;  // the start of this line, with its level
    for (const std::string_view each : sim::words_in(*text, "\n")) quoted.add(each, true, 1);
    found_ = quoted.take();
  }
}

std::optional<ExceptionWatch::Exception> ExceptionWatch::take_last_words() {
  constexpr std::uint32_t lines_of_exit_handlers_max = 32;
  if (lines_since_top_level_ > lines_of_exit_handlers_max) return std::nullopt;
  return std::exchange(top_level_, std::nullopt);
}

/// Perl prints `no such card at app.pl line 3.`
std::optional<ExceptionWatch::Exception> ExceptionWatch::perl_message() const {
  const std::size_t place = previous_.rfind(" at ");
  if (previous_.find(" line ", place) == std::string::npos || !previous_.ends_with('.') ||
      !sim::is_digit(previous_[previous_.size() - 2]))
    return std::nullopt;
  return Exception{previous_, ""};
}

void ExceptionWatch::begin_decorated(std::string_view line, bool follows_in_write) {
  if (line.starts_with("╭─") && has_any_part(line, {" Traceback "}) && !follows_in_write) decorated_ = Decorated{};
  if (!line.ends_with(traceback_heading) || line == traceback_heading || is_indented(line)) return;
  const std::size_t prefix_size = line.size() - traceback_heading.size();
  const std::string_view before = from_column(previous_, prefix_size);
  if (!is_error_log(before)) decorated_ = Decorated{prefix_size, is_death_heading(before)};
}

/// A filter or a logger has hidden how the lines were written, so the type of the exception proves nothing here.
bool ExceptionWatch::add_decorated(Decorated& traceback, std::string_view line) {
  line = from_column(line, traceback.prefix_size);
  if (line.starts_with("  File \"") || (line.starts_with("│ ") && !line.starts_with("│  "))) {
    if (traceback.frame.empty()) traceback.is_top_level = is_top_level_frame(line);
    if (has_any_part(line, {" in "})) traceback.frame = excerpt_of(sim::trimmed(line, "│ "), exception_size_max);
  }
  if (traceback.frame.empty()) return false;
  if (line.empty() || has_any_prefix(line, {" ", "│", "╰"})) return true;
  const Exception exception{excerpt_of(line, exception_size_max), traceback.frame};
  if (line == "KeyboardInterrupt") return false;
  if (traceback.has_ended_thread && !found_) found_ = exception;
  if (traceback.is_top_level) {
    top_level_ = exception;
    lines_since_top_level_ = 0;
  }
  return false;
}

/// Ruby prints ``app.rb:3:in `charge': no such card (KeyError)``.
void ExceptionWatch::add_ruby(std::string_view line) {
  const std::size_t end = line.find("': ");
  if (end == std::string_view::npos || is_indented(line) ||
      !(line.ends_with(')') || line.ends_with("': unhandled exception")) ||
      !has_any_part(line.substr(0, end), {":in `", ":in '"}))
    return;
  top_level_ = {excerpt_of(line.substr(end + 3), exception_size_max),
                excerpt_of(line.substr(0, end + 1), exception_size_max)};
  lines_since_top_level_ = 0;
  if (!found_ && previous_.ends_with("terminated with exception (report_on_exception is true):")) found_ = top_level_;
}

void ExceptionWatch::add_python(std::string_view line, bool follows_in_write) {
  constexpr std::uint32_t heading_lines_max = 2;
  if (line.ends_with(traceback_heading) || (!is_in_traceback_ && is_frame_of_syntax_error(line))) {
    if (lines_since_catcher_ > heading_lines_max) catcher_ = Catcher::unknown;
    is_in_traceback_ = true;
    is_top_level_ = is_by_interpreter_ = has_escaped_to_library_ = false;
    if (!is_chain_heading(previous_)) {
      is_logged_as_harmless_ = follows_in_write && has_any_part(previous_, {"WARNING", "INFO", "DEBUG"});
      is_logged_ = follows_in_write && is_error_log(previous_);
    }
    frame_.clear();
    if (is_frame_of_syntax_error(line)) add_python_frame(line);
  } else if (is_in_traceback_ && line.starts_with("  File \"")) {
    add_python_frame(line);
  } else if (is_in_traceback_) {
    if (!is_indented(line)) end_traceback(line);
  } else if (is_chain_heading(line) || begins_member_of_group(line)) {
    if (std::exchange(found_by_last_traceback_, false) && is_chain_heading(line)) found_.reset();
    catcher_ = last_catcher_;
    lines_since_catcher_ = 0;
  } else if (is_death_heading(line) || is_framework_heading(line)) {
    catcher_ = is_death_heading(line) ? Catcher::nobody : Catcher::framework;
    lines_since_catcher_ = 0;
  } else {
    ++lines_since_catcher_;
  }
}

/// The first frame is where the exception was caught. A future only keeps it for whoever asks for the result.
void ExceptionWatch::add_python_frame(std::string_view line) {
  if (frame_.empty()) {
    is_top_level_ = is_top_level_frame(line) || is_frame_of_syntax_error(line);
    is_caught_by_bootstrap_ = is_bootstrap_frame(line);
    is_caught_by_library_ = is_library_frame(line) && !is_top_level_ && !has_any_part(line, {"/concurrent/futures/"});
  }
  // gunicorn also raises an error itself, if the application returns the wrong type.
  const bool is_users = !is_library_frame(line) || has_any_part(line, {"/gunicorn/workers/"});
  if (is_caught_by_library_ && is_users && !is_logged_as_harmless_) has_escaped_to_library_ = true;
  frame_ = excerpt_of(sim::trimmed(line), exception_size_max);
}

void ExceptionWatch::end_traceback(std::string_view line) {
  is_in_traceback_ = false;
  const bool is_stop_signal = line == "KeyboardInterrupt";
  if (is_top_level_ && !is_logged_ && !is_stop_signal) {
    top_level_ = {excerpt_of(line, exception_size_max), frame_, is_by_interpreter_};
    lines_since_top_level_ = 0;
  }
  if (is_top_level_ && is_logged_ && !is_stop_signal) logged_at_top_level_ = excerpt_of(line, exception_size_max);
  last_catcher_ = std::exchange(catcher_, Catcher::unknown);
  const bool has_escaped =
      last_catcher_ == Catcher::framework || has_escaped_to_library_ || (is_top_level_ && is_by_interpreter_);
  const bool counts = (last_catcher_ == Catcher::nobody && is_caught_by_bootstrap_) ||
                      line.starts_with("AssertionError") || (has_escaped && is_python_bug(line));
  found_by_last_traceback_ = counts && !is_stop_signal && !found_;
  if (found_by_last_traceback_) found_ = {excerpt_of(line, exception_size_max), frame_};
}

void ExceptionWatch::add_javascript_or_java(std::string_view line, bool follows_in_write) {
  constexpr std::string_view jvm_heading = "Exception in thread \"";
  if (!found_ && !has_frame_ && has_any_part(previous_, {jvm_heading}) && has_any_part(line, {"\tat "}))
    found_ = {previous_, ""};  // a log line may quote the heading, but no frame follows that
  if (!is_indented(line)) {
    if (found_ || line.starts_with("Emitted 'error' event")) return;
    const bool is_uncaught = says_uncaught(previous_) || says_uncaught(line);
    previous_ = excerpt_of(line, exception_size_max);
    // A message may have several lines, as that of assert.strictEqual() does.
    if (!follows_in_write || has_frame_ || bug_.empty()) bug_ = excerpt_of(from_thrown_bug(line), exception_size_max);
    if (is_uncaught && has_any_part(line, {".NullPointerException"})) bug_ = previous_;
    has_frame_ = false;
    if (line.starts_with(jvm_heading)) found_ = thrown_ = {previous_, ""};
    return;
  }
  const std::string_view frame = sim::trimmed(line, " \t");
  if (const std::string_view nested = from_thrown_bug(frame); !nested.empty() && !frame.starts_with("at ") && !found_) {
    bug_ = excerpt_of(nested, exception_size_max);  // a member of a logged object, or the cause of an error
    has_frame_ = false;
  }
  if (!frame.starts_with("at ") || std::exchange(has_frame_, true)) return;
  thrown_ = {found_ || bug_.empty() ? previous_ : bug_, excerpt_of(frame.substr(3), exception_size_max)};
  if (found_ ? found_->text == thrown_.text : !bug_.empty()) found_ = thrown_;
}

}  // namespace orrery::programs
