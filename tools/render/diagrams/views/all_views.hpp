// The table of views: the command line, catalogues and tests know every one of them from here.
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "tools/render/diagrams/scene/view.hpp"

namespace orrery::diagrams {

// All views; the first is the default.
[[nodiscard]] std::span<const View> views();

// Null if none has this name.
[[nodiscard]] const View* find_view(std::string_view name);

}  // namespace orrery::diagrams
