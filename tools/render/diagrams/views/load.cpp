// A heat map of each node's load, with time running to the right: the darker a cell, the more unanswered requests.
// Message families identify requests and replies, so the view depends on no algorithm. Lines below a row are intervals
// that facts report about its node, such as an ejection.
#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/strip_picture.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t kHeatCells = 120;
constexpr std::size_t kHeatRows = 40;
constexpr int kHeatSteps = 8;       // shades, each for twice the load of the previous one
constexpr double kHeatLeast = 0.5;  // the load at which the second shade begins
constexpr double kHeatRow = 19;
constexpr double kHeatWords = 8.5;

// A node's mean number of outstanding requests in each cell of the window.
struct HeatRow {
  std::size_t node = 0;
  std::vector<double> cells;
  std::int64_t most = 0;
};

class LoadPicture : StripPicture {
 public:
  LoadPicture(const Recording& recording, const ViewOptions& options) : StripPicture(recording, options) {
    measure(nodes_asked_for(recording.story, options));
  }

  Figure draw() {
    std::vector<std::string> sentences{"darker: more concurrent requests"};
    if (left_out_ > 0) sentences.push_back(fmt::format("not shown: {} with less load", counted(left_out_, "node")));
    std::vector<StripRow> rows;
    for (const HeatRow& row : rows_) rows.push_back({name(row.node), kHeatRow});
    lay_out(std::move(sentences), rows);
    paint_frame();
    for (std::size_t i = 0; i < rows_.size(); ++i) paint_row(i);
    paint_down();
    paint_intervals();
    const TextStyle words{kHeatWords, theme_.ink, false, Align::right};
    for (std::size_t i = 0; i < rows_.size(); ++i) {
      const Point at{strip_.rows[i].right - 2, strip_.rows[i].center().y};
      const std::string most = fmt::format("max {}", rows_[i].most);
      const Rect room = text_rect(at, most, words);
      canvas_.box({room.left - 2, room.top, room.right + 2, room.bottom}, {theme_.background, "", 0});  // on any shade
      canvas_.text(at, most, words);
    }
    paint_violations();
    return finished("load", paint_below(legend()), alt());
  }

 private:
  struct Change {
    TraceTime time = 0;
    int by = 0;
  };

  // Counts requests received and replies sent. A node that goes down loses its outstanding requests.
  void measure(const std::vector<std::size_t>& nodes) {
    std::set<std::size_t> answered;  // families
    for (const TraceMessageType& type : story_.types)
      if (type.reply) answered.insert(type.family);
    std::map<std::size_t, std::vector<Change>> changes;
    for (const Flight& flight : story_.flights) {
      const TraceMessageType& type = story_.types[flight.type];
      if (answered.count(type.family) == 0) continue;
      if (type.reply)
        changes[flight.from].push_back({flight.sent, -1});
      else if (flight.fate == Fate::delivered)
        changes[flight.to].push_back({flight.ended, 1});
    }
    for (const StatusSpan& span : story_.statuses)
      if (span.status == NodeStatus::crashed || span.status == NodeStatus::halted)
        changes[span.node].push_back({span.from, 0});
    for (const std::size_t node : nodes) {
      if (story_.is_client(node)) continue;
      HeatRow row = row_of(node, changes[node]);
      if (row.most > 0) rows_.push_back(std::move(row));
    }
    if (rows_.size() > kHeatRows) {
      left_out_ = rows_.size() - kHeatRows;
      std::stable_sort(rows_.begin(), rows_.end(), [](const HeatRow& a, const HeatRow& b) { return a.most > b.most; });
      rows_.resize(kHeatRows);
      std::sort(rows_.begin(), rows_.end(), [](const HeatRow& a, const HeatRow& b) { return a.node < b.node; });
    }
    for (const HeatRow& row : rows_)
      for (const double cell : row.cells) darkest_ = std::max(darkest_, step_of(cell));
  }

  [[nodiscard]] HeatRow row_of(std::size_t node, std::vector<Change>& changes) const {
    HeatRow row;
    row.node = node;
    row.cells.assign(kHeatCells, 0);
    std::stable_sort(changes.begin(), changes.end(), [](const Change& a, const Change& b) {
      // At equal times, replies sort last, so that an immediate reply adds no load and the count never goes negative.
      return a.time != b.time ? a.time < b.time : a.by > b.by;
    });
    std::int64_t load = 0;
    TraceTime since = window_.from;
    for (const Change& change : changes) {
      spread(row, load, since, change.time);
      since = std::max(since, change.time);
      load = change.by == 0 ? 0 : std::max<std::int64_t>(0, load + change.by);
      if (window_.from <= change.time && change.time <= window_.to) row.most = std::max(row.most, load);
    }
    spread(row, load, since, window_.to);
    return row;
  }

