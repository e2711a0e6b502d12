// Looks up paths in an unpacked image as a process would whose root it is: symbolic links never lead out of it.
#pragma once

#include <string>

#include "tools/intercept/linux/containers/image.hpp"

namespace orrery::programs {

/// The absolute path without symbolic links, "." and "..". Its last components need not exist. The root is "".
[[nodiscard]] std::string canonical_in_image(const ContainerImage& image, const std::string& path);
[[nodiscard]] bool exists_in_image(const ContainerImage& image, const std::string& path);
/// Empty if there is no such regular file.
[[nodiscard]] std::string content_in_image(const ContainerImage& image, const std::string& path);

}  // namespace orrery::programs
