#include "tools/base/output/directories.hpp"

#include <algorithm>
#include <cerrno>
#include <map>
#include <system_error>

#include <unistd.h>

#include "tools/base/input/files.hpp"
#include "tools/base/output/output_file.hpp"

namespace orrery::tools {
namespace {

bool is_file_within(const std::filesystem::path& directory, const std::filesystem::path& name) {
  if (name.is_absolute() || std::ranges::any_of(name, [](const auto& part) { return part == ".."; })) return false;
  std::error_code failed;
  const std::filesystem::file_status status = symlink_status(directory / name, failed);
  return exists(status) && !is_directory(status);
}

void remove_emptied_parents(const std::filesystem::path& directory, const std::filesystem::path& name) {
  for (std::filesystem::path parent = name.parent_path(); !parent.empty(); parent = parent.parent_path())
    remove_empty_directory(directory / parent);
}

void move_output_file(const std::filesystem::path& from, const std::filesystem::path& to) {
  std::error_code failed;
  rename(from, to, failed);
  if (!failed) return;
  const ReadBytes contents = failed == std::errc::cross_device_link ? read_bytes(from) : ReadBytes();
  if (!contents.bytes) refuse_unwritable(to, failed.value());
  write_output(to, OutputKind::any, *contents.bytes);
  unlink(from.c_str());
}

}  // namespace

std::vector<std::filesystem::path> create_output_directory(const std::filesystem::path& directory) {
  std::vector<std::filesystem::path> created;
  std::filesystem::path path;
  for (const std::filesystem::path& part : directory) {
    path /= part;
    std::error_code failed;
    if (is_directory(path, failed)) continue;
    if (create_directory(path, failed)) {
      created.push_back(path);
      sync_directory_of(path);
    }
    if (failed) refuse_unwritable(directory, failed == std::errc::file_exists ? ENOTDIR : failed.value());
  }
  return created;
}

void remove_outputs(const std::filesystem::path& directory, const std::vector<std::string>& names) {
  for (const std::string& name : names)
    if (is_file_within(directory, name) && unlink((directory / name).c_str()) == 0)
      remove_emptied_parents(directory, name);
}

std::vector<std::string> move_outputs(const std::filesystem::path& from, const std::filesystem::path& to,
                                      const std::vector<std::string>& names) {
  std::vector<std::string> moved;
  std::map<std::filesystem::path, std::filesystem::path> last_in_directory;
  for (const std::string& name : names) {
    if (!is_file_within(from, name)) continue;
    const std::filesystem::path target = to / name;
    create_output_directory(target.parent_path());
    move_output_file(from / name, target);
    last_in_directory[target.parent_path()] = target;
    moved.push_back(name);
  }
  for (const auto& [directory, file] : last_in_directory) sync_directory_of(file);
  return moved;
}

void link_output_directory(const std::filesystem::path& link, const std::filesystem::path& target) {
  std::error_code ignored;
  if (is_symlink(link, ignored)) unlink(link.c_str());
  create_directory_symlink(target, link, ignored);
}

void remove_empty_directory(const std::filesystem::path& directory) { rmdir(directory.c_str()); }

}  // namespace orrery::tools
