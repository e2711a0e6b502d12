// Each run is drawn separately, for the same time window, and the two parts are combined under one title. The second
// legend omits what the first explains. If both do not fit on one page, each gets its own.
#include "tools/render/diagrams/beside.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/build_steps.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/text_metrics.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kTitleRoom = 24;
constexpr double kWholeTitle = 16;
constexpr double kPartTitle = 13;

// A title that distinguishes this run from the other one.
std::string name_of_part(const TraceHeader& header, const TraceHeader& other) {
  if (header.real != other.real) return header.real ? "real run" : "simulated";
  if (header.variant != other.variant && !header.variant.empty()) {
    std::string variant = header.variant;
    std::replace(variant.begin(), variant.end(), '-', ' ');
    return variant;
  }
  std::vector<std::string> set;
  for (const std::string& word : header.overrides)
    if (std::find(other.overrides.begin(), other.overrides.end(), word) == other.overrides.end()) set.push_back(word);
  if (!set.empty()) return joined(set);
  return header.seed != other.seed ? fmt::format("seed {}", header.seed) : title_of(header);
}

std::set<std::string> words_of(const Canvas& canvas) {
  std::set<std::string> words;
  for (const DrawnText& text : canvas.texts()) words.insert(text.text);
  return words;
}

void drop_known_legend(Figure& figure, const Figure& other) {
  Canvas without = figure.canvas;
  const auto bottom = without.cut_from("legend");
  if (!bottom) return;
  const std::set<std::string> left = words_of(without);
  const std::set<std::string> known = words_of(other.canvas);
  for (const std::string& word : words_of(figure.canvas))
    if (!left.contains(word) && !known.contains(word)) return;
  figure.canvas = std::move(without);
  figure.height = *bottom + 6;
}

using Parts = std::array<Figure, 2>;

/// The run with a violation determines the window.
std::size_t first_to_draw(const std::array<const Recording*, 2>& runs) {
  return runs[0]->story.violations.empty() && !runs[1]->story.violations.empty() ? 1 : 0;
}

class Pair {
 public:
  Pair(const DrawRun& draw_run, const Recording& a, const Recording& b) : draw_run_(draw_run), runs_{&a, &b} {}

  std::vector<Figure> draw(const ViewOptions& options) {
    ViewOptions own = options_of_part(options);
    Parts parts;
    const std::size_t first = first_to_draw(runs_);
    for (const std::size_t i : {first, 1 - first}) {
      own.page = page_of_part(options);
      parts[i] = draw_run_(*runs_[i], own).front();
      if (i == first && is_below(options, parts[i]) != below_) {
        below_ = !below_;
        own.page = page_of_part(options);
        parts[i] = draw_run_(*runs_[i], own).front();
      }
      if (i == first && parts[i].window) std::tie(own.from, own.to) = *parts[i].window;
    }
    if (options.build <= 1) return {together(parts, options)};
    return built(parts, own, options, runs_[first]->story);
  }

 private:
  [[nodiscard]] ViewOptions options_of_part(const ViewOptions& options) const {
    ViewOptions own = options;
    own.build = own.pages = 1;
    own.to = options.to.value_or(std::min(runs_[0]->story.end, runs_[1]->story.end));
    own.axis_to = own.to;
    own.footer = false;
    own.after_only = true;
    own.lower = 0;
    if (options.size == PageSize::slide) own.size = PageSize::column;  // only the combined figure is a slide
    return own;
  }

  [[nodiscard]] static bool is_below(const ViewOptions& options, const Figure& part) {
    return options.size == PageSize::column || (part.time_right.has_value() && options.size != PageSize::slide);
  }

  [[nodiscard]] PageShape page_of_part(const ViewOptions& options) const {
    PageShape page = page_shape(options.size);
    if (options.size == PageSize::a4 && !below_) std::swap(page.width, page.height);
    page.height -= options.lower;
    if (!below_)
      page.width /= 2;
    else if (options.size != PageSize::column)  // which may be as long as it likes
      page.height = (page.height - kTitleRoom) / 2;
    page.tight = options.page ? options.page->tight : 0;
    return page;
  }

