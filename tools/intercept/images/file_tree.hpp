// Flattens the layers of an image into one directory.
//
// The directory tree is built in memory, while the contents of files wait in a staging directory under numbers. Links,
// whiteouts and ".." are resolved in memory, with the image's root as "/". Only the finished tree is written, and no
// path that is given to the kernel passes through a symbolic link. That is why no archive can reach outside the target.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tools/intercept/images/archives.hpp"
#include "tools/intercept/images/limits.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs::image_store {

using FileOwners = decltype(ContainerImage::owners);

/// The path without ".", ".." and surplus slashes, relative to the root, which is "". Nothing if ".." leaves the root.
[[nodiscard]] std::optional<std::string> path_inside(std::string_view path);

/// All methods throw BadInput for an invalid entry, an exceeded limit or a failed write.
class FileTree {
 public:
  /// `staging` is an empty directory on the file system of the target.
  explicit FileTree(const std::string& staging);

  /// Adds an entry to the current layer. `contents` is read only for a regular file.
  void add(FileEntry entry, const ByteStream& contents);
  /// Like add(), but names that begin with ".wh." are whiteouts, as in the OCI layer format.
  void add_layer_entry(const FileEntry& entry, const ByteStream& contents);
  /// Applies the current layer. Its whiteouts come first, because they hide only the files of earlier layers.
  void finish_layer();

  /// Moves the files into the empty directory `root`, and returns what their status there does not show. The result
  /// depends neither on the user nor on the umask.
  [[nodiscard]] FileOwners write(const std::string& root);

 private:
  /// Hard links share one of these.
  struct Inode {
    FileEntry::Kind kind = FileEntry::Kind::directory;
    ImageFileOwner owner{0, 0, 0755};
    std::string target{};        // of a symbolic link; of a regular file, its name in the staging directory
    std::string written_path{};  // empty until write() has created it
    std::map<std::string, std::shared_ptr<Inode>, std::less<>> children{};
  };
  struct Addition {
    std::string path;
    std::shared_ptr<Inode> inode;
  };
  enum class Missing : bool { fail, create };

  std::string stage(const FileEntry& entry, const ByteStream& contents);
  Inode* find_directory(std::string_view path, Missing missing);
  void apply_whiteout(std::string_view path, const std::set<std::string_view>& added);
  void apply_addition(const Addition& addition);
  std::shared_ptr<Inode> hard_link_target(const Addition& link);
  void write_inode(Inode& inode, int root, const std::string& path, FileOwners& owners);

  Descriptor staging_;
  std::uint64_t staged_count_ = 0;
  Quota bytes_ = Quota::of_bytes();
  Quota files_ = Quota::of_files();
  Inode root_;
  std::vector<std::string> whiteouts_;
  std::vector<Addition> additions_;
};

}  // namespace orrery::programs::image_store
