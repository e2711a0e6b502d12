// The space-time diagram: a window of the run, as much as a page holds, or page after page.
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/lane_figure.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {

namespace {

constexpr std::size_t kMessagesOnSlideLeast = 9;

// "60 of 910 messages; --pages 2 shows more", if the view chose the window and it does not cover the whole run.
std::string rest_of_run(const Story& story, const ViewOptions& options, const Selection& selection) {
  if (options.from || options.to || (selection.from <= 0 && selection.to >= story.end)) return {};
  if (selection.flights.size() == story.flights.size()) return {};
  return fmt::format("{} of {} messages; --pages 2 shows more", selection.flights.size(), story.flights.size());
}

std::vector<Figure> draw_pages(const Recording& recording, const ViewOptions& options,
                               const std::vector<Selection>& pages) {
  const Story& story = recording.story;
  std::vector<Figure> figures;
  for (const Selection& selection : pages) {
    std::string sentence = window_text(recording, selection);
    if (!options.only.empty()) sentence += kSeparator + "only " + joined(options.only);
    if (const std::string left_out = left_out_text(story, selection); !left_out.empty())
      sentence += kSeparator + left_out;
    for (Figure& figure : draw_lanes(recording, options, selection, "space_time", {sentence})) {
      if (pages.size() == 1) figure.note = rest_of_run(story, options, selection);
      figures.push_back(std::move(figure));
    }
  }
  return figures;
}

std::size_t crowding_of(const std::vector<Figure>& figures) {
  std::size_t crowding = 0;
  for (const Figure& figure : figures) crowding += figure.crowding();
  return crowding;
}

// Puts fewer messages on each slide, as long as each extra slide reduces crowding and everything still fits.
std::vector<Figure> spread_over_slides(const Recording& recording, ViewOptions options) {
  std::vector<Figure> best = draw_pages(recording, options, select_pages(recording.story, options));
  while (crowding_of(best) > 0 && options.message_limit() > kMessagesOnSlideLeast) {
    options.max_messages = options.message_limit() * 3 / 4;
    const std::vector<Selection> pages = select_pages(recording.story, options);
    if (pages.back().unpaged > 0) break;
    std::vector<Figure> figures = draw_pages(recording, options, pages);
    if (crowding_of(figures) + figures.size() < crowding_of(best) + best.size()) best = std::move(figures);
  }
  return best;
}

}  // namespace

std::vector<Figure> draw_space_time(const Recording& recording, const ViewOptions& options) {
  const bool slide = options.size == PageSize::slide;
  if (options.pages > 1)
    return slide ? spread_over_slides(recording, options)
                 : draw_pages(recording, options, select_pages(recording.story, options));
  std::vector<Figure> figures = draw_pages(recording, options, {select(recording.story, options)});
  if (slide && figures.back().crowding() > 0 && figures.front().note.empty())
    figures.front().note = "crowded; --pages 4 spreads it over more slides";
  return figures;
}

}  // namespace orrery::diagrams
