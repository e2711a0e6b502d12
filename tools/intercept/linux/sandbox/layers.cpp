// A layer is normally one overlayfs mount. Two limits of overlayfs need more:
//
// - It does not show the mounts below its lower directory, and in a user namespace it refuses such a directory. That
//   directory is split: the node gets a private one, in which each subdirectory is a layer of its own.
// - In a user namespace it cannot copy up a directory of another user, and fails with EOVERFLOW. The directories in
//   which programs usually write are therefore created in the upper layer beforehand.
#include "tools/intercept/linux/sandbox/layers.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <mntent.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/input/host.hpp"

namespace orrery::programs {
namespace {

/// In a split directory larger files are not copied, and are read-only.
constexpr std::uintmax_t copied_bytes_max = std::uintmax_t{16} << 20U;
/// Enough for /var/lib/postgresql/15/main.
constexpr int var_depth = 4;

std::string escaped_for_overlay(const std::string& path) {
  std::string text;
  for (const char letter : path) {
    if (letter == ',' || letter == ':' || letter == '\\') text += '\\';
    text += letter;
  }
  return text;
}

std::vector<std::string> host_mount_points() {
  std::vector<std::string> points;
  if (FILE* const table = setmntent("/proc/self/mounts", "re")) {
    while (const mntent* const each = getmntent(table)) points.emplace_back(each->mnt_dir);
    endmntent(table);
  }
  return points;
}

/// Sorted, because the order of creation shows in directory listings.
std::vector<std::filesystem::directory_entry> sorted_host_entries(const std::string& directory) {
  std::error_code failed;
  std::vector<std::filesystem::directory_entry> entries{std::filesystem::directory_iterator(directory, failed), {}};
  std::ranges::sort(entries);
  return entries;
}

Place place_below(const Place& parent, const std::filesystem::path& name) {
  return {parent.seen / name, parent.kept / name, parent.lower / name};
}

/// Creates the upper directory with the permissions of the lower. Returns false if that is not a readable directory.
bool mirror_directory(const Place& place) {
  struct stat status {};
  if (lstat(place.lower.c_str(), &status) != 0 || !S_ISDIR(status.st_mode) ||
      access(place.lower.c_str(), R_OK | X_OK) != 0)
    return false;
  mkdir(place.kept.c_str(), 0700);
  static_cast<void>(!lchown(place.kept.c_str(), status.st_uid, status.st_gid));  // fails for an unmapped owner
  return chmod(place.kept.c_str(), status.st_mode & ALLPERMS) == 0;
}

void mirror_subdirectories(const Place& place, int depth) {
  for (const auto& entry : sorted_host_entries(place.lower)) {
    std::error_code failed;
    const Place below = place_below(place, entry.path().filename());
    if (entry.is_directory(failed) && mirror_directory(below) && depth > 1) mirror_subdirectories(below, depth - 1);
  }
}

class LayerBuilder {
 public:
  LayerBuilder(MountTree& tree, const Places& places, bool in_user_namespace)
      : tree_(tree),
        work_(places.scratch() + "/work"),
        is_first_boot_(mkdir(work_.c_str(), 0700) == 0),
        in_user_namespace_(in_user_namespace),
        mount_points_(host_mount_points()),
        working_directory_(tools::project_directory()) {
    // Where the kernel allows it, the host's other mounts simply stay hidden.
    if (!in_user_namespace)
      std::erase_if(mount_points_, [&](const std::string& point) {
        return !is_within(point, working_directory_) && !is_within(working_directory_, point);
      });
    std::erase_if(mount_points_, [&](const std::string& point) { return is_within(point, places.scratch()); });
  }

  void add(const Place& place) {
    if (is_first_boot_) prepare(place);
    mount_layer(place);
  }

 private:
  void prepare(const Place& place) const {
    mirror_directory(place);
    if (!in_user_namespace_) return;
    if (place.seen == "/var") mirror_subdirectories(place, var_depth);
    if (!is_within(working_directory_, place.seen)) return;
    Place ancestor = place;
    for (const auto& name : std::filesystem::path(working_directory_.substr(place.seen.size())).relative_path())
      mirror_directory(ancestor = place_below(ancestor, name));
  }

  void mount_layer(const Place& place) {
    const bool has_mounts = std::ranges::any_of(
        mount_points_, [&](const std::string& point) { return point != place.lower && is_within(point, place.lower); });
    if (has_mounts ? split(place) : mount_overlay(place)) return;
    if (is_first_boot_)
      fmt::print(stderr, "orrery: {} is read-only for the nodes: cannot mount an overlay on it: {}\n", place.seen,
                 std::strerror(errno));
    tree_.bind(place.lower, place.seen);
  }

  bool mount_overlay(const Place& place) {
    const std::string work = fmt::format("{}/{}", work_, overlays_++);
    mkdir(work.c_str(), 0700);
    return tree_.mount_new("overlay", place.seen, 0,
                           overlay_options(place, work) + (in_user_namespace_ ? ",userxattr" : ""));
  }

  bool split(const Place& place) {
    if (!tree_.bind(place.kept, place.seen, MountTree::Access::writable)) return false;
    for (const auto& entry : sorted_host_entries(place.lower)) {
      const Place below = place_below(place, entry.path().filename());
      std::error_code failed;
      const std::filesystem::file_status status = entry.symlink_status(failed);
      if (is_directory(status)) {
        if (is_first_boot_ ? mirror_directory(below)
                           : is_directory(std::filesystem::symlink_status(below.kept, failed)))
          mount_layer(below);
      } else if (is_regular_file(status) && entry.file_size(failed) > copied_bytes_max) {
        if (!is_symlink(std::filesystem::symlink_status(below.kept, failed))) tree_.bind(below.lower, below.seen);
      } else if (is_first_boot_ && (is_regular_file(status) || is_symlink(status))) {
        std::filesystem::copy(below.lower, below.kept, std::filesystem::copy_options::copy_symlinks, failed);
      }
    }
    return true;
  }

  MountTree& tree_;
  std::string work_;    // holds the work directories of overlayfs
  bool is_first_boot_;  // later the upper layer is the node's, and what it has deleted must not come back
  bool in_user_namespace_;
  std::vector<std::string> mount_points_;  // those that force a split
  std::string working_directory_;
  int overlays_ = 0;
};

}  // namespace

std::string overlay_options(const Place& place, const std::string& work) {
  return fmt::format("lowerdir={},upperdir={},workdir={}", escaped_for_overlay(place.lower),
                     escaped_for_overlay(place.kept), escaped_for_overlay(work));
}

void add_writable_layers(MountTree& tree, const Places& places, bool in_user_namespace) {
  LayerBuilder builder(tree, places, in_user_namespace);
  for (const Place& place : places.over) builder.add(place);
}

}  // namespace orrery::programs
