// The result of `orrery shrink`, for people and for scripts.
#pragma once

#include <string>

#include "sim/trace/json_value.hpp"
#include "tools/base/console/console.hpp"
#include "tools/engine/fuzz/minimize.hpp"

namespace orrery::tools {

[[nodiscard]] trace::Json shrink_json(const Minimized& result);
/// `time`: the value of --time.
void write_minimized(Console& console, const Minimized& result, const std::string& time);

}  // namespace orrery::tools
