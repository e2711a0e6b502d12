// Programs that speak a protocol on their standard streams (Config::talks) have checkers of their own, so only patterns
// and history entries apply to them.
#include "tools/intercept/nodes/node_output.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/intercept/checks/assertion_lines.hpp"
#include "tools/intercept/nodes/service_options.hpp"

namespace orrery::programs {
namespace {

constexpr Duration time_to_die = std::chrono::milliseconds(100);

/// The program that dash, bash or env could not find on PATH; empty if the line says no such thing.
std::string program_not_found(std::string_view line) {
  const bool is_env = line.starts_with("env: ") || line.starts_with("/usr/bin/env: ");
  const bool is_shell = line.ends_with(": not found") || line.ends_with(": command not found");
  if (is_env ? !line.ends_with(": No such file or directory") : !is_shell) return {};
  line = line.substr(0, line.rfind(": "));
  const std::size_t begin = line.rfind(": ");
  if (begin == std::string_view::npos || (!is_env && line.find("sh: ") == std::string_view::npos)) return {};
  return std::string(line.substr(begin + 2));
}

}  // namespace

void refuse_missing_program(const std::string& node, int status, const OutputTail& output) {
  constexpr int not_found = 127;
  if (status != not_found) return;
  for (const std::string& line : output.last(1)) {
    const std::string program = program_not_found(line);
    // A file in the node's own directory may have been lost to a fault.
    if (!program.empty() && !program.starts_with("./") && !program.starts_with("/node/"))
      throw tools::BadInput(fmt::format("{}: {} is not installed, or not on PATH (\"{}\")", node, program, line));
  }
}

void NodeOutput::add_line(Context& context, const std::string& line, Face& face) {
  context.observe(Printed{line});
  // A server such as gunicorn opens its port, and so ends the setup, before it loads the application.
  if (line.starts_with("ModuleNotFoundError: ") || line.starts_with("Error: Cannot find module "))
    blame_missing_image(config_, context.self(), line);
  std::optional<Asserted> assertion = config_.talks ? std::nullopt : assertion_in(line);
  if (assertion) {
    context.observe(*std::move(assertion));
  } else {
    tail_.add(line);
    notes_.add_line(context.self(), line);
  }
  if (!config_.talks) {
    exceptions_.add(line);
    if (exceptions_.found()) exception_due_ = std::min(exception_due_, context.now() + time_to_die);
    if (const std::string program = program_not_found(line); !program.empty())
      notes_.warn(fmt::format("{} tried to run {}, which is not installed", config_.names[context.self().value],
                              excerpt_of(program, 100)));
  }
  operations_.take(context, line);
  for (const LinePattern& pattern : patterns_) {
    std::optional<LinePattern::Match> match = pattern.match(line);
    if (!match) continue;
    if (const std::optional<Role> role = pattern.role())
      face = {face.runs, *role, match->has_number ? std::optional(match->fact.number) : std::nullopt};
    match->fact.line = excerpt_of(line, 1000);
    context.observe(std::move(match->fact));
  }
}

bool NodeOutput::add_sdk_message(Context& context, const std::string& text) {
  if (config_.talks) return false;
  SdkMessage message = read_sdk_message(text);
  if (message.kind == SdkMessage::Kind::assertion)
    context.observe(std::move(message.assertion));
  else if (message.kind != SdkMessage::Kind::ignored)
    context.observe(Printed{text});
  return message.kind == SdkMessage::Kind::setup_complete;
}

void NodeOutput::report_exception(Context& context) {
  exception_due_ = Monotonic::max();
  if (std::optional<ExceptionWatch::Exception> exception = exceptions_.take())
    context.observe(Uncaught{std::move(exception->text), std::move(exception->location)});
}

std::string NodeOutput::explain_exit(Context& context, int status) {
  if (!config_.talks) refuse_missing_program(config_.names[context.self().value], status, tail_);
  if (status == 0) report_exception(context);
  exception_due_ = Monotonic::max();
  if (const std::optional<ExceptionWatch::Exception> exception = exceptions_.take()) return exception->text;
  return tail_.last_message();
}

}  // namespace orrery::programs
