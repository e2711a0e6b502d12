// Finds one image's configuration and layers in an OCI layout, the output of `docker save`, or skopeo's `dir:` format.
#pragma once

#include <string>
#include <vector>

#include "tools/intercept/images/blobs.hpp"

namespace orrery::programs::image_store {

struct Manifest {
  BlobName config{};
  std::vector<BlobName> layers{};  ///< the lowest first
};

/// Returns the image for linux/amd64 that has this tag, or the only one if `tag` is empty. Throws BadInput, which lists
/// the tags or platforms that are there.
[[nodiscard]] Manifest find_manifest(const Blobs& blobs, const std::string& tag);

}  // namespace orrery::programs::image_store
