// The requests of unmodified binaries as a sequence diagram: the few that explain a violation (requests/focus.hpp), the
// faults near them, the violation with its evidence, and the last lines that each node printed.
#include <algorithm>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/requests/row_scene.hpp"
#include "tools/render/diagrams/sequence/painter.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/time_axis.hpp"
#include "tools/render/diagrams/views/views.hpp"
#include "tools/render/diagrams/violation_words.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t kRequestsOnSlide = 10;
constexpr double kRequestsLaneWidth = 72;

double paint_violation_in_full(Canvas& canvas, const Theme& look, const Story& story, ViolationMark mark, double width,
                               double top) {
  constexpr std::size_t lines_max = 10;
  constexpr std::size_t title_size_max = 300;
  mark.title = traffic::truncated(traffic::escaped(mark.title), title_size_max);
  mark.evidence = traffic::escaped(traffic::on_one_line(mark.evidence));
  return paint_violation_words(canvas, look, story, mark, width, top, lines_max);
}

/// Returns the y below the lines.
double paint_last_lines(Canvas& canvas, const Theme& look, const requests::Activity& activity, TraceTime until,
                        double width, double top) {
  constexpr std::size_t lines_per_node = 2;
  constexpr std::size_t lines_of_failed_node = 5;
  constexpr std::size_t line_size_max = 200;
  constexpr double name_width = 70;
  constexpr double time_width = 50;
  constexpr double line_height = 11.5;
  const Story& story = activity.recording->story;
  const double left = kPageMargin + name_width + time_width;
  double y = top + line_height;
  canvas.section("last lines of output");
  for (std::size_t node = 0; node < story.nodes.size(); ++node) {
    const bool has_failed = !story.violations.empty() && story.violations.front().node == node;
    const std::vector<requests::OutputLine> lines =
        requests::last_lines(activity.output, node, until, has_failed ? lines_of_failed_node : lines_per_node);
    if (lines.empty()) continue;
    if (y == top + line_height)
      canvas.text({kPageMargin, y - 2}, "Last lines of output", {kTextLeast + 1, look.ink, true, Align::left});
    canvas.text({kPageMargin, y + line_height}, fit_text(story.nodes[node].name, name_width, kTextLeast, true),
                {kTextLeast, look.ink, true, Align::left});
    for (const requests::OutputLine& line : lines) {
      y += line_height;
      canvas.text({left - 8, y}, fmt::format("{:.3f} s", static_cast<double>(line.at.time) / 1e9),
                  {kTextLeast, look.muted, false, Align::right});
      canvas.text({left, y},
                  fit_text(traffic::truncated(line.text, line_size_max), width - kPageMargin - left, kTextLeast),
                  {kTextLeast, has_failed ? look.ink : look.muted, false, Align::left});
    }
  }
  return y + line_height;
}

/// What follows the last row: the violations and, except on a slide, the last output. Returns the y below it.
double paint_outcome(Canvas& canvas, const requests::Activity& activity, const ViewOptions& options, double width,
                     double y) {
  const Story& story = activity.recording->story;
  const Theme& look = theme(options.theme);
  const TraceTime until = options.to.value_or(kNever);
  for (const ViolationMark& mark : story.violations)
    if (mark.time <= until) y = paint_violation_in_full(canvas, look, story, mark, width, y);
  return options.size == PageSize::slide ? y : paint_last_lines(canvas, look, activity, until, width, y + 2);
}

/// On paper the diagram is as tall as it needs to be, and on slides it continues on the next.
sequence::Area requests_area(const requests::Activity& activity, const ViewOptions& options, double width, double top) {
  constexpr double footer_height = 22;
  constexpr double endless = 1e9;
  if (options.size != PageSize::slide) return {{kPageMargin, top, width - kPageMargin, endless}};
  Canvas trial;
  return {{kPageMargin, top, width - kPageMargin, tall_page(options).height - footer_height},
          Direction::down,
          paint_outcome(trial, activity, options, width, 0)};
}

}  // namespace

std::vector<Figure> draw_requests(const Recording& recording, const ViewOptions& asked) {
  if (!traffic::has_packets(recording.trace.header))
    throw std::invalid_argument("the view requests needs a run of unmodified binaries; use the view space-time");
  ViewOptions options = asked;
  if (options.size == PageSize::slide && !options.max_messages) options.max_messages = kRequestsOnSlide;
  const Story& story = recording.story;
  const Theme& look = theme(options.theme);
  const requests::Activity activity = requests::activity_of(recording);
  const requests::Focus focus = requests::focus_of(activity, options);
  sequence::Scene scene = requests::scene_of(requests::rows_of(activity, focus, options), story);
  scene.marked_words = options.highlight;
  scene.marked_words.insert(scene.marked_words.end(), focus.identifiers.begin(), focus.identifiers.end());
  const double width = std::max(tall_page(options).width / (options.size == PageSize::a4 ? kPrintLeast : 1),
                                kRequestsLaneWidth * static_cast<double>(scene.lanes.size() + 1));

  std::vector<std::string> caption{"the nodes exchanged no messages"};
  if (!activity.messages.empty())
    caption = {focus.reason,
               fmt::format("{} of {}", focus.messages.size(), counted(activity.messages.size(), "message"))};
  if (focus.faults.size() < story.fault_spans.size())
    caption.push_back(fmt::format("{} of {}", focus.faults.size(), counted(story.fault_spans.size(), "fault")));
  const Heading heading = make_heading(recording.trace.header, "simulated time, not to scale", caption, width);
  const sequence::Layout layout = sequence::lay_out(scene, requests_area(activity, options, width, heading.height()));
  std::vector<Figure> figures;
  for (const sequence::SceneFrame& frame : layout.frames) {
    Canvas canvas;
    Figure& figure = figures.emplace_back();
    paint_heading(canvas, heading, look, width);
    figure.labels = sequence::paint_frame(canvas, look, scene, layout, frame);
    const double bottom =
        &frame == &layout.frames.back() ? paint_outcome(canvas, activity, options, width, frame.end) : frame.end;
    put_on_page(figure, std::move(canvas), "requests", width, bottom + 6, look);
    figure.alt = fmt::format("Sequence diagram of {}.{}", heading.title, sequence::frame_text(scene, frame));
    finish_page(figure, options);
  }
  for (const ViolationMark& mark : story.violations)
    figures.back().alt += traffic::escaped(fmt::format(" Violated: {}. {}", mark.title, mark.evidence));
  if (focus.messages.size() < activity.messages.size())
    figures.front().note =
        fmt::format("{} of {} messages; --from and --to show others", focus.messages.size(), activity.messages.size());
  return figures;
}

}  // namespace orrery::diagrams
