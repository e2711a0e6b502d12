// The sequence diagram of a run's subject (sequence/subject.hpp), with a heading and the evidence of its violation.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/sequence/fitting.hpp"
#include "tools/render/diagrams/sequence/painter.hpp"
#include "tools/render/diagrams/views/views.hpp"
#include "tools/render/diagrams/violation_words.hpp"

namespace orrery::diagrams {
namespace {

/// "12 of 480 messages, 3 of 9 faults", of those in the window.
std::string coverage_text(const sequence::EventGraph& graph, const sequence::Scene& scene, TimeSpan window) {
  using Kind = sequence::Event::Kind;
  sequence::EventSet drawn;
  for (const sequence::Item& item : scene.items) drawn.insert(item.events.begin(), item.events.end());
  std::vector<std::string> parts;
  for (const auto& [kind, noun] :
       {std::pair(Kind::message, "message"), {Kind::invoke, "operation"}, {Kind::fault, "fault"}}) {
    std::size_t all = 0;
    std::size_t shown = 0;
    for (sequence::Index event = 0; event < graph.events.size(); ++event) {
      const auto* const fault = std::get_if<FaultPhase>(&graph.record(event).what);
      if (!graph.is(event, kind) || (fault != nullptr && !fault->start)) continue;
      if (graph.time(event) < window.from || graph.time(event) > window.to) continue;
      ++all;
      shown += drawn.count(event);
    }
    if (kind == Kind::message) all += graph.story().messages_dropped.value_or(0);
    if (shown < all) parts.push_back(fmt::format("{} of {}", shown, counted(all, noun)));
  }
  return joined(parts);
}

/// Marks these words wherever they occur, and the whole label of a message whose type is among them.
void highlight_in(sequence::Scene& scene, const sequence::EventGraph& graph, const std::vector<std::string>& words) {
  scene.marked_words = words;
  const auto is_named = [&](sequence::Index event) {
    return graph.is(event, sequence::Event::Kind::message) &&
           std::ranges::count(words, graph.story().types[graph.flight(event).type].type) > 0;
  };
  for (sequence::Item& item : scene.items)
    if (std::ranges::any_of(item.events, is_named)) item.emphasis = sequence::Emphasis::highlighted;
}

sequence::Area sequence_area(const Story& story, const ViewOptions& options, const ViolationMark* violation) {
  constexpr double top = 36;
  constexpr double below_on_slide = 30;  // for the caption and the footer
  constexpr double below_on_paper = 56;
  constexpr double wide_height_max = 400;
  const Direction direction = options.direction.value_or(Direction::down);
  PageShape page = direction == Direction::down ? tall_page(options) : wide_page(options);
  if (direction == Direction::right) page.height = std::min(page.height, wide_height_max);
  const double below = options.size == PageSize::slide ? below_on_slide : below_on_paper;
  sequence::Area area{{kPageMargin, top, page.width - kPageMargin, page.height - below - sequence::label_padding},
                      direction};
  if (violation != nullptr)
    area.reserved = violation_words(story, *violation, area.rect.width()).height() + sequence::label_padding;
  return area;
}

}  // namespace

std::vector<Figure> draw_sequence(const Recording& recording, const ViewOptions& options) {
  const Story& story = recording.story;
  const Theme& look = theme(options.theme);
  const sequence::EventGraph graph = sequence::graph_of(recording);
  const sequence::Subject subject = sequence::subject_of(graph, options);
  const ViolationMark* const violation = subject.evidence.events.empty() ? nullptr : &story.violations.front();
  const sequence::Area area = sequence_area(story, options, violation);
  // A frame holds about half as many events if it is a slide, or if time runs to the right.
  const auto frames = static_cast<std::size_t>(options.size == PageSize::slide ? 2 : 1) * (area.is_down() ? 1 : 2);
  sequence::Scene scene = sequence::fitted_scene(graph, subject, area, std::max(options.pages, frames));
  highlight_in(scene, graph, options.highlight);
  const sequence::Layout layout = sequence::lay_out(scene, area);
  const std::string coverage = coverage_text(graph, scene, asked_window(options, story.end));
  const double width = area.rect.right + kPageMargin;

  std::vector<Figure> figures;
  for (const sequence::SceneFrame& frame : layout.frames) {
    Figure& figure = figures.emplace_back();
    Canvas canvas;
    Heading heading = make_heading(recording.trace.header, "simulated time, not to scale", {}, width);
    if (layout.frames.size() > 1)
      heading.title += fmt::format("{}{} of {}", kSeparator, figures.size(), layout.frames.size());
    paint_heading(canvas, heading, look, width);
    figure.labels = sequence::paint_frame(canvas, look, scene, layout, frame);
    figure.alt = fmt::format("Sequence diagram of {}.{}", heading.title, sequence::frame_text(scene, frame));
    double bottom = area.is_down() ? frame.end : layout.high;
    if (violation != nullptr && &frame == &layout.frames.back()) {
      bottom = paint_violation_words(canvas, look, story, *violation, width, bottom);
      figure.alt += fmt::format(" Violated: {}. {}", violation->title, violation->evidence);
    }
    put_on_page(figure, std::move(canvas), "sequence", width, bottom + 4, look);
    if (!coverage.empty() && !options.from && !options.to) figure.note = coverage + "; --view space-time shows others";
    finish_page(figure, options,
                fmt::format("{}arrows are drawn on arrival{}", coverage.empty() ? "" : coverage + kSeparator,
                            violation == nullptr ? "" : kSeparator + "highlighted: evidence"));
  }
  return figures;
}

}  // namespace orrery::diagrams
