// The slides for one run: its questions, their answers and its summary, with diagrams legible from the back row.
#pragma once

#include <vector>

#include "tools/render/diagrams/draw.hpp"
#include "tools/teach/pages/sheet.hpp"
#include "tools/teach/pages/slide.hpp"

namespace orrery::tools {

/// Returns a slide with the givens, then one per question, numbered and illustrated as on the worksheets. If answers
/// are included, each question is followed by its answer slide, whose diagram ends before the next question.
[[nodiscard]] std::vector<Slide> question_slides(const diagrams::Recording& recording, SheetKind kind,
                                                 const SheetWords& words, const PlaceFigures& place);

/// The scenario's own picture, on as many slides as it needs; none if the view has nothing to show.
[[nodiscard]] std::vector<diagrams::Figure> story_figures(const diagrams::Recording& recording, const Drawing& own);

/// Like story_figures(), for the results of all points of a sweep.
[[nodiscard]] std::vector<diagrams::Figure> sweep_figures(diagrams::SweepResults results, const Drawing& own);

/// A slide for each figure that can be drawn.
[[nodiscard]] std::vector<Slide> story_slides(const std::vector<diagrams::Figure>& figures, const PlaceFigures& place);

}  // namespace orrery::tools
