// This file is in the core, because the loader asks before the hosted systems are built.
#include "algorithms/guest/packages.hpp"

namespace orrery::guest {

std::string_view hosted_version(std::string_view system) {
#ifdef ORRERY_CANONICAL_RAFT
  if (system == "canonical-raft") return ORRERY_CANONICAL_RAFT;
#endif
#ifdef ORRERY_LIBMEMCACHED
  if (system == "memcached") return ORRERY_LIBMEMCACHED;
#endif
#ifdef ORRERY_OPENDHT
  if (system == "opendht") return ORRERY_OPENDHT;
#endif
  static_cast<void>(system);
  return {};
}

std::string_view package_of(std::string_view system) {
  if (system == "canonical-raft") return "libraft-dev";
  if (system == "memcached") return "libmemcached-dev";
  return system == "opendht" ? "libopendht-dev" : std::string_view();
}

std::string_view missing_package(std::string_view system) {
  return hosted_version(system).empty() ? package_of(system) : std::string_view();
}

}  // namespace orrery::guest
