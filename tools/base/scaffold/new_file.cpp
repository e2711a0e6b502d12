// No file is moved into place until all of them have been written.
#include "tools/base/scaffold/new_file.hpp"

#include <algorithm>
#include <deque>
#include <iterator>
#include <ranges>

#include "tools/base/console/failure.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"

namespace orrery::tools {

void write_files(const std::filesystem::path& folder, const std::vector<NewFile>& files) {
  std::vector<std::filesystem::path> directories;
  std::vector<std::string> created;
  try {
    std::deque<OutputFile> pending;
    for (const NewFile& file : files) {
      const std::filesystem::path path = folder / file.path;
      std::ranges::move(create_output_directory(path.parent_path()), std::back_inserter(directories));
      pending.emplace_back(path, file.is_edit ? OutputKind::any : OutputKind::unmarked).write(file.text);
      pending.back().flush();
    }
    for (std::size_t i = 0; i < files.size(); ++i) {
      pending[i].commit();
      if (!files[i].is_edit) created.push_back(files[i].path);
    }
  } catch (const BadInput&) {
    remove_outputs(folder, created);
    for (const std::filesystem::path& directory : std::views::reverse(directories)) remove_empty_directory(directory);
    throw;
  }
}

}  // namespace orrery::tools
