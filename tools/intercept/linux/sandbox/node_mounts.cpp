// One function for each part of the tree. proc/process_files.cpp has the mount table that the node reads.
#include "tools/intercept/linux/sandbox/node_mounts.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/base/input/host.hpp"
#include "tools/intercept/linux/proc/identifiers.hpp"
#include "tools/intercept/linux/sandbox/isolation.hpp"
#include "tools/intercept/linux/sandbox/kernel_mounts.hpp"
#include "tools/intercept/linux/sandbox/layers.hpp"
#include "tools/intercept/linux/sandbox/mount_tree.hpp"
#include "tools/intercept/linux/sandbox/sandbox.hpp"
#include "tools/intercept/linux/sandbox/sys_files.hpp"

namespace orrery::programs {
namespace {

void add_host_directories(MountTree& tree, const Places& places) {
  const std::array<std::string_view, 5> own{"/dev", "/proc", "/run", "/sys", places.home.seen};
  std::error_code failed;
  std::vector<std::filesystem::path> entries{std::filesystem::directory_iterator(tools::host_path("/"), failed), {}};
  std::ranges::sort(entries);
  for (const std::filesystem::path& entry : entries) {
    const std::string seen = "/" / entry.filename();
    if (std::ranges::find(own, seen) != own.end()) continue;
    if (is_symlink(entry, failed))
      copy_symlink(entry, tree.at(seen), failed);
    else
      tree.bind(entry, seen);
  }
}

/// The files in /etc that identify the host or its time zone, as far as it has them.
void hide_host_identity(const MountTree& tree, const std::string& host_name) {
  tree.add_file(staged_path("hostname"), host_name + "\n");
  tree.add_file(staged_path("machine-id"), machine_id(host_name) + "\n");
  tree.add_file(staged_path("timezone"), "Etc/UTC\n");
  tree.add_link(staged_path("localtime"), "/usr/share/zoneinfo/Etc/UTC");
  for (const std::string name : {"hostname", "machine-id", "timezone", "localtime"})
    tree.cover("/etc/" + name, staged_path(name));
}

/// Empty, but for the directories that packages have created for their services' users.
void add_run(MountTree& tree) {
  add_tmpfs(tree, "/run", 0755);
  tree.add_directory("/run/lock", 01777);
  std::error_code failed;
  for (const auto& entry : std::filesystem::directory_iterator(tools::host_path("/run"), failed)) {
    struct stat status {};
    if (lstat(entry.path().c_str(), &status) != 0 || !S_ISDIR(status.st_mode)) continue;
    const std::string seen = "/run" / entry.path().filename();
    const FileOwner owner = owner_on_host(entry.path(), status);
    if (owner.user == 0) continue;
    tree.add_directory(seen, status.st_mode & ALLPERMS);
    static_cast<void>(!chown(tree.at(seen).c_str(), owner.user, owner.group));
  }
}

[[noreturn]] void refuse_node_root(const Command& command) {
  throw NotAllowed(fmt::format("{}: cannot mount its file system: {}", command.host_name, std::strerror(errno)));
}

}  // namespace

void mount_node_root(const Command& command, bool in_user_namespace) {
  const Places& places = command.places;
  const std::string root = places.scratch() + "/root";
  umask(022);
  mkdir(root.c_str(), 0755);
  if (!make_mounts_private() || mount("tmpfs", root.c_str(), "tmpfs", MS_NOSUID, "size=1g,nr_inodes=64k,mode=755") != 0)
    refuse_node_root(command);
  MountTree tree(root);
  mount("none", root.c_str(), nullptr, MS_UNBINDABLE, nullptr);  // it may lie below one of the host's directories
  add_host_directories(tree, places);
  mount("none", root.c_str(), nullptr, MS_PRIVATE, nullptr);
  add_devices(tree);
  add_proc(tree);
  add_sys_files(tree, command.address);
  hide_host_identity(tree, command.host_name);
  add_run(tree);
  add_writable_layers(tree, places, in_user_namespace);
  if (!tree.bind(places.home.kept, places.home.seen, MountTree::Access::writable) || !tree.enter())
    refuse_node_root(command);
  places.fixed_paths.mount();
}

}  // namespace orrery::programs
