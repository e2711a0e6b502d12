// The log table shows each node's entry at each index, at a few points in time. Color and text give an entry's term. A
// heavy line under a node's entries extends as far as it knows them to be committed. An entry that was removed since
// the previous point appears as an empty dashed cell. Entries on which all nodes agree are omitted first, and a log
// that ends before the visible range says where it ends. A run with notes gets one table per note; on a slide, short
// tables appear side by side, as in a paper.
#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <map>
#include <optional>
#include <set>
#include <stdexcept>
#include <string_view>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/canvas.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/legend.hpp"
#include "tools/render/diagrams/log_moments.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/views/views.hpp"
#include "tools/render/diagrams/violation_words.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kNameWidth = 40;
constexpr double kPillWidth = 82;
constexpr double kNameOnSlide = 26;
constexpr double kPillOnSlide = 60;
constexpr double kLogRow = 21;
constexpr double kTitle = 18;
constexpr double kIndexRow = 13;
constexpr double kLogPanelGap = 14;
constexpr double kCellMin = 27;    // room for "T12"
constexpr double kCellWide = 100;  // room for an entry's words
constexpr double kGapWidth = 46;   // of a column that stands for many
constexpr double kMomentsApart = 16;
constexpr double kStagesApart = 6;
constexpr double kPillOfStage = 26;  // room for "down"
constexpr double kRowOfStage = 19;
constexpr double kStageWords = 9;
constexpr double kStageLine = 10.5;
constexpr std::size_t kStageLinesMost = 7;
constexpr std::size_t kRanksExplained = 12;
constexpr double kCellPadding = 5;
constexpr double kNameShareMost = 0.2;  // of the page width
constexpr double kNoteAt = 66;          // room for the time before it
constexpr double kNoteBoldWidth = 1.1;  // relative to regular text
constexpr double kTitleLine = 12;
constexpr double kTightRow = 16.5;

// A column: one index, or a collapsed range of them.
struct Column {
  std::uint64_t first = 0, last = 0;
  double left = 0, right = 0;

  [[nodiscard]] bool is_gap() const { return last > first; }
};

// The index that a violation's evidence mentions as "index N", if any.
std::optional<std::uint64_t> index_in(const std::string& evidence) {
  static constexpr std::string_view kWord = "index ";
  const std::size_t at = evidence.find(kWord);
  if (at == std::string::npos) return std::nullopt;
  std::uint64_t index = 0;
  const char* begin = evidence.data() + at + kWord.size();
  const auto [end, error] = std::from_chars(begin, evidence.data() + evidence.size(), index);
  return error == std::errc() ? std::optional(index) : std::nullopt;
}

class LogTable {
 public:
  LogTable(const Recording& recording, const ViewOptions& options)
      : header_(recording.trace.header),
        story_(recording.story),
        theme_(theme(options.theme)),
        grey_(options.theme == ThemeName::print),
        page_(tall_page(options)),
        window_(asked_window(options, recording.story.end)),
        is_slide_(options.size == PageSize::slide),
        beside_(options.size == PageSize::slide ? 2 : 1),
        name_width_(beside_ > 1 ? kNameOnSlide : kNameWidth),
        pill_width_(beside_ > 1 ? kPillOnSlide : kPillWidth) {
    for (const std::size_t node : nodes_asked_for(recording.story, options))
      if (!story_.is_client(node)) nodes_.push_back(node);
    for (const ViolationMark& mark : story_.violations)
      if (window_.from <= mark.time && mark.time <= window_.to) violations_.push_back(&mark);
    for (const std::size_t node : nodes_)
      name_width_ = std::max(name_width_,
                             std::min(text_width(story_.nodes[node].name, 10, true) + 8, kNameShareMost * page_.width));
    set_panels_in_row(beside_);
    // A slide of a deck, or a step of a build, is a single page.
    const bool may_add_pages = options.size == PageSize::slide && options.above == 0 && options.build <= 1;
    choose_moments(recording, on_page_ * (options.build > 1 ? 1 : std::max<std::size_t>(options.pages, 1)),
                   may_add_pages);
    if (beside_ > 1 && !is_lined_up_) make_room_for_logs(may_add_pages);
    if (page_.tight > 0) row_ = kTightRow;
  }

