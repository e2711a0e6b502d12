// Finds a container image by its name or path, and unpacks it.
#pragma once

#include <memory>
#include <string>

#include "tools/intercept/linux/containers/image.hpp"

namespace orrery::programs {

/// Returns the image that `source` names: the path of an OCI layout, an archive or a directory, or a reference such as
/// postgres:16. On first use it is fetched and unpacked, with progress on standard error. A process resolves each
/// source only once. Throws tools::BadInput, whose message says how to get the image.
[[nodiscard]] std::shared_ptr<const ContainerImage> load_image(const std::string& source);

}  // namespace orrery::programs
