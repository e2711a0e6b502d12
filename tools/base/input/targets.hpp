// Targets: what the arguments FILE, DIR, FILE#variant and - of a command mean.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace orrery::tools {

/// One scenario file to read.
struct Target {
  std::string file;     ///< as given, or as found in a folder; `-`: standard input
  std::string variant;  ///< only this one; empty: all
};

/// KIND, if the argument is `generated:KIND` and no file has that name.
[[nodiscard]] std::optional<std::string> generated_system(const std::string& argument);

/// The files that end in .json below a folder, in order of path. Hidden ones are passed over, and build folders.
[[nodiscard]] std::vector<std::string> json_files_in(const std::string& folder);

/// A file in a folder that is no scenario.
struct PassedOver {
  std::string file;
  std::string why;  ///< it was probably meant to be one: what is wrong with it; empty: it is something else
};

/// The files that the arguments name, folders replaced by the scenarios in them: JSON files whose names don't begin
/// with `_` and that have the look of a scenario, or can't be read as JSON at all, so that a broken one is not
/// overlooked. What else is there is added to `passed_over`, if that is not null. Throws BadInput: a file that is not
/// there, a folder without a scenario, no argument at all. Directory entries that use one of `native_systems` are
/// skipped, because this build cannot run them.
[[nodiscard]] std::vector<Target> find_targets(const std::vector<std::string>& arguments,
                                               std::vector<PassedOver>* passed_over = nullptr,
                                               const std::vector<std::string>& native_systems = {});

/// As find_targets(), without variants: in folders also the files that begin with `_`, which scenarios extend.
[[nodiscard]] std::vector<std::string> find_files(const std::vector<std::string>& arguments);

}  // namespace orrery::tools
