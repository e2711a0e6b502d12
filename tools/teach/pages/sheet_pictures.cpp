// A question's diagram is drawn from a trace that ends at the question, so later events are absent, not just covered.
// If the question is about the current state, roles and facts are removed too, and their timelines are blank.
#include "tools/teach/pages/sheet_pictures.hpp"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/filter.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/thinning.hpp"
#include "tools/render/diagrams/time_axis.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/teach/pages/printed_page.hpp"

namespace orrery::tools {
namespace {

using diagrams::Figure;
using diagrams::Recording;
using diagrams::Story;
using diagrams::TraceTime;
using diagrams::ViewOptions;

constexpr std::size_t kSlidesOfAnswer = 3;
constexpr std::size_t kMessagesBefore = 14;
constexpr std::size_t kFewestMessages = 4;
constexpr std::size_t kMessagesAfter = 30;
constexpr TraceTime kLeastAfter = 20'000'000;
constexpr std::size_t kSmallMessages = 8;
constexpr double kSmallPageHeight = 300;  // with the title that is cut off
constexpr double kSmallRingWidth = 410;
constexpr double kSmallRingFoot = 18;
constexpr double kSmallMargin = 6;
constexpr TraceTime kLeastPart = 20;  // a diagram of less than 1/20 of the run so far starts at time 0

template <class... Kinds, class What>
bool is_any(const What& what) {
  return (std::holds_alternative<Kinds>(what) || ...);
}

// Masks terms, as in "AppendEntries T_ [4:put k2]", because a node's term would reveal its state.
std::string without_ranks(std::string text, const std::string& letter) {
  for (std::size_t at = text.find(letter); at != std::string::npos; at = text.find(letter, at + 1)) {
    const std::size_t digits = at + letter.size();
    const std::size_t end = std::min(text.find_first_not_of("0123456789", digits), text.size());
    const bool begins = at == 0 || std::isalnum(static_cast<unsigned char>(text[at - 1])) == 0;
    const bool ends = end == text.size() || std::isalnum(static_cast<unsigned char>(text[end])) == 0;
    if (begins && ends && end > digits) text.replace(digits, end - digits, "_");
  }
  return text;
}

bool is_ring_told(const diagrams::TraceHeader& header, const diagrams::TraceRecord& record) {
  const auto* fact = std::get_if<diagrams::FactObserved>(&record.what);
  return fact != nullptr && header.ring && fact->type == header.ring->shown;
}

bool is_withheld(const diagrams::TraceHeader& header, const diagrams::TraceRecord& record, const Withheld& withheld) {
  if (is_any<diagrams::Asked, diagrams::RunEnded>(record.what)) return true;
  if (withheld.words && is_any<diagrams::NoteSaid, diagrams::ClaimViolated, diagrams::ClaimJudged>(record.what))
    return true;
  if (!withheld.states) return false;
  if (!withheld.ring && is_ring_told(header, record)) return false;
  return is_any<diagrams::FactObserved, diagrams::FaceChanged, diagrams::LogChanged>(record.what);
}

bool is_space_time(const diagrams::View& view) { return &view == &diagrams::views().front(); }

// Whether the view shows a point in time instead of an interval.
bool is_of_moment(const diagrams::View& view) { return view.takes.find(" from ") == std::string_view::npos; }

// The start time of the last `count` drawn, non-repeated messages before `end`.
TraceTime start_with(const Story& story, const ViewOptions& options, TraceTime end, std::size_t count) {
  const diagrams::Filter filter(story, options.only);
  const auto is_drawn = [&](std::size_t node) {
    return options.nodes.empty() ||
           std::find(options.nodes.begin(), options.nodes.end(), story.nodes[node].name) != options.nodes.end();
  };
  std::vector<std::size_t> flights;
  for (std::size_t i = 0; i < story.flights.size(); ++i) {
    const diagrams::Flight& flight = story.flights[i];
    if (flight.sent <= end && filter.passes(flight) && is_drawn(flight.from) && is_drawn(flight.to))
      flights.push_back(i);
  }
  const std::vector<std::size_t> drawn = diagrams::thin(story, flights).drawn;
  return drawn.size() <= count ? 0 : story.flights[drawn[drawn.size() - count]].sent;
}

// The scenario's view options, restricted to what has happened by `end`.
ViewOptions options_until(const Recording& seen, const Drawing& drawing, TraceTime end, std::size_t messages) {
  ViewOptions options = drawing.options;
  // Keeps text readable on A4 and on a phone. A ring's loads fit next to it; below it they would take a whole page.
  const bool is_slide = drawing.view->name == "ring" || options.above > 0;
  options.size = is_slide ? diagrams::PageSize::slide : diagrams::PageSize::column;
  options.event.reset();
  options.build = options.pages = 1;
  options.to = end;
  if (is_space_time(*drawing.view))
    options.from = start_with(seen.story, options, end, messages);
  else if (drawing.view->name == "storyboard")
    options.from = end;  // a single frame
  else if (options.from && end - *options.from < end / kLeastPart)
    options.from.reset();
  return options;
}

// What the blank timelines omit, for the student to fill in.
ToFillIn left_out_of_lines(const Recording& recording) {
  std::map<std::size_t, std::string> roles;  // of each node, the first that it had
  for (const diagrams::FaceMark& face : recording.story.faces)
    if (roles.emplace(face.node, face.role).first->second != face.role) return ToFillIn::roles;
  return diagrams::intervals_of(recording.trace).empty() ? ToFillIn::nothing : ToFillIn::stretches;
}

// Clients that hold or wait for locks, so that there is more to fill in than their requests.
std::set<std::string> acting_clients(const Recording& recording) {
  std::set<std::string> names;
  for (const diagrams::Interval& interval : diagrams::intervals_of(recording.trace))
    names.insert(recording.story.nodes[interval.node].name);
  return names;
}

// Draws blank timelines for the servers and those clients, showing only downtime and faults.
std::vector<Figure> draw_lines(Recording seen, ViewOptions options, const std::set<std::string>& acting = {}) {
  seen.trace.header.intervals.clear();                   // they would be explained below the picture
  if (options.from == options.to) options.from.reset();  // the window of a storyboard frame
  const auto is_client = [&](const std::string& name) {
    return !acting.contains(name) &&
           std::any_of(seen.story.nodes.begin(), seen.story.nodes.end(),
                       [&](const diagrams::TraceNode& node) { return node.name == name && node.kind == "client"; });
  };
  if (options.nodes.empty())
    for (const diagrams::TraceNode& node : seen.story.nodes) options.nodes.push_back(node.name);
  std::erase_if(options.nodes, is_client);
  return diagrams::find_view("timeline")->draw(seen, options);
}

// A view may have nothing to show yet. But a view that a question names must be able to show some part of the run.
std::vector<Figure> draw_or_lines(const Recording& recording, const Recording& seen, const QuestionPicture& picture,
                                  const ViewOptions& options) {
  try {
    return picture.drawing.view->draw(seen, options);
  } catch (const std::invalid_argument&) {
    if (picture.is_named) (void)picture.drawing.view->draw(recording, {});
    return draw_lines(seen, options, acting_clients(recording));
  }
}

// The time of the last fact that describes a ring.
TraceTime last_ring(const diagrams::TraceFile& trace) {
  TraceTime last = 0;
  for (const diagrams::TraceRecord& record : trace.records)
    if (is_ring_told(trace.header, record)) last = record.time;
  return last;
}

// Keeps only the current ring. Showing what its last change moved would answer another question.
void keep_last_ring(diagrams::TraceFile& trace) {
  std::set<std::size_t> told;  // by whom
  std::vector<diagrams::TraceRecord> kept;
  for (auto record = trace.records.rbegin(); record != trace.records.rend(); ++record) {
    if (!is_ring_told(trace.header, *record) || told.insert(record->node.value_or(0)).second)
      kept.push_back(std::move(*record));
  }
  std::reverse(kept.begin(), kept.end());
  trace.records = std::move(kept);
}

Recording titled(Recording recording, std::string title) {
  recording.trace.header.scenario = std::move(title);
  return recording;
}

Recording run_up_to(const Recording& recording, TraceTime time, const Withheld& withheld = {}) {
  return titled(seen_until(recording, time, withheld), fmt::format("The run up to {}", diagrams::time_text(time)));
}

// Draws the old ring above the new one. Side by side, they would be unreadable on A4.
std::vector<Figure> draw_ring_answer(const Recording& recording, Recording known, const QuestionPicture& picture,
                                     ViewOptions options, TraceTime asked) {
  std::vector<Figure> figures;
  if (const bool is_changed = last_ring(known.trace) > asked; is_changed) {
    Recording before = run_up_to(recording, asked);
    keep_last_ring(before.trace);
    figures = draw_or_lines(recording, before, picture, options);
    options.after_only = true;
  } else {
    keep_last_ring(known.trace);
  }
  for (Figure& figure : draw_or_lines(recording, known, picture, options)) figures.push_back(std::move(figure));
  return figures;
}

QuestionFigures draw_with_messages(const Recording& recording, const QuestionPicture& picture, TraceTime asked,
                                   bool is_about_now, std::size_t messages,
                                   std::optional<diagrams::PageShape> page = {}) {
  const diagrams::View& view = *picture.drawing.view;
  const bool is_ring = view.name == "ring";
  Recording seen = run_up_to(recording, asked, {true, is_about_now, !is_ring});
  if (is_ring) keep_last_ring(seen.trace);
  // The variant's name and its mutants often reveal the answer.
  seen.trace.header.variant.clear();
  ViewOptions options = options_until(seen, picture.drawing, asked, messages);
  options.footer = false;
  options.page = page;
  if (!is_about_now) return {draw_or_lines(recording, seen, picture, options), ToFillIn::nothing};
  options.blank = true;
  if (is_ring) return {draw_or_lines(recording, seen, picture, options), ToFillIn::nothing};
  const ToFillIn on_lines = left_out_of_lines(recording);
  // Every other view shows the nodes' state or something derived from it.
  if (!can_be_blank(view)) return {draw_lines(std::move(seen), options, acting_clients(recording)), on_lines};
  options.blank = on_lines == ToFillIn::roles;
  return {view.draw(seen, options), options.blank ? on_lines : ToFillIn::nothing};
}

// Removes the title, because the worksheet has its own, and also the legend if the figure is too tall.
Figure trimmed_figure(const Figure& figure, double width, double height) {
  diagrams::Canvas canvas = figure.canvas;
  canvas.drop("title");
  double top = height;
  for (const diagrams::DrawnText& text : canvas.texts()) top = std::min(top, text.rect.top - kSmallMargin);
  if (height - top > small_picture_height)
    if (const std::optional<double> bottom = canvas.cut_from("legend")) height = *bottom + kSmallMargin;
  for (const diagrams::DrawnText& text : canvas.texts()) width = std::max(width, text.rect.right + kSmallMargin);
  Figure small = figure;
  small.canvas = {};
  small.canvas.add(canvas, {0, -top});
  small.width = width;
  small.height = height - top;
  small.dot = small.canvas.dot(small.graph, small.width, small.height, small.background);
  return small;
}

}  // namespace

bool can_be_blank(const diagrams::View& view) { return is_space_time(view) || view.name == "ring"; }

Figure draw_question_small(const Recording& recording, const QuestionPicture& picture, TraceTime asked,
                           bool is_about_now) {
  const auto drawn = [&](const QuestionPicture& how, std::size_t messages, double tight) {
    const bool is_ring = how.drawing.view->name == "ring";
    const diagrams::PageShape page{is_ring ? kSmallRingWidth : small_picture_width, kSmallPageHeight, tight};
    const Figure figure = draw_with_messages(recording, how, asked, is_about_now, messages, page).figures.front();
    // A ring is laid out as a slide, so its size does not depend on its contents.
    return figure.graph == "ring" ? trimmed_figure(figure, page.width, page.height - kSmallRingFoot)
                                  : trimmed_figure(figure, figure.width, figure.height);
  };
  const auto fits = [](const Figure& figure) {
    return figure.height <= small_picture_height && figure.width <= small_picture_widest;
  };
  const auto fitted = [&](const QuestionPicture& how) {
    Figure small = drawn(how, kSmallMessages, 0);
    if (!fits(small)) small = drawn(how, kSmallMessages, 1);
    if (!fits(small))
      small = is_space_time(*how.drawing.view) ? drawn(how, kFewestMessages, 1) : drawn(how, kSmallMessages, 2);
    return small;
  };
  Figure own = fitted(picture);
  if (fits(own)) return own;
  QuestionPicture bars{picture.drawing, false};
  bars.drawing.view = diagrams::find_view("timeline");
  Figure other = fitted(bars);
  return fits(other) || other.height < own.height ? other : own;
}

Recording seen_until(const Recording& recording, TraceTime time, const Withheld& withheld) {
  diagrams::TraceFile seen;
  seen.header = recording.trace.header;
  seen.header.file = file_on_sheet(seen.header.file);
  // A note at the very end would reveal what comes next.
  for (const diagrams::TraceRecord& record : recording.trace.records)
    if (record.time <= time && !(record.time == time && is_any<diagrams::NoteSaid>(record.what)) &&
        !is_withheld(seen.header, record, withheld))
      seen.records.push_back(record);
  if (withheld.states && seen.header.rank)
    for (diagrams::TraceRecord& record : seen.records)
      if (auto* sent = std::get_if<diagrams::Sent>(&record.what))
        sent->label = without_ranks(sent->label, seen.header.rank->letter);
  seen.records.push_back({0, time, {}, {}, diagrams::RunEnded{}});
  return diagrams::recording_of(std::move(seen));
}

std::string file_on_sheet(const std::string& path) {
  std::filesystem::path shown;
  for (const std::filesystem::path& part : std::filesystem::path(path)) {
    if (part == "scenarios") shown.clear();
    if (part == "scenarios" || !shown.empty()) shown /= part;
  }
  return shown.empty() ? std::filesystem::path(path).filename().string() : shown.generic_string();
}

QuestionFigures draw_question(const Recording& recording, const QuestionPicture& picture, TraceTime asked,
                              bool is_about_now, double most_height) {
  QuestionFigures drawn = draw_with_messages(recording, picture, asked, is_about_now, kMessagesBefore);
  if (!is_space_time(*picture.drawing.view)) return drawn;
  const bool is_slide = picture.drawing.options.above > 0;  // which is never too high, but may be crowded
  for (std::size_t messages = kMessagesBefore - 2;
       messages >= kFewestMessages &&
       (is_slide ? drawn.figures.front().crowding() > 0 : drawn.figures.front().height > most_height);
       messages -= 2) {
    QuestionFigures fewer = draw_with_messages(recording, picture, asked, is_about_now, messages);
    if (!is_slide || fewer.figures.front().crowding() < drawn.figures.front().crowding()) drawn = std::move(fewer);
  }
  return drawn;
}

std::vector<Figure> draw_known(const Recording& recording, const QuestionPicture& picture, TraceTime asked) {
  if (!is_space_time(*picture.drawing.view)) return {};
  const Recording seen = run_up_to(recording, asked);
  return picture.drawing.view->draw(seen, options_until(seen, picture.drawing, asked, kMessagesBefore));
}

std::vector<Figure> draw_answer(const Recording& recording, const QuestionPicture& picture, TraceTime asked,
                                TraceTime judged) {
  const diagrams::View& view = *picture.drawing.view;
  // A little of what follows, too: the answer is often seen best in its consequences.
  const TraceTime more = is_of_moment(view) ? 0 : std::max<TraceTime>((judged - asked) / 4, kLeastAfter);
  const TraceTime end = std::min(recording.story.end, judged + more);
  Recording known = titled(seen_until(recording, end),
                           is_space_time(view) ? fmt::format("What happened after {}", diagrams::time_text(asked))
                                               : fmt::format("The run up to {}", diagrams::time_text(end)));
  ViewOptions options = options_until(known, picture.drawing, end, kMessagesAfter);
  if (view.name == "ring") return draw_ring_answer(recording, std::move(known), picture, options, asked);
  if (is_space_time(view)) options.from = std::max(asked, *options.from);
  if (options.above > 0 && is_space_time(view)) {  // all that came of it, or else its end on one slide
    if (options.from == asked)
      options.pages = kSlidesOfAnswer;
    else
      options.from = start_with(known.story, options, end, kMessagesBefore);
  }
  return draw_or_lines(recording, known, picture, options);
}

}  // namespace orrery::tools
