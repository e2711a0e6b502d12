// Files generated from templates, held in memory until they are written to disk.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace orrery::tools {

/// A file to write, with a path relative to the target directory.
struct NewFile {
  std::string path;
  std::string text;
  bool is_edit = false;  ///< the text is an edited copy of the file that it replaces
};

/// Writes all files or none, and replaces only those that it edits. Throws BadInput.
void write_files(const std::filesystem::path& folder, const std::vector<NewFile>& files);

}  // namespace orrery::tools
