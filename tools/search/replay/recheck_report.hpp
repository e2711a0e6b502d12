// The results of `orrery recheck`, for people, scripts and CI systems.
#pragma once

#include <span>
#include <string>

#include "tools/search/replay/recheck.hpp"

namespace orrery::tools {

[[nodiscard]] std::string recheck_text(const Recheck& result, const Console& console);
[[nodiscard]] trace::Json recheck_json(std::span<const Recheck> results);
/// One test case for each file. An undecided one is an error.
[[nodiscard]] std::string recheck_junit(std::span<const Recheck> results);

}  // namespace orrery::tools