  // Draws the moments of a page: all of them, or the first `shown` with the same layout.
  Figure draw(std::size_t page, std::size_t shown) {
    const std::size_t first = page * on_page_;
    const std::size_t end = std::min(first + on_page_, moments_.size());
    const Heading heading = make_heading(header_, "the log of each node over time", {caption_}, page_.width);
    Canvas canvas;
    paint_heading(canvas, heading, theme_, page_.width);
    double y = heading.height() + 6;
    for (std::size_t i = first; i < end; ++i) {
      const Canvas::Mute mute(canvas, i >= shown);
      left_ = kPageMargin + (panel_width() + apart()) * static_cast<double>(i % beside_);
      paint_panel(canvas, moments_[i], i == 0 ? nullptr : &moments_[i - 1], y);
      if ((i + 1) % beside_ == 0 || i + 1 == end) y += panel_height();
    }
    if (end == moments_.size()) {
      const Canvas::Mute mute(canvas, shown < moments_.size());
      for (const ViolationMark* mark : violations_)
        y = paint_violation_words(canvas, theme_, story_, *mark, page_.width, y);
    }
    y = paint_legend(canvas, theme_, legend(), kPageMargin, page_.width - kPageMargin, y + 2);
    return page_of(std::move(canvas), "log", {page_.width, y + 12}, theme_, alt());
  }
  [[nodiscard]] std::size_t size() const { return moments_.size(); }
  [[nodiscard]] std::size_t pages() const { return std::max<std::size_t>(1, (size() + on_page_ - 1) / on_page_); }

 private:
  void set_panels_in_row(std::size_t panels) {
    beside_ = panels;
    std::size_t lines = 1;
    for (const NoteMark& note : story_.notes)
      if (note.time <= window_.to) lines = std::max(lines, title_lines(note.text).size());
    title_ = kTitle + kTitleLine * static_cast<double>(lines - 1);
    const double room = page_.height - (is_slide_ ? 80 : 130) - 60 * static_cast<double>(violations_.size());
    on_page_ = beside_ * static_cast<std::size_t>(std::max(1.0, room / panel_height()));
  }

  void choose_moments(const Recording& recording, std::size_t most, bool may_add_pages) {
    LogMoments told = log_moments(recording, window_, most);
    caption_ = window_text(window_, story_) + kSeparator;
    moments_ = log_stages(recording, window_);
    if (size() > 1 && told.moments.size() < told.of) {
      if (is_slide_ && size() > beside_ && line_up(size())) on_page_ = size();
      if (is_lined_up_ || size() <= most || may_add_pages) {
        caption_ += fmt::format("the logs after each of {}", counted(size(), "stage"));
        return;
      }
    }
    moments_ = std::move(told.moments);
    caption_ += counted(size(), "point") + " in time";
    if (size() < told.of) caption_ += fmt::format(", of {} at which a log or a role changed", told.of);
  }

  // Half a slide holds few entries. Longer logs get compact tables or, if they conflict, the full width.
  void make_room_for_logs(bool may_add_pages) {
    if (longest_log() * kCellMin <= cells_width() || line_up(beside_)) return;
    cell_least_ = narrowest_cell();
    const bool conflict = std::ranges::any_of(moments_, [&](const Moment& moment) {
      const auto [low, high] = log_extent(nodes_, moment, nullptr);
      return first_log_conflict(nodes_, moment, low, high).has_value();
    });
    if (conflict && may_add_pages) set_panels_in_row(1);
  }

  [[nodiscard]] double longest_log() const {
    std::uint64_t longest = 1;
    for (const Moment& moment : moments_) longest = std::max(longest, log_extent(nodes_, moment, nullptr).second);
    return static_cast<double>(longest);
  }

  // The least width in which every term and index can be read.
  [[nodiscard]] double narrowest_cell() const {
    std::uint64_t rank = 0;
    for (const Moment& moment : moments_)
      for (const NodeMoment& node : moment.nodes)
        for (const TraceLogCell& cell : node.log.cells) rank = std::max(rank, cell.rank);
    return kCellPadding +
           std::max(text_width(rank_text(rank), 8.5, true), text_width(fmt::format("{}", longest_log()), 8.5));
  }

