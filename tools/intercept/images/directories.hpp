// Images that are already unpacked: a root file system, or a runtime bundle with rootfs/ and config.json. They are
// copied into the cache, so that they look exactly like the other forms and cannot change during a run.
#pragma once

#include <optional>
#include <string>

#include "tools/intercept/images/cache.hpp"

namespace orrery::programs::image_store {

[[nodiscard]] bool is_runtime_bundle(const std::string& directory);

enum class Links : bool { keep, follow };

/// A digest of the names, inodes, sizes and times of a file, or of everything in a directory. It changes whenever their
/// contents do. Links::follow takes the status of a link's target, but does not descend into it.
[[nodiscard]] std::string status_digest(const std::string& path, Links links);

/// Copies the root file system into the cache, and returns the digest of its tree.
[[nodiscard]] std::string import_directory(const std::string& directory, CacheWriter& writer);

/// The image in `directory`, if the cache has the tree that import_directory() made of it.
[[nodiscard]] std::optional<ContainerImage> cached_directory(const ImageCache& cache, const std::string& directory,
                                                             const std::string& tree);

}  // namespace orrery::programs::image_store
