// Only harmless devices of the host are bound into /dev.
#include "tools/intercept/linux/sandbox/kernel_mounts.hpp"

#include <cctype>
#include <filesystem>

#include <fmt/format.h>
#include <sys/mount.h>

namespace orrery::programs {
namespace {

/// The init process is a copy of the simulator. Its directory keeps only files whose content is generated, and its
/// standard streams, to which the programs in container images like to write.
void hide_init(MountTree& tree) {
  const std::string init = staged_path("init");
  for (const char* const name : {"cgroup", "cmdline", "comm", "environ", "io", "maps", "smaps", "smaps_rollup",
                                 "mountinfo", "mounts", "stat", "statm", "status", "task/1/children", "task/1/cmdline",
                                 "task/1/comm", "task/1/stat", "task/1/statm", "task/1/status"})
    tree.bind(tree.at(fmt::format("/proc/1/{}", name)), fmt::format("{}/{}", init, name));
  tree.bind(tree.at("/proc/1/fd"), init + "/fd");
  tree.add_link(init + "/exe", "/sbin/init");
  tree.add_link(init + "/cwd", "/");
  tree.add_link(init + "/root", "/");
  tree.cover("/proc/1", init);
}

}  // namespace

std::string staged_path(std::string_view name) { return fmt::format("/run/{}", name); }

bool add_tmpfs(MountTree& tree, const std::string& path, mode_t mode) {
  return tree.mount_new("tmpfs", path, MS_NOSUID | MS_NODEV, fmt::format("size=2g,nr_inodes=512k,mode={:o}", mode));
}

void add_devices(MountTree& tree) {
  add_tmpfs(tree, "/dev/shm", 01777);
  for (const char* const device : {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom", "/dev/tty"})
    tree.bind(device, device);
  tree.mount_new("devpts", "/dev/pts", MS_NOSUID | MS_NOEXEC, "newinstance,ptmxmode=0666");
  tree.add_link("/dev/ptmx", "pts/ptmx");
  tree.add_link("/dev/fd", "/proc/self/fd");
  tree.add_link("/dev/stdin", "/proc/self/fd/0");
  tree.add_link("/dev/stdout", "/proc/self/fd/1");
  tree.add_link("/dev/stderr", "/proc/self/fd/2");
}

bool add_fresh_proc(MountTree& tree) {
  if (!tree.mount_new("proc", "/proc", MS_NOSUID | MS_NODEV | MS_NOEXEC, "")) return false;
  std::error_code failed;
  for (const auto& entry : std::filesystem::directory_iterator(tree.at("/proc"), failed)) {
    const std::string name = entry.path().filename();
    const std::filesystem::file_status status = entry.symlink_status(failed);
    const bool has_settings = is_directory(status) || (status.permissions() & std::filesystem::perms::owner_write) !=
                                                          std::filesystem::perms::none;
    if (has_settings && !is_symlink(status) && std::isdigit(name.front()) == 0)
      tree.bind(entry.path(), "/proc/" + name);
  }
  return true;
}

void add_proc(MountTree& tree) {
  if (add_fresh_proc(tree))
    hide_init(tree);
  else
    tree.bind("/proc", "/proc");
}

}  // namespace orrery::programs
