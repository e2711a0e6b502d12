// Replaces service_images.cpp where Orrery cannot run unmodified binaries.
#include "tools/base/console/failure.hpp"
#include "tools/intercept/compose/service_images.hpp"

namespace orrery::tools {

ServiceImages get_service_images(const std::vector<Service>&, const ImageRequest&, std::vector<LeftOut>&) {
  throw BadInput("container images need Linux on x86-64");
}

}  // namespace orrery::tools
