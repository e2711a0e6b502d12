// Gets the image of each service: from --image, by building it, or by its reference.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tools/intercept/compose/compose.hpp"
#include "tools/intercept/images/image.hpp"

namespace orrery::tools {

struct ServiceImage {
  std::shared_ptr<const programs::ContainerImage> loaded{};  ///< null if it is not available
  std::string source{};                                      ///< for the scenario's `images`
  std::string build_command{};                               ///< for a shell; empty unless it has to be built
  std::string why_not{};                                     ///< like the next two, only if it is not available
  std::string save_command{};                                ///< writes an archive, on a machine with Docker
  std::string option{};                                      ///< the argument of `orrery new` that uses that archive
};

/// Keyed by service. One that names no image and builds none has no entry.
using ServiceImages = std::map<std::string, ServiceImage>;

struct ImageRequest {
  std::vector<std::string> overrides{};            ///< the values of --image: SERVICE=SOURCE or REFERENCE=SOURCE
  bool only_overrides = false;                     ///< nothing is looked up, pulled or built
  std::string compose_command = "docker compose";  ///< with the options that select the same project
};

/// Throws BadInput if a build fails, or if an override matches no service or cannot be loaded.
[[nodiscard]] ServiceImages get_service_images(const std::vector<Service>& services, const ImageRequest& request,
                                               std::vector<LeftOut>& left_out);

}  // namespace orrery::tools
