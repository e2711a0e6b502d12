// Puts the scenes of two runs on one page, to the same scale.
#pragma once

#include <optional>

#include "tools/render/diagrams/scene/scene.hpp"

namespace orrery::diagrams {

/// What distinguishes the run from the other one: its variant, its settings or its seed.
[[nodiscard]] std::string distinguishing_name(const TraceHeader& run, const TraceHeader& other);

/// Gives plots of the same name the larger of their two value axes.
void share_value_axes(Scene& a, Scene& b);

/// Both scenes at half their size, each below its title. Nullopt if they cannot share a page, like frames and
/// sequence diagrams. The caller sets the title.
[[nodiscard]] std::optional<Scene> side_by_side(const Scene& a, const Scene& b, const ViewOptions& options);

}  // namespace orrery::diagrams
