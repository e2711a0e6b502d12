// orrery new --programs: writes a project that tests unmodified servers, after checking that its scenarios load.
#include <algorithm>
#include <filesystem>
#include <optional>
#include <ostream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/process/enum_names.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/shell_path.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/needed_programs.hpp"
#include "tools/cli/commands/extensions.hpp"
#include "tools/cli/templates/new_system.hpp"
#include "tools/intercept/commands/new_programs.hpp"
#include "tools/intercept/compose/given.hpp"

namespace orrery::tools {
namespace {

std::optional<RecordKind> record_kind_named(const std::string& name) {
  const std::optional<RecordKind> kind = value_named<RecordKind>(name);
  if (!kind && !name.empty())
    throw BadInput(
        fmt::format("--records: expected one of {}, found \"{}\"", fmt::join(enum_names<RecordKind>, ", "), name));
  return kind;
}

}  // namespace

int new_servers(Console& console, const std::string& name, const std::string& folder, const ProgramArguments& servers) {
  const std::vector<const System*>& systems = known_systems(console);
  const auto system = std::ranges::find(systems, "programs", &System::name);
  if (system == systems.end())
    throw BadInput("--programs: this build cannot run unmodified binaries; use orrery itself, on x86-64 Linux");
  if (std::filesystem::exists(folder)) throw BadInput(fmt::format("{}: already exists and was not changed", folder));
  const std::filesystem::path here = std::filesystem::current_path();
  const std::optional<RecordKind> records = record_kind_named(servers.records);
  const GivenPrograms given = given_programs(console.in, servers, here);
  ServersProject project = servers_project({name, folder, given.source, here}, given.nodes, records);
  for (const NewFile& file : project.files)
    if (file.path.ends_with(".json"))
      static_cast<void>(scenario::load_scenarios(fmt::format("{}/{}", folder, file.path), file.text, systems));
  project.files.push_back(schema_file(**system));
  write_files(folder, project.files);
  if (console.verbosity < 0) return as_expected;
  for (const std::string& note : project.notes) console.err << fmt::format("note: {}\n", visible(note));
  for (const ProgramNode& node : given.nodes.nodes)
    if (const std::string missing = missing_program(node.command); node.image.empty() && !missing.empty())
      console.err << fmt::format("note: {}: {}\n", node.names, missing);
  for (const std::string& line : project.scope) console.err << visible(line) << '\n';
  console.err << fmt::format("wrote {0}; next: {1} fuzz {0}/scenario.json --seeds 1..50\n", shell_path(folder),
                             program_name());
  return as_expected;
}

}  // namespace orrery::tools
