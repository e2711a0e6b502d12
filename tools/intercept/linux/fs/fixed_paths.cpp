// The paths lie in /run, which is the node's own, so they hide no directory of the host.
#include "tools/intercept/linux/fs/fixed_paths.hpp"

#include <algorithm>
#include <array>
#include <filesystem>

#include <sched.h>
#include <unistd.h>

#include "tools/base/input/host.hpp"
#include "tools/intercept/linux/fs/folders.hpp"
#include "tools/intercept/linux/sandbox/mount_tree.hpp"
#include "tools/intercept/linux/sandbox/probes.hpp"

namespace orrery::programs {
namespace {

/// The root directory is no project: it keeps its path.
bool is_in_checkout(std::string_view path, std::string_view checkout) {
  return checkout.size() > 1 && is_within(path, checkout);
}

std::string rebased_path(std::string_view path, std::string_view from, std::string_view to) {
  path.remove_prefix(from.size());
  return std::string(to == "/" && !path.empty() ? "" : to).append(path);
}

}  // namespace

bool is_above_project(std::string_view seen) {
  return is_within(seen, fixed_project_top) && !is_within(seen, fixed_project_path);
}

bool has_fixed_paths() {
  static const bool may_mount =
      probes::try_mounting(CLONE_NEWPID).empty() || probes::try_mounting(CLONE_NEWPID | CLONE_NEWUSER).empty();
  return may_mount;
}

FixedPaths::FixedPaths() : project_(tools::project_directory()), drivers_(tools::drivers_directory()) {}

std::string FixedPaths::fixed(const std::string& real) const {
  if (!has_fixed_paths()) return real;
  if (is_in_checkout(real, drivers_)) return rebased_path(real, drivers_, fixed_drivers_path);
  return is_in_checkout(real, project_) ? rebased_path(real, project_, fixed_project_path) : real;
}

std::string FixedPaths::real(std::string_view seen) const {
  if (is_within(seen, fixed_drivers_path)) return rebased_path(seen, fixed_drivers_path, drivers_);
  if (!is_within(seen, fixed_project_top)) return std::string(seen);
  std::filesystem::path directory = project_;
  std::string_view level = fixed_project_path;
  for (; !is_within(seen, level); level = level.substr(0, level.rfind('/'))) directory = directory.parent_path();
  return rebased_path(seen, level, directory.native());
}

bool FixedPaths::is_checked_out(std::string_view seen) const {
  const std::string path = real(seen);
  return is_in_checkout(path, project_) || is_in_checkout(path, drivers_);
}

bool FixedPaths::is_on_host(std::string_view seen) const {
  constexpr std::array<std::string_view, 5> own{"/dev", "/node", "/proc", "/run", "/sys"};
  const std::string path = real(seen);
  return is_checked_out(path) ||
         std::ranges::none_of(own, [&](std::string_view each) { return is_within(path, each); });
}

void FixedPaths::mount() const {
  MountTree tree("");
  std::error_code failed;
  tree.add_directory(std::string(fixed_commands_path));
  if (std::filesystem::is_directory(drivers_, failed)) tree.bind(drivers_, std::string(fixed_drivers_path));
  if (project_.size() <= 1) return;
  tree.bind(project_, std::string(fixed_project_path));
  for (auto level = std::filesystem::path(fixed_project_path).parent_path(); is_above_project(level.native());
       level = level.parent_path())
    for (const auto& entry : std::filesystem::directory_iterator(real(level.native()), failed))
      create_symlink(entry, level / entry.path().filename(), failed);
}

}  // namespace orrery::programs
