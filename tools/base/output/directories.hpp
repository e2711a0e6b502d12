// Creates directories for outputs, and moves and removes the files in them. Files are always given by name, from a
// record of what Orrery wrote, and never found by a pattern. A name that leads out of its directory is ignored, because
// a record can be edited.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace orrery::tools {

/// Creates the directory and its parents. Returns those that it created, outermost first. Throws BadInput.
std::vector<std::filesystem::path> create_output_directory(const std::filesystem::path& directory);

/// Removes those of the files that exist, and the subdirectories that this leaves empty.
void remove_outputs(const std::filesystem::path& directory, const std::vector<std::string>& names);

/// Moves those of the files that exist, in order. Returns the names that it moved. Throws BadInput.
std::vector<std::string> move_outputs(const std::filesystem::path& from, const std::filesystem::path& to,
                                      const std::vector<std::string>& names);

/// Makes `link` a symbolic link to `target`, in place of any other link. Does nothing if it is something else, or if
/// the file system has no links.
void link_output_directory(const std::filesystem::path& link, const std::filesystem::path& target);

/// Does nothing unless the path is an empty directory.
void remove_empty_directory(const std::filesystem::path& directory);

}  // namespace orrery::tools