  // Adds a load that lasted from `from` to `to` to the cells' means.
  void spread(HeatRow& row, std::int64_t load, TraceTime from, TraceTime to) const {
    from = std::max(from, window_.from);
    to = std::min(to, window_.to);
    if (load == 0 || to <= from) return;
    const double width = static_cast<double>(window_.to - window_.from) / kHeatCells;
    double at = static_cast<double>(from - window_.from) / width;
    const double end = static_cast<double>(to - window_.from) / width;
    while (at < end) {
      const auto cell = std::min(static_cast<std::size_t>(at), kHeatCells - 1);
      const double next = std::min(end, std::floor(at) + 1);
      row.cells[cell] += static_cast<double>(load) * (next - at);
      at = next;
    }
  }

  // A given load has the same shade in every diagram, so that diagrams can be compared. 0 means no load.
  [[nodiscard]] static int step_of(double load) {
    if (load <= 0) return 0;
    int step = 1;
    for (double least = kHeatLeast; load >= least && step < kHeatSteps; least *= 2) ++step;
    return step;
  }
  [[nodiscard]] Color color_of(int step) const {
    return theme_.message(0, false).line.substr(0, 7) + fmt::format("{:02X}", 16 + 239 * step / kHeatSteps);
  }

  void paint_row(std::size_t index) {
    const HeatRow& row = rows_[index];
    canvas_.section("load of " + name(row.node));
    const auto time = [&](std::size_t cell) {
      return window_.from + static_cast<TraceTime>(static_cast<double>(window_.to - window_.from) *
                                                   static_cast<double>(cell) / kHeatCells);
    };
    for (std::size_t cell = 0; cell < kHeatCells;) {
      const int step = step_of(row.cells[cell]);
      std::size_t end = cell + 1;
      while (end < kHeatCells && step_of(row.cells[end]) == step) ++end;
      if (step > 0)
        canvas_.box(strip_.stretch(index, time(cell), time(end), 3), {color_of(step), "", 0},
                    fmt::format("{}: {:.1f} on average", name(row.node), row.cells[cell]));
      cell = end;
    }
  }

  void paint_down() {
    for (const StatusSpan& span : story_.statuses)
      for (std::size_t i = 0; i < rows_.size(); ++i)
        if (const Rect rect = strip_.stretch(i, span.from, span.to, 3); rows_[i].node == span.node && rect.width() > 0)
          canvas_.box(rect, status_style(span));
  }

  void paint_intervals() {
    for (const Interval& interval : intervals_of(trace_)) {
      for (std::size_t i = 0; i < rows_.size(); ++i) {
        const Rect rect = strip_.stretch(i, interval.from, interval.to, 0);
        if (rows_[i].node != interval.node || rect.width() <= 0) continue;
        canvas_.box({rect.left, rect.bottom - 4, std::max(rect.right, rect.left + 1), rect.bottom - 1},
                    {theme_.violation, "", 0}, spec(interval).name);
        told_.insert(spec(interval).name);
      }
    }
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    std::vector<LegendEntry> entries;
    if (darkest_ > 0)
      entries.push_back({fmt::format("concurrent requests, up to {:g}{}; each shade is twice the previous one",
                                     kHeatLeast * (1 << (darkest_ - 1)), darkest_ == kHeatSteps ? " and more" : ""),
                         [this](Canvas& canvas, const Theme&, Point at) {
                           const double width = kSampleWidth / darkest_;
                           for (int step = 1; step <= darkest_; ++step)
                             canvas.box({at.x + width * (step - 1), at.y - 4, at.x + width * step, at.y + 4},
                                        {color_of(step), "", 0});
                         }});
    for (const std::string& told : told_) entries.push_back(box_entry(told, {theme_.violation, "", 0}, 3));
    explain_statuses(entries);
    return entries;
  }

  [[nodiscard]] std::string alt() const {
    std::string text = alt_title("Load of");
    for (const HeatRow& row : rows_) {
      double sum = 0;
      for (const double cell : row.cells) sum += cell;
      text += fmt::format(" {}: {:.1f} concurrent requests on average, {} at most.", name(row.node), sum / kHeatCells,
                          row.most);
    }
    return text + alt_violations();
  }

  std::vector<HeatRow> rows_;
  std::size_t left_out_ = 0;
  int darkest_ = 0;             // the darkest step that occurs
  std::set<std::string> told_;  // names of intervals that are drawn
};

}  // namespace

std::vector<Figure> draw_load(const Recording& recording, const ViewOptions& options) {
  return {LoadPicture(recording, options).draw()};
}

}  // namespace orrery::diagrams
