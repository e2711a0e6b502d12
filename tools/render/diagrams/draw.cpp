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
#include "tools/render/events/show.hpp"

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
    list_unmarked_entries(scenes);
    for (Scene& scene : scenes) present(scene, input(), presentation_);
    return scenes;
  }

 private:
  /// Whatever a view has no shape for is a sentence above its last panels.
  void list_unmarked_entries(std::vector<Scene>& scenes) const {
    std::set<std::size_t> marked{0};
    for (Scene& scene : scenes)
      scene.visit_marks([&](const Mark& mark) { marked.insert(mark.is_numbered ? mark.entry : 0); });
    const bool numbers_causes = marked.size() > 1 || input().options.is_view_automatic;
    for (const KeyEvent& key : input().key_events)
      if (!marked.contains(key.number) && (input().has_entries || numbers_causes))
        scenes.back().entries.push_back(input().entry_mark(key));
    for (Scene& scene : scenes)
      if (input().has_entries && !scene.entries.empty() && !scene.headline.empty())
        scene.caption.insert(scene.caption.begin(), std::exchange(scene.headline, ""));
  }

  ViewOptions options_;
  const Presentation& presentation_;
  std::optional<Recording> edited_;
  std::optional<ViewInput> input_;
};

/// Whether one of the key event's occurrences has a visible mark. A view without lanes lists every entry.
bool is_drawn(const std::vector<Scene>& scenes, const EventGraph& graph, const KeyEvent& key) {
  const auto shows_it = [&](const auto& each) {
    const auto is_its = [&](Index event) {
      return std::ranges::count(each.mark.records, graph.events[event].origin) > 0;
    };
    return !each.mark.is_hidden && std::ranges::any_of(key.occurrences, is_its);
  };
  const auto is_point = [&](const PointMark& point) { return point.symbol != Symbol::heading && shows_it(point); };
  for (const Scene& scene : scenes)
    for (const Part& part : scene.parts)
      if (const auto* const lanes = std::get_if<LanePanel>(&part.panel);
          lanes == nullptr || std::ranges::any_of(lanes->points, is_point) ||
          std::ranges::any_of(lanes->arrows, shows_it) || std::ranges::any_of(lanes->spans, shows_it))
        return true;
  return false;
}

std::optional<TimeSpan> time_axis_of(const Scene& scene) {
  const auto* const lanes = scene.parts.empty() ? nullptr : std::get_if<LanePanel>(&scene.parts.front().panel);
  return lanes != nullptr ? std::optional(lanes->window) : std::nullopt;
}

struct BuildStep {
  TraceTime time = 0;
  std::size_t entries = none;
};

/// Each entry is a step, which lasts until its last event.
std::vector<BuildStep> steps_of_entries(Scene scene, const ViewInput& input) {
  std::vector<BuildStep> steps;
  for (const KeyEvent& key : input.key_events)
    if (key.number > 0)
      steps.push_back(
          {std::max(key.is_interval() ? input.graph.time(key.end) : key.at.time, steps.empty() ? 0 : steps.back().time),
           key.number});
  const auto extend = [&](std::size_t entry, TraceTime time) {
    for (BuildStep& step : steps)
      if (entry > 0 && step.entries >= entry) step.time = std::max(step.time, time);
  };
  for (const Part& part : scene.parts)
    for (const Mark& entry : part.entries) extend(entry.entry, part.time);
  const std::vector<TraceRecord>& records = input.run.trace.records;
  scene.visit_marks([&](const Mark& mark) {
    for (const Index record : mark.records)
      if (record < records.size()) extend(mark.entry, records[record].time);
  });
  return steps;
}

/// Without entries, each step ends just before a key event.
std::vector<BuildStep> steps_of_key_events(const Scene& scene, const ViewInput& input, std::size_t count) {
  std::set<TraceTime> times;
  for (const Part& part : scene.parts) times.insert(part.time);
  if (const std::optional<TimeSpan> window = time_axis_of(scene)) {
    times.clear();
    for (const KeyEvent& key : input.key_events)
      if (!key.is_implied && key.at.time > window->from && window->contains(key.at.time)) times.insert(key.at.time);
    const auto parts = static_cast<TraceTime>(count == every_step ? 1 : count);
    for (TraceTime part = 1; part <= parts && std::ssize(times) < parts; ++part)
      times.insert(window->from + (window->to - window->from) / parts * part);
  }
  std::vector<BuildStep> steps;
  for (const TraceTime time : times) {
    if (!steps.empty()) steps.back().time = time - 1;
    steps.emplace_back();
  }
  return steps;
}

void append_pages(std::vector<Figure>& figures, std::vector<Figure> pages) {
  std::ranges::move(pages, std::back_inserter(figures));
}

