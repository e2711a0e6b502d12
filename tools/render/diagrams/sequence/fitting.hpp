// Decides how much is drawn besides the subject, by trial: a group of events stays if the scene still fits its frames.
#pragma once

#include <cstddef>

#include "tools/render/diagrams/sequence/layout.hpp"
#include "tools/render/diagrams/sequence/subject.hpp"

namespace orrery::diagrams::sequence {

/// The subject gets as many frames as it needs. Its essential explanations may fill up to `frames_wanted`, and the rest
/// only takes the room that is left. A failure whose subject takes several frames gets one more for its explanation.
[[nodiscard]] Scene fitted_scene(const EventGraph& graph, const Subject& subject, const Area& area,
                                 std::size_t frames_wanted);

}  // namespace orrery::diagrams::sequence
