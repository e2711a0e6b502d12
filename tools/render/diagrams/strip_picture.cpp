// Violations outside the time window are not shown in the diagram.
#include "tools/render/diagrams/strip_picture.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/violation_words.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kStripMargin = 12;
constexpr double kStripMarginOnSlide = 7;
constexpr double kStripTextSize = 8.5;
constexpr double kBarTextGap = 3;
constexpr double kOmissionLine = 11;
constexpr double kFooterReserve = 16;
constexpr double kPairReserve = 24;  // the common title of two diagrams side by side
constexpr double kTightStep = 0.0625;
constexpr double kTightest = 2;
constexpr TraceTime kMarginsInFocus = 4;  // the margin on each side is this many times shorter than the focus
constexpr double kFocusShareMost = 0.75;  // of the window; narrowing it by less gains too little
constexpr std::size_t kNamedNodesMost = 4;
constexpr double kKeyLine = 15;
constexpr double kKeySwatch = 7;
constexpr double kKeyGap = 6;

double key_width(const KeyEntry& entry) { return kKeyGap + kKeySwatch + 2 + text_width(entry.name, kStripTextSize); }

}  // namespace

std::vector<std::string> not_shown(const std::vector<std::string>& omitted) {
  if (omitted.empty()) return {};
  return {"not shown: " + joined(omitted, "; ")};
}

StripPicture::StripPicture(const Recording& recording, const ViewOptions& options)
    : trace_(recording.trace),
      story_(recording.story),
      theme_(theme(options.theme)),
      page_(wide_page(options)),
      window_(asked_window(options, recording.story.end)),
      has_faults_(!recording.story.fault_spans.empty()),
      evidence_lines_(options.size == PageSize::slide ? kEvidenceLinesOnSlide : kEvidenceLines),
      slide_reserve_(kFooterReserve + (options.size == PageSize::slide ? 0 : kPairReserve)) {}

void StripPicture::focus_on(std::vector<TraceTime> times, const ViewOptions& options) {
  if (options.axis_to || times.empty()) return;
  for (const FaultSpan& fault : story_.fault_spans) times.insert(times.end(), {fault.from, fault.to});
  for (const NoteMark& note : story_.notes) times.push_back(note.time);
  for (const ViolationMark& mark : story_.violations) times.push_back(mark.time);
  std::erase_if(times, [&](TraceTime time) { return !shows(time); });
  if (times.empty()) return;
  const auto [first, last] = std::ranges::minmax(times);
  const TraceTime margin = (last - first) / kMarginsInFocus;
  const TimeSpan focus{options.from ? window_.from : std::max(window_.from, first - margin),
                       options.to ? window_.to : std::min(window_.to, last + margin)};
  const auto length = [](TimeSpan span) { return static_cast<double>(span.to - span.from); };
  if (margin > 0 && length(focus) <= kFocusShareMost * length(window_)) window_ = focus;
}

void StripPicture::lay_out(std::vector<std::string> sentences, const std::vector<StripRow>& rows,
                           const std::vector<TimeSpan>* active) {
  sentences.insert(sentences.begin(), window_text(window_, story_));
  const Heading heading = make_heading(trace_.header, "simulated time, to scale", sentences, page_.width);
  Canvas scratch;
  const double bottom_most = page_.height - slide_reserve_ - (fills_slide_ ? kStripMarginOnSlide : kStripMargin) -
                             describe_violations(scratch, 0);
  for (PageShape page = page_;;) {
    strip_ = make_strip(story_, window_, rows, page, heading.height() + 6, active, reactions_);
    if (!is_slide_high(page) || strip_.bottom() <= bottom_most) break;
    if (page.tight >= kTightest && !reactions_.empty())
      reactions_.pop_back();  // the rows matter more
    else if (page.tight < kTightest && fills_slide_)
      page.tight += kTightStep;
    else
      break;
  }
  paint_heading(canvas_, heading, theme_, page_.width);
}

std::string StripPicture::names_of(const std::vector<std::size_t>& nodes) const {
  if (nodes.size() > kNamedNodesMost) return counted(nodes.size(), "node");
  std::vector<std::string> names(nodes.size());
  std::ranges::transform(nodes, names.begin(), [&](std::size_t node) { return name(node); });
  return joined(names);
}

bool StripPicture::label_inside(const Rect& bar, const std::vector<std::string>& wordings, const Color& ink,
                                bool bold) {
  for (const std::string& text : wordings) {
    const double width = text_width(text, kStripTextSize, bold);
    if (width + 4 >= bar.width()) continue;
    canvas_.text(bar.center(), text, {kStripTextSize, ink, bold}, bar.center().x + width / 2);
    return true;
  }
  return false;
}

std::size_t StripPicture::label_bars(const std::vector<LabeledBar>& bars) {
  std::vector<std::string> unlabeled;
  std::set<std::string> labeled;
  double free = strip_.plot.left;
  for (std::size_t i = 0; i < bars.size(); ++i) {
    const Rect& box = bars[i].box;
    const double next = i + 1 < bars.size() ? bars[i + 1].box.left : strip_.plot.right;
    const Rect inside{std::max(box.left, free), box.top, std::min(box.right - bars[i].reserved, next), box.bottom};
    const auto place = [&](const std::string& text) {
      if (label_inside(inside, {text}, bars[i].ink)) return true;
      const double width = text_width(text, kStripTextSize) + 2 * kBarTextGap;
      const double left = box.right + width <= next ? box.right : box.left - width;
      if (left < free) return false;
      canvas_.text({left + kBarTextGap, box.center().y}, text, {kStripTextSize, theme_.ink, false, Align::left},
                   box.right);
      free = left + width;
      return true;
    };
    if (std::ranges::any_of(bars[i].wordings, place))
      labeled.insert(bars[i].wordings.back());
    else
      unlabeled.push_back(bars[i].wordings.back());
    free = std::max(free, box.right);
  }
  std::erase_if(unlabeled, [&](const std::string& text) { return labeled.contains(text); });
  return unlabeled.size();
}

