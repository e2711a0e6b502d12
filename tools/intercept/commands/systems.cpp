// Adds the systems of unmodified binaries to those that Orrery ships.
#include "tools/cli/commands/extensions.hpp"
#include "tools/intercept/maelstrom/system.hpp"
#include "tools/intercept/nodes/system.hpp"

namespace orrery::tools {

std::vector<const System*> programs_systems() {
#ifdef ORRERY_PROGRAMS
  return {&programs::system(), &maelstrom::system()};
#else
  return {};
#endif
}

}  // namespace orrery::tools
