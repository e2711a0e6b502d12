// Existing entries are never modified, since they may be the host's, seen through a bind mount that is still writable.
#include "tools/intercept/linux/sandbox/mount_tree.hpp"

#include <algorithm>
#include <filesystem>

#include <fcntl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "tools/intercept/linux/io/descriptor.hpp"
#include "tools/intercept/linux/sandbox/isolation.hpp"

namespace orrery::programs {

void MountTree::add_directory(const std::string& path, mode_t mode) const {
  std::error_code failed;
  if (std::filesystem::create_directories(at(path), failed)) chmod(at(path).c_str(), mode);
}

void MountTree::add_file(const std::string& path, std::string_view content) const {
  add_directory(path.substr(0, path.rfind('/')));
  const Descriptor file(open(at(path).c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0444));
  static_cast<void>(!::write(file.get(), content.data(), content.size()));
}

void MountTree::add_link(const std::string& path, const std::string& target) const {
  add_directory(path.substr(0, path.rfind('/')));
  static_cast<void>(!symlink(target.c_str(), at(path).c_str()));
}

bool MountTree::mount_new(const char* type, const std::string& path, unsigned long flags, const std::string& options) {
  add_directory(path);
  if (mount(type, at(path).c_str(), type, flags, options.c_str()) != 0) return false;
  writable_.push_back(path);
  return true;
}

bool MountTree::bind(const std::string& source, const std::string& path, Access access) {
  std::error_code failed;
  if (std::filesystem::is_directory(source, failed))
    add_directory(path);
  else
    add_file(path, "");
  if (mount(source.c_str(), at(path).c_str(), nullptr, MS_BIND | MS_REC, nullptr) != 0) return false;
  if (access == Access::writable) writable_.push_back(path);
  return true;
}

/// Unlike mount(), these calls can refrain from following symbolic links.
bool MountTree::cover(const std::string& path, const std::string& replacement) const {
  constexpr unsigned flags = OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_RECURSIVE | AT_SYMLINK_NOFOLLOW;
  const Descriptor copy(static_cast<int>(syscall(SYS_open_tree, AT_FDCWD, at(replacement).c_str(), flags)));
  return syscall(SYS_move_mount, copy.get(), "", AT_FDCWD, at(path).c_str(), MOVE_MOUNT_F_EMPTY_PATH) == 0;
}

bool MountTree::is_writable(const std::string& path) const { return std::ranges::count(writable_, path) != 0; }

bool MountTree::become_root() const {
  return chdir(root_.c_str()) == 0 && mount(".", "/", nullptr, MS_MOVE, nullptr) == 0 && chroot(".") == 0;
}

bool MountTree::enter() const {
  if (!become_root() || !make_read_only_except({})) return false;
  for (const std::string& path : writable_) make_writable(path);  // a later mount may have covered it
  return true;
}

}  // namespace orrery::programs
