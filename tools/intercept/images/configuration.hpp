// Turns an OCI image configuration, or the config.json of a runtime bundle, into an ImageConfig.
#pragma once

#include <string>
#include <string_view>

#include "tools/intercept/images/documents.hpp"
#include "tools/intercept/images/image.hpp"

namespace orrery::programs::image_store {

inline constexpr std::string_view supported_platform = "linux/amd64";

/// OS/ARCHITECTURE from the keys `os` and `architecture`. A missing one counts as supported.
[[nodiscard]] std::string platform_of(const Document& document);
/// Throws BadInput for an image that exists only for these platforms.
[[noreturn]] void reject_platform(std::string_view platforms);

/// Throws BadInput if the image is for another platform.
[[nodiscard]] ImageConfig parse_image_config(const Document& document);

/// Undoes what `umoci unpack` did to the image's configuration, as far as possible. A bundle has no health check, and
/// its entry point is part of the command. `passwd` is the text of the image's /etc/passwd.
[[nodiscard]] ImageConfig parse_bundle_config(const Document& document, std::string_view passwd);

/// The configuration of a root file system that has none.
[[nodiscard]] ImageConfig default_config();

}  // namespace orrery::programs::image_store
