// The common parts of all diagrams in which time runs to the right: the title, the rows and their time axis, and below
// them the violations and the legend. Each view paints its own rows in between.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "tools/render/diagrams/canvas.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/legend.hpp"
#include "tools/render/diagrams/strip.hpp"
#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

// A bar, and the wordings of its label from the longest to the shortest.
struct LabeledBar {
  Rect box;
  std::vector<std::string> wordings;
  Color ink;            // of a label inside the bar
  double reserved = 0;  // the width at its right end that a label must leave free
};

// A color and its meaning, in the line above a plot.
struct KeyEntry {
  std::string name;
  Color fill;
  bool is_line = false;
};

// "not shown: heartbeats, 2 clients", as the sentences of a caption; none if nothing is omitted.
[[nodiscard]] std::vector<std::string> not_shown(const std::vector<std::string>& omitted);

class StripPicture {
 protected:
  StripPicture(const Recording& recording, const ViewOptions& options);

  // Narrows the window to these times and the run's faults, notes and violations, with a margin, if they take up only
  // a small part of it. An end of the window that the options give stays where it is.
  void focus_on(std::vector<TraceTime> times, const ViewOptions& options);
  // For a view whose rows explain themselves: on a slide they get the legend's space, and are lowered only as far as
  // needed. Call it before lay_out().
  void fill_slide() { fills_slide_ = is_slide_high(page_); }

  // Lays out the rows below a caption that gives the time window and `sentences`. Whatever is painted before
  // paint_frame() lies behind the frame. `active`: as for make_strip().
  void lay_out(std::vector<std::string> sentences, const std::vector<StripRow>& rows,
               const std::vector<TimeSpan>* active = nullptr);
  void paint_frame() { paint_strip(canvas_, strip_, theme_); }

  // Writes the first wording that fits into the bar. Returns false if none does.
  bool label_inside(const Rect& bar, const std::vector<std::string>& wordings, const Color& ink, bool bold = false);
  // Labels each bar of a row inside, or else in the gap after or before it. Returns how many got no label,
  // unless it would only repeat another. REQUIRES: the bars are ordered by their left ends, and each has a wording.
  std::size_t label_bars(const std::vector<LabeledBar>& bars);

  [[nodiscard]] bool key_fits(const std::string& title, const std::vector<KeyEntry>& key) const;
  // Paints the first line of a row that has no name. Returns the rest of the row, for a plot.
  Rect paint_key(std::size_t row, const std::string& title, const std::vector<KeyEntry>& key);
  // A horizontal grid line of a plot, with its value.
  void paint_level(double y, const std::string& label);

  // Draws a marker across all rows at each violation in the window.
  void paint_violations();
  // Paints the descriptions of those violations and the legend: `entries`, then the common entries. Returns the y
  // below.
  double paint_below(std::vector<LegendEntry> entries);
  // The page. `view` names the graph.
  [[nodiscard]] Figure finished(std::string_view view, double bottom, std::string alt);

  [[nodiscard]] const std::string& name(std::size_t node) const { return story_.nodes[node].name; }
  // Their names, or their number if there are many.
  [[nodiscard]] std::string names_of(const std::vector<std::size_t>& nodes) const;
  [[nodiscard]] const TraceInterval& spec(const Interval& interval) const {
    return trace_.header.intervals[interval.kind];
  }
  // Whether any of it is in the window.
  [[nodiscard]] bool meets(const auto& span) const { return span.from <= window_.to && span.to >= window_.from; }
  [[nodiscard]] bool shows(TraceTime time) const { return window_.from <= time && time <= window_.to; }

  // The style of a span in which a node is down or paused. explain_statuses() then adds it to the legend.
  [[nodiscard]] BoxStyle status_style(const StatusSpan& span);
  void explain_statuses(std::vector<LegendEntry>& entries) const;
  // Includes its label, if that fits.
  void paint_status(const Rect& box, const StatusSpan& span);

  // `Load of "Seven balancers", the whole run of 5 s.`
  [[nodiscard]] std::string alt_title(std::string_view what) const;
  // " At 1.2 s echo.remembers is violated.", for each violation in the window.
  [[nodiscard]] std::string alt_violations() const;

  const TraceFile& trace_;
  const Story& story_;
  const Theme& theme_;
  PageShape page_;
  TimeSpan window_;
  Canvas canvas_;
  Strip strip_;
  std::vector<NoteMark> reactions_;  // what the system did, for lay_out() to label above the rows
  bool has_faults_;                  // for the legend
  std::size_t unlabeled_ = 0;        // labels that did not fit; paint_below() reports them

 private:
  [[nodiscard]] std::vector<const ViolationMark*> violations() const;
  // Returns the y below them.
  double describe_violations(Canvas& canvas, double top) const;

  std::size_t evidence_lines_;
  double slide_reserve_;  // the height of a slide that is not available to this diagram
  bool fills_slide_ = false;
  bool down_ = false, paused_ = false;
};

}  // namespace orrery::diagrams
