// Whoever owns the directory stands for root, because an ordinary user who unpacks an image owns all of its files.
// `umoci unpack --rootless` keeps the real owners in the extended attribute user.rootlesscontainers.
#include "tools/intercept/images/directories.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstring>
#include <filesystem>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include <dirent.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/intercept/images/blobs.hpp"
#include "tools/intercept/images/configuration.hpp"
#include "tools/intercept/images/sha256.hpp"

namespace orrery::programs::image_store {
namespace {

/// Receives a path from the top of the walk, which is "" or begins with a slash.
using StatusVisitor = std::function<void(const std::string& path, const struct stat& status)>;

[[noreturn]] void fail_to_read(const std::string& path) {
  const int error = errno;
  throw tools::BadInput(fmt::format("cannot read {}: {}", tools::visible(path), std::strerror(error)));
}

/// Visits everything below a directory in the order of names, without following links.
void walk_below(const std::string& top, const std::string& path, const StatusVisitor& visit) {
  // A chroot may have the kernel's file systems mounted. A node has its own.
  if (path == "/proc" || path == "/sys") return;
  std::vector<std::pair<std::string, struct stat>> children;
  {
    const std::unique_ptr<DIR, int (*)(DIR*)> directory(opendir((top + path).c_str()), closedir);
    if (!directory) fail_to_read(top + path);
    while (const dirent* const child = readdir(directory.get())) {
      const std::string_view name = child->d_name;
      if (name == "." || name == "..") continue;
      auto& [child_path, status] = children.emplace_back();
      child_path.append(path).append("/").append(name);
      if (fstatat(dirfd(directory.get()), child->d_name, &status, AT_SYMLINK_NOFOLLOW) != 0)
        fail_to_read(top + child_path);
    }
  }
  std::ranges::sort(children, [](const auto& a, const auto& b) { return a.first < b.first; });
  for (const auto& [child_path, status] : children) {
    visit(child_path, status);
    if (S_ISDIR(status.st_mode)) walk_below(top, child_path, visit);
  }
}

struct stat status_of(const std::string& path) {
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) fail_to_read(path);
  return status;
}

void walk(const std::string& top, const StatusVisitor& visit) {
  const struct stat status = status_of(top);
  visit("", status);
  if (S_ISDIR(status.st_mode)) walk_below(top, "", visit);
}

/// The attribute is a protocol buffer with two varints: field 1 is the user and field 2 the group.
void apply_rootless_owner(const std::string& path, ImageFileOwner& owner) {
  std::array<unsigned char, 32> bytes{};
  const ssize_t result = lgetxattr(path.c_str(), "user.rootlesscontainers", bytes.data(), bytes.size());
  const std::size_t size = result < 0 ? 0 : static_cast<std::size_t>(result);
  for (std::size_t at = 0; at < size;) {
    const unsigned key = bytes[at++];
    std::uint32_t id = 0;
    for (unsigned shift = 0; at < size && shift < 32; shift += 7) {
      id |= (bytes[at] & 0x7fU) << shift;
      if ((bytes[at++] & 0x80U) == 0) break;
    }
    if (id == std::numeric_limits<std::uint32_t>::max()) continue;  // "unchanged"
    if (key == 0x08) owner.user = id;
    if (key == 0x10) owner.group = id;
  }
}

FileEntry describe_file(const std::string& host_path, const struct stat& status, const struct stat& top) {
  FileEntry entry{.kind = FileEntry::Kind::device};
  entry.owner = {status.st_uid == top.st_uid ? 0 : status.st_uid, status.st_gid == top.st_gid ? 0 : status.st_gid,
                 status.st_mode & ALLPERMS};
  apply_rootless_owner(host_path, entry.owner);
  if (S_ISDIR(status.st_mode)) entry.kind = FileEntry::Kind::directory;
  if (S_ISFIFO(status.st_mode)) entry.kind = FileEntry::Kind::fifo;
  if (S_ISREG(status.st_mode)) {
    entry.kind = FileEntry::Kind::file;
    entry.modified = status.st_mtim.tv_sec;
    entry.size = static_cast<std::uint64_t>(status.st_size);
  }
  if (S_ISLNK(status.st_mode)) {
    entry.kind = FileEntry::Kind::symbolic_link;
    std::array<char, PATH_MAX> target{};
    const ssize_t size = readlink(host_path.c_str(), target.data(), target.size());
    if (size < 0) fail_to_read(host_path);
    entry.target.assign(target.data(), static_cast<std::size_t>(size));
  }
  return entry;
}

/// Empty if it is missing or reached through a link, which could lead to the host's file.
std::string read_image_passwd(const std::string& root) {
  std::error_code error;
  if (std::filesystem::canonical(root + "/etc/passwd", error) != root + "/etc/passwd") return {};
  return Blobs::in_directory(root).read({"etc/passwd"});
}

std::string directory_image_digest(const std::string& tree, const ImageConfig& config) {
  const std::string zero(1, '\0');
  const auto list = [&](const auto& items) { return fmt::format("{}:{}", items.size(), fmt::join(items, zero)); };
  return digest_of(list(std::array{tree, list(config.command), list(config.environment), config.working_directory,
                                   config.user, list(config.volumes), config.stop_signal, list(config.tcp_ports)}));
}

}  // namespace

