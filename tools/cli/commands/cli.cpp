// Declares all commands, parses the command line, and turns every error into a message on stderr and an exit status.
#include "tools/cli/commands/cli.hpp"

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <filesystem>
#include <map>
#include <new>
#include <ostream>
#include <system_error>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/process/options.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "sim/world/crash_context.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/output/destination.hpp"
#include "tools/cli/commands/command.hpp"

namespace orrery::tools {
namespace {

enum class Colors : std::uint8_t { automatic, always, never };

struct Common {
  bool quiet = false;
  bool verbose = false;
  Colors color = Colors::automatic;
};

struct CommandEntry {
  const char* group;
  const char* name;
  Action (*declare)(Program&);
  bool is_available = true;
};

/// Declaring all commands takes longer than a short run, so a command that is named first is declared alone.
std::map<std::string, Action> declare_commands(Program& program, const std::vector<std::string>& words,
                                               const Console& console) {
  const bool has_shipped_systems = program_name() == "orrery";
  const bool runs_programs = has_shipped_systems || std::ranges::any_of(console.systems, &System::runs_programs);
  std::vector<CommandEntry> commands{
      {"Everyday commands", "run", add_run},
      {"Everyday commands", "fuzz", add_fuzz},
      {"Everyday commands", "shrink", add_shrink},
      {"Everyday commands", "recheck", add_recheck},
      {"Everyday commands", "why", add_why},
      {"Everyday commands", "draw", add_draw},
      {"Everyday commands", "new", add_new},
      {"Everyday commands", "list", add_list},
      {"Everyday commands", "describe", add_describe},
      {"Debugging commands", "play", add_play},
      {"Debugging commands", "show", add_show},
      {"Debugging commands", "shell", add_shell, runs_programs},
      {"Debugging commands", "debug", add_debug, runs_programs},
      {"Debugging commands", "pack", add_pack, runs_programs},
      {"Debugging commands", "diff", add_diff},
      {"Further testing commands", "explore", add_explore},
      {"Further testing commands", "check", add_check},
      {"Further testing commands", "mutants", add_mutants},
      {"Further testing commands", "merge", add_merge},
      {"Further testing commands", "maelstrom", add_maelstrom, has_shipped_systems},
      {"Further testing commands", "live", add_live},
      {"Further testing commands", "serve", add_serve},
      {"Scenario file commands", "validate", add_validate},
      {"Scenario file commands", "fmt", add_fmt},
      {"Scenario file commands", "schema", add_schema},
      {"Teaching commands", "catalogue", add_catalogue},
      {"Teaching commands", "lab", add_lab, has_shipped_systems},
      {"Teaching commands", "figures", add_figures},
      {"Other commands", "doctor", add_doctor, runs_programs},
      {"Other commands", "hash", add_hash},
      {"Other commands", "bench", add_bench, has_shipped_systems},
  };
  std::erase_if(commands, [](const CommandEntry& command) { return !command.is_available; });
  const auto is_named = [&](const CommandEntry& command) { return !words.empty() && words.front() == command.name; };
  const bool is_any_named = std::ranges::any_of(commands, is_named);
  std::map<std::string, Action> actions;
  for (const CommandEntry& command : commands) {
    if (is_any_named && !is_named(command)) continue;
    program.begin_group(command.group);
    actions.emplace(command.name, command.declare(program));
  }
  return actions;
}

int run_parsed(std::vector<std::string> words, Console& console) {
  if (!words.empty() && words.front() == "help") {
    words.erase(words.begin());
    words.emplace_back("--help");
  }
  Program program(
      fmt::format("{}: deterministic simulation testing for distributed systems. The same scenario and seed always "
                  "give the same run.",
                  program_name() == "orrery" ? "Orrery" : program_name() + ", a testbed built with Orrery"),
      fmt::format("Exit status: 0 passed, 1 a failure was found, 2 invalid input or nothing selected,\n3 an internal "
                  "error in {} or nondeterminism, 4 undecided, 130 interrupted.",
                  program_name()),
      "  orrery run scenarios/raft/leader-crash.json\n"
      "  orrery describe raft");
  Common common;
  Arguments arguments = program.common();
  arguments.flag("-q,--quiet", common.quiet, "print only failures and errors");
  arguments.flag("-v,--verbose", common.verbose, "print all details, including what was not exercised");
  arguments.choice<Colors>("--color", common.color,
                           {{"auto", Colors::automatic}, {"always", Colors::always}, {"never", Colors::never}},
                           "auto uses color on a terminal unless NO_COLOR is set (default: auto)");
  program.answer("--version", version_text(), "print the version and exit");
  const std::map<std::string, Action> actions = declare_commands(program, words, console);
  const Asked asked = program.parse(std::move(words));
  if (asked.text) {
    console.out << *asked.text;
    return as_expected;
  }
  console.color = common.color == Colors::always || (common.color == Colors::automatic && console.terminal);
  console.verbosity = common.quiet ? -1 : common.verbose ? 1 : 0;
  return actions.at(asked.command)(console);
}

int run_or_build(std::vector<std::string> words, Console& console, const OnMissing& on_missing) {
  try {
    return run_parsed(std::move(words), console);
  } catch (const NotBuilt& missing) {
    if (on_missing) on_missing(missing);
    throw BadInput(missing.what());
  }
}

/// The errno with which a stream failed, or 0. Writes one more character to get it.
int write_error_of(std::ostream& out) {
  out.clear();
  errno = 0;
  out.put('\n').flush();
  return errno;
}

}  // namespace

int run_program(std::vector<std::string> arguments, Console& console, const OnMissing& on_missing) {
  const auto complain = [&console](std::string_view text) {
    console.err << program_name() << ": ";
    for (const std::string_view line : sim::parts_of(text, '\n')) console.err << visible(line) << '\n';
  };
  sim::crash_context->doing = sim::CrashContext::Doing::nothing;
  begin_command_outputs();
  try {
    const int status = run_or_build(std::move(arguments), console, on_missing);
    console.out.flush();
    if (console.out) return status;
    const int error = write_error_of(console.out);
    if (error == EPIPE) return status;  // the reader has seen enough
    complain("cannot write to standard output" + (error == 0 ? "" : ": " + std::generic_category().message(error)));
    return bad_input;
  } catch (const BadInput& error) {
    complain(error.what());
    return bad_input;
  } catch (const scenario::BadScenario& error) {
    console.err << error.what() << '\n';
    return bad_input;
  } catch (const OptionError& error) {
    complain(fmt::format("option \"{}\": {}", error.option(), error.what()));
    return bad_input;
  } catch (const std::filesystem::filesystem_error& error) {
    complain(fmt::format("{}: {}", error.path1().string(), error.code().message()));
    return bad_input;
  } catch (const std::bad_alloc&) {
    const std::string largest = largest_read();
    complain("not enough memory" + (largest.empty() ? "" : " for " + largest));
    return bad_input;
  } catch (const Nondeterminism& error) {
    complain(error.what());
    return defect;
  } catch (const std::exception& error) {
    if (sim::crash_context->doing != sim::CrashContext::Doing::nothing) {
      complain(fmt::format("the code under test threw an exception: {}", error.what()));
      return finding;
    }
    complain(fmt::format("internal error in {}: {}", program_name(), error.what()));
    return defect;
  }
}

}  // namespace orrery::tools