bool StripPicture::key_fits(const std::string& title, const std::vector<KeyEntry>& key) const {
  double width = text_width(title, kStripTextSize, true);
  for (const KeyEntry& entry : key) width += key_width(entry);
  return width <= page_.width - 2 * kPageMargin;
}

Rect StripPicture::paint_key(std::size_t row, const std::string& title, const std::vector<KeyEntry>& key) {
  canvas_.section(title);
  Rect plot = strip_.rows[row];
  Point at{kPageMargin, plot.top + kStripTextSize / 2 + 1};
  canvas_.text(at, title, {kStripTextSize, theme_.ink, true, Align::left});
  at.x += text_width(title, kStripTextSize, true) + kKeyGap;
  for (const KeyEntry& entry : key) {
    canvas_.box(around({at.x + kKeySwatch / 2, at.y}, kKeySwatch, entry.is_line ? 2 : kKeySwatch), {entry.fill, "", 0});
    canvas_.text({at.x + kKeySwatch + 2, at.y}, entry.name, {kStripTextSize, theme_.ink, false, Align::left});
    at.x += key_width(entry);
  }
  plot.top += kKeyLine;
  return plot;
}

void StripPicture::paint_level(double y, const std::string& label) {
  canvas_.line({{strip_.plot.left, y}, {strip_.plot.right, y}}, {theme_.grid, 0.8});
  canvas_.text({strip_.plot.left - 4, y}, label, {kStripTextSize, theme_.muted, false, Align::right});
}

std::vector<const ViolationMark*> StripPicture::violations() const {
  std::vector<const ViolationMark*> marks;
  for (const ViolationMark& mark : story_.violations)
    if (shows(mark.time)) marks.push_back(&mark);
  return marks;
}

void StripPicture::paint_violations() {
  canvas_.section("violations");
  for (const ViolationMark* mark : violations()) {
    const Point top{strip_.x(mark->time), strip_.plot.top - 6};
    canvas_.line({top, {top.x, strip_.plot.bottom}}, {theme_.violation, 1.8});
    canvas_.shape("octagon", top, 16, {theme_.violation, theme_.background, 1}, "!", {10, theme_.violation_text});
  }
}

double StripPicture::describe_violations(Canvas& canvas, double top) const {
  for (const ViolationMark* mark : violations())
    top = paint_violation_words(canvas, theme_, story_, *mark, page_.width, top, evidence_lines_);
  return top;
}

double StripPicture::paint_below(std::vector<LegendEntry> entries) {
  double bottom = strip_.bottom();
  if (unlabeled_ > 0) {  // above the legend, which a slide may lose
    if (strip_.unnamed > 0) bottom += kOmissionLine;
    canvas_.text({strip_.plot.right, bottom - kOmissionLine / 2},
                 counted(unlabeled_, "label") + " omitted for lack of space",
                 {kStripTextSize, theme_.muted, false, Align::right});
  }
  bottom = describe_violations(canvas_, bottom);
  if (fills_slide_) return bottom;
  if (has_faults_) entries.push_back(fault_entry());
  if (!violations().empty()) entries.push_back(violation_entry());
  if (!strip_.axis.breaks().empty()) entries.push_back(break_entry());
  return paint_legend(canvas_, theme_, entries, strip_.plot.left, strip_.plot.right, bottom + 6);
}

Figure StripPicture::finished(std::string_view view, double bottom, std::string alt) {
  canvas_.part_lines_for_words();
  bottom += fills_slide_ ? kStripMarginOnSlide : kStripMargin;
  Figure figure = page_of(std::move(canvas_), view, {page_.width, bottom}, theme_, std::move(alt));
  figure.left_out = unlabeled_;
  figure.time_right = TimeToTheRight{window_.from,
                                     window_.to,
                                     {strip_.plot.left - 4, strip_.top, page_.width, strip_.plot.bottom + 1},
                                     [axis = strip_.axis](TraceTime time) { return axis.at(time); }};
  return figure;
}

BoxStyle StripPicture::status_style(const StatusSpan& span) {
  const bool paused = span.status == NodeStatus::paused;
  (paused ? paused_ : down_) = true;
  return {paused ? theme_.paused_fill : theme_.down_fill, paused ? theme_.paused_stroke : theme_.down_stroke, 1, false,
          !paused};
}

void StripPicture::explain_statuses(std::vector<LegendEntry>& entries) const {
  if (down_) entries.push_back(down_entry());
  if (paused_) entries.push_back(box_entry("node paused", {theme_.paused_fill, theme_.paused_stroke, 1}));
}

void StripPicture::paint_status(const Rect& box, const StatusSpan& span) {
  const BoxStyle style = status_style(span);
  canvas_.box(box, style);
  label_inside(box, {style.dashed ? "down" : "paused"}, theme_.ink);
}

std::string StripPicture::alt_title(std::string_view what) const {
  return fmt::format("{} \"{}\", {}.", what, trace_.header.scenario, window_text(window_, story_));
}

std::string StripPicture::alt_violations() const {
  std::string text;
  for (const ViolationMark* mark : violations())
    text += fmt::format(" At {} {} is violated.", time_text(mark->time), mark->claim);
  return text;
}

}  // namespace orrery::diagrams
