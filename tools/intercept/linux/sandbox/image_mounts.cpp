// Every mount is first made in a staging directory and detached from it. It is attached only after the image has become
// the root, so a symbolic link in the image, or one that the node has made, cannot lead a mount point out of it.
#include "tools/intercept/linux/sandbox/image_mounts.hpp"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <ranges>
#include <utility>
#include <vector>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/sandbox/kernel_mounts.hpp"
#include "tools/intercept/linux/sandbox/layers.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"
#include "tools/intercept/linux/sandbox/sys_files.hpp"

namespace orrery::programs {
namespace {

struct DetachedMount {
  std::string path;  ///< where the node will see it
  Descriptor mount;
};

void require_mounted(bool is_done, const Command& command, const std::string& path) {
  if (is_done) return;
  const bool is_refused = errno == EPERM || errno == EACCES || errno == ENODEV || errno == EINVAL;
  throw NotAllowed(fmt::format("{}: cannot mount {} in its image: {}{}", command.host_name, path.empty() ? "/" : path,
                               std::strerror(errno), is_refused ? ". `orrery doctor` says what to change" : ""));
}

bool is_kernel_directory(const std::string& path) { return path == "/dev" || path == "/proc" || path == "/sys"; }

/// Mounts a place at `staged`.
bool stage_place(MountTree& tree, const Place& place, const std::string& staged, const std::string& work,
                 bool in_user_namespace) {
  if (place.kept.empty()) return add_tmpfs(tree, staged, 01777);
  if (place.lower.empty()) return tree.bind(place.kept, staged);
  mkdir(work.c_str(), 0700);
  // Without a user namespace the kernel's defaults might let a directory be renamed, which Docker's overlays refuse.
  return tree.mount_new(
      "overlay", staged, MS_NODEV | MS_NOSUID,
      overlay_options(place, work) + (in_user_namespace ? ",userxattr" : ",redirect_dir=off,metacopy=off,index=off"));
}

Descriptor detach_copy(const std::string& path) {
  Descriptor copy(static_cast<int>(
      syscall(SYS_open_tree, AT_FDCWD, path.c_str(), OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_RECURSIVE)));
  mount_attr executable{};  // /dev/shm, which holds the volumes, is often mounted with noexec
  executable.attr_clr = MOUNT_ATTR_NOEXEC;
  if (copy.is_open()) syscall(SYS_mount_setattr, copy.get(), "", AT_EMPTY_PATH, &executable, sizeof executable);
  return copy;
}

bool attach_mount(const MountTree& root, const DetachedMount& detached) {
  struct stat status {};
  fstat(detached.mount.get(), &status);
  if (S_ISDIR(status.st_mode))
    root.add_directory(detached.path);
  else
    root.add_file(detached.path, "");
  struct stat point {};
  if (stat(detached.path.c_str(), &point) != 0) return false;
  if (S_ISDIR(point.st_mode) != S_ISDIR(status.st_mode)) {
    errno = S_ISDIR(point.st_mode) ? EISDIR : ENOTDIR;
    return false;
  }
  return syscall(SYS_move_mount, detached.mount.get(), "", AT_FDCWD, detached.path.c_str(),
                 MOVE_MOUNT_F_EMPTY_PATH | MOVE_MOUNT_T_SYMLINKS) == 0;
}

}  // namespace

void mount_image_root(const Command& command, bool in_user_namespace) {
  const Places& places = command.places;
  const std::string staging = places.scratch() + "/root";
  umask(022);
  mkdir(staging.c_str(), 0755);
  require_mounted(make_mounts_private() && mount("tmpfs", staging.c_str(), "tmpfs", MS_NOSUID, "mode=755") == 0,
                  command, "");
  MountTree tree(staging);
  add_devices(tree);
  add_proc(tree);
  add_sys_files(tree, command.address);

  std::vector<Place> all(places.over.rbegin(), places.over.rend());  // the root first, and parents before children
  all.push_back(places.home);
  std::vector<DetachedMount> detached;
  std::vector<std::string> writable{"/", "/dev/pts", "/dev/shm"};
  for (int number = 0; const Place& place : all) {
    const bool is_staged = is_kernel_directory(place.seen);
    const std::string staged = is_staged ? place.seen : fmt::format("/{}", number);
    const std::string work = fmt::format("{}/work{}", places.scratch(), number++);
    require_mounted(is_staged || stage_place(tree, place, staged, work, in_user_namespace), command, place.seen);
    if (place.seen.empty()) continue;
    detached.push_back({place.seen, detach_copy(tree.at(staged))});
    if (is_staged ? tree.is_writable(staged) : !place.is_read_only) writable.push_back(place.seen);
  }

  // Opening these by their usual paths yields generated contents. The files are for stat() and for other paths.
  std::vector<DetachedMount> generated;
  for (const auto& [path, content] : {std::pair{"/etc/hostname", command.host_name + "\n"},
                                      {"/etc/resolv.conf", fmt::format("nameserver {}\n", command.address)}}) {
    tree.add_file(path, content);
    chmod(tree.at(path).c_str(), 0644);
    if (std::ranges::count(all, std::string(path), &Place::seen) == 0)
      generated.push_back({path, detach_copy(tree.at(path))});
  }

  require_mounted(MountTree(tree.at("/0")).become_root(), command, "");
  const MountTree root("");
  for (const DetachedMount& each : detached) require_mounted(attach_mount(root, each), command, each.path);
  for (const DetachedMount& each : generated)
    if (attach_mount(root, each)) writable.push_back(each.path);
  root.add_file("/etc/hosts", "");  // some resolvers first check that it exists
  root.add_directory(command.container->working_directory);
  require_mounted(make_read_only_except(writable), command, "");
}

void remount_proc() {
  MountTree root("");
  if (add_fresh_proc(root)) make_read_only_except({"/proc"}, "/proc");
}

}  // namespace orrery::programs
