// The output behind `orrery run --history`. The component `histories` defines it, beside the reader of that format.
#pragma once

#include <memory>

#include "tools/engine/executor/outputs.hpp"

namespace orrery::tools {

/// Throws NotBuilt.
[[nodiscard]] std::unique_ptr<Output> history_output(const LineSink& sink);

}  // namespace orrery::tools
