// The requests of unmodified binaries as a sequence diagram: the few that explain a violation (requests/focus.hpp), the
// faults near them, the violation with its evidence, and the last lines that each node printed.
#include <algorithm>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/requests/paint_rows.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/time_axis.hpp"
#include "tools/render/diagrams/views/views.hpp"
#include "tools/render/diagrams/violation_words.hpp"
#include "tools/render/traffic/payload_text.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t kRequestsOnSlide = 10;

/// Breaks the evidence into lines beforehand, so that none of an assertion's details are cut off.
double paint_violation_in_full(Canvas& canvas, const Theme& look, const Story& story, ViolationMark mark, double width,
                               double top) {
  constexpr std::size_t lines_max = 10;
  constexpr std::size_t title_size_max = 300;
  constexpr double evidence_size = 9;
  const double room = width - 2 * kPageMargin - kViolationMargin;
  mark.title = traffic::truncated(traffic::escaped(mark.title), title_size_max);
  mark.evidence =
      joined(requests::broken_lines(traffic::escaped(traffic::on_one_line(mark.evidence)), room, evidence_size), "\n");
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

std::string requests_alt_text(const Recording& recording, const std::vector<requests::Row>& rows) {
  const Story& story = recording.story;
  std::string text = fmt::format("Sequence diagram of {}.", title_of(recording.trace.header));
  for (const requests::Row& row : rows) {
    if (row.to) text += fmt::format(" {} to {}:", story.nodes[*row.from].name, story.nodes[*row.to].name);
    if (!row.text.empty()) text += fmt::format(" {}{}.", row.text, row.remark.empty() ? "" : " (" + row.remark + ")");
  }
  for (const ViolationMark& mark : story.violations)
    text += traffic::escaped(fmt::format(" Violated: {}. {}", mark.title, mark.evidence));
  return text;
}

}  // namespace

std::vector<Figure> draw_requests(const Recording& recording, const ViewOptions& asked) {
  if (!traffic::has_packets(recording.trace.header))
    throw std::invalid_argument("the view requests needs a run of unmodified binaries; use the view space-time");
  ViewOptions options = asked;
  if (options.size == PageSize::slide && options.max_messages == ViewOptions().max_messages)
    options.max_messages = kRequestsOnSlide;
  const Story& story = recording.story;
  const Theme& look = theme(options.theme);
  const requests::Activity activity = requests::activity_of(recording);
  const requests::Focus focus = requests::focus_of(activity, options);
  const std::vector<requests::Row> rows = requests::rows_of(activity, focus, options);
  const double width = std::max(tall_page(options).width / (options.size == PageSize::a4 ? kPrintLeast : 1),
                                requests::width_for(requests::lanes_of(rows, story).size()));

  std::vector<std::string> caption{"the nodes exchanged no messages"};
  if (!activity.messages.empty())
    caption = {focus.reason,
               fmt::format("{} of {}", focus.messages.size(), counted(activity.messages.size(), "message"))};
  if (focus.faults.size() < story.fault_spans.size())
    caption.push_back(fmt::format("{} of {}", focus.faults.size(), counted(story.fault_spans.size(), "fault")));
  const Heading heading = make_heading(recording.trace.header, "simulated time, not to scale", caption, width);
  Canvas canvas;
  Figure figure;
  paint_heading(canvas, heading, look, width);
  double y =
      requests::paint_rows(canvas, rows, {story, look, focus.identifiers, width, heading.height()}, figure.labels);
  const TraceTime until = options.to.value_or(kNever);
  for (const ViolationMark& mark : story.violations)
    if (mark.time <= until) y = paint_violation_in_full(canvas, look, story, mark, width, y);
  y = paint_last_lines(canvas, look, activity, until, width, y + 2);
  put_on_page(figure, std::move(canvas), "requests", width, y + 6, look);
  figure.alt = requests_alt_text(recording, rows);
  if (focus.messages.size() < activity.messages.size())
    figure.note =
        fmt::format("{} of {} messages; --from and --to show others", focus.messages.size(), activity.messages.size());
  finish_page(figure, options);
  return {std::move(figure)};
}

}  // namespace orrery::diagrams
