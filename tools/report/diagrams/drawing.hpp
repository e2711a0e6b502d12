// Drawing: what a command line and a scenario say about a picture, and the picture in its files.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/base/console/arguments.hpp"
#include "tools/base/console/console.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/presentation.hpp"

namespace orrery::tools {

/// The options of a picture as they are written; empty: not given.
struct DrawingWords {
  std::string view, from, to, time, theme, size, event, messages, pages, build, x, footer, packets, direction;
  std::vector<std::string> nodes, only, y, by, variants, highlight, rename, hide, order, show;
};

/// Declares them: `--view`, `--from` ...
void add_drawing(Arguments& command, DrawingWords& into);

struct Drawing {
  const diagrams::View* view = nullptr;  ///< never null
  diagrams::ViewOptions options;
  std::vector<std::string> variants{};            ///< to be drawn beside each other; empty: nobody said which
  bool is_view_named = false;                     ///< otherwise view_for() may choose another
  diagrams::Presentation presentation{};          ///< figures_of() applies it
  bool is_view_chosen = false;                    ///< by view_for(), which need not choose again
  bool is_show_required = false;                  ///< its entries are from the command line
  std::optional<diagrams::ViewOptions> second{};  ///< of the second run, for its `show` and `note`
};

/// The default view, then what the scenario's `draw` says, then what the command line says. `scenario` may be null.
/// Throws BadInput that names the option or the key of the file, what was expected and the nearest right thing.
[[nodiscard]] Drawing drawing_of(const scenario::Scenario* scenario, const DrawingWords& words);

/// The view of this name. `place`: where it was given, for the BadInput that it throws if there is none.
[[nodiscard]] const diagrams::View* view_called(const std::string& place, const std::string& name);

/// Throws BadInput for words that no picture could be drawn by, before anything is read or run.
void check_drawing(const DrawingWords& words);

/// The keys of the scenario's `draw` that mean nothing to the view that it is drawn in: `only`.
[[nodiscard]] std::vector<std::string> unused_keys(const scenario::Scenario& scenario, const DrawingWords& words);

[[nodiscard]] bool takes_all(const DrawingWords& words, const diagrams::View& view);
/// Throws BadInput for options that were given and mean nothing to the view.
void check_taken(const DrawingWords& words, const diagrams::View& view);

/// Throws BadInput for options of a picture that were given and mean nothing to `what`, such as "--as shiviz"; `takes`
/// lists those that do, between blanks.
void refuse_drawing(const DrawingWords& words, const std::string& what, std::string_view takes);

/// What a picture is of: a trace, or a run taken for it.
struct Subject {
  std::string name;  ///< for errors
  diagrams::Recording recording;
};

/// The settings that put the words about curves in the place of what a scenario's `draw` says, so that they are checked
/// as it is: `draw.x="system.nodes"`. None unless the words name a view of results.
[[nodiscard]] std::vector<std::string> curve_settings(const DrawingWords& words);

/// Draws the results of many runs and writes the files. `name` is for errors. Throws BadInput.
/// REQUIRES: the view is one of results.
void draw_results(const std::string& path, const Drawing& drawing, const diagrams::SweepResults& results,
                  const std::string& name, Console* console);

/// The view that was named, or else the one that suits the run.
[[nodiscard]] const diagrams::View& view_for(const Drawing& drawing, const diagrams::Recording& recording);

/// One run, or two: in a view that compares, or beside each other. Throws std::invalid_argument as views do.
/// REQUIRES: the view is of so many runs.
[[nodiscard]] std::vector<diagrams::Figure> figures_of(const Drawing& drawing, const std::vector<Subject>& subjects);

/// The same, in files; says on the console, if there is one, which. Throws BadInput.
void draw_to(const std::string& path, const Drawing& drawing, const std::vector<Subject>& subjects, Console* console);

}  // namespace orrery::tools