bool is_runtime_bundle(const std::string& directory) {
  std::error_code error;
  return std::filesystem::is_regular_file(directory + "/config.json", error) &&
         std::filesystem::is_directory(directory + "/rootfs", error);
}

std::string status_digest(const std::string& path, Links links) {
  Sha256 hash;
  walk(path, [&](const std::string& name, struct stat status) {
    if (links == Links::follow && S_ISLNK(status.st_mode)) stat((path + name).c_str(), &status);
    const std::array<std::int64_t, 7> numbers{static_cast<std::int64_t>(status.st_ino),
                                              status.st_size,
                                              status.st_mtim.tv_sec,
                                              status.st_mtim.tv_nsec,
                                              status.st_ctim.tv_sec,
                                              status.st_ctim.tv_nsec,
                                              status.st_mode};
    hash.add({name.c_str(), name.size() + 1});
    hash.add({reinterpret_cast<const char*>(numbers.data()), sizeof numbers});
  });
  return hash.digest();
}

std::string import_directory(const std::string& directory, CacheWriter& writer) {
  const struct stat top = status_of(directory);
  const std::string root = is_runtime_bundle(directory) ? directory + "/rootfs/" : directory;
  FileTree files(writer.temporary_directory());
  Sha256 hash;
  std::map<std::pair<dev_t, ino_t>, std::string> first_names;
  walk(root, [&](const std::string& path, const struct stat& status) {
    const std::string host_path = root + path;
    FileEntry entry = describe_file(host_path, status, top);
    if (entry.kind == FileEntry::Kind::device) return;
    entry.path = path;
    if (!S_ISDIR(status.st_mode) && status.st_nlink > 1)
      if (const auto [first, is_new] = first_names.emplace(std::pair(status.st_dev, status.st_ino), path); !is_new)
        entry = {.kind = FileEntry::Kind::hard_link, .path = path, .target = first->second};
    hash.add(fmt::format("{} {} {} {} {} {} {} {} {}{}", static_cast<int>(entry.kind), entry.owner.user,
                         entry.owner.group, entry.owner.permissions, entry.modified, entry.size, path.size(),
                         entry.target.size(), path, entry.target));

    // An empty file is not opened: rootless umoci stores devices as empty files without any permissions.
    const Descriptor file(entry.size == 0 ? -1 : open(host_path.c_str(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
    if (entry.size != 0 && !file.is_open()) fail_to_read(host_path);
    const ByteStream contents = file_stream(file.get(), 0, entry.size);
    files.add(std::move(entry), [&] {
      const std::string_view chunk = contents();
      hash.add(chunk);
      return chunk;
    });
  });
  files.finish_layer();
  std::string tree = hash.digest();
  writer.put_tree(tree, files);
  return tree;
}

std::optional<ContainerImage> cached_directory(const ImageCache& cache, const std::string& directory,
                                               const std::string& tree) {
  std::optional<ContainerImage> image = cache.tree(tree);
  if (!image) return std::nullopt;
  image->config = default_config();
  if (is_runtime_bundle(directory)) {
    const Document config(Blobs::in_directory(directory).read({"config.json"}), "config.json");
    image->config = parse_bundle_config(config, read_image_passwd(image->root));
  }
  image->digest = directory_image_digest(tree, image->config);
  return image;
}

}  // namespace orrery::programs::image_store
