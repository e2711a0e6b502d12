// Generates a starter algorithm: a renamed copy of echo, the smallest complete system, either as a separate project or
// as a directory in this tree.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "algorithms/process/system.hpp"
#include "tools/base/scaffold/new_file.hpp"

namespace orrery::tools {

/// The system name for a project directory: `my-lock` gives `my_lock`. Throws BadInput if that is not a valid C++
/// namespace name.
[[nodiscard]] std::string system_name_of(const std::string& folder);

/// Where the GitHub workflow of a project goes: to the top of its repository, since GitHub reads no others. Here and
/// below, `directory` is absolute and has no separator at its end.
[[nodiscard]] std::filesystem::path project_workflow(const std::filesystem::path& directory);

/// A whole project: sources, scenarios, tests, CI workflows. `orrery_git`: where Meson gets Orrery from if it is not
/// installed; empty: from nowhere.
[[nodiscard]] std::vector<NewFile> project_files(const std::string& system, const std::filesystem::path& directory,
                                                 const std::string& orrery_git);
/// A project whose only source is one orrery::Test.
[[nodiscard]] std::vector<NewFile> one_file_project(const std::string& name, const std::filesystem::path& directory,
                                                    const std::string& orrery_git);

/// The same system for the Orrery checkout at `root`, with the edited files that register it. Throws BadInput if `root`
/// is not a checkout or the name is taken.
[[nodiscard]] std::vector<NewFile> algorithm_files(const std::string& system, const std::string& root);

/// The `$schema` of a generated scenario. The file is next to it, so that every clone of a repository has it.
[[nodiscard]] inline std::string schema_name(const std::string& system) { return "orrery-" + system + ".schema.json"; }
[[nodiscard]] NewFile schema_file(const System& system);

}  // namespace orrery::tools
