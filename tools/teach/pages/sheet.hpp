// Exercise sheets show a scenario's questions with diagrams of the run. On the student's sheet, each diagram ends at
// its question and leaves space to draw what happens next. The answer sheet shows what happened, with the answers taken
// from the run. Both come from the same trace, so they cannot disagree.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/html/placed_figures.hpp"
#include "tools/report/diagrams/drawing.hpp"

namespace orrery::tools {

enum class SheetKind { student, answers };

/// How a question's picture is drawn.
struct QuestionPicture {
  Drawing drawing;
  bool is_named = false;  ///< the question names the view, so the view must be able to draw the run
};

/// The text of a sheet that does not come from the trace.
struct SheetWords {
  std::string about, objective;  ///< of the scenario; may be empty
  std::string command;           ///< that makes this sheet again
  std::vector<QuestionPicture>
      pictures{};                    ///< of the questions, in their order; where there are none: the default view
  std::string title{};               ///< for students; empty: the scenario has none
  std::vector<std::string> given{};  ///< what students must know, in sentences
  bool is_of_class = false;          ///< it may be printed by pages_together(), and has the small picture for that
};

/// Takes everything except the command from the scenario. A question uses the view that it names, or else the
/// scenario's. Throws BadInput for an unknown view or one that aggregates many runs.
[[nodiscard]] SheetWords sheet_words(const scenario::Scenario& scenario);

/// How many questions were asked and evaluated in the run.
[[nodiscard]] std::size_t questions_of(const diagrams::Recording& recording);

/// Returns the page. Questions that the run did not reach are skipped, and the answer sheet says so. The scenario's
/// name and objective appear only on the answer sheet, because they may give away an answer. Throws
/// std::invalid_argument if there is no question, or if a question's view cannot draw this run.
[[nodiscard]] std::string sheet_page(const diagrams::Recording& recording, SheetKind kind, const SheetWords& words,
                                     const PlaceFigures& place);

/// A result of sheet_page(), and the path to its diagrams from the page that includes it, such as `locking/`.
struct PlacedSheet {
  std::string html;
  std::string folder;
};

/// Combines several sheets into one page. In print, each answer sheet starts a new page. Exercises follow each other
/// and show only their first diagram, because a later one would reveal what happened.
[[nodiscard]] std::string pages_together(const std::string& title, const std::vector<PlacedSheet>& sheets);

/// What a diagram must hide.
struct Withheld {
  bool words = false;   ///< the scenario's notes, and violations
  bool states = false;  ///< the nodes' observable state and facts, for a question about those
  bool ring = true;     ///< with `states`: which node has which part of a ring of hashes, too
};

/// The part of a trace up to `time`.
[[nodiscard]] diagrams::Recording seen_until(const diagrams::Recording& recording, diagrams::TraceTime time,
                                             const Withheld& withheld = {});

/// The scenario's path as a worksheet shows it: from the `scenarios` directory on, or the file name alone. It is never
/// an absolute path.
[[nodiscard]] std::string file_on_sheet(const std::string& path);

}  // namespace orrery::tools
