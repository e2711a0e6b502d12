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

#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/scene/filter.hpp"
#include "tools/render/diagrams/scene/thinning.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/render/events/intervals.hpp"
#include "tools/render/events/text.hpp"
#include "tools/teach/pages/printed_page.hpp"

namespace orrery::tools {
namespace {

using diagrams::Figure;
using diagrams::Recording;
using diagrams::RunModel;
using diagrams::TraceTime;
using diagrams::ViewOptions;

constexpr std::size_t kSlidesOfAnswer = 3;
constexpr std::size_t kMessagesBefore = 14;
constexpr std::size_t kFewestMessages = 4;
constexpr std::size_t kMessagesAfter = 30;
constexpr TraceTime kLeastAfter = 20'000'000;
constexpr std::size_t kSmallMessages = 8;
// A space-time diagram fills its page, so a sheet gives it only a part of one.
constexpr diagrams::PageShape kMessagesPage{430, 460};
constexpr double kMessagesHeightMin = 260;
constexpr double kSmallRingWidth = 410;
constexpr double kSheetTitleHeight = 20;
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
bool is_of_moment(const diagrams::View& view) { return !view.takes.contains(" from "); }

// The start time of the last `count` drawn, non-repeated messages before `end`.
TraceTime start_with(const RunModel& model, const ViewOptions& options, TraceTime end, std::size_t count) {
  const diagrams::Filter filter(model, options.only);
  const auto is_drawn = [&](std::size_t node) {
    return options.nodes.empty() ||
           std::find(options.nodes.begin(), options.nodes.end(), model.nodes[node].name) != options.nodes.end();
  };
  std::vector<std::size_t> flights;
  for (std::size_t i = 0; i < model.flights.size(); ++i) {
    const diagrams::Flight& flight = model.flights[i];
    if (flight.sent <= end && filter.passes(flight) && is_drawn(flight.from) && is_drawn(flight.to))
      flights.push_back(i);
  }
  const std::vector<std::size_t> drawn = diagrams::thin(model, flights).drawn;
  return drawn.size() <= count ? 0 : model.flights[drawn[drawn.size() - count]].sent;
}

// The scenario's view options, restricted to what has happened by `end`.
ViewOptions options_until(const Recording& seen, const Drawing& drawing, TraceTime end, std::size_t messages) {
  ViewOptions options = drawing.options;
  // Keeps text readable on A4 and on a phone. A ring's loads fit next to it; below it they would take a whole page.
  const bool is_slide = drawing.view->name == "ring" || options.above > 0;
  options.size = is_slide ? diagrams::PageSize::slide : diagrams::PageSize::column;
  options.event.reset();
  options.show.clear();  // captions would give away the answer
  options.note.clear();
  options.build = options.pages = 1;
  options.to = end;
  if (is_space_time(*drawing.view) && !is_slide && !options.page) options.page = kMessagesPage;
  if (is_space_time(*drawing.view))
    options.from = start_with(seen.model, options, end, messages);
  else if (drawing.view->name == "storyboard")
    options.from = end;  // a single frame
  else if (options.from && end - *options.from < end / kLeastPart)
    options.from.reset();
  return options;
}

// What the blank timelines omit, for the student to fill in.
ToFillIn left_out_of_lines(const Recording& recording) {
  std::map<std::size_t, std::string> roles;  // of each node, the first that it had
  for (const diagrams::FaceMark& face : recording.model.faces)
    if (roles.emplace(face.node, face.role).first->second != face.role) return ToFillIn::roles;
  return diagrams::intervals_of(recording.trace).empty() ? ToFillIn::nothing : ToFillIn::stretches;
}

// Clients that hold or wait for locks, so that there is more to fill in than their requests.
std::set<std::string> acting_clients(const Recording& recording) {
  std::set<std::string> names;
  for (const diagrams::Interval& interval : diagrams::intervals_of(recording.trace))
    names.insert(recording.model.nodes[interval.node].name);
  return names;
}

// Draws blank timelines for the servers and those clients, showing only downtime and faults.
std::vector<Figure> draw_lines(Recording seen, ViewOptions options, const std::set<std::string>& acting = {}) {
  seen.trace.header.intervals.clear();                   // they would be explained below the picture
  if (options.from == options.to) options.from.reset();  // the window of a storyboard frame
  const auto is_client = [&](const std::string& name) {
    return !acting.contains(name) &&
           std::any_of(seen.model.nodes.begin(), seen.model.nodes.end(),
                       [&](const diagrams::TraceNode& node) { return node.name == name && node.kind == "client"; });
  };
  if (options.nodes.empty())
    for (const diagrams::TraceNode& node : seen.model.nodes) options.nodes.push_back(node.name);
  std::erase_if(options.nodes, is_client);
  return diagrams::draw_view(*diagrams::find_view("timeline"), seen, options);
}

// A view may have nothing to show yet. But a view that a question names must be able to show some part of the run.
std::vector<Figure> draw_or_lines(const Recording& recording, const Recording& seen, const QuestionPicture& picture,
                                  const ViewOptions& options) {
  try {
    return diagrams::draw_view(*picture.drawing.view, seen, options);
  } catch (const std::invalid_argument&) {
    if (picture.is_named) (void)diagrams::draw_view(*picture.drawing.view, recording, {});
    return draw_lines(seen, options, acting_clients(recording));
  }
}

// Whether the diagram would be a wait-for graph in which no lock is held.
bool is_empty_graph(const diagrams::View& view, const Recording& known, const ViewOptions& options) {
  if (view.name != "waits" || !known.trace.header.waits) return false;
  const std::vector<diagrams::Scene> scenes = view.scenes(diagrams::ViewInput(known, options));
  return std::get<diagrams::GraphPanel>(scenes.front().parts.front().panel).edges.empty();
}

// The time of the last fact that describes a ring.
TraceTime last_ring(const diagrams::TraceFile& trace) {
  TraceTime last = 0;
  for (const diagrams::TraceRecord& record : trace.records)
    if (is_ring_told(trace.header, record)) last = record.time;
  return last;
}

// Keeps only the current ring. Showing what its last change moved would answer another question.
void keep_last_ring(Recording& recording) {
  diagrams::TraceFile& trace = recording.trace;
  std::set<std::size_t> told;  // by whom
  std::vector<diagrams::TraceRecord> kept;
  for (auto record = trace.records.rbegin(); record != trace.records.rend(); ++record) {
    if (!is_ring_told(trace.header, *record) || told.insert(record->node.value_or(0)).second)
      kept.push_back(std::move(*record));
  }
  std::reverse(kept.begin(), kept.end());
  trace.records = std::move(kept);
  // The model refers to records by their position.
  const bool is_excerpt = recording.model.is_excerpt;
  recording = diagrams::recording_of(std::move(trace));
  recording.model.is_excerpt = is_excerpt;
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
    keep_last_ring(before);
    figures = draw_or_lines(recording, before, picture, options);
    options.after_only = true;
  } else {
    keep_last_ring(known);
  }
  for (Figure& figure : draw_or_lines(recording, known, picture, options)) figures.push_back(std::move(figure));
  return figures;
}

QuestionFigures draw_with_messages(const Recording& recording, const QuestionPicture& picture, TraceTime asked,
                                   bool is_about_now, std::size_t messages,
                                   std::optional<diagrams::PageShape> small_page = {}) {
  const diagrams::View& view = *picture.drawing.view;
  const bool is_ring = view.name == "ring";
  Recording seen = run_up_to(recording, asked, {true, is_about_now, !is_ring});
  if (is_ring) keep_last_ring(seen);
  // The variant's name and its mutants often reveal the answer.
  seen.trace.header.variant.clear();
  ViewOptions options = options_until(seen, picture.drawing, asked, messages);
  options.footer = false;
  if (small_page) {
    options.page = small_page;
    options.size = diagrams::PageSize::column;
    options.above = kSheetTitleHeight;  // a worksheet has its own title
    options.after_only = true;          // there is room for one state only
  }
  if (!is_about_now) return {draw_or_lines(recording, seen, picture, options), ToFillIn::nothing};
  options.blank = true;
  if (is_ring) return {draw_or_lines(recording, seen, picture, options), ToFillIn::nothing};
  const ToFillIn on_lines = left_out_of_lines(recording);
  // Every other view shows the nodes' state or something derived from it.
  if (!can_be_blank(view)) return {draw_lines(std::move(seen), options, acting_clients(recording)), on_lines};
  options.blank = on_lines == ToFillIn::roles;
  return {diagrams::draw_view(view, seen, options), options.blank ? on_lines : ToFillIn::nothing};
}

}  // namespace

