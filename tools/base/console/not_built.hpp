// In a checkout, the program is linked with only the components that have been used so far. Stand-ins take the place of
// the others, and throw NotBuilt. `main` catches it, builds the components and starts the command again. So a command
// must ask for a component before it prints a result or changes a file.
#pragma once

#include <set>
#include <stdexcept>
#include <string>

#include "algorithms/process/system.hpp"

namespace orrery::tools {

/// Keys of `components` in tools/meson.build, or `web_component`.
using ComponentNames = std::set<std::string>;
/// The web page. It is built on first use too, but is not linked into the program.
inline constexpr const char* web_component = "web";

/// Not a BadInput, because commands catch those to report them per file.
class NotBuilt : public std::runtime_error {
 public:
  explicit NotBuilt(ComponentNames components);
  [[nodiscard]] const ComponentNames& components() const { return components_; }

 private:
  ComponentNames components_;
};

/// Returns a system that has nothing but its name, so that the name is known before `component` is built.
[[nodiscard]] const System& stand_in_system(const char* name, const char* component);

/// The components that must be built before `system` can be used. Empty unless it is a stand-in.
[[nodiscard]] ComponentNames missing_components(const System& system);

/// Throws NotBuilt unless `missing` is empty.
void require_built(ComponentNames missing);

}  // namespace orrery::tools
