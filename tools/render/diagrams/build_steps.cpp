// Build steps are points in time. If time runs to the right, what comes after a step is removed from the finished
// drawing, so that nothing else moves.
#include "tools/render/diagrams/build_steps.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "tools/render/diagrams/violation_words.hpp"

namespace orrery::diagrams {
namespace {

// The times at which something notable happens.
std::set<TraceTime> notable_times(const Story& story, TimeSpan window) {
  std::set<TraceTime> moments;
  const auto add = [&](TraceTime time) {
    if (window.from < time && time < window.to) moments.insert(time);
  };
  for (const NoteMark& note : story.notes) add(note.time);
  for (const FaultSpan& fault : story.fault_spans) add(fault.from), add(fault.to);
  for (const FaceMark& mark : story.faces)
    if (mark.role_changed) add(mark.time);
  for (const ViolationMark& mark : story.violations) add(mark.time);
  return moments;
}

// Clears the plot to the right of `x`, but keeps the labels there that describe an earlier event: it is cleared in
// horizontal bands, and the band of such a label only from where the label begins.
void clear_later_events(Canvas& canvas, double x, const Rect& plot) {
  std::vector<Rect> kept;
  std::set<double> edges{plot.bottom};
  for (const DrawnText& text : canvas.texts()) {
    if (!text.until || *text.until > x || text.rect.left < x) continue;
    kept.push_back(text.rect);
    for (const double y : {text.rect.top, text.rect.bottom}) edges.insert(std::clamp(y, plot.top, plot.bottom));
  }
  double top = plot.top;
  for (const double bottom : edges) {
    const Rect band{plot.left, std::exchange(top, bottom), plot.right, bottom};
    double cut = x;
    for (const Rect& label : kept)
      if (overlap(label, band)) cut = std::max(cut, label.left + 0.5);
    canvas.clear_right_of(cut, band);
  }
}

}  // namespace

std::vector<TraceTime> build_steps(const Story& story, TimeSpan window, std::size_t build) {
  std::set<TraceTime> moments = notable_times(story, window);
  const std::size_t wanted = build - 1;
  const auto parts = static_cast<TraceTime>(build);
  for (TraceTime part = 1; part < parts && moments.size() < wanted; ++part)
    moments.insert(window.from + (window.to - window.from) / parts * part);
  const std::vector<TraceTime> all(moments.begin(), moments.end());
  std::vector<TraceTime> steps;
  for (std::size_t i = 0; i < wanted && i < all.size(); ++i)
    steps.push_back(all[all.size() <= wanted ? i : (2 * i + 1) * all.size() / (2 * wanted)]);
  steps.push_back(kNever);
  return steps;
}

Figure shown_until(const Figure& whole, const Story& story, TraceTime step) {
  Figure figure = whole;
  if (step == kNever) return figure;
  const TimeToTheRight& time = *whole.time_right;
  clear_later_events(figure.canvas, time.place_of(step) + 0.5, time.plot);
  for (const ViolationMark& mark : story.violations)
    if (mark.time > step) figure.canvas.drop(violation_section(mark));
  return figure;
}

std::vector<Figure> built_up(const Figure& whole, const Story& story, std::size_t build) {
  std::vector<Figure> figures;
  for (const TraceTime step : build_steps(story, {whole.time_right->from, whole.time_right->to}, build))
    figures.push_back(shown_until(whole, story, step));
  return figures;
}

}  // namespace orrery::diagrams