  // Switches to compact tables, `panels` in a row, if each then has space for its whole logs and its note.
  bool line_up(std::size_t panels) {
    const auto count = static_cast<double>(panels);
    const double width = (page_.width - 2 * kPageMargin - name_width_ - kStagesApart * (count - 1)) / count;
    const double cell = (width - kPillOfStage - 2) / longest_log();
    std::size_t lines = 0;
    for (const Moment& moment : moments_) lines = std::max(lines, note_lines(moment, width).size());
    if (cell < narrowest_cell() || lines > kStageLinesMost) return false;
    is_lined_up_ = true;
    beside_ = panels;
    pill_width_ = kPillOfStage;
    cell_least_ = std::min(std::floor(cell), kCellWide);
    title_ = kStageLine * static_cast<double>(lines) + 6;
    row_ = kRowOfStage;
    return true;
  }

  // The text above a compact table, and above a normal one.
  [[nodiscard]] static std::vector<std::string> note_lines(const Moment& moment, double width) {
    if (!moment.note.empty()) return wrap_text(moment.note, width - kStagesApart, kStageWords);
    return {fit_text(time_text(moment.time) + ": " + moment.what, width, kStageWords)};
  }
  [[nodiscard]] std::vector<std::string> title_lines(const std::string& note) const {
    return wrap_text(note, (panel_width() - kNoteAt) / kNoteBoldWidth, 10);
  }

  [[nodiscard]] double apart() const { return is_lined_up_ ? kStagesApart : kMomentsApart; }
  [[nodiscard]] double panel_height() const {
    return title_ + kIndexRow + row_ * static_cast<double>(nodes_.size()) + (is_lined_up_ ? 4 : kLogPanelGap);
  }
  // Stages in one row share a single column of node names.
  [[nodiscard]] double panel_width() const {
    const auto panels = static_cast<double>(beside_);
    return (page_.width - 2 * kPageMargin - (is_lined_up_ ? name_width_ : 0) - apart() * (panels - 1)) / panels;
  }
  [[nodiscard]] double cells_left() const { return left_ + name_width_ + pill_width_ + (is_lined_up_ ? 2 : 8); }
  [[nodiscard]] double cells_width() const {
    return left_ + (is_lined_up_ ? name_width_ : 0) + panel_width() - cells_left();
  }

  // Whether the nodes differ at an index, in what they have or in what they know, or something is new there.
  [[nodiscard]] bool interesting(const Moment& moment, const Moment* before, std::uint64_t index) const {
    const LogState& one = moment.nodes[nodes_.front()].log;
    return std::any_of(nodes_.begin(), nodes_.end(), [&](std::size_t node) {
      const LogState& log = moment.nodes[node].log;
      const TraceLogCell* cell = log.at(index);
      const TraceLogCell* other = one.at(index);
      if ((cell == nullptr) != (other == nullptr) || (cell != nullptr && *cell != *other)) return true;
      return before != nullptr && before->nodes[node].log.at(index) != nullptr && cell == nullptr;
    });
  }

  [[nodiscard]] static std::optional<std::uint64_t> violating(const Moment& moment) {
    return moment.violation == nullptr ? std::nullopt : index_in(moment.violation->evidence);
  }

  // The indexes to show, ascending: the essential ones, the interesting ones and the last ones, as many as fit.
  [[nodiscard]] std::vector<std::uint64_t> shown_indices(const Moment& moment, const Moment* before) const {
    const auto [low, high] = log_extent(nodes_, moment, before);
    if (high == 0) return {};
    auto most = static_cast<std::size_t>(std::max(2.0, cells_width() / cell_least_));
    if (high > most) most = static_cast<std::size_t>(std::max(2.0, (cells_width() - 2 * kGapWidth) / cell_least_));
    std::set<std::uint64_t> kept;
    if (const auto index = violating(moment); index && low <= *index && *index <= high) kept.insert(*index);
    if (const auto index = first_log_conflict(nodes_, moment, low, high)) kept.insert(*index);
    for (std::uint64_t index = high; index >= low && index > 0 && kept.size() + 3 < most; --index)
      if (interesting(moment, before, index)) kept.insert(index);
    for (std::uint64_t index = high; index >= low && index > 0 && kept.size() < most; --index) kept.insert(index);
    return {kept.begin(), kept.end()};
  }

