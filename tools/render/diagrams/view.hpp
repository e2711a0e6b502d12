// A view is one kind of diagram: a pure function from a recording to figures. All views are listed in one table, so
// that the command line, catalogs and tests know every one of them. A view itself is a short file that selects, lays
// out and paints with the layer below (canvas, time_axis, label_space, heading, legend, theme).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/render/diagrams/canvas.hpp"
#include "tools/render/diagrams/geometry.hpp"
#include "tools/render/diagrams/records.hpp"
#include "tools/render/diagrams/story.hpp"
#include "tools/render/diagrams/sweep.hpp"
#include "tools/render/diagrams/theme.hpp"

namespace orrery::diagrams {

enum class PageSize { a4, slide, column };

// The time axis: with idle periods cut out, to scale, or with events evenly spaced.
enum class TimeMode { compressed, linear, events };

// The direction in which time runs on the page.
enum class Direction { down, right };

// The page in points; a figure may be shorter, and wider where its lanes need it.
struct PageShape {
  double width = 0, height = 0;
  double tight = 0;  // 0: normal row height, 1: low, 2: the lowest that is legible
};

// For diagrams in which time runs downward.
[[nodiscard]] PageShape page_shape(PageSize size);

// The options of a view. A view ignores those that do not apply to it.
struct ViewOptions {
  // The part of the run to draw, in simulated time. Where an end is not given, the view chooses what matters.
  std::optional<TraceTime> from{}, to{};
  std::vector<std::string> nodes{};  // by name; empty: those that the view chooses
  ThemeName theme = ThemeName::light;
  PageSize size = PageSize::a4;
  std::vector<std::string> only{};       // message types and kinds of things (filter.hpp); empty: everything
  std::optional<std::uint64_t> event{};  // the number of the event to focus on
  TimeMode time = TimeMode::compressed;
  std::optional<std::size_t> max_messages{};  // on a page; more are thinned, then cut, and the caption says so
  std::size_t pages = 1;  // at most; with more than one the part asked for is not cut down to one page
  // The number of figures that reveal the diagram step by step, all with the same layout, for slides.
  std::size_t build = 1;
  std::string x{};                // for curves: the swept path or statistic on the x axis; empty: the first swept path
  std::vector<std::string> y{};   // of curves: statistics
  std::vector<std::string> by{};  // for curves: the swept paths that distinguish lines, in order
  // Later events keep their space but are not drawn: for questions about what happens next.
  std::optional<TraceTime> reveal{};
  // Roles and facts are left empty, to be filled in.
  bool blank = false;
  // Show only the result of a change: for a ring, one circle with marks for what moved.
  bool after_only = false;
  bool footer = true;               // the footer identifies the run and gives the results of its properties
  std::optional<PageShape> page{};  // in place of that of `size`
  // If time runs to the right, extends the axis to this time even if the run ends earlier, to match a longer run.
  std::optional<TraceTime> axis_to{};
  std::vector<std::string> without{};  // the names of nodes that are omitted for lack of space
  double lower = 0;                    // page height reserved for other content
  // For a slide: the height taken by text above the diagram, which replaces its title.
  double above = 0;
  bool packets = false;  // for unmodified binaries: draw every packet instead of the decoded messages
  // What to emphasize: nodes, message types or words of labels.
  std::vector<std::string> highlight{};
  std::optional<Direction> direction{};  // nullopt: the view chooses

  [[nodiscard]] std::size_t message_limit() const { return max_messages.value_or(60); }
};

[[nodiscard]] bool gives_way(const TraceNode& node, const ViewOptions& options);

// The space on a slide for the drawing. If there is text above it, this includes a title that will be cropped.
[[nodiscard]] PageShape slide_page(const ViewOptions& options);

// The page for a diagram in which time runs downward, and for one in which it runs to the right (A4 landscape).
[[nodiscard]] PageShape tall_page(const ViewOptions& options);
[[nodiscard]] PageShape wide_page(const ViewOptions& options);

// A label as it was placed, for tests of the layout.
struct PlacedLabel {
  Rect rect;
  std::string text;
  std::optional<double> moment{};  // the axis position of the time that it refers to, if that is a single point
};

// The rows of a diagram in which time runs to the right, and its mapping from time to position.
struct TimeToTheRight {
  TraceTime from = 0, to = 0;
  Rect plot;  // including the labels above its rows
  std::function<double(TraceTime)> place_of;
};

// One page.
struct Figure {
  std::string dot;                                  // for `neato -n2` (render.hpp)
  std::vector<PlacedLabel> labels;                  // those that were placed by a LabelSpace
  double width = 0, height = 0;                     // of the page, in points
  std::string alt;                                  // a text description, for screen readers
  std::string note;                                 // what the view chose to omit; empty if nothing
  std::vector<std::pair<double, double>> breaks{};  // where idle time is cut out of the axis, for the same tests
  // What `dot` is written from, so that more can be drawn on the page.
  Canvas canvas{};
  std::string graph{};  // its name
  Color background{};
  std::optional<TimeToTheRight> time_right{};
  std::optional<std::pair<TraceTime, TraceTime>> window{};  // the time window, if time runs downward
  std::size_t left_out = 0;                                 // labels that did not fit, likewise
  std::size_t hidden = 0;                                   // arrows that are largely hidden by labels, likewise

  [[nodiscard]] std::size_t crowding() const { return left_out + hidden; }
};

// Turns a drawing into a page, and sets all fields of the figure that depend on it.
void put_on_page(Figure& figure, Canvas canvas, std::string_view graph, double width, double height,
                 const Theme& theme);

// The same for a new figure, with its text description.
[[nodiscard]] Figure page_of(Canvas canvas, std::string_view graph, PageShape shape, const Theme& theme,
                             std::string alt);

// A trace and the summary derived from it, computed once for any number of views.
struct Recording {
  TraceFile trace;
  Story story;
};

[[nodiscard]] Recording recording_of(TraceFile trace);

// Pages, at least one. Equal arguments give equal bytes. Throws std::invalid_argument, worded for users, when an option
// does not suit the recording: a name that is no node of it, from > to.
using Draw = std::vector<Figure> (*)(const Recording& recording, const ViewOptions& options);
// The same for a comparison of two runs.
using Compare = std::vector<Figure> (*)(const Recording& a, const Recording& b, const ViewOptions& options);

// The same for a plot of the results of many runs.
using Plot = std::vector<Figure> (*)(const SweepResults& results, const ViewOptions& options);

// Exactly one of the functions is set.
struct View {
  std::string_view name;   // as `--view` takes it
  std::string_view help;   // one line
  std::string_view takes;  // the options that it accepts besides theme and size, separated by spaces
  Draw draw = nullptr;
  Compare compare = nullptr;
  Plot plot = nullptr;
  bool of_samples = false;    // plot: uses all samples of the statistic `x`, not summaries of `y`
  bool time_right = false;    // draw: time runs to the right, so there is space for what follows a violation
  bool has_frames = false;    // draw: it takes as many pages as it needs, so two runs do not share one
  bool needs_clocks = false;  // draw: it reads the vector clocks of records
};

}  // namespace orrery::diagrams
