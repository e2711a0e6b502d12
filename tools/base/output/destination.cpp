#include "tools/base/output/destination.hpp"

#include <algorithm>
#include <cerrno>
#include <map>
#include <set>
#include <system_error>

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/command_inputs.hpp"
#include "tools/base/input/run_inputs.hpp"
#include "tools/base/output/output_directory.hpp"
#include "tools/base/output/temporary_file.hpp"

namespace orrery::tools {
namespace {

std::map<std::filesystem::path, OutputKind>& checked_destinations() {
  static std::map<std::filesystem::path, OutputKind> kinds;
  return kinds;
}

/// The missing directories that this command will create.
std::set<std::filesystem::path>& planned_directories() {
  static std::set<std::filesystem::path> directories;
  return directories;
}

/// Unlike canonical(), this also follows a link to a file that does not exist yet.
std::filesystem::path final_link_target(std::filesystem::path path) {
  constexpr int links_max = 40;
  std::error_code failed;
  for (int i = 0; i < links_max && is_symlink(path, failed); ++i)
    path = path.parent_path() / read_symlink(path, failed);
  return path;
}

/// Whether a write of this kind to the path destroys nothing but an earlier output.
bool is_replaceable_by(const std::filesystem::path& path, OutputKind kind) {
  std::error_code failed;
  if (!exists(path, failed)) return true;
  if (!is_regular_file(path, failed)) return false;
  const OutputDirectory* const directory = OutputDirectory::holding(path);
  return file_size(path, failed) == 0 || (directory != nullptr && directory->lists(path)) || is_of_kind(path, kind);
}

}  // namespace

Destination::Destination(const std::filesystem::path& given) : path(given) {
  struct stat file {};
  const bool is_there = stat(given.c_str(), &file) == 0;
  if (!is_there && errno != ENOENT) refuse_unwritable(given, errno);
  if (is_there && S_ISDIR(file.st_mode)) refuse_unwritable(given, EISDIR);
  for (const int stream : {STDERR_FILENO, STDOUT_FILENO})
    if (struct stat own{}; is_there && S_ISREG(file.st_mode) && fstat(stream, &own) == 0 && own.st_dev == file.st_dev &&
                           own.st_ino == file.st_ino)
      standard_stream = stream;
  is_stream = standard_stream >= 0 || (is_there && !S_ISREG(file.st_mode));
  // The links in /dev/fd to pipes and sockets name no file.
  if (!is_stream || S_ISCHR(file.st_mode)) path = final_link_target(given);
}

void Destination::check_replaceable(OutputKind kind) const {
  if (is_stream || is_replaceable_by(path, kind)) return;
  throw BadInput(
      fmt::format("{}: already exists and was not changed; expected a new file, or {} that Orrery wrote earlier",
                  path.string(), noun_of(kind)));
}

void begin_command_outputs() {
  forget_command_inputs();
  checked_destinations().clear();
  planned_directories().clear();
}

void check_output(const std::filesystem::path& path, OutputKind kind) {
  if (path.empty()) return;
  const Destination destination(path);
  if (destination.is_stream) return;
  if (is_command_input(path))
    throw BadInput(fmt::format("{}: is an input of this command and was not changed; expected another path for {}",
                               path.string(), noun_of(kind)));
  destination.check_replaceable(kind);
  const std::filesystem::path full = weakly_canonical(absolute(destination.path));
  if (planned_directories().contains(full)) refuse_unwritable(path, EISDIR);
  if (!planned_directories().contains(full.parent_path()))
    const TemporaryOutput probe(destination.path, S_IRUSR | S_IWUSR);
  const auto [checked, is_new] = checked_destinations().emplace(full, kind);
  if (checked->second != kind)
    throw BadInput(fmt::format("{}: is named for both {} and {}; expected a path for each", path.string(),
                               noun_of(checked->second), noun_of(kind)));
  note_own_output(destination.path);
}

void check_output_directory(const std::filesystem::path& directory, const std::vector<NamedOutput>& files) {
  std::error_code failed;
  std::filesystem::path existing = absolute(directory);
  for (; existing.has_relative_path() && !exists(symlink_status(existing, failed)); existing = existing.parent_path())
    planned_directories().insert(weakly_canonical(existing, failed));
  if (!is_directory(existing, failed)) refuse_unwritable(directory, ENOTDIR);
  if (access(existing.c_str(), W_OK | X_OK) != 0) refuse_unwritable(directory, errno);
  for (const auto& [name, kind] : files)
    if (const std::filesystem::path file = directory / name;
        exists(file.parent_path(), failed) ||
        planned_directories().contains(weakly_canonical(absolute(file), failed).parent_path()))
      check_output(file, kind);
}

std::vector<NamedOutput> files_of_saved_failure(const std::filesystem::path& path) {
  const auto with = [&](const char* ending) { return std::filesystem::path(path).replace_extension(ending).string(); };
  return {{path.string(), OutputKind::saved_failure},
          {manifest_path(path).string(), OutputKind::manifest},
          {with(".picks.json"), OutputKind::picks},
          {with(".svg"), OutputKind::diagram}};
}

std::filesystem::path free_failure_path(const std::filesystem::path& path) {
  const auto is_free = [](const NamedOutput& file) {
    return !is_command_input(file.name) && is_replaceable_by(file.name, file.kind);
  };
  std::filesystem::path candidate = path;
  for (int number = 2; !std::ranges::all_of(files_of_saved_failure(candidate), is_free); ++number)
    candidate.replace_filename(fmt::format("{}-{}.json", path.stem().string(), number));
  return candidate;
}

}  // namespace orrery::tools
