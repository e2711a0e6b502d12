// Adds the systems of the labs to those that Orrery ships.
#include "tools/teach/labs/systems.hpp"

#include "tools/cli/commands/extensions.hpp"

namespace orrery::tools {

std::vector<const System*> lab_systems() {
#ifdef ORRERY_PROGRAMS
  return labs::systems();
#else
  return {};
#endif
}

}  // namespace orrery::tools