  // The columns: individual indexes, with collapsed ranges between them.
  [[nodiscard]] std::vector<Column> columns(const Moment& moment, const Moment* before) const {
    std::vector<Column> out;
    std::uint64_t next = 1;
    const auto skip_to = [&](std::uint64_t index) {
      if (index > next) out.push_back({next, index - 1});
    };
    for (const std::uint64_t index : shown_indices(moment, before)) {
      skip_to(index);
      out.push_back({index, index});
      next = index + 1;
    }
    skip_to(log_extent(nodes_, moment, before).second + 1);
    const auto gaps = static_cast<double>(
        std::count_if(out.begin(), out.end(), [](const Column& column) { return column.is_gap(); }));
    const double singles = std::max(1.0, static_cast<double>(out.size()) - gaps);
    const double width =
        is_lined_up_ ? cell_least_ : std::clamp((cells_width() - kGapWidth * gaps) / singles, cell_least_, kCellWide);
    const double gap = std::min(kGapWidth, (cells_width() - width * singles) / std::max(1.0, gaps));
    double x = cells_left();
    for (Column& column : out) {
      column.left = x;
      x = column.right = x + (column.is_gap() ? gap : width);
    }
    return out;
  }

  void paint_note(Canvas& canvas, const Moment& moment, double top) const {
    const double left = left_ + name_width_;
    canvas.line({{left, top}, {left + panel_width(), top}}, {theme_.muted, 1});
    double y = top + 9;
    for (const std::string& line : note_lines(moment, panel_width())) {
      canvas.text({left, y}, line, {kStageWords, theme_.ink, false, Align::left});
      y += kStageLine;
    }
  }

  void paint_title(Canvas& canvas, const Moment& moment, double top) const {
    canvas.line({{left_, top}, {left_ + panel_width(), top}}, {theme_.grid, 1});
    const std::string when = time_text(moment.time);
    canvas.text({left_, top + 10}, when, {10, theme_.ink, true, Align::left});
    double x = left_ + kNoteAt;
    const double right = left_ + panel_width();
    const std::vector<std::string> lines = title_lines(moment.note);
    for (std::size_t i = 0; i < lines.size(); ++i)
      canvas.text({x, top + 10 + kTitleLine * static_cast<double>(i)}, lines[i], {10, theme_.ink, true, Align::left});
    if (!lines.empty()) x += text_width(moment.note, 10, true) + 12;
    if (right - x > 60 || moment.note.empty())
      canvas.text({x, top + 10}, fit_text(moment.what, right - x, 9.5), {9.5, theme_.ink, false, Align::left});
  }

  void paint_panel(Canvas& canvas, const Moment& moment, const Moment* before, double top) {
    canvas.section(fmt::format("at {} ns", moment.time));
    if (is_lined_up_)
      paint_note(canvas, moment, top);
    else
      paint_title(canvas, moment, top);
    const std::vector<Column> all = columns(moment, before);
    for (const Column& column : all) {
      const std::string words = column.is_gap() ? fmt::format("{}\xE2\x80\x93{}", column.first, column.last)
                                                : fmt::format("{}", column.first);
      canvas.text({(column.left + column.right) / 2, top + title_ + kIndexRow / 2},
                  fit_text(words, column.right - column.left, 8.5), {8.5, theme_.muted});
    }
    const bool compare = worth_comparing(moment, before, all);
    double y = top + title_ + kIndexRow;
    for (const std::size_t node : nodes_) {
      paint_node(canvas, moment.nodes[node], node, y);
      for (const Column& column : all) {
        const Rect rect{column.left + 1, y + 1.5, column.right - 1, y + row_ - 3.5};
        if (column.is_gap()) {
          paint_gap(canvas, moment, node, column, rect);
          continue;
        }
        const TraceLogCell* old = before == nullptr ? nullptr : before->nodes[node].log.at(column.first);
        paint_cell(canvas, moment.nodes[node], column.first, old, compare, rect);
        if (violating(moment) == column.first && moment.violation->node.value_or(node) == node)
          canvas.box({column.left, y + 0.5, column.right, y + row_ - 2.5},
                     {"", theme_.violation, 2, false, moment.nodes[node].log.at(column.first) == nullptr},
                     "violated: " + moment.violation->title);
      }
      paint_early_end(canvas, moment.nodes[node].log, all, y);
      paint_settled(canvas, moment.nodes[node].log, all, y);
      y += row_;
    }
  }

