// A stand-in is recognized by its address, so a user's system may have the same name.
#include "tools/base/console/not_built.hpp"

#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::tools {
namespace {

struct StandIn {
  System system;
  std::string component;
};

std::map<std::string, StandIn>& stand_ins() {
  static std::map<std::string, StandIn> by_name;
  return by_name;
}

}  // namespace

NotBuilt::NotBuilt(ComponentNames components)
    : std::runtime_error(fmt::format("this program was built without: {}; run {} in Orrery's checkout",
                                     fmt::join(components, ", "),
                                     components.contains(web_component) ? "tools/web/build" : "tools/build-all")),
      components_(std::move(components)) {}

const System& stand_in_system(const char* name, const char* component) {
  StandIn& stand_in = stand_ins()[name];
  stand_in.system.name = name;
  stand_in.component = component;
  return stand_in.system;
}

ComponentNames missing_components(const System& system) {
  const auto found = stand_ins().find(system.name);
  if (found == stand_ins().end() || &found->second.system != &system) return {};
  return {found->second.component};
}

void require_built(ComponentNames missing) {
  if (!missing.empty()) throw NotBuilt(std::move(missing));
}

}  // namespace orrery::tools
