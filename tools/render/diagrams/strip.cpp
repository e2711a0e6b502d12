// Rows are stacked. The faults are packed into lines above them: all faults of one id go to the first line that is free
// from the first of them to the last and its words.
#include "tools/render/diagrams/strip.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kNameSize = 10;
constexpr double kNamesMax = 120;
constexpr double kNamesMin = 54;
constexpr double kFaultSize = 8.5;
constexpr double kFaultLine = 12;
constexpr double kDiamond = 9;
constexpr double kFaultWordsAt = 6;      // from the middle of a diamond
constexpr double kFaultWordsLeast = 40;  // of their width; less would tell nothing
constexpr std::size_t kFaultLinesMax = 8;
constexpr std::size_t kFaultLinesOnSlide = 2;
constexpr double kSlideHeightMost = 400;
constexpr double kViolationRoom = 4;  // for its mark, below the words of faults
constexpr double kRowGap = 6;
constexpr double kTickSize = 9;
constexpr double kAir = 0.05;  // of the width
constexpr double kSaidSize = 9.5;
constexpr double kSaidLine = 14;
constexpr double kSaidBoldWidth = 1.1;  // relative to regular text
constexpr std::size_t kLinesOfFaultMost = 3;

double names_width(const std::vector<StripRow>& rows) {
  double width = kNamesMin;
  for (const StripRow& row : rows) width = std::max(width, text_width(row.name, kNameSize, true) + 20);
  return std::min(width, kNamesMax);
}

// What takes a line, from its left to its right end.
struct FaultGroup {
  std::string id;
  std::vector<std::string> texts;  // of each
  FaultLine line;
  double left = 0, right = 0;
  std::size_t height = 1;  // in lines
};

// Lines of labels above the rows, each filled from left to right.
class LabelLines {
 public:
  // The first of `count` consecutive lines that are free from `left` on.
  [[nodiscard]] std::size_t first_free(double left, std::size_t count) const {
    std::size_t first = 0;
    for (std::size_t line = 0; line < std::min(ends_.size(), first + count); ++line)
      if (ends_[line] > left) first = line + 1;
    return first;
  }
  void take(std::size_t first, std::size_t count, double right) {
    ends_.resize(std::max(ends_.size(), first + count));
    std::ranges::fill(std::span(ends_).subspan(first, count), right);
  }
  [[nodiscard]] double height(double line) const { return line * static_cast<double>(ends_.size()); }

 private:
  std::vector<double> ends_;
};

// Overlapping faults share a band, which then does not show where the first of them ends.
std::string hidden_end_text(const Strip& strip, const FaultSpan& fault) {
  constexpr std::size_t faults_max = 3;
  const auto covers_end = [&](const FaultSpan& other) { return other.from < fault.to && fault.to < other.to; };
  const bool is_hidden = !fault.moment && fault.to < strip.window.to && strip.faults.size() <= faults_max &&
                         std::ranges::any_of(strip.faults, covers_end);
  return is_hidden ? " until " + time_text(fault.to) : "";
}

// Faults of one id are one group; one without an id is one by itself.
std::vector<FaultGroup> grouped_faults(const Strip& strip) {
  std::vector<FaultGroup> groups;
  for (const FaultSpan& fault : strip.faults) {
    const auto known =
        std::find_if(groups.begin(), groups.end(), [&](const FaultGroup& group) { return group.id == fault.id; });
    FaultGroup& group = known == groups.end() || fault.id.empty() ? groups.emplace_back() : *known;
    group.id = fault.id;
    group.texts.push_back(fault.text + hidden_end_text(strip, fault));
    group.line.begins.push_back(strip.x(fault.from));
  }
  return groups;
}

// Whether what each does fits between it and the next.
bool each_has_room(const FaultGroup& group, double right) {
  const std::vector<double>& begins = group.line.begins;
  for (std::size_t i = 0; i < begins.size(); ++i) {
    const double until = i + 1 < begins.size() ? begins[i + 1] - kDiamond : right;
    if (begins[i] + kFaultWordsAt + text_width(group.texts[i], kFaultSize) > until) return false;
  }
  return true;
}

