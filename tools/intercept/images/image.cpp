// Finds an image in the cache, or puts it there.
#include "tools/intercept/images/image.hpp"

#include "tools/base/console/failure.hpp"

namespace orrery::programs {

std::shared_ptr<const ContainerImage> load_image(const std::string& source) {
  throw tools::BadInput(source + ": this build cannot read container images");
}

}  // namespace orrery::programs
