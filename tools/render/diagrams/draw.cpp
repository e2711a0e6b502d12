// The order of the steps is the design: what matters is decided before any view runs, and what the author renames or
// hides is applied after it, so neither can change what a diagram claims.
#include "tools/render/diagrams/draw.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "tools/render/diagrams/comparison.hpp"
#include "tools/render/diagrams/pages.hpp"
#include "tools/render/diagrams/requests/decoded_run.hpp"
#include "tools/render/diagrams/scene/view_input.hpp"

namespace orrery::diagrams {

namespace {

/// A run as a view gets it: decoded, with its nodes in the author's order, and without the hidden ones.
class PreparedRun {
 public:
  PreparedRun(const View& view, const Recording& recording, const ViewOptions& options,
              const Presentation& presentation)
      : options_(options), presentation_(presentation) {
    if (view.decodes_packets) edited_ = requests::decoded_run(recording, options);
    if (!presentation.order.empty()) edited_ = with_node_order(edited_ ? *edited_ : recording, presentation.order);
    omit_hidden(input_.emplace(edited_ ? *edited_ : recording, options_), presentation);
  }
  PreparedRun(const PreparedRun&) = delete;
  PreparedRun& operator=(const PreparedRun&) = delete;

  [[nodiscard]] const ViewInput& input() const { return *input_; }

  [[nodiscard]] std::vector<Scene> presented(std::vector<Scene> scenes) const {
    for (Scene& scene : scenes) present(scene, input(), presentation_);
    return scenes;
  }