/// Each step adds the pages on which it reveals something.
std::vector<Figure> built_pages(const Scene& scene, const ViewInput& input, ViewOptions options) {
  const std::vector<BuildStep> steps =
      input.has_entries ? steps_of_entries(scene, input) : steps_of_key_events(scene, input, options.build);
  const std::size_t count = std::min(options.build, steps.size());
  std::vector<Figure> whole = pages_of(scene, options);
  std::vector<Figure> figures;
  std::size_t page = 0;  // those before it are complete
  const TraceTime end = options.reveal.value_or(kNever);
  for (std::size_t i = 1; i < count; ++i) {
    const BuildStep& step = steps[i * steps.size() / count - 1];
    options.reveal = std::min(step.time, end);
    options.entries_revealed = step.entries;
    std::vector<Figure> partial = pages_of(scene, options);
    for (; page + 1 < whole.size() && partial[page].dot == whole[page].dot; ++page) figures.push_back(whole[page]);
    figures.push_back(std::move(partial[page]));
  }
  std::move(whole.begin() + static_cast<std::ptrdiff_t>(page), whole.end(), std::back_inserter(figures));
  return figures;
}

/// `input` is null for plots and comparisons, which have no steps.
std::vector<Figure> pages_of_scenes(std::vector<Scene> scenes, const ViewInput* input, const ViewOptions& options) {
  if (input != nullptr && options.build > 1 && scenes.size() == 1 && !scenes.front().is_frame)
    return built_pages(scenes.front(), *input, options);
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

Scene first_scene(const View& view, const Recording& recording, const ViewOptions& options,
                  const Presentation& presentation) {
  const PreparedRun run(view, recording, options, presentation);
  return std::move(run.presented(view.scenes(run.input())).front());
}

std::map<std::string, std::string> unmatched_entries(const View& view, const Recording& recording, ViewOptions options,
                                                     const Presentation& presentation,
                                                     const std::set<std::string>& entries) {
  if (entries.empty()) return {};
  const std::optional<Recording> decoded =
      view.decodes_packets ? requests::decoded_run(recording, options) : std::nullopt;
  const EventGraph graph = graph_of(decoded ? *decoded : recording, true);
  std::map<std::string, std::string> unmatched;
  options.show.clear();
  for (const std::string& entry : entries)
    if (std::string reason = ShowEntry(entry).mismatch(graph); !reason.empty())
      unmatched.emplace(entry, std::move(reason));
    else
      options.show.push_back(entry);
  if (view.scenes == nullptr || options.show.empty()) return unmatched;
  try {
    const PreparedRun run(view, recording, options, presentation);
    const std::vector<Scene> scenes = run.presented(view.scenes(run.input()));
    for (const std::string& entry : options.show)
      if (const auto key = ShowEntry(entry).key_event(run.input().graph, run.input().window); !key)
        unmatched.emplace(entry, "it happens outside the time that `from` and `to` select");
      else if (!is_drawn(scenes, run.input().graph, *key))
        unmatched.emplace(entry, "it is not drawn, because `hide`, `nodes` or the view leaves it out");
  } catch (const std::invalid_argument&) {
    return unmatched;  // the view reports it when it is drawn
  }
  return unmatched;
}

std::vector<Figure> draw_view(const View& view, const Recording& recording, const ViewOptions& options,
                              const Presentation& presentation) {
  const PreparedRun run(view, recording, options, presentation);
  return pages_of_scenes(run.presented(view.scenes(run.input())), &run.input(), options);
}

std::vector<Figure> draw_both(const View& view, const Recording& a, const Recording& b, const ViewOptions& options,
                              const Presentation& presentation, const std::optional<ViewOptions>& options_of_b) {
  if (view.compare != nullptr) {
    const PreparedRun one(view, a, options, presentation);
    const PreparedRun other(view, b, options, presentation);
    return pages_of_scenes(one.presented(view.compare(one.input(), other.input())), nullptr, options);
  }
  // The run with a violation determines the time axis of both.
  const bool b_leads = a.model.violations.empty() && !b.model.violations.empty();
  ViewOptions own = options;
  own.show = options_of_b.value_or(options).show;
  own.note = options_of_b.value_or(options).note;
  const PreparedRun leading(view, b_leads ? b : a, b_leads ? own : options, presentation);
  std::vector<Scene> first = leading.presented(view.scenes(leading.input()));
  ViewOptions following_options = b_leads ? options : own;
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
    ViewOptions shared = options;
    if (own.note != options.note) shared.note.clear();
    std::vector<Figure> pages = pages_of(*pair, shared);
    if (is_as_clear(pages, first[0], second[0], options))
      return options.build > 1 ? built_pages(*pair, leading.input(), shared) : pages;
  }
  std::vector<Figure> figures = pages_of_scenes(std::move(first), &(b_leads ? following : leading).input(), options);
  append_pages(figures, pages_of_scenes(std::move(second), &(b_leads ? leading : following).input(), own));
  return figures;
}

std::vector<Figure> plot_view(const View& view, const SweepResults& results, const ViewOptions& options) {
  return pages_of_scenes(view.plot(results, options), nullptr, options);
}

}  // namespace orrery::diagrams