  // Builds up both runs in step over time. A view without a time axis uses its own build steps.
  std::vector<Figure> built(const Parts& whole, const ViewOptions& own, const ViewOptions& options,
                            const Story& story) const {
    std::vector<Figure> figures;
    const bool to_the_right = whole[0].time_right && whole[1].time_right;
    if (!to_the_right && !whole[0].window) {
      ViewOptions by_itself = own;
      by_itself.build = options.build;
      const std::array<std::vector<Figure>, 2> all{draw_run_(*runs_[0], by_itself), draw_run_(*runs_[1], by_itself)};
      for (std::size_t step = 0; step < std::max(all[0].size(), all[1].size()); ++step)
        figures.push_back(
            together({all[0][std::min(step, all[0].size() - 1)], all[1][std::min(step, all[1].size() - 1)]}, options));
      return figures;
    }
    const TimeSpan window = to_the_right ? TimeSpan{whole[0].time_right->from, whole[0].time_right->to}
                                         : TimeSpan{whole[0].window->first, whole[0].window->second};
    for (const TraceTime step : build_steps(story, window, options.build)) {
      Parts parts = whole;
      ViewOptions so_far = own;
      if (step != kNever) so_far.reveal = step;
      for (std::size_t i = 0; i < parts.size(); ++i)
        parts[i] = to_the_right ? shown_until(whole[i], runs_[i]->story, step) : draw_run_(*runs_[i], so_far).front();
      figures.push_back(together(std::move(parts), options));
    }
    return figures;
  }

  [[nodiscard]] Figure together(Parts parts, const ViewOptions& options) const {
    if (options.size == PageSize::slide)
      for (Figure& part : parts)
        if (const auto bottom = part.canvas.cut_from("legend")) part.height = *bottom + 6;
    drop_known_legend(below_ ? parts[0] : parts[1], below_ ? parts[1] : parts[0]);
    const Theme& look = theme(options.theme);
    Canvas canvas;
    canvas.section("title");
    canvas.text({kPageMargin, 20},
                fit_text(runs_[0]->trace.header.scenario, parts[0].width * (below_ ? 1 : 2) - 40, kWholeTitle, true),
                {kWholeTitle, look.ink, true, Align::left});
    std::set<std::string> said;  // footer lines already added
    Point at{0, kTitleRoom};
    double width = 0;
    double height = 0;
    std::string alt;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      Figure& part = parts[i];
      part.canvas.drop("title");
      canvas.add(part.canvas, at);
      canvas.text({at.x + kPageMargin, at.y + 22},
                  fit_text(name_of_part(runs_[i]->trace.header, runs_[1 - i]->trace.header),
                           part.width - 2 * kPageMargin, kPartTitle, true),
                  {kPartTitle, look.ink, true, Align::left});
      for (const std::string& words : part.canvas.foot())
        if (said.insert(words.substr(0, words.find(" (checked"))).second) canvas.say_at_foot(words);
      width = std::max(width, at.x + part.width);
      height = std::max(height, at.y + part.height);
      (below_ ? at.y : at.x) += below_ ? part.height : part.width;
      alt += part.alt + " ";
    }
    Figure whole;
    put_on_page(whole, std::move(canvas), "beside", width, height, look);
    whole.alt = std::move(alt);
    whole.left_out = parts[0].left_out + parts[1].left_out;
    whole.window = parts[0].window;
    return whole;
  }

  const DrawRun& draw_run_;
  std::array<const Recording*, 2> runs_;
  bool below_ = true;
};

}  // namespace

std::vector<Figure> draw_beside(const DrawRun& draw_run, const Recording& a, const Recording& b,
                                const ViewOptions& options) {
  Pair pair(draw_run, a, b);
  const DrawPages draw = [&](const ViewOptions& own) { return pair.draw(own); };
  std::vector<Figure> figures = fit_on_page(draw, {&a, &b}, options, false);
  const bool needs_pages = options.pages > 1 && !figures.front().window && figures.front().left_out > 0;
  if (can_be_read(figures.front(), options) && !needs_pages) return figures;
  // Each run gets its own pages, for one time window that the run with a violation determines.
  const std::array<const Recording*, 2> runs{&a, &b};
  const std::size_t first = first_to_draw(runs);
  std::array<std::vector<Figure>, 2> pages;
  pages[first] = draw_run(*runs[first], options);
  ViewOptions own = options;
  if (pages[first].front().window) std::tie(own.from, own.to) = *pages[first].front().window;
  pages[1 - first] = draw_run(*runs[1 - first], own);
  figures = std::move(pages[0]);
  for (Figure& figure : pages[1]) figures.push_back(std::move(figure));
  return figures;
}

}  // namespace orrery::diagrams
