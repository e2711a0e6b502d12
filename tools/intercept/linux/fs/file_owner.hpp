// The simulated owner of a file. See containers/credentials.hpp.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string_view>

#include <sys/stat.h>

#include "tools/intercept/linux/containers/image.hpp"
#include "tools/intercept/linux/fs/inode_numbers.hpp"

namespace orrery::programs {

struct FileOwner {
  uid_t user = 0;
  gid_t group = 0;
  std::optional<mode_t> permissions{};  ///< nothing: those of the host's file
};

/// The owners of the files that several nodes can see, keyed by the host's IDs.
using SharedOwners = std::map<FileId, FileOwner>;

/// The owner of the file at a path of the host. Files outside the image belong to root.
[[nodiscard]] inline FileOwner owner_in_image(const ContainerImage& image, const std::string& path) {
  if (!path.starts_with(image.root)) return {};
  const std::string_view inside = std::string_view(path).substr(image.root.size());
  const auto found = image.owners.find(inside.empty() ? "/" : inside);
  if (found == image.owners.end()) return {};
  return {found->second.user, found->second.group, found->second.permissions};
}

/// The files of tools::packed_host(), with their owners. Null if there is none.
[[nodiscard]] inline std::shared_ptr<const ContainerImage>& packed_files() {
  static std::shared_ptr<const ContainerImage> files;
  return files;
}

/// `path` comes from tools::host_path(), and `status` is what lstat() reports for it.
[[nodiscard]] inline FileOwner owner_on_host(const std::string& path, const struct stat& status) {
  return packed_files() ? owner_in_image(*packed_files(), path) : FileOwner{status.st_uid, status.st_gid};
}

}  // namespace orrery::programs
