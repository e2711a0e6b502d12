// orrery shell and orrery debug: replay a run of unmodified binaries up to a point, and look into one of its nodes.
#include <csignal>
#include <memory>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/input/moment.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/cli/commands/debug_options.hpp"

#ifdef ORRERY_PROGRAMS
#include "tools/intercept/debug/core_file.hpp"
#include "tools/intercept/debug/gdb_session.hpp"
#include "tools/intercept/debug/shell.hpp"
#include "tools/intercept/debug/stream_relay.hpp"
#endif

namespace orrery::tools {
namespace {

struct InspectOptions {
  std::string target;
  Selection selection;
  StrategyWords strategy;
  std::string picks_file;
  std::string at;
  std::string node;
  std::vector<std::string> words;  ///< a command, or arguments for gdb
  bool heal = false;
  std::string process;
  bool stacks = false;
  std::string core;
};

void add_point_in_run(Arguments& command, InspectOptions& options) {
  command.option("--at EVENT|TIME", options.at,
                 "replay up to this event number, or a time such as 1.5s (default: the violation, or else the end)");
  command.option("--node NAME", options.node, "the node (default: the one that violated a property, or the only one)");
  add_overrides(command, options.selection.overrides);
  add_run_strategy(command, options.strategy);
  command.option("--picks FILE", options.picks_file, "replay a fault schedule that `fuzz --strategy guided` saved");
  command.option("-k WORDS", options.selection.keyword,
                 "select scenarios whose FILE#variant, sweep or name contains this text");
}

#ifdef ORRERY_PROGRAMS

/// Lets a session watch a run, and brings its status back from the child process.
class SessionOutput final : public Output {
 public:
  explicit SessionOutput(programs::DebugSession& session) : session_(session) {}

  [[nodiscard]] std::optional<int> status() const { return status_; }
  [[nodiscard]] sim::Observer& start(const sim::Plan&, Sender sender) override {
    sender_ = sender;
    return session_;
  }
  void finish(const sim::RunResult& result) override {
    if (result.events > 0) sender_->send(std::to_string(session_.status()));
  }
  void receive(std::string_view bytes) override { status_ = std::stoi(std::string(bytes)); }

 private:
  programs::DebugSession& session_;
  std::optional<Sender> sender_;
  std::optional<int> status_;
};

/// The run, the point in it and the node that a command line names.
struct InspectedRun {
  InspectedRun(Console& console, InspectOptions options, std::string_view who) {
    if (!options.at.empty()) at = moment_of("--at", options.at);
    std::optional<sim::FaultPicks> picks =
        load_picks(console, options.picks_file, options.strategy, options.selection.overrides);
    options.selection.targets = {options.target};
    scenarios = load_all(options.selection, console);
    const sim::Plan& plan = the_one_run_of_binaries(scenarios, who);
    if (!options.node.empty()) node = node_called(plan, options.node);
    spec = spec_of(plan, options.selection.overrides);
    spec.strategy = strategy_of(options.strategy);
    check_strategy(spec.strategy, scenarios);
    spec.picks = std::move(picks);
    spec.limits.until_event = at.event;
    spec.limits.until_time = at.time;
  }

  /// Returns the session's status.
  int watch(Console& console, programs::DebugSession& session) const {
    const programs::TerminalSettings restored(user);  // the child may be killed before it has restored them
    ProcessLimits limits;
    limits.forwards_signals = true;
    limits.on_output = [&console](std::string_view text) { console.err << text << std::flush; };
    SessionOutput output(session);
    const Execution execution = Executor(limits).run(scenarios.front().plan, spec, {&output});
    if (const std::optional<int> status = output.status()) return *status;
    if (!execution.death) throw BadInput("the nodes could not be started: " + execution.result.failure);
    for (const int signal : ending_signals)
      if (execution.death->how.starts_with(fmt::format("signal {} ", signal))) return interrupted;
    throw Defect("the simulation ended unexpectedly: " + execution.death->how);
  }