bool can_be_blank(const diagrams::View& view) { return is_space_time(view) || view.name == "ring"; }

Figure draw_question_small(const Recording& recording, const QuestionPicture& picture, TraceTime asked,
                           bool is_about_now) {
  const auto drawn = [&](const QuestionPicture& how, std::size_t messages) {
    const bool is_ring = how.drawing.view->name == "ring";
    // One point less, so that rounding does not make a full page too high.
    const diagrams::PageShape page{is_ring ? kSmallRingWidth : small_picture_width, small_picture_height - 1};
    return draw_with_messages(recording, how, asked, is_about_now, messages, page).figures.front();
  };
  const auto fits = [](const Figure& figure) {
    return figure.height <= small_picture_height && figure.width <= small_picture_widest;
  };
  const auto fitted = [&](const QuestionPicture& how) {
    Figure small = drawn(how, kSmallMessages);
    if (is_space_time(*how.drawing.view) && !fits(small)) return drawn(how, kFewestMessages);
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
  Recording excerpt = diagrams::recording_of(std::move(seen));
  excerpt.model.is_excerpt = recording.model.is_excerpt || time < recording.model.end || withheld.states;
  return excerpt;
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
  if (!is_space_time(*picture.drawing.view))
    return draw_with_messages(recording, picture, asked, is_about_now, kMessagesBefore);
  QuestionPicture sized = picture;
  if (const bool is_on_paper = picture.drawing.options.above == 0; is_on_paper)
    sized.drawing.options.page = {kMessagesPage.width,
                                  std::clamp(most_height, kMessagesHeightMin, kMessagesPage.height)};
  QuestionFigures drawn = draw_with_messages(recording, sized, asked, is_about_now, kMessagesBefore);
  for (std::size_t messages = kMessagesBefore - 2; messages >= kFewestMessages && drawn.figures.front().crowding > 0;
       messages -= 2) {
    QuestionFigures fewer = draw_with_messages(recording, sized, asked, is_about_now, messages);
    if (fewer.figures.front().crowding < drawn.figures.front().crowding) drawn = std::move(fewer);
  }
  return drawn;
}

std::vector<Figure> draw_known(const Recording& recording, const QuestionPicture& picture, TraceTime asked) {
  if (!is_space_time(*picture.drawing.view)) return {};
  const Recording seen = run_up_to(recording, asked);
  return diagrams::draw_view(*picture.drawing.view, seen, options_until(seen, picture.drawing, asked, kMessagesBefore));
}

std::vector<Figure> draw_answer(const Recording& recording, const QuestionPicture& picture, TraceTime asked,
                                TraceTime judged) {
  const diagrams::View& view = *picture.drawing.view;
  // A little of what follows, too: the answer is often seen best in its consequences.
  const TraceTime more = is_of_moment(view) ? 0 : std::max<TraceTime>((judged - asked) / 4, kLeastAfter);
  const TraceTime end = std::min(recording.model.end, judged + more);
  Recording known = titled(seen_until(recording, end),
                           is_space_time(view) ? fmt::format("What happened after {}", diagrams::time_text(asked))
                                               : fmt::format("The run up to {}", diagrams::time_text(end)));
  ViewOptions options = options_until(known, picture.drawing, end, kMessagesAfter);
  if (view.name == "ring") return draw_ring_answer(recording, std::move(known), picture, options, asked);
  if (is_empty_graph(view, known, options)) return {};
  if (is_space_time(view)) options.from = std::max(asked, *options.from);
  if (options.above > 0 && is_space_time(view)) {  // all that came of it, or else its end on one slide
    if (options.from == asked)
      options.pages = kSlidesOfAnswer;
    else
      options.from = start_with(known.model, options, end, kMessagesBefore);
  }
  return draw_or_lines(recording, known, picture, options);
}

}  // namespace orrery::tools
