// The state of the host's files that a run has used, and of the machine. A replay compares them with its own host
// without running anything.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/base/input/run_inputs.hpp"
#include "tools/base/input/secret_mask.hpp"

namespace orrery::tools {

/// By absolute path without links, or by `{cwd}/PATH`, `{drivers}/PATH` or `command NAME`. The states are `missing`,
/// `directory`, `listing HASH`, `file HASH`, `link TARGET`, `special`, and for a command its path.
using InputStates = std::map<std::string, std::string>;

/// The paths, and every directory and link on the way to them. None of the results leads through a link.
[[nodiscard]] std::set<std::string> paths_used_by(const InputLog& log);
[[nodiscard]] InputStates input_states(const InputLog& log);
/// Whether the path or its link's target has a secret, so that it must not be recorded. The names of installed files
/// are public: a user called `postgres` does not hide /usr/lib/postgresql.
[[nodiscard]] bool path_reveals_secret(const std::string& path, const SecretMask& secrets);
/// The entries of a directory of the host that nodes see, sorted.
[[nodiscard]] std::vector<std::string> listed_entries(const std::string& directory);

/// What nodes can still notice of this machine: its kernel, its processor and its limit on open files.
[[nodiscard]] InputStates machine_states();

/// A phrase for each input that differs now, such as "app.py has changed". The project's files come first.
[[nodiscard]] std::vector<std::string> changed_inputs(const InputStates& files, const InputStates& machine);

}  // namespace orrery::tools
