// Every node has the same PATH: one directory of its own, and then the standard ones. When it looks for a command in
// the first, and the user's PATH has that command in an unusual place, a link to it appears there. So a run depends
// only on the commands that it uses, and not on the rest of the user's PATH.
#pragma once

#include <string>

namespace orrery::programs {

class Sandbox;

/// The value of PATH for a node without an image.
[[nodiscard]] std::string node_search_path();

/// Call it before the node looks up `name` in the first directory of its PATH.
void provide_command(const Sandbox& sandbox, const std::string& name);

}  // namespace orrery::programs
