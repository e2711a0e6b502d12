// Paints the messages of a frame as arrows between its nodes. A delivered message reaches its receiver, one in flight
// stops short of it and continues as a dotted line, and a lost one ends in a cross.
#pragma once

#include <cstddef>

#include "tools/render/diagrams/storyboard/stage.hpp"

namespace orrery::diagrams::storyboard {

// An arrow is drawn only if there is room for its label, which the arrows of a broadcast share. Messages that concern
// the frame's event come first. Returns the number of messages between the stage's nodes that were not drawn.
[[nodiscard]] std::size_t paint_transfers(Canvas& canvas, const Theme& theme, const Story& story, const Stage& stage,
                                          const Snapshot& frame);

}  // namespace orrery::diagrams::storyboard
