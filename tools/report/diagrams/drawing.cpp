// Draws runs and writes the files. The options are read in drawing_options.cpp.
#include "tools/report/diagrams/drawing.hpp"

#include <filesystem>
#include <ostream>
#include <stdexcept>
#include <system_error>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/render/diagrams/default_view.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/output/fonts.hpp"
#include "tools/render/diagrams/output/render.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/events/text.hpp"
#include "tools/report/diagrams/drawing_names.hpp"

namespace orrery::tools {
namespace {

using diagrams::ViewOptions;

/// A window that begins when all is over shows nothing.
void check_window(const ViewOptions& options, const std::vector<Subject>& subjects) {
  if (!options.from) return;
  for (const Subject& subject : subjects)
    if (*options.from > subject.recording.model.end)
      throw BadInput(fmt::format("--from {}: {} has ended by then; expected a time from 0 to {}",
                                 diagrams::time_text(*options.from), subject.name,
                                 diagrams::time_text(subject.recording.model.end)));
}

/// Only PNG and PDF files are drawn with this machine's fonts. An SVG file uses those of its viewer.
void warn_of_missing_fonts(const std::vector<diagrams::Figure>& figures, const std::string& path, Console& console) {
  if (console.verbosity < 0 || !(path.ends_with(".png") || path.ends_with(".pdf"))) return;
  std::string text;
  for (const diagrams::Figure& figure : figures) text += figure.dot;
  for (const std::string& warning : diagrams::missing_font_warnings(text, diagrams::installed_charsets()))
    console.err << fmt::format("warning: {}: {}\n", path, warning);
}

/// A file that looks like the next page is probably left from a longer diagram. It may be the user's, so it is kept.
void warn_of_further_page(std::size_t pages, const std::string& path, Console& console) {
  const std::vector<std::string> longer = diagrams::page_paths(path, pages + 1);
  const std::string& next = pages == 1 ? longer.front() : longer.back();
  std::error_code failed;
  if (console.verbosity >= 0 && std::filesystem::exists(next, failed))
    console.err << fmt::format("note: {} exists, but is not a page of this diagram\n", next);
}

/// `make` may throw std::invalid_argument.
template <class Make>
void write_figures(const std::string& path, const std::string& name, Console* console, Make&& make,
                   bool animated = false) {
  const auto warn = [&](const std::string& message) {
    if (console != nullptr) console->err << "warning: " << message << '\n';
  };
  try {
    const std::vector<diagrams::Figure> figures = make();
    const std::string note = figures.front().note.empty() ? "" : " (" + figures.front().note + ")";
    for (const std::string& written : diagrams::render_all(figures, path, {animated, warn}))
      if (console != nullptr && console->verbosity >= 0) console->err << "wrote " << written << note << '\n';
    if (console == nullptr) return;
    warn_of_missing_fonts(figures, path, *console);
    warn_of_further_page(figures.size(), path, *console);
  } catch (const std::invalid_argument& error) {
    throw BadInput(fmt::format("{}: {}", name, error.what()));
  }
}

/// Prints nothing if the command line or the scenario determined the view.
void explain_view(const Drawing& drawing, const diagrams::Recording& recording, Console& console) {
  if (drawing.is_view_named) return;
  const diagrams::ViewChoice choice = diagrams::choose_view(recording, drawing.options);
  if (choice.view == &view_for(drawing, recording))
    console.err << fmt::format("note: chose --view {}, because {}\n", choice.view->name, choice.reason);
}

}  // namespace

void draw_results(const std::string& path, const Drawing& drawing, const diagrams::SweepResults& results,
                  const std::string& name, Console* console) {
  write_figures(path, name, console, [&] { return diagrams::plot_view(*drawing.view, results, drawing.options); });
}

const diagrams::View& view_for(const Drawing& drawing, const diagrams::Recording& recording) {
  const bool is_open = !drawing.is_view_named && !drawing.is_view_chosen &&
                       (drawing.view->name == "space-time" || drawing.view->name == "sequence");
  try {
    return is_open ? diagrams::default_view(recording, drawing.options) : *drawing.view;
  } catch (const std::invalid_argument&) {
    return *drawing.view;  // which reports the same error when it is drawn
  }
}

std::vector<diagrams::Figure> figures_of(const Drawing& drawing, const std::vector<Subject>& subjects) {
  const diagrams::View& view = view_for(drawing, subjects.front().recording);
  const diagrams::Recording& first = subjects.front().recording;
  const diagrams::Recording& last = subjects.back().recording;
  ViewOptions options = drawing.options;
  options.is_view_automatic = !drawing.is_view_named;
  options.note = diagrams::with_display_names(options.note, drawing.presentation.rename);
  if (view.compare == nullptr && subjects.size() == 1)
    return diagrams::draw_view(view, first, options, drawing.presentation);
  try {
    return diagrams::draw_both(view, first, last, options, drawing.presentation, drawing.second);
  } catch (const std::invalid_argument&) {
    if (drawing.is_view_named) throw;
  }
  // The view was chosen for one run, and the other has nothing for it to show.
  return diagrams::draw_both(*diagrams::find_view("sequence"), first, last, options, drawing.presentation,
                             drawing.second);
}

void draw_to(const std::string& path, const Drawing& drawing, const std::vector<Subject>& subjects, Console* console) {
  const diagrams::View& view = *drawing.view;
  if (view.plot != nullptr)
    throw BadInput(fmt::format("the view {} needs all runs of a scenario, but {} is a single run", view.name,
                               subjects.front().name));
  if (view.compare != nullptr ? subjects.size() != 2 : subjects.size() > 2)
    throw BadInput(fmt::format("the view {} takes {}, found {}", view.name,
                               view.compare != nullptr ? "two runs" : "one or two runs", subjects.size()));
  check_window(drawing.options, subjects);
  check_entries_match(drawing, subjects, console);
  if (console != nullptr) warn_of_unmatched_names(drawing, subjects, *console);
  const auto make = [&] {
    std::vector<diagrams::Figure> figures = figures_of(drawing, subjects);
    if (console != nullptr && console->verbosity > 0 && subjects.size() == 1)
      explain_view(drawing, subjects.front().recording, *console);
    return figures;
  };
  write_figures(path, subjects.front().name, console, make, drawing.options.build > 1);
}

}  // namespace orrery::tools
