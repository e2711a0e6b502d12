// Where an HTML page keeps its diagrams: in files of their own, or inside the page.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/render/diagrams/draw.hpp"

namespace orrery::tools {

/// Stores the figures of a diagram. Called once per diagram, with a name such as `question-1`. Returns a URL for each
/// figure, which is empty if the figure cannot be drawn.
using PlaceFigures =
    std::function<std::vector<std::string>(const std::string& name, const std::vector<diagrams::Figure>& figures)>;

/// Embeds the diagrams in the page, whose name is used in errors. The callback throws BadInput if one cannot be drawn.
[[nodiscard]] PlaceFigures figures_within(const std::string& page);

}  // namespace orrery::tools
