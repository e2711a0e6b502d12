// Other programs fetch and build images: Docker, Podman and skopeo. This header asks what they can do on this machine.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace orrery::programs {

/// If this variable is set to anything but "" or "0", no image is pulled from a registry.
inline constexpr const char* offline_variable = "ORRERY_OFFLINE";

/// "docker" or "podman": the first that is installed and can reach its engine. Empty if neither can.
[[nodiscard]] std::string container_engine();

/// Whether load_image() would try to pull: it is allowed, and skopeo or a container engine is there.
[[nodiscard]] bool can_pull_images();

/// Whether a container engine has this reference, or it was pulled into the cache earlier. Contacts no registry.
[[nodiscard]] bool is_image_local(const std::string& reference);

/// Builds an image with the container engine, whose output goes to standard error. Afterwards load_image(tag) finds it.
/// `context` and `dockerfile` are paths from the current directory. `dockerfile` and `target` may be empty. Throws
/// tools::BadInput, whose message gives the command to run, if there is no engine or the build fails.
void build_image(const std::string& tag, const std::string& context, const std::string& dockerfile,
                 const std::vector<std::pair<std::string, std::string>>& arguments, const std::string& target);

}  // namespace orrery::programs
