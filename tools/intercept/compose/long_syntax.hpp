// Most settings of a Compose file can be written in several forms. Merging and reading need only know one of them.
#pragma once

#include <filesystem>
#include <string_view>

#include "sim/scenario/json_document.hpp"

namespace orrery::tools {

/// Rewrites a file so that, in each service:
/// - `build`, `build.args`, `depends_on`, `environment`, `extends` and `networks` are mappings;
/// - `volumes`, `secrets` and `configs` map each path in the container to the entry's long syntax;
/// - `env_file` is a list of mappings, and `tmpfs` is a list.
/// Paths on the host are resolved against `folder`. Values keep their positions. Throws scenario::BadScenario.
void to_long_syntax(scenario::JsonValue& file, const std::filesystem::path& folder);

/// Whether a build context is the URL of a repository or an archive.
[[nodiscard]] bool is_remote_context(std::string_view context);

}  // namespace orrery::tools