// "crash, 26 times"
std::string group_label(const FaultGroup& group) {
  const bool same =
      std::ranges::all_of(group.texts, [&](const std::string& text) { return text == group.texts.front(); });
  const std::string& text = same ? group.texts.front() : group.id;
  return group.texts.size() > 1 ? text + ", " + counted(group.texts.size(), "time") : text;
}

// Puts the label on the group's own line, after the diamond where it covers the fewest others, and removes those. The
// dashed lines across the rows still mark every fault. Returns false if the line is too short.
bool place_label_within(FaultLine& line, const std::string& text) {
  std::vector<double>& begins = line.begins;
  const double reach = kFaultWordsAt + text_width(text, kFaultSize) + kDiamond;
  std::optional<std::pair<std::ptrdiff_t, std::ptrdiff_t>> best;  // the range of the covered diamonds
  for (std::ptrdiff_t first = 1; first < std::ssize(begins); ++first) {
    const auto end = std::lower_bound(begins.begin() + first, begins.end(), *(begins.begin() + first - 1) + reach);
    const std::ptrdiff_t last = end - begins.begin();
    if (end != begins.end() && (!best || last - first < best->second - best->first)) best = {first, last};
  }
  if (!best) return false;
  line.words.push_back({*(begins.begin() + best->first - 1) + kFaultWordsAt, text, false});
  begins.erase(begins.begin() + best->first, begins.begin() + best->second);
  return true;
}

// One text for all of a group, if they do the same, else one for each if there is room, else their name and number.
// It stands to the right, or to the left where it would run out of the plot, or else among the diamonds.
void place_words(FaultGroup& group, const Rect& plot) {
  const std::vector<double>& begins = group.line.begins;
  group.left = begins.front() - kDiamond / 2;
  group.right = begins.back() + kDiamond / 2;
  const bool same = std::all_of(group.texts.begin(), group.texts.end(),
                                [&](const std::string& text) { return text == group.texts.front(); });
  if (!same && each_has_room(group, plot.right)) {
    for (std::size_t i = 0; i < begins.size(); ++i)
      group.line.words.push_back({begins[i] + kFaultWordsAt, group.texts[i], false});
    group.right = begins.back() + kFaultWordsAt + text_width(group.texts.back(), kFaultSize);
    return;
  }
  const std::string text = group_label(group);
  const double width = text_width(text, kFaultSize);
  const double room_right = plot.right - begins.back() - kFaultWordsAt;
  const double room_left = begins.front() - kFaultWordsAt - plot.left;
  const bool turned = width > room_right && room_left > room_right;
  const double room = turned ? room_left : room_right;
  if (room < width && place_label_within(group.line, text)) return;
  if (room < kFaultWordsLeast && room < width) return;  // its tooltip says it
  std::vector<std::string> lines = wrap_text(text, room, kFaultSize);
  if (lines.empty() || lines.size() > kLinesOfFaultMost) lines = {fit_text(text, room, kFaultSize)};
  group.height = lines.size();
  const double x = turned ? begins.front() - kFaultWordsAt : begins.back() + kFaultWordsAt;
  for (std::size_t i = 0; i < lines.size(); ++i)
    group.line.words.push_back({x, lines[i], turned, kFaultLine * static_cast<double>(i)});
  (turned ? group.left : group.right) += (turned ? -1 : 1) * (kFaultWordsAt + std::min(width, room));
}