  std::vector<scenario::Scenario> scenarios;
  RunSpec spec;
  Moment at;
  std::optional<NodeId> node;
  programs::UserStreams user;
};

/// One word is a line for the shell, and several are a program and its arguments. shell_word() would need bash.
std::string command_line_of(const std::vector<std::string>& words) {
  if (words.size() == 1) return words.front();
  std::string line;
  for (const std::string& word : words) line += fmt::format("'{}' ", sim::replaced(word, "'", R"('\'')"));
  return line;
}

int shell_command(Console& console, const InspectOptions& options) {
  const InspectedRun run(console, options, "shell");
  programs::ShellSession session(run.user,
                                 {run.node, command_line_of(options.words), options.heal, console.verbosity < 0});
  return run.watch(console, session);
}

int debug_command(Console& console, const InspectOptions& options) {
  if (!options.core.empty() && (options.stacks || !options.words.empty()))
    throw BadInput("--core does not start gdb, so it cannot be used with --stacks or with arguments for gdb");
  InspectedRun run(console, options, "debug");
  if (!options.core.empty()) {
    check_output(options.core, OutputKind::core_file);
    programs::CoreSession session(run.user, run.node, options.process, options.core);
    return run.watch(console, session);
  }
  if (installed_program("gdb").empty())
    throw BadInput("gdb is not installed (Debian package gdb); --core FILE writes a core file without it");
  programs::GdbSession session(
      run.user, {run.node, options.process, options.stacks ? Moment{} : run.at, options.words, options.stacks});
  static const programs::GdbSession* current = nullptr;  // a limit is a plain function
  current = &session;
  if (!options.stacks)
    run.spec.limits = {.until_event{}, .until_time{}, .interrupted = [] { return current->is_over(); }};
  const int status = run.watch(console, session);
  current = nullptr;
  return status;
}

#else

int shell_command(Console&, const InspectOptions&) {
  throw BadInput("this build cannot run unmodified binaries: that needs Linux on x86-64");
}

int debug_command(Console& console, const InspectOptions& options) { return shell_command(console, options); }

#endif

}  // namespace

Action add_shell(Program& program) {
  const auto options = std::make_shared<InspectOptions>();
  Arguments command = program.command("shell", "replay a run of unmodified binaries, and open a shell inside a node",
                                      "  orrery shell bank.json --seed 7 --at 5.04s --node redis\n"
                                      "  orrery shell bank.json --seed 7 --node redis -- redis-cli get alice");
  command.required("TARGET", options->target, "one run: FILE or FILE#variant");
  command.list("COMMAND", options->words,
               "after --: a program and its arguments, or one line for sh; its exit status becomes that of orrery "
               "(default: a shell)");
  add_point_in_run(command, *options);
  command.flag("--heal", options->heal, "end the partitions and pauses that are in force at that point");
  return [options](Console& console) { return shell_command(console, *options); };
}

Action add_debug(Program& program) {
  const auto options = std::make_shared<InspectOptions>();
  Arguments command = program.command("debug", "replay a run of unmodified binaries, and attach gdb or print stacks",
                                      "  orrery debug bank.json --seed 7 --at 5.04s --node redis\n"
                                      "  orrery debug bank.json --seed 7 --node redis --stacks");
  command.required("TARGET", options->target, "one run: FILE or FILE#variant");
  command.list("ARGUMENT", options->words, "after --: further arguments for gdb");
  add_point_in_run(command, *options);
  command.option("--process PID|NAME", options->process, "the process, if the node has several other than shells");
  command.flag("--stacks", options->stacks, "print the stack of each thread of the node, and exit");
  command.option("--core FILE", options->core, "write a core file of the process, and exit; this does not need gdb");
  return [options](Console& console) { return debug_command(console, *options); };
}

}  // namespace orrery::tools
