// The diagrams of an exercise sheet: one for the question, which must not reveal the answer, and one for the outcome.
#pragma once

#include <optional>
#include <vector>

#include "tools/teach/pages/sheet.hpp"

namespace orrery::tools {

/// What a student can draw into a picture.
enum class ToFillIn { nothing, roles, stretches };

struct QuestionFigures {
  std::vector<diagrams::Figure> figures;
  ToFillIn to_fill_in = ToFillIn::nothing;
};

/// Draws the run up to a question. `is_about_now`: the nodes' state would reveal the answer, so it is hidden; if the
/// view would then be empty, the servers get blank timelines. On paper, a message diagram is at most `most_height`
/// points high if that is legible. Throws std::invalid_argument.
[[nodiscard]] QuestionFigures draw_question(const diagrams::Recording& recording, const QuestionPicture& picture,
                                            diagrams::TraceTime asked, bool is_about_now, double most_height);

/// The same for paper, where several exercises share a page: narrow, low and without a title.
[[nodiscard]] diagrams::Figure draw_question_small(const diagrams::Recording& recording, const QuestionPicture& picture,
                                                   diagrams::TraceTime asked, bool is_about_now);

/// Whether the view can show anything without the nodes' state. If not, a question about it gets blank timelines.
[[nodiscard]] bool can_be_blank(const diagrams::View& view);

/// The run up to a question with nothing hidden, for the answer sheet. Empty if draw_answer() also shows that.
[[nodiscard]] std::vector<diagrams::Figure> draw_known(const diagrams::Recording& recording,
                                                       const QuestionPicture& picture, diagrams::TraceTime asked);

/// What happened after the question, up to shortly after its answer. Empty if there is nothing to show.
[[nodiscard]] std::vector<diagrams::Figure> draw_answer(const diagrams::Recording& recording,
                                                        const QuestionPicture& picture, diagrams::TraceTime asked,
                                                        diagrams::TraceTime judged);

}  // namespace orrery::tools
