// The cache of unpacked images, which all processes of one user share.
//
//   images/trees/DIGEST/root     the flattened files of a chain of layers, or the copy of a directory
//   images/trees/DIGEST/owners   ContainerImage::owners
//   images/records/DIGEST        small texts by key: image configurations, and what a path or reference resolved to
//   images/pending/              unfinished work of the process that holds images/lock
//
// An entry appears by rename() when it is complete, and a tree never changes afterwards. So readers take no lock, and
// a writer that is killed leaves only pending/ behind, which the next process removes.
#pragma once

#include <csignal>
#include <optional>
#include <string>
#include <string_view>

#include "tools/base/input/fetched_servers.hpp"
#include "tools/intercept/images/file_tree.hpp"
#include "tools/intercept/images/image.hpp"
#include "tools/intercept/linux/io/descriptor.hpp"

namespace orrery::programs::image_store {

using tools::cache_directory;
using tools::cache_variable;

class ImageCache {
 public:
  /// Creates the cache if needed. Throws BadInput if that fails, or if it belongs to another user.
  ImageCache();

  /// The canonical path of images/.
  [[nodiscard]] const std::string& path() const { return path_; }
  [[nodiscard]] std::optional<std::string> record(std::string_view key) const;
  /// An image with only `root` and `owners` filled in. Nothing if the tree is missing or damaged.
  [[nodiscard]] std::optional<ContainerImage> tree(std::string_view digest) const;

 private:
  std::string path_;
};

/// The exclusive right to add to the cache. The constructor waits for it. All methods throw BadInput if a write fails.
class CacheWriter {
 public:
  explicit CacheWriter(const ImageCache& cache);
  CacheWriter(const CacheWriter&) = delete;
  CacheWriter& operator=(const CacheWriter&) = delete;
  ~CacheWriter();

  [[nodiscard]] const ImageCache& cache() const { return cache_; }
  /// Creates an empty directory that lasts as long as this object.
  [[nodiscard]] std::string temporary_directory();
  /// Creates a file without a name, open for reading and writing.
  [[nodiscard]] Descriptor temporary_file();
  void put_record(std::string_view key, std::string_view text);
  /// Does nothing if the cache has this tree already.
  void put_tree(std::string_view digest, FileTree& files);

 private:
  const ImageCache& cache_;
  Descriptor lock_;
  struct sigaction file_size_action_ {};  // what SIGXFSZ did before
};

/// Prints a line of progress on standard error.
void report_progress(std::string_view text);

}  // namespace orrery::programs::image_store
