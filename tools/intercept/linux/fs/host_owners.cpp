// The project, and whatever else the user of Orrery owns, belongs to the node's user. System files keep their owners.
#include "tools/intercept/linux/fs/host_owners.hpp"

#include <algorithm>
#include <filesystem>

#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/input/host.hpp"
#include "tools/base/input/run_inputs.hpp"

namespace orrery::programs {
namespace {

/// If no file at the top of the project is public, it was checked out with a strict umask.
bool has_public_file(const std::string& directory) {
  std::error_code failed;
  return std::ranges::any_of(std::filesystem::directory_iterator(directory, failed), [&](const auto& entry) {
    std::vector<std::string> names{entry.path().filename()};
    tools::hide_own_outputs(directory, names);
    return !names.empty() &&
           (entry.status(failed).permissions() & std::filesystem::perms::others_read) != std::filesystem::perms::none;
  });
}

}  // namespace

bool is_checked_out(const Places& places, const std::string& seen) {
  if (!places.image) return places.fixed_paths.is_checked_out(seen);
  const std::string path = places.original(seen);
  return !is_within(path, places.image->root) &&
         (is_within(path, tools::host_path(tools::project_directory())) || places.fixed_paths.is_checked_out(path));
}

std::optional<mode_t> checkout_permissions(const std::string& path) {
  struct stat status {};
  if (lstat(path.c_str(), &status) != 0 || S_ISLNK(status.st_mode) || (status.st_mode & S_ISVTX) != 0)
    return std::nullopt;
  const mode_t usual = (status.st_mode & S_IXUSR) != 0 ? 0755 : 0644;
  const std::string project = tools::host_path(tools::project_directory());
  const bool was_made_private = (status.st_mode & S_IRWXO) == 0 && path != project && has_public_file(project);
  return was_made_private ? usual & S_IRWXU : usual;
}

std::optional<FileOwner> host_owner(const Places& places, const std::string& seen) {
  const bool is_of_process = seen.starts_with("/proc/") && seen.find_first_of("0123456789") == seen.find('/', 1) + 1;
  if (is_of_process || seen.starts_with("/dev/pts/")) return std::nullopt;
  const bool is_generated = is_within(seen, "/proc") || is_within(seen, "/sys") || is_above_project(seen);
  if (is_generated) return FileOwner();
  const std::string path = places.original(seen);
  struct stat status {};
  if (lstat(path.c_str(), &status) != 0) return std::nullopt;
  const FileOwner& own = places.home_owner;
  if (is_checked_out(places, seen)) return FileOwner{own.user, own.group, checkout_permissions(path)};
  const FileOwner real = owner_on_host(path, status);
  return real.user != 0 && real.user == geteuid() ? own : real;
}

}  // namespace orrery::programs
