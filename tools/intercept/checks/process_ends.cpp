// A crash that waits for its report is also kept in the run's notes, because a fault or the end of the run may come
// first. Programs that speak a protocol on their standard streams (Config::talks) are checked only for printed reports.
#include "tools/intercept/checks/process_ends.hpp"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstring>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/intercept/checks/record_syntax.hpp"
#include "tools/intercept/nodes/service_options.hpp"

namespace orrery::programs {
namespace {

constexpr Duration time_to_die = std::chrono::milliseconds(100);
constexpr Duration time_to_clean_up = std::chrono::seconds(5);

/// The first line of Go's crash reports.
bool is_panic_line(std::string_view line) {
  constexpr std::string_view fatal = "fatal error: ";  // Go continues in lower case, unlike other tools
  return line.starts_with("panic: ") || (line.starts_with(fatal) && line.substr(fatal.size()) >= "a");
}

/// Recognizes the crash reports of net/http, Gin, Echo, Rust, the JVM and the sanitizers. The process may survive one,
/// or be the child of a process that does.
bool is_report(std::string_view line) {
  const auto has = [&](std::string_view part) { return line.contains(part); };
  const std::size_t undefined = line.find(": runtime error: ");  // after FILE:LINE:COLUMN
  return has(": panic serving ") || (has("[Recovery] ") && has(" panic recovered:")) || has("[PANIC RECOVER] ") ||
         (line.starts_with("thread '") && has(" panicked at ")) ||
         line.starts_with("# A fatal error has been detected") ||
         (has("Sanitizer: ") && (has("ERROR: ") || has("WARNING: "))) ||
         (undefined > 0 && undefined < line.size() &&
          (sim::is_digit(line[undefined - 1]) || line[undefined - 1] == ')'));
}

/// A report may continue a line of progress: `loading... panic: ...`.
std::string_view without_progress(std::string_view line) {
  for (const std::string_view start : {"panic: ", "fatal error: ", "Exception in thread "})
    if (const std::size_t at = line.find(start);
        at != std::string_view::npos && sim::trimmed(line.substr(0, at)).ends_with('.'))
      return line.substr(at);
  return line;
}

bool is_crash_signal(int signal) {
  return std::ranges::count(std::array{SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGSYS, SIGTRAP}, signal) > 0;
}

/// The first line about an exception of Python, the JVM or Node.js.
bool begins_exception(std::string_view line) {
  return line.contains("Traceback (most") || line.starts_with("Exception in thread ") || sim::trimmed(line) == "^";
}

bool is_interpreter(std::string_view name) {
  return name.starts_with("python") || name == "ruby" || name == "node" || name == "java";
}

bool mentions_network_error(std::string_view line) {
  constexpr std::array parts{"onnection refused", "ECONN",           "ConnectException",
                             "onnection reset",   "ConnectionError", "psycopg2.OperationalError",
                             "timed out",         "ETIMEDOUT",       "TimeoutError",
                             "HTTP Error 5",      "not connect"};
  return std::ranges::any_of(parts, [&](const char* part) { return line.contains(part); });
}

/// The script of a Python frame as a command names it: `File "/app/ping.py", line 3` gives `ping.py`.
std::string_view script_of(std::string_view frame) {
  frame = frame.substr(0, frame.rfind('"'));
  frame.remove_prefix(frame.find_last_of("/\"") + 1);
  return frame == "<string>" ? "assert " : frame;
}

bool names_script(std::string_view command, std::string_view script) {
  return !script.empty() && std::ranges::any_of(std::string_view(" /;'\""), [&](char before) {
    return command.contains(before + std::string(script));
  });
}

/// Whether the command is like `until SCRIPT; do ...; done; MORE`. Without MORE, the loop restarts a server instead.
bool waits_for_script(std::string_view command, std::string_view script) {
  constexpr std::size_t none = std::string_view::npos;
  for (const std::string_view keyword : {"until ", "while ! "})
    for (std::size_t loop = command.find(keyword); loop != none; loop = command.find(keyword, loop + 1)) {
      const std::size_t body = std::min(command.find("; do", loop), command.find("\ndo", loop));
      const std::size_t end = command.find("done", body);
      if (end == none || !names_script(command.substr(loop, body - loop), script)) continue;
      const std::size_t next = std::min(command.find_first_of(";\n", end), command.find("&&", end));
      if (next < command.find(" & ", end) && !sim::trimmed(command.substr(next), " ;\n'\"").empty()) return true;
    }
  return false;
}

}  // namespace

std::string crash_line(const Message& fact) {
  if (const auto* const uncaught = fact.as<Uncaught>()) return uncaught->line;
  const auto* const crashed = fact.as<ProcessCrashed>();
  return crashed != nullptr ? crashed->line : "";
}

std::string crash_evidence(std::string_view node, const Message& fact) {
  if (const auto* const uncaught = fact.as<Uncaught>())
    return fmt::format("{} had an uncaught exception: {}{}", node, uncaught->line,
                       uncaught->location.empty() ? "" : fmt::format(" ({})", uncaught->location));
  const auto* const crashed = fact.as<ProcessCrashed>();
  if (crashed == nullptr) return {};
  return crashed->was_printed ? fmt::format("{} printed \"{}\"", node, crashed->line)
                              : fmt::format("on {}, {}", node, crashed->line);
}

bool is_crash_violation(const Message& crash, NodeId node, const std::string& evidence, RunNotes& notes) {
  const auto* const crashed = crash.as<ProcessCrashed>();
  if (crashed != nullptr && !crashed->was_printed) return true;
  return notes.raise(crashed != nullptr ? doubts::crash_report : doubts::exception, node, evidence);
}

ProcessEnds::ProcessEnds(const Config& config, NodeId node, RunNotes& notes)
    : config_(config),
      node_(node),
      name_(config.names[node.value]),
      notes_(notes),
      expected_(optional_pattern("expected_ends", config.own.at(node).expected_ends)) {}

bool ProcessEnds::is_expected(const std::string& end) const {
  return expected_ && expected_->match(config_.variables.in_text(end));
}

bool ProcessEnds::is_expected(const ExceptionWatch::Exception& exception) const {
  return is_expected(exception.text) || (!exception.location.empty() && is_expected(exception.location));
}

bool ProcessEnds::has_lost_main_thread() const {
  const auto& exception = suspicions_.at_top_level;
  if (!exception || !exception->has_ended_main_thread || suspicions_.has_exited) return false;
  // Otherwise it may be a probe whose end went unnoticed, as in may_be_probe().
  return config_.plans.at(node_).kind == NodeKind::server && !mentions_network_error(exception->text);
}

void ProcessEnds::confirm_panic(Monotonic now) {
  if (now >= panic_.expires || suspicions_.crashed) return;
  suspicions_.crashed = {std::exchange(panic_, {}).text, true};
  report_by(now, {});
}

Message ProcessEnds::crash() const {
  if (suspicions_.crashed) return Message::of(*suspicions_.crashed);
  const bool was_fatal = suspicions_.has_exited || has_lost_main_thread();
  const auto& exception = exceptions_.found() || !was_fatal ? exceptions_.found() : suspicions_.at_top_level;
  return exception && !is_expected(*exception) ? Message::of(Uncaught{exception->text, exception->location})
                                               : Message();
}

bool ProcessEnds::is_network_error(const Message& cause, Monotonic now) const {
  const std::string line = crash_line(cause);
  return cause.as<Uncaught>() != nullptr
             ? now < network_error_until_ && !is_programming_error(line)
             : mentions_network_error(line) || (line.ends_with(':') && now < network_error_until_);
}

/// Scripts run programs that are meant to fail: `until python3 ping.py; do sleep 1; done`, or a driver's `... || true`.
bool ProcessEnds::may_be_probe(Monotonic now) const {
  const bool is_job = config_.plans.at(node_).kind != NodeKind::server;
  if (!suspicions_.has_exited || suspicions_.crashed) return false;
  if (is_network_error(crash(), now)) return true;
  const auto& exception = exceptions_.found();
  if (!exception) return is_job && !is_programming_error(crash_line(crash()));
  return exception->text.starts_with("AssertionError") &&
         waits_for_script(config_.own.at(node_).run, script_of(exception->location));
}

void ProcessEnds::report_by(Monotonic now, Duration delay) {
  if (!suspicions_.crashed && !suspicions_.at_top_level && !exceptions_.found()) return forget_crash();
  suspicions_.due = std::min(suspicions_.due, now + delay);
  suspicions_.is_probe = may_be_probe(now);
  notes_.set_unreported_crash(node_, suspicions_.is_probe ? Message() : crash());
}

void ProcessEnds::forget_crash() {
  if (std::exchange(suspicions_, {}).due != Monotonic::max()) notes_.set_unreported_crash(node_, {});
  static_cast<void>(exceptions_.take());
}

void ProcessEnds::dismiss_with_warning() {
  const auto& exception = exceptions_.found() ? exceptions_.found() : suspicions_.at_top_level;
  if (exception && !is_expected(*exception) && programming_error_in(exception->text).empty())
    notes_.raise(
        doubts::logged_error, node_,
        fmt::format("an exception reached the top of a script on {}: {}", name_, signature_of_line(exception->text)));
  forget_crash();
}

void ProcessEnds::report_crash(Context& context) {
  if (crash().empty() || suspicions_.is_probe) return dismiss_with_warning();
  context.observe_message(crash());
  forget_crash();
}

void ProcessEnds::add_line(const WrittenLine& line, Monotonic now) {
  last_writer_ = line.writer.process;
  last_line_at_ = now;
  const std::string text(without_progress(without_colors(line.text)));
  if (begins_exception(text)) {
    if (suspicions_.is_probe) dismiss_with_warning();
    network_error_until_ = {};
  }
  if (mentions_network_error(text)) network_error_until_ = now + time_to_die;
  if (is_expected(text)) {
    expected_until_ = now + time_to_die;
    if (suspicions_.crashed && suspicions_.crashed->line.ends_with(':')) suspicions_.crashed.reset();  // Rust's heading
  } else if (is_panic_line(text)) {
    panic_ = {excerpt_of(text, 1000), line.writer.process, now + time_to_die};
  } else if (text.starts_with("goroutine ") && text.ends_with("]:")) {
    confirm_panic(now);
  } else if (!suspicions_.crashed && is_report(text)) {
    suspicions_.crashed = {excerpt_of(text, 1000), true};
    return report_by(now, {});
  }
  if (config_.talks) return;
  if (const std::string_view type = programming_error_in(text); !type.empty() && now >= expected_until_)
    notes_.raise(doubts::logged_error, node_,
                 fmt::format("the output of {} mentions {}, which usually means a bug", name_, type));
  // The exit status of a command that runs beside the node's own is checked elsewhere.
  exceptions_.add(text, line.follows_in_write, line.writer.command == 0 ? line.writes : 1);
  suspicions_.has_exited = suspicions_.has_exited || script_failed_at_ == now;
  if (exceptions_.found() && is_expected(*exceptions_.found())) static_cast<void>(exceptions_.take());
  if (const auto* const exception = exceptions_.new_at_top_level()) suspicions_.at_top_level = *exception;
  report_by(now, has_lost_main_thread() && !exceptions_.found() ? time_to_clean_up : time_to_die);
}

void ProcessEnds::add_process(const FailedProcess& process, Monotonic now) {
  if (process.own_id == panic_.process && (process.signal == 0 || is_crash_signal(process.signal))) confirm_panic(now);
  if (config_.talks || (suspicions_.crashed && notes_.is_promoted(doubts::crash_report))) return;
  if (process.status == 1 && process.command == 0) {
    const bool has_printed = process.own_id == last_writer_;
    if (!has_printed && !is_interpreter(process.name)) return;
    if (const std::string& logged = exceptions_.logged_at_top_level(); !logged.empty() && !is_expected(logged))
      notes_.raise(
          doubts::logged_error, node_,
          fmt::format("a script on {} exited with status 1 after logging {}", name_, signature_of_line(logged)));
    if (!has_printed)
      script_failed_at_ = now;
    else if (auto last_words = exceptions_.take_last_words())
      suspicions_.at_top_level = std::move(last_words);
    suspicions_.has_exited = true;
  } else if (process.signal == 0 && process.command == 0) {  // Perl's `die` exits with errno, or with 255
    auto message = exceptions_.perl_message();
    if (!message || process.own_id != last_writer_ || now >= last_line_at_ + time_to_die) return;
    // A script with a shebang line runs under its own name, which its message has too.
    if (!process.name.starts_with("perl") && !names_script(message->text, process.name)) return;
    suspicions_.at_top_level = std::move(message);
    suspicions_.has_exited = true;
  } else if (is_crash_signal(process.signal) && (process.signal != SIGABRT || now >= expected_until_)) {
    std::string end = fmt::format("{} was killed by SIG{}", without_colors(process.name), sigabbrev_np(process.signal));
    if (is_expected(end))
      expected_until_ = now + time_to_die;
    else
      suspicions_.crashed = {std::move(end), false};
  }
  report_by(now, time_to_die);
}

bool ProcessEnds::add_exit(Context& context, const Exit& exit, const OutputTail& output) {
  if (exit.status == 0 && (suspicions_.is_probe || crash().empty())) report_crash(context);
  Message cause = crash();
  forget_crash();
  const std::string reason = cause.empty() || exit.status == 0 ? output.last_message() : crash_line(cause);
  const bool expected = context.now() < expected_until_ ||
                        (context.now() < expected_until_ + time_to_clean_up && is_expected(output.last_message())) ||
                        is_expected(fmt::format("exited with status {}", exit.status));

  const RestartPolicy policy = config_.own.at(node_).restart;
  const bool is_server = config_.plans.at(node_).kind == NodeKind::server;
  const bool restarts =
      exit.was_stopped ||
      (is_server && (policy == RestartPolicy::always || (policy == RestartPolicy::on_failure && exit.status != 0)));
  if (!restarts && !is_server) {
    const bool names_tests = exit.status != 0 && exit.tests && !exit.tests->failed.empty();
    if (names_tests) notes_.set_failed_tests(node_, exit.tests->failed);
    context.observe(names_tests
                        ? JobEnded{name_, exit.status, exit.tests->failures_text(), exit.tests->failed.front().cause()}
                        : JobEnded{name_, exit.status, output.joined(), reason});
    if (exit.status != 0) return false;
  } else if (!restarts && !expected) {
    context.observe(Ended{exit.status, output.joined(), reason});
  } else {
    context.observe(Stopped{exit.status, reason});
    if (!expected) warn_of_exit(exit);
  }
  // Many Compose projects let a service fail and restart until its database is up. Without a restart, the exit is
  // checked.
  const bool is_excused =
      is_network_error(cause, context.now()) && (restarts ? exit.is_in_setup : is_server && exit.status == 1);
  if (!cause.empty() && !is_excused) context.observe_message(std::move(cause));
  return restarts;
}

void ProcessEnds::warn_of_exit(const Exit& exit) {
  if (!exit.was_stopped)
    notes_.warn(fmt::format("{} exited with status {} and was restarted", name_, exit.status));
  else if (exit.status != 0 && exit.status != 128 + stop_signal_of(config_, node_) && exit.status != 128 + SIGKILL)
    notes_.warn(fmt::format("{} exited with status {} after its stop signal", name_, exit.status));
}

}  // namespace orrery::programs
