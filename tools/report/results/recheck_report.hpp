// The results of `orrery recheck`, for people, scripts and CI systems.
#pragma once

#include <span>
#include <string>

#include "tools/base/console/console.hpp"
#include "tools/engine/fuzz/recheck.hpp"

namespace orrery::tools {

[[nodiscard]] std::string recheck_text(const Recheck& result, const Console& console);
/// The same for an orrery::Test, which has no command to show.
[[nodiscard]] std::string recheck_text_of_test(const Recheck& result);
[[nodiscard]] trace::Json recheck_json(std::span<const Recheck> results);
/// One test case for each file. An undecided one is an error.
[[nodiscard]] std::string recheck_junit(std::span<const Recheck> results);

}  // namespace orrery::tools