  // How many of a column's entries a node has, and whether they conflict with the reference log.
  void paint_gap(Canvas& canvas, const Moment& moment, std::size_t node, const Column& column, const Rect& rect) {
    const LogState& log = moment.nodes[node].log;
    const LogState& reference = reference_log(nodes_, moment);
    const bool is_compacted = log.first > column.last;
    std::uint64_t count = 0;
    bool differs = false;
    for (std::uint64_t index = std::max(column.first, log.first); index <= std::min(column.last, log.last()); ++index) {
      ++count;
      const TraceLogCell* cell = log.at(index);
      const TraceLogCell* theirs = reference.at(index);
      differs = differs || (theirs != nullptr && cell != nullptr && *theirs != *cell);
    }
    if (count == 0 && !is_compacted) return;
    const std::uint64_t all = column.last - column.first + 1;
    std::string words = count == all ? fmt::format("{}", all) : fmt::format("{} of {}", count, all);
    if (text_width(differs ? words + " \xE2\x89\xA0" : words, 8.5) > rect.width() - 2)
      words = fmt::format("{}", count);  // never truncate a number
    if (is_compacted) words = "snapshot";
    if (differs) words += " \xE2\x89\xA0";
    gaps_ = true;
    differs_ = differs_ || differs;
    canvas.box(rect, {theme_.header_fill, differs ? theme_.violation : theme_.muted, 0.6},
               fmt::format("{} to {}: {}", column.first, column.last, words));
    canvas.text(rect.center(), fit_text(words, rect.width() - 2, 8.5), {8.5, theme_.ink});
  }

  void paint_node(Canvas& canvas, const NodeMoment& node, std::size_t index, double y) {
    const double middle = y + row_ / 2 - 1;
    if (!is_lined_up_ || left_ == kPageMargin)
      canvas.text({left_ + 2, middle}, fit_text(story_.nodes[index].name, name_width_ - 4, 10, true),
                  {10, node.down && !is_lined_up_ ? theme_.muted : theme_.ink, true, Align::left});
    const Rect pill{left_ + name_width_, middle - 7, left_ + name_width_ + pill_width_, middle + 7};
    if (node.down) {
      canvas.box(pill, {theme_.down_fill, theme_.down_stroke, 1, true, true});
      canvas.text(pill.center(), "down", {8.5, theme_.ink});
      return;
    }
    if (node.role.empty()) return;
    const RoleLook& look = theme_.role(node.style);
    canvas.box(pill, {look.pill_fill, look.stroke_width > 0 ? look.stroke : Color(), look.stroke_width, true});
    std::string words = node.rank.empty() ? node.role : node.role + " " + node.rank;
    if (is_lined_up_ && !node.rank.empty()) {  // the legend gives the role
      words = node.rank;
      roles_[node.role] = node.style;
    }
    canvas.text(pill.center(), fit_text(words, pill_width_ - 4, 8.5, true), {8.5, look.pill_text, true});
  }

  // In the print theme different terms may share a shade, but never a label.
  [[nodiscard]] Color fill_of(std::uint64_t rank) const {
    static constexpr std::array<std::string_view, 4> steps{"0A", "26", "42", "5E"};
    if (grey_) return theme_.ink + std::string(steps.at(rank % steps.size()));
    return theme_.message(static_cast<std::size_t>((rank + 5) % 6), false).line + (is_striped(rank) ? "24" : "48");
  }

  // There are six colors. On every second cycle through them, a cell is paler and has a stripe.
  [[nodiscard]] bool is_striped(std::uint64_t rank) const { return !grey_ && (rank + 5) / 6 % 2 == 0; }

  void paint_stripe(Canvas& canvas, const Theme& look, std::uint64_t rank, const Rect& rect) const {
    if (!is_striped(rank)) return;
    canvas.box({rect.left, rect.top, rect.right, rect.top + 2.5},
               {look.message(static_cast<std::size_t>((rank + 5) % 6), false).line, "", 0});
  }

  [[nodiscard]] std::string rank_text(std::uint64_t rank) const {
    return fmt::format("{}{}", header_.log->letter, rank);
  }

