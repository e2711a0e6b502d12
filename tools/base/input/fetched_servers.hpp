// Where Orrery's cache is, and the images that scenarios/programs/fetch.py builds in it. Those are named like
// postgresql=17, which is neither a usual path nor a valid reference.
#pragma once

#include <optional>
#include <string>

namespace orrery::tools {

inline constexpr const char* cache_variable = "ORRERY_CACHE";

/// $ORRERY_CACHE, else $XDG_CACHE_HOME/orrery, else ~/.cache/orrery. It need not exist. Throws BadInput if the user has
/// no home directory.
[[nodiscard]] std::string cache_directory();

/// The directory of such an image, which need not exist. Nothing if `source` has another form.
[[nodiscard]] std::optional<std::string> fetched_server(const std::string& source);

/// If `source` names such an image and it has not been fetched, a message with the command for that. Otherwise empty.
[[nodiscard]] std::string missing_server(const std::string& source);

}  // namespace orrery::tools
