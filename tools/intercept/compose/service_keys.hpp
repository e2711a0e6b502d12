// Validates the keys of a service against the Compose specification (https://github.com/compose-spec/compose-spec).
#pragma once

#include <string_view>
#include <vector>

#include "sim/scenario/json_document.hpp"
#include "tools/intercept/compose/left_out.hpp"

namespace orrery::tools {

/// The keys of `build` that affect the image, but that Orrery does not pass to the container engine.
inline constexpr std::string_view keys_for_compose_build =
    "additional_contexts dockerfile_inline entitlements extra_hosts network privileged secrets shm_size ssh ulimits";

/// Records each key that would change the service's behavior and is not supported, with what happens instead. Throws
/// BadScenario for an unknown key. REQUIRES: the long syntax.
void check_keys(const scenario::JsonMember& service, std::vector<LeftOut>& left_out);

/// Whether the member differs from the default that `docker compose config` writes.
[[nodiscard]] bool says_something(const scenario::JsonMember& member);

}  // namespace orrery::tools
