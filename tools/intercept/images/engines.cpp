// Runs Docker, Podman and skopeo.
#include "tools/intercept/images/engines.hpp"

#include "tools/base/console/failure.hpp"

namespace orrery::programs {

std::string container_engine() { return {}; }

bool can_pull_images() { return false; }

bool is_image_local(const std::string& /*reference*/) { return false; }

void build_image(const std::string& tag, const std::string& /*context*/, const std::string& /*dockerfile*/,
                 const std::vector<std::pair<std::string, std::string>>& /*arguments*/, const std::string& /*target*/) {
  throw tools::BadInput(tag + ": this build cannot build container images");
}

}  // namespace orrery::programs