 private:
  ViewOptions options_;
  const Presentation& presentation_;
  std::optional<Recording> edited_;
  std::optional<ViewInput> input_;
};

std::optional<TimeSpan> time_axis_of(const Scene& scene) {
  const auto* const lanes = scene.parts.empty() ? nullptr : std::get_if<LanePanel>(&scene.parts.front().panel);
  return lanes != nullptr ? std::optional(lanes->window) : std::nullopt;
}

/// The times up to which all steps of a build but the last reveal the scene. They divide its key events evenly, and
/// each step ends just before the first key event of the next.
std::vector<TraceTime> build_times(const Scene& scene, const std::vector<KeyEvent>& key_events, std::size_t steps) {
  std::set<TraceTime> times;
  for (const Part& part : scene.parts) times.insert(part.time);
  if (const std::optional<TimeSpan> window = time_axis_of(scene)) {
    times.clear();
    for (const KeyEvent& key : key_events)
      if (!key.is_implied && key.at.time > window->from && window->contains(key.at.time)) times.insert(key.at.time);
    const auto parts = static_cast<TraceTime>(steps);
    for (TraceTime part = 1; part <= parts && times.size() < steps; ++part)
      times.insert(window->from + (window->to - window->from) / parts * part);
  }
  const std::vector<TraceTime> all(times.begin(), times.end());
  steps = std::min(steps, all.size());
  std::vector<TraceTime> chosen;
  for (std::size_t step = 1; step < steps; ++step) chosen.push_back(all[step * all.size() / steps] - 1);
  return chosen;
}

void append_pages(std::vector<Figure>& figures, std::vector<Figure> pages) {
  std::ranges::move(pages, std::back_inserter(figures));
}

/// Each step adds the pages on which it reveals something.
std::vector<Figure> built_pages(const Scene& scene, const std::vector<KeyEvent>& key_events, ViewOptions options) {
  const std::vector<TraceTime> times = build_times(scene, key_events, options.build);
  std::vector<Figure> whole = pages_of(scene, options);
  std::vector<Figure> figures;
  std::size_t page = 0;  // those before it are complete
  const TraceTime end = options.reveal.value_or(kNever);
  for (const TraceTime time : times) {
    options.reveal = std::min(time, end);
    std::vector<Figure> partial = pages_of(scene, options);
    for (; page + 1 < whole.size() && partial[page].dot == whole[page].dot; ++page) figures.push_back(whole[page]);
    figures.push_back(std::move(partial[page]));
  }
  std::move(whole.begin() + static_cast<std::ptrdiff_t>(page), whole.end(), std::back_inserter(figures));
  return figures;
}

std::vector<Figure> pages_of_scenes(std::vector<Scene> scenes, const std::vector<KeyEvent>& key_events,
                                    const ViewOptions& options) {
  if (options.build > 1 && scenes.size() == 1 && !scenes.front().is_frame)
    return built_pages(scenes.front(), key_events, options);
  std::vector<Figure> figures;
  for (Scene& scene : scenes) append_pages(figures, pages_of(std::move(scene), options));
  return figures;
}

std::optional<Scene> paired_scene(std::array<Scene, 2> scenes, const TraceHeader& a, const TraceHeader& b,
                                  const ViewOptions& options) {
  scenes[0].title = distinguishing_name(a, b);
  scenes[1].title = distinguishing_name(b, a);
  std::optional<Scene> pair = side_by_side(scenes[0], scenes[1], options);
  if (pair) pair->title = a.scenario;
  return pair;
}

/// Whether the page with both runs is about as easy to read as a page for each.
bool is_as_clear(const std::vector<Figure>& pair, const Scene& a, const Scene& b, const ViewOptions& options) {
  if (pair.size() > 1 || !is_legible(pair.front(), options)) return false;
  const auto crowding_of = [&](const Scene& scene) { return pages_of(scene, options).front().crowding; };
  constexpr std::size_t tolerance = 2;  // labels that become callouts, for the sake of seeing both runs at once
  const std::size_t crowding = pair.front().crowding;
  return crowding <= tolerance || crowding <= crowding_of(a) + crowding_of(b) + tolerance;
}

}  // namespace

std::vector<Figure> draw_view(const View& view, const Recording& recording, const ViewOptions& options,
                              const Presentation& presentation) {
  const PreparedRun run(view, recording, options, presentation);
  return pages_of_scenes(run.presented(view.scenes(run.input())), run.input().key_events, options);
}

std::vector<Figure> draw_both(const View& view, const Recording& a, const Recording& b, const ViewOptions& options,
                              const Presentation& presentation) {
  if (view.compare != nullptr) {
    const PreparedRun one(view, a, options, presentation);
    const PreparedRun other(view, b, options, presentation);
    return pages_of_scenes(one.presented(view.compare(one.input(), other.input())), {}, options);
  }
  // The run with a violation determines the time axis of both.
  const bool b_leads = a.model.violations.empty() && !b.model.violations.empty();
  const PreparedRun leading(view, b_leads ? b : a, options, presentation);
  std::vector<Scene> first = leading.presented(view.scenes(leading.input()));
  ViewOptions following_options = options;
  if (const auto window = time_axis_of(first.front());
      window && first.size() == 1 && std::get<LanePanel>(first.front().parts.front().panel).axis) {
    following_options.from = window->from;
    following_options.to = window->to;
  }
  const PreparedRun following(view, b_leads ? a : b, following_options, presentation);
  std::vector<Scene> second = following.presented(view.scenes(following.input()));
  share_value_axes(first.front(), second.front());
  if (b_leads) std::swap(first, second);

  const bool are_single = first.size() == 1 && second.size() == 1;
  if (const auto pair =
          are_single ? paired_scene({first[0], second[0]}, a.trace.header, b.trace.header, options) : std::nullopt) {
    std::vector<Figure> pages = pages_of(*pair, options);
    if (is_as_clear(pages, first[0], second[0], options))
      return options.build > 1 ? built_pages(*pair, leading.input().key_events, options) : pages;
  }
  std::vector<Figure> figures = pages_of_scenes(std::move(first), leading.input().key_events, options);
  append_pages(figures, pages_of_scenes(std::move(second), leading.input().key_events, options));
  return figures;
}

std::vector<Figure> plot_view(const View& view, const SweepResults& results, const ViewOptions& options) {
  return pages_of_scenes(view.plot(results, options), {}, options);
}

}  // namespace orrery::diagrams