  static bool is_fresh(const TraceLogCell* cell, const TraceLogCell* old) {
    return cell != nullptr && (old == nullptr || *old != *cell);
  }

  // If almost every entry is new, highlighting new entries does not help.
  [[nodiscard]] bool worth_comparing(const Moment& moment, const Moment* before, const std::vector<Column>& all) const {
    if (before == nullptr) return false;
    std::size_t cells = 0;
    std::size_t fresh = 0;
    for (const std::size_t node : nodes_)
      for (const Column& column : all) {
        if (column.is_gap()) continue;
        const TraceLogCell* cell = moment.nodes[node].log.at(column.first);
        cells += cell != nullptr ? 1U : 0U;
        fresh += is_fresh(cell, before->nodes[node].log.at(column.first)) ? 1U : 0U;
      }
    return fresh * 4 <= cells * 3;
  }

  void paint_cell(Canvas& canvas, const NodeMoment& node, std::uint64_t index, const TraceLogCell* old, bool compare,
                  const Rect& rect) {
    const TraceLogCell* cell = node.log.at(index);
    if (cell == nullptr) {
      if (old == nullptr) return;
      gone_ = true;
      canvas.box(rect, {"", theme_.muted, 0.9, false, true}, "was here: " + old->label);
      return;
    }
    ranks_.insert(cell->rank);
    const bool fresh = compare && is_fresh(cell, old);
    fresh_ = fresh_ || fresh;
    canvas.box(rect, {fill_of(cell->rank), fresh ? theme_.ink : theme_.muted, fresh ? 1.7 : 0.6},
               fmt::format("{} {}: {}", rank_text(cell->rank), index, cell->label));
    paint_stripe(canvas, theme_, cell->rank, rect);
    const std::string rank = rank_text(cell->rank);
    const double room = rect.width() - text_width(rank, 8.5, true) - 10;
    if (room < 26 || cell->label.empty()) {
      canvas.text(rect.center(), fit_text(rank, rect.width() - 2, 8.5, true), {8.5, theme_.ink, true});
      return;
    }
    canvas.text({rect.left + 3, rect.center().y}, rank, {8.5, theme_.ink, true, Align::left});
    canvas.text({rect.right - 3, rect.center().y}, fit_text(cell->label, room, 8.5),
                {8.5, theme_.ink, false, Align::right});
  }

  // A log that ends before the first entry that is drawn says where.
  void paint_early_end(Canvas& canvas, const LogState& log, const std::vector<Column>& all, double y) const {
    const auto first = std::find_if(all.begin(), all.end(), [](const Column& column) { return !column.is_gap(); });
    if (first == all.end() || (!log.cells.empty() && log.last() >= first->first)) return;
    const std::string text = log.cells.empty()
                                 ? std::string("empty")
                                 : fmt::format("ends at {} ({})", log.last(), rank_text(log.cells.back().rank));
    if (text_width(text, 8.5) + 3 > cells_left() + cells_width() - first->left) return;  // the count says it too
    const Point at{first->left + 3, y + row_ / 2 - 1};
    const TextStyle style{8.5, theme_.muted, false, Align::left};
    if (gone_) canvas.box(text_rect(at, text, style), {theme_.background, "", 0});  // over the edges of what is gone
    canvas.text(at, text, style);
  }

