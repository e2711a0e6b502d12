// The images that scenarios/programs/fetch.py builds from packages. They are named like postgresql=17, which is neither
// a usual path nor a valid reference.
#pragma once

#include <optional>
#include <string>

namespace orrery::programs::image_store {

/// The directory of such an image in the cache; nothing if `source` has another form. Throws BadInput if it has not
/// been fetched.
[[nodiscard]] std::optional<std::string> fetched_server(const std::string& source);

}  // namespace orrery::programs::image_store
