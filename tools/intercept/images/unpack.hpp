// Verifies an image that consists of layers, and adds it to the cache.
#pragma once

#include <optional>
#include <string>

#include "tools/intercept/images/blobs.hpp"
#include "tools/intercept/images/cache.hpp"

namespace orrery::programs::image_store {

/// Returns the image with this ID, if the cache has its configuration and its files.
[[nodiscard]] std::optional<ContainerImage> cached_image(const ImageCache& cache, const std::string& id);

/// Adds the image that find_manifest() chooses. Its layers are verified even if the cache has their files, so that a
/// damaged source is an error on every machine.
[[nodiscard]] ContainerImage unpack_image(const Blobs& blobs, const std::string& tag, CacheWriter& writer);

}  // namespace orrery::programs::image_store
