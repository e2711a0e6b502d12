// Locates the simulator's web page, which tools/web/build creates, and builds URLs that open a scenario in it.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/base/input/shipped.hpp"

namespace orrery::tools {

/// The placeholder in the page where a scenario can be embedded.
inline constexpr std::string_view place_of_run = "<!--run-->";

/// Returns the page from the installation, or from the checkout that the program was built in. Returns nullopt if it
/// has not been built.
[[nodiscard]] std::optional<std::string> web_page();

/// The page without the scenarios that it carries, and so without the answers to their questions: it opens links only.
[[nodiscard]] std::string without_scenarios(std::string page);

/// The URL fragment that opens this scenario: `#text=...`, with the text compressed. More parameters can follow `&`.
[[nodiscard]] std::string web_address(std::string_view scenario);

}  // namespace orrery::tools