  void paint_settled(Canvas& canvas, const LogState& log, const std::vector<Column>& all, double y) {
    double end = 0;
    const std::uint64_t settled = std::min(log.settled, log.last());
    for (const Column& column : all) {
      if (settled < column.first) break;
      const double share = static_cast<double>(std::min(settled, column.last) - column.first + 1) /
                           static_cast<double>(column.last - column.first + 1);
      end = column.left + (column.right - column.left) * share - 1;
    }
    if (end == 0) return;
    settled_ = true;
    canvas.line({{cells_left(), y + row_ - 2}, {end, y + row_ - 2}}, {theme_.fact, 2.4});
    canvas.line({{end, y + row_ - 7}, {end, y + row_ - 0.8}}, {theme_.fact, 2.4});
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    std::vector<LegendEntry> entries;
    for (const auto& [role, style] : roles_)
      entries.push_back(box_entry(role, {theme_.role(style).pill_fill, "", 0, true}, 12));
    for (const std::uint64_t rank : ranks_)
      if (entries.size() < kRanksExplained && !is_lined_up_)
        entries.push_back({fmt::format("{} {}", header_.log->rank, rank),
                           [this, rank, text = rank_text(rank)](Canvas& canvas, const Theme& look, Point at) {
                             const Rect sample = around({at.x + kSampleWidth / 2, at.y}, 20, 13);
                             canvas.box(sample, {fill_of(rank), look.muted, 0.6});
                             paint_stripe(canvas, look, rank, sample);
                             canvas.text({at.x + kSampleWidth / 2, at.y}, text, {8.5, look.ink, true});
                           }});
    if (settled_)
      entries.push_back(
          {"known to be " + header_.log->settled, [](Canvas& canvas, const Theme& look, Point at) {
             canvas.line({at, {at.x + kSampleWidth, at.y}}, {look.fact, 2.4});
             canvas.line({{at.x + kSampleWidth, at.y - 5}, {at.x + kSampleWidth, at.y + 1.2}}, {look.fact, 2.4});
           }});
    if (fresh_)
      entries.push_back(box_entry(is_slide_ ? "new" : "new since the table above", {"", theme_.ink, 1.7}, 12));
    if (gone_) entries.push_back(box_entry("removed since then", {"", theme_.muted, 0.9, false, true}, 12));
    if (gaps_)
      entries.push_back(
          {differs_ ? "number of entries; \xE2\x89\xA0: conflicts with the newest log" : "entry count",
           [](Canvas& canvas, const Theme& look, Point at) {
             canvas.box(around({at.x + kSampleWidth / 2, at.y}, 20, 13), {look.header_fill, look.muted, 0.6});
             canvas.text({at.x + kSampleWidth / 2, at.y}, "99", {8.5, look.ink});
           }});
    if (!violations_.empty()) entries.push_back(violation_entry());
    return entries;
  }

  [[nodiscard]] std::string alt() const {
    std::string text = fmt::format("Logs of the nodes of \"{}\", {}.", header_.scenario, caption_);
    for (const Moment& moment : moments_) {
      text += fmt::format(" {}, {}:", time_text(moment.time), moment.what.empty() ? moment.note : moment.what);
      for (const std::size_t node : nodes_) {
        const LogState& log = moment.nodes[node].log;
        text += fmt::format(" {} has {} {}", story_.nodes[node].name, log.cells.size(),
                            log.cells.size() == 1 ? "entry" : "entries");
        if (!log.cells.empty()) text += ", the last in " + rank_text(log.cells.back().rank);
        text += fmt::format(", {} {};", std::min<std::uint64_t>(log.settled, log.last()), header_.log->settled);
      }
      text.back() = '.';
    }
    return text;
  }

  const TraceHeader& header_;
  const Story& story_;
  const Theme& theme_;
  bool grey_ = false;
  PageShape page_;
  TimeSpan window_;
  bool is_slide_;
  std::size_t beside_;  // panels in a row
  std::size_t on_page_ = 1;
  bool is_lined_up_ = false;
  double name_width_, pill_width_;
  double title_ = kTitle, row_ = kLogRow, cell_least_ = kCellMin;
  std::map<std::string, RoleStyle> roles_;  // roles that are shown only by color
  std::vector<std::size_t> nodes_;
  std::vector<const ViolationMark*> violations_;
  std::vector<Moment> moments_;
  std::string caption_;
  std::set<std::uint64_t> ranks_;  // those that are drawn
  double left_ = kPageMargin;      // of the panel that is being drawn
  bool fresh_ = false, gone_ = false, settled_ = false, gaps_ = false, differs_ = false;
};

}  // namespace

std::vector<Figure> draw_log(const Recording& recording, const ViewOptions& options) {
  if (!recording.trace.header.log)
    throw std::invalid_argument("this view needs a system whose servers keep a log, and this one declares none");
  LogTable table(recording, options);
  std::vector<Figure> figures;
  const std::size_t build = std::max<std::size_t>(options.build, 1);
  for (std::size_t page = 0; page < table.pages(); ++page)
    for (std::size_t step = 1; step <= build; ++step)
      figures.push_back(table.draw(page, (table.size() * step + build - 1) / build));
  return figures;
}

}  // namespace orrery::diagrams
