// The packages of the hosted libraries, and which of them were found when this program was built.
#pragma once

#include <string_view>

namespace orrery::guest {

/// The package of the library that the named system hosts; empty if it hosts none.
[[nodiscard]] std::string_view package_of(std::string_view system);
/// The package that the named system needs but that was missing at build time; empty if the system can run.
[[nodiscard]] std::string_view missing_package(std::string_view system);

/// The version of the library that the named system hosts; empty if it hosts none.
[[nodiscard]] std::string_view hosted_version(std::string_view system);

}  // namespace orrery::guest