// Notes stand in as many lines as they need, each from its moment on or, at the right edge, a little before. Returns
// the y below them.
double place_notes(const Story& story, Strip& strip) {
  LabelLines taken;
  for (const NoteMark& note : story.notes) {
    if (note.time < strip.window.from || note.time > strip.window.to) continue;
    const double width = std::min(text_width(note.text, kSaidSize, true), strip.plot.width());
    std::vector<std::string> lines{note.text};
    if (width == strip.plot.width()) lines = wrap_text(note.text, width / kSaidBoldWidth, kSaidSize);
    const double x = strip.x(note.time);
    const double left = std::min(x, strip.plot.right - width);
    const std::size_t line = taken.first_free(left, lines.size());
    taken.take(line, lines.size(), left + width + 8);
    strip.notes.push_back({x, {left, strip.top + kSaidLine * (static_cast<double>(line) + 0.5)}, std::move(lines)});
  }
  return strip.top + taken.height(kSaidLine);
}

// Each label goes to the right of its mark, or to the left if that saves a line or the plot ends.
void place_reactions(const std::vector<NoteMark>& reactions, double top, LabelLines& taken, Strip& strip) {
  for (const NoteMark& reaction : reactions) {
    const double x = strip.x(reaction.time);
    const double reach = kFaultWordsAt + text_width(reaction.text, kFaultSize);
    const std::size_t right_line = taken.first_free(x - kDiamond / 2, 1);
    const std::size_t left_line = taken.first_free(x - reach, 1);
    const bool is_followed =
        &reaction != &reactions.back() && strip.x(std::next(&reaction)->time) < x + reach + kDiamond;
    const bool turned =
        x - reach > kPageMargin && (x + reach > strip.plot.right || (is_followed && left_line == right_line));
    const std::size_t line = turned ? left_line : right_line;
    taken.take(line, 1, x + (turned ? 0 : reach) + kDiamond / 2);
    const Point at{turned ? x - reach : x + kFaultWordsAt, top + kFaultLine * (static_cast<double>(line) + 0.5)};
    strip.reactions.push_back({x, at, {fit_text(reaction.text, strip.plot.right + kPageMargin - at.x, kFaultSize)}});
  }
}

// The stretches in which at least one of the faults that last is in force.
std::vector<TimeSpan> bands_of(const std::vector<FaultSpan>& faults, TimeSpan window) {
  std::vector<TimeSpan> bands;
  for (const FaultSpan& fault : faults) {  // in the order of their beginnings
    if (fault.moment) continue;
    const TimeSpan span{std::max(fault.from, window.from), std::min(fault.to, window.to)};
    if (!bands.empty() && span.from <= bands.back().to)
      bands.back().to = std::max(bands.back().to, span.to);
    else
      bands.push_back(span);
  }
  return bands;
}

// Lists the faults that have no label above the rows, as far as one line allows, and counts the rest.
std::string unnamed_faults_note(const Strip& strip) {
  const std::vector<std::string>& labels = strip.unnamed_labels;
  for (std::size_t listed = labels.size(); listed > 0; --listed) {
    std::string note = fmt::format("other faults: {}", fmt::join(std::span(labels).first(listed), "; "));
    if (listed < labels.size()) note += fmt::format("; and {} more", labels.size() - listed);
    if (text_width(note, kFaultSize) <= strip.plot.width()) return note;
  }
  return counted(strip.unnamed, "fault") + " unlabeled for lack of space";
}

void paint_reactions(Canvas& canvas, const Strip& strip, const Theme& theme) {
  for (const StripNote& reaction : strip.reactions) {
    const Point mark{reaction.x, reaction.at.y};
    canvas.line({mark, {mark.x, strip.plot.bottom}}, {theme.fact, 0.8});
    canvas.shape("circle", mark, 6, {theme.fact, theme.background, 0.8}, "", {8, theme.ink});
    canvas.text(reaction.at, reaction.lines.front(), {kFaultSize, theme.fact, false, Align::left}, mark.x);
  }
}

