// A new root directory under construction. It is assembled in a tmpfs and then moved over the old root, and everything
// in it becomes read-only except the mounts that were added as writable.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <sys/types.h>

namespace orrery::programs {

/// Every `path` is absolute, as the node will see it. Missing parent directories are created.
class MountTree {
 public:
  enum class Access : bool { read_only, writable };

  /// `root`: where the tmpfs is mounted.
  explicit MountTree(std::string root) : root_(std::move(root)) {}

  /// Where `path` is until enter().
  [[nodiscard]] std::string at(const std::string& path) const { return root_ + path; }

  void add_directory(const std::string& path, mode_t mode = 0755) const;
  void add_file(const std::string& path, std::string_view content) const;
  void add_link(const std::string& path, const std::string& target) const;

  /// These return false, with the reason in errno, if the kernel refuses.
  bool mount_new(const char* type, const std::string& path, unsigned long flags, const std::string& options);
  /// Includes the mounts below `source`, which remain read-only.
  bool bind(const std::string& source, const std::string& path, Access access = Access::read_only);
  /// Puts `replacement`, which is in this tree, in place of an existing entry. Either may be a symbolic link.
  bool cover(const std::string& path, const std::string& replacement) const;

  [[nodiscard]] bool is_writable(const std::string& path) const;

  /// Makes the tree the root of this process.
  [[nodiscard]] bool become_root() const;
  /// Likewise, and makes it read-only.
  [[nodiscard]] bool enter() const;

 private:
  std::string root_;
  std::vector<std::string> writable_;
};

}  // namespace orrery::programs
