// Draws runs and writes the files. The options are read in drawing_options.cpp.
#include "tools/search/runs/drawing.hpp"

#include <ostream>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/render/diagrams/beside.hpp"
#include "tools/render/diagrams/fonts.hpp"
#include "tools/render/diagrams/render.hpp"
#include "tools/render/diagrams/time_axis.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/traffic/packets.hpp"
#include "tools/search/runs/drawing_names.hpp"

namespace orrery::tools {
namespace {

using diagrams::TimeMode;
using diagrams::ViewOptions;

/// A window that begins when all is over shows nothing.
void check_window(const ViewOptions& options, const std::vector<Subject>& subjects) {
  if (!options.from) return;
  for (const Subject& subject : subjects)
    if (*options.from > subject.recording.story.end)
      throw BadInput(fmt::format("--from {}: {} has ended by then; expected a time from 0 to {}",
                                 diagrams::time_text(*options.from), subject.name,
                                 diagrams::time_text(subject.recording.story.end)));
}

/// Whether the options leave the choice of the view open, and ask for nothing that only `space-time` can do.
bool allows_requests_view(const Drawing& drawing) {
  const ViewOptions& asked = drawing.options;
  return !drawing.is_view_named && drawing.view == &diagrams::views().front() && !asked.packets && asked.only.empty() &&
         asked.pages == 1 && asked.build == 1 && asked.time == TimeMode::compressed && !asked.reveal && !asked.blank;
}

std::vector<diagrams::Figure> presented_figures(Drawing drawing, const std::vector<Subject>& subjects) {
  const diagrams::Presentation presentation = std::exchange(drawing.presentation, {});
  drawing.options = diagrams::presented_options(drawing.options, subjects.front().recording.story, presentation);
  std::vector<Subject> shown;
  shown.reserve(subjects.size());
  for (const Subject& subject : subjects)
    shown.push_back({subject.name, diagrams::presented(subject.recording, presentation)});
  return figures_of(drawing, shown);
}

/// Only PNG and PDF files are drawn with this machine's fonts. An SVG file uses those of its viewer.
void warn_of_missing_fonts(const std::vector<diagrams::Figure>& figures, const std::string& path, Console& console) {
  if (console.verbosity < 0 || !(path.ends_with(".png") || path.ends_with(".pdf"))) return;
  std::string text;
  for (const diagrams::Figure& figure : figures) text += figure.dot;
  for (const std::string& warning : diagrams::missing_font_warnings(text, diagrams::installed_charsets()))
    console.err << fmt::format("warning: {}: {}\n", path, warning);
}

/// `make` may throw std::invalid_argument.
template <class Make>
void write_figures(const std::string& path, const std::string& name, Console* console, Make&& make) {
  try {
    const std::vector<diagrams::Figure> figures = make();
    const std::string note = figures.front().note.empty() ? "" : " (" + figures.front().note + ")";
    for (const std::string& written : diagrams::render_all(figures, path))
      if (console != nullptr && console->verbosity >= 0) console->err << "wrote " << written << note << '\n';
    if (console != nullptr) warn_of_missing_fonts(figures, path, *console);
  } catch (const diagrams::RenderError& error) {
    throw BadInput(error.what());
  } catch (const std::invalid_argument& error) {
    throw BadInput(fmt::format("{}: {}", name, error.what()));
  }
}

}  // namespace

void draw_results(const std::string& path, const Drawing& drawing, const diagrams::SweepResults& results,
                  const std::string& name, Console* console) {
  write_figures(path, name, console, [&] { return drawing.view->plot(results, drawing.options); });
}

std::vector<diagrams::Figure> figures_of(const Drawing& drawing, const std::vector<Subject>& subjects) {
  if (!drawing.presentation.empty()) return presented_figures(drawing, subjects);
  const diagrams::View& view = *drawing.view;
  const diagrams::Recording& first = subjects.front().recording;
  const diagrams::Recording& last = subjects.back().recording;
  if (view.compare != nullptr) return view.compare(first, last, drawing.options);
  if (subjects.size() == 1 && traffic::has_packets(first.trace.header) && allows_requests_view(drawing))
    return diagrams::find_view("requests")->draw(first, drawing.options);
  return subjects.size() == 2 ? diagrams::draw_beside(view, first, last, drawing.options)
                              : view.draw(first, drawing.options);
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
  if (console != nullptr) warn_of_unmatched_names(drawing, subjects, *console);
  write_figures(path, subjects.front().name, console, [&] { return figures_of(drawing, subjects); });
}

}  // namespace orrery::tools