void paint_strip_breaks(Canvas& canvas, const Strip& strip, const Theme& theme) {
  for (const AxisBreak& gap : strip.axis.breaks()) {
    const Rect rect{gap.begin + 1, strip.plot.top - 6, gap.end - 1, strip.plot.bottom + 3};
    canvas.box(rect, {theme.background, "", 0}, time_text(gap.skipped.to - gap.skipped.from) + " skipped");
    for (const double x : {rect.left, rect.right}) {
      std::vector<Point> points;
      for (int i = 0; rect.top + 5 * i <= rect.bottom; ++i)
        points.push_back({x + (i % 2 == 0 ? -1.6 : 1.6), rect.top + 5 * i});
      canvas.line(points, {theme.muted, 0.7});
    }
  }
}

}  // namespace

bool is_slide_high(const PageShape& page) { return page.width <= kSlideWidth && page.height < kSlideHeightMost; }

Rect Strip::stretch(std::size_t row, TraceTime from, TraceTime to, double inset) const {
  const Rect& all = rows[row];
  const double left = x(from);
  return {left, all.top + inset, std::max(left, x(to)), all.bottom - inset};
}

Rect Strip::bar(std::size_t row, TraceTime from, TraceTime to, double inset) const {
  return stretch(row, from, to, std::clamp((rows[row].height() - kBarWithWords) / 2, 0.0, inset));
}

Strip make_strip(const Story& story, TimeSpan window, std::vector<StripRow> rows, const PageShape& page, double top,
                 const std::vector<TimeSpan>* active, const std::vector<NoteMark>& reactions) {
  const double left = kPageMargin + names_width(rows);
  const double right = page.width - kPageMargin - 6;
  const double length = (right - left) * (active != nullptr ? 1 - kAir : 1);
  const AxisLimits limits{left, length, length / 1000.0};
  Strip strip;
  strip.plot = {left, top, right, top};
  strip.axis = TimeAxis(window, active != nullptr ? *active : std::vector<TimeSpan>{window}, limits);
  strip.what = std::move(rows);
  strip.window = window;
  strip.top = top;
  top = place_notes(story, strip);
  for (const FaultSpan& span : story.fault_spans)
    if (span.to >= window.from && span.from <= window.to) strip.faults.push_back(span);
  const bool on_slide = page.tight >= 1 && is_slide_high(page);
  const std::size_t lines_most =
      on_slide && strip.faults.size() > kFaultLinesOnSlide + 1 ? kFaultLinesOnSlide : kFaultLinesMax;
  LabelLines taken;
  for (FaultGroup& group : grouped_faults(strip)) {
    place_words(group, strip.plot);
    const std::size_t line = taken.first_free(group.left, group.height);
    if (line >= lines_most || group.line.words.empty()) {
      strip.unnamed += group.texts.size();
      strip.unnamed_labels.push_back(group_label(group));
    }
    if (line >= lines_most) continue;
    taken.take(line, group.height, group.right + kDiamond / 2);
    group.line.y = top + kFaultLine * (static_cast<double>(line) + 0.5);
    strip.fault_lines.push_back(std::move(group.line));
  }
  place_reactions(reactions, top, taken, strip);
  strip.bands = bands_of(strip.faults, window);
  double y = top + taken.height(kFaultLine) + 8;
  const auto is_shown = [&](const ViolationMark& mark) { return window.from <= mark.time && mark.time <= window.to; };
  const bool has_labels = !strip.fault_lines.empty() || !strip.notes.empty() || !reactions.empty();
  if (has_labels && std::any_of(story.violations.begin(), story.violations.end(), is_shown)) y += kViolationRoom;
  strip.plot.top = y;
  for (std::size_t i = 0; i < strip.what.size(); ++i) {
    StripRow& row = strip.what[i];
    const double tight = std::min(page.tight, 1.0);
    const double pressed = page.tight - tight;
    if (i > 0 && !row.continues) y += kRowGap * (1 - tight / 2 - pressed / 3);
    row.height -= tight * std::max(0.0, row.height - row.least);
    row.height *= 1 - pressed * (1 - row.pressed);
    strip.rows.push_back({left, y, right, y + row.height});
    y += row.height;
  }
  strip.plot.bottom = y + 4;
  return strip;
}

