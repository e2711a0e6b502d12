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

#include <fmt/format.h>

#include "algorithms/process/options.hpp"
#include "sim/language/words.hpp"
#include "sim/scenario/error.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/files.hpp"
#include "tools/cli/commands/command.hpp"
#include "tools/render/diagrams/render.hpp"

namespace orrery::tools {
namespace {

enum class Colors : std::uint8_t { automatic, always, never };

struct Common {
  bool quiet = false;
  bool verbose = false;
  Colors color = Colors::automatic;
};

int run_parsed(std::vector<std::string> words, Console& console) {
  Program program(
      fmt::format("{}: deterministic simulation testing for distributed systems. The same scenario and seed always "
                  "give the same run.",
                  program_name() == "orrery" ? "Orrery" : program_name() + ", a testbed built with Orrery"),
      fmt::format(
          "Exit status: 0 everything was as expected, 1 a failure was found, 2 invalid input or nothing selected,\n3 "
          "an internal error in {} or nondeterminism, 4 undecided (check, explore, maelstrom), 130 interrupted.",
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
  const bool has_shipped_systems = program_name() == "orrery";
  std::map<std::string, Action> actions;
  program.begin_group("Everyday commands");
  actions.emplace("run", add_run(program));
  actions.emplace("fuzz", add_fuzz(program));
  actions.emplace("shrink", add_shrink(program));
  actions.emplace("why", add_why(program));
  actions.emplace("draw", add_draw(program));
  actions.emplace("new", add_new(program));
  actions.emplace("list", add_list(program));
  actions.emplace("describe", add_describe(program));
  program.begin_group("Debugging commands");
  actions.emplace("play", add_play(program));
  actions.emplace("show", add_show(program));
  if (has_shipped_systems || std::ranges::any_of(console.systems, &System::runs_programs)) {
    actions.emplace("shell", add_shell(program));
    actions.emplace("debug", add_debug(program));
  }
  actions.emplace("diff", add_diff(program));
  program.begin_group("Further testing commands");
  actions.emplace("explore", add_explore(program));
  actions.emplace("check", add_check(program));
  actions.emplace("mutants", add_mutants(program));
  actions.emplace("merge", add_merge(program));
  if (has_shipped_systems) actions.emplace("maelstrom", add_maelstrom(program));
  actions.emplace("live", add_live(program));
  actions.emplace("serve", add_serve(program));
  program.begin_group("Scenario file commands");
  actions.emplace("validate", add_validate(program));
  actions.emplace("fmt", add_fmt(program));
  actions.emplace("schema", add_schema(program));
  program.begin_group("Teaching commands");
  actions.emplace("catalogue", add_catalogue(program));
  if (has_shipped_systems) actions.emplace("lab", add_lab(program));
  actions.emplace("figures", add_figures(program));
  program.begin_group("Other commands");
  if (has_shipped_systems || std::ranges::any_of(console.systems, &System::runs_programs))
    actions.emplace("doctor", add_doctor(program));
  actions.emplace("hash", add_hash(program));
  if (has_shipped_systems) actions.emplace("bench", add_bench(program));
  const Asked asked = program.parse(std::move(words));
  if (asked.text) {
    console.out << *asked.text;
    return as_expected;
  }
  console.color = common.color == Colors::always || (common.color == Colors::automatic && console.terminal);
  console.verbosity = common.quiet ? -1 : common.verbose ? 1 : 0;
  return actions.at(asked.command)(console);
}

/// Why a stream failed. Writes one more character to get errno.
std::string why_not_written(std::ostream& out) {
  out.clear();
  errno = 0;
  out.put('\n').flush();
  return errno == 0 ? "" : ": " + std::generic_category().message(errno);
}

}  // namespace

int run_program(std::vector<std::string> arguments, Console& console) {
  const auto complain = [&console](std::string_view text) {
    console.err << program_name() << ": ";
    for (const std::string_view line : sim::parts_of(text, '\n')) console.err << visible(line) << '\n';
  };
  try {
    const int status = run_parsed(std::move(arguments), console);
    console.out.flush();
    if (console.out) return status;
    complain("cannot write to standard output" + why_not_written(console.out));
    return bad_input;
  } catch (const BadInput& error) {
    complain(error.what());
    return bad_input;
  } catch (const diagrams::RenderError& error) {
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
    complain(fmt::format("internal error in {}: {}", program_name(), error.what()));
    return defect;
  }
}

}  // namespace orrery::tools
