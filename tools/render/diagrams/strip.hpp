// The frame of a picture in which time runs to the right: named rows one under the other, a scale below them, and the
// faults of the run as bands across all rows with their words above.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/render/diagrams/canvas.hpp"
#include "tools/render/diagrams/geometry.hpp"
#include "tools/render/diagrams/story.hpp"
#include "tools/render/diagrams/theme.hpp"
#include "tools/render/diagrams/time_axis.hpp"

namespace orrery::diagrams {

struct StripRow {
  std::string name;
  double height = 16;
  bool dashed = false;     // the outline of its name: a client
  bool continues = false;  // a further line of the row above: no gap, no rule between them
  double least = 13;       // how low it may become on a page that is tight
  double pressed = 0.82;   // what is left of that on a page that is tighter still
  bool centred = false;    // its name stands at its middle, where its line runs, and not at its top
};

// The least height of a bar with words in it.
inline constexpr double kBarWithWords = 10.5;

// Whether the page is a slide, or one of two diagrams on a slide.
[[nodiscard]] bool is_slide_high(const PageShape& page);

// What the scenario says of a moment, above the rows.
struct StripNote {
  double x = 0;  // of the moment
  Point at;      // where the words begin
  std::vector<std::string> lines;
};

// The faults of one id, on one line above the rows: a diamond at each, and what it is.
struct FaultLine {
  double y = 0;
  std::vector<double> begins;  // x
  struct Words {
    double x = 0;
    std::string text;
    bool turned = false;  // they end there
    double below = 0;     // the offset of a continuation line
  };
  std::vector<Words> words;
};

struct Strip {
  Rect plot;               // of all rows
  TimeAxis axis;           // its places are x
  std::vector<Rect> rows;  // in the order given
  std::vector<StripRow> what;
  std::vector<FaultSpan> faults;  // those in the window
  std::vector<FaultLine> fault_lines;
  std::size_t unnamed = 0;                  // faults for whose line there was no room
  std::vector<std::string> unnamed_labels;  // what their lines would have said
  std::vector<TimeSpan> bands;              // when any of those that last were in force, cut to the window
  TimeSpan window;
  double top = 0;  // of the words above the rows
  std::vector<StripNote> notes;
  std::vector<StripNote> reactions;  // one line each

  [[nodiscard]] double x(TraceTime time) const { return axis.at(time); }
  // The part of a row between two moments, `inset` points lower and higher than the row.
  [[nodiscard]] Rect stretch(std::size_t row, TraceTime from, TraceTime to, double inset) const;
  // The same for a bar with words in it: a low row gives up as much of the inset as they need.
  [[nodiscard]] Rect bar(std::size_t row, TraceTime from, TraceTime to, double inset) const;
  [[nodiscard]] double bottom() const { return plot.bottom + 26; }  // below the scale
};

// `top`: where the words of notes and faults may begin; the rows follow below them. With `active`, the spans in which
// something happens, idle stretches are cut out and a little air is left at the right. `reactions` are labeled beside
// the faults.
[[nodiscard]] Strip make_strip(const Story& story, TimeSpan window, std::vector<StripRow> rows, const PageShape& page,
                               double top, const std::vector<TimeSpan>* active = nullptr,
                               const std::vector<NoteMark>& reactions = {});

// Which of the bars of a row to draw where they stand too close to be told apart: in one place one of each look.
class ShortBars {
 public:
  // Whether this one is to be seen. `look`: any number that tells its looks apart from others.
  [[nodiscard]] bool shows(const Rect& bar, std::size_t look) {
    constexpr double kPlace = 1;  // in points
    if (bar.width() > 3 * kPlace) return true;
    return drawn_.insert({static_cast<long long>(bar.left / kPlace), look}).second;
  }

 private:
  std::set<std::pair<long long, std::size_t>> drawn_;
};

// All that lies behind the rows' contents: rules, names, the scale, the faults.
void paint_strip(Canvas& canvas, const Strip& strip, const Theme& theme);

}  // namespace orrery::diagrams