void paint_strip(Canvas& canvas, const Strip& strip, const Theme& theme) {
  canvas.section("notes");
  for (const StripNote& note : strip.notes) {
    canvas.line({{note.x, note.at.y + kSaidLine / 2}, {note.x, strip.plot.bottom}}, {theme.ink, 0.8, "dotted"});
    for (std::size_t i = 0; i < note.lines.size(); ++i)
      canvas.text({note.at.x, note.at.y + kSaidLine * static_cast<double>(i)}, note.lines[i],
                  {kSaidSize, theme.ink, true, Align::left});
  }
  canvas.section("faults");
  for (const TimeSpan& band : strip.bands)
    canvas.box({strip.x(band.from), strip.plot.top - 6, strip.x(band.to), strip.plot.bottom}, {theme.band[1], "", 0});
  for (const FaultSpan& fault : strip.faults) {
    const double from = strip.x(fault.from);
    canvas.line({{from, strip.plot.top - 6}, {from, strip.plot.bottom}}, {theme.cut, 1, "dashed"}, fault.text);
  }
  for (const FaultLine& line : strip.fault_lines) {
    if (line.begins.size() > 1)
      canvas.line({{line.begins.front(), line.y}, {line.begins.back(), line.y}}, {theme.cut, 0.6, "dotted"});
    for (const double x : line.begins)
      canvas.shape("diamond", {x, line.y}, 8, {theme.cut, theme.background, 0.8}, "", {8, theme.ink});
    for (const FaultLine::Words& words : line.words)
      canvas.text({words.x, line.y + words.below}, words.text,
                  {kFaultSize, theme.cut_text, false, words.turned ? Align::right : Align::left},
                  words.x + (words.turned ? kFaultWordsAt : -kFaultWordsAt));
  }
  if (strip.unnamed > 0)
    canvas.text({strip.plot.right, strip.plot.bottom + 22}, unnamed_faults_note(strip),
                {kFaultSize, theme.muted, false, Align::right});
  canvas.section("scale");
  for (const Tick& tick : strip.axis.ticks()) {
    canvas.line({{tick.at, strip.plot.top}, {tick.at, strip.plot.bottom + 3}}, {theme.grid, 0.8});
    canvas.text({tick.at, strip.plot.bottom + 11}, tick.text, {kTickSize, theme.muted});
  }
  canvas.line({{strip.plot.left, strip.plot.bottom}, {strip.plot.right, strip.plot.bottom}}, {theme.muted, 0.8});
  double unit_at = strip.plot.left - 10;
  if (!strip.axis.ticks().empty()) {
    const Tick& first = strip.axis.ticks().front();
    unit_at = std::min(unit_at, first.at - text_width(first.text, kTickSize) / 2 - 4);
  }
  canvas.text({unit_at, strip.plot.bottom + 11}, strip.axis.unit(), {kTickSize, theme.muted, false, Align::right});
  paint_strip_breaks(canvas, strip, theme);
  paint_reactions(canvas, strip, theme);
  canvas.section("rows");
  for (std::size_t i = 0; i < strip.rows.size(); ++i) {
    const StripRow& row = strip.what[i];
    if (row.name.empty()) continue;
    const std::string name = fit_text(row.name, strip.plot.left - kPageMargin - 16, kNameSize, true);
    const double height = std::min(16.0, strip.rows[i].height());
    const double top = row.centred ? strip.rows[i].center().y - height / 2 : strip.rows[i].top;
    const Rect box{kPageMargin, top, strip.plot.left - 6, top + height};
    if (row.dashed || row.height >= row.least)
      canvas.box(box, {theme.header_fill, theme.header_stroke, 0.8, true, row.dashed});
    canvas.text(box.center(), name, {kNameSize, theme.ink, true, Align::center});
  }
}

}  // namespace orrery::diagrams
