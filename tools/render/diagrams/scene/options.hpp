// What a user or a lesson can ask of a diagram: the part of the run, the page and the level of detail.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/render/events/records.hpp"

namespace orrery::diagrams {

enum class ThemeName { light, dark, print };
enum class PageSize { a4, slide, column };

// The time axis: with idle periods cut out, to scale, or with events evenly spaced.
enum class TimeMode { compressed, linear, events };

// The direction in which time runs on the page.
enum class Direction { down, right };

// The page in points; a figure may be shorter, and wider where its lanes need it.
struct PageShape {
  double width = 0, height = 0;
};

// As ViewOptions::build: one for each entry of `show`, or else for each key event.
inline constexpr std::size_t every_step = 1000;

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
  // For a slide: the height taken by text above the diagram, which replaces its title.
  double above = 0;
  bool packets = false;  // for unmodified binaries: draw every packet instead of the decoded messages
  // What to emphasize: nodes, message types or words of labels.
  std::vector<std::string> highlight{};
  std::optional<Direction> direction{};  // nullopt: the view chooses
  std::vector<std::string> show{};       // the events that the diagram is about (events/show.hpp)
  std::string note{};                    // the author's sentence below the title
  std::size_t entries_revealed = none;   // in a build, entries with higher numbers keep their space but are not drawn
  bool is_view_automatic = false;        // nobody named the view, so it should show all key events
  bool is_minimized = false;             // the scenario is a minimized failure
  bool is_view_extra = false;            // nobody asked for the view; it is offered beside another one

  /// Whether the view refuses a run that lacks its subject, instead of drawing what little there is.
  [[nodiscard]] bool needs_subject() const { return is_view_automatic || is_view_extra; }
  [[nodiscard]] std::size_t message_limit() const { return max_messages.value_or(60); }
};

}  // namespace orrery::diagrams
