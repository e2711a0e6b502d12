// A state panel shows a few points in time. Key events that it has no mark for are told in sentences below it.
#pragma once

#include <vector>

#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

/// Adds a remark for the most important of these key events that no mark of the scene stands for. Unless the view was
/// chosen automatically, only cited events count.
void add_remarks(Scene& scene, const ViewInput& input, std::vector<KeyEvent> events);

}  // namespace orrery::diagrams
