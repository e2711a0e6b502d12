// Two runs side by side, around their first difference. What comes before it is the same in both, and is gray.
#include <algorithm>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/scene/lane_marks.hpp"
#include "tools/render/diagrams/scene/message_marks.hpp"
#include "tools/render/events/difference.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

/// One of the two runs.
class DivergingRun {
 public:
  DivergingRun(std::string name, const ViewInput& input, const Difference& difference, const Difference::Side& side)
      : name_(std::move(name)),
        input_(input),
        side_(side),
        node_(node_called(input.model.nodes, difference.node)),
        time_(std::min(difference.a.time, difference.b.time)),
        nodes_(input.nodes) {
    const auto is_other_client = [&](std::size_t node) { return input.model.is_client(node) && node != node_; };
    if (input.options.nodes.empty() && !std::ranges::all_of(nodes_, is_other_client))
      std::erase_if(nodes_, is_other_client);
  }

  /// A few messages before the difference, and more after it.
  [[nodiscard]] TimeSpan window() const {
    const RunModel& model = input_.model;
    const Flights flights = flights_among(input_, nodes_, {0, kNever});
    const auto sent = [&](std::size_t flight) { return model.flights[flight].sent; };
    const auto here = std::ranges::lower_bound(flights, time_, {}, sent);
    const auto share = static_cast<std::ptrdiff_t>(messages_per_page(input_.options) / 6);
    const auto first = here - std::min(share, here - flights.begin());
    const TraceTime latency = usual_latency(model);
    const TraceTime to = flights.end() - here > 2 * share ? sent(here[2 * share]) : model.end;
    return {std::max<TraceTime>(0, (first == here ? time_ : sent(*first)) - latency / 2),
            std::max(to, side_.present ? side_.time : time_) + latency};
  }

  [[nodiscard]] Part part(TimeSpan window) const {
    const Flights flights = flights_among(input_, nodes_, window);
    const Thinned shown = first_flights(input_.model, flights, messages_per_page(input_.options));
    LanePanel panel = space_time_panel(input_, nodes_, window, shown.drawn);
    for (ArrowMark& arrow : panel.arrows)
      if (arrow.ended.time < time_) arrow.mark.style = {Tone::muted};
    if (const Index lane = panel.lane_of(node_.value_or(none));
        side_.present && lane != none && window.contains(side_.time))
      panel.points.push_back(
          {{.text = "first difference", .style = {Tone::strong}, .detail = required, .is_highlighted = true},
           lane,
           {side_.time},
           Symbol::circle});
    Part part = std::move(lane_scene(input_, std::move(panel), {}).parts.front());
    part.title = name_ + ": " + run_caption(input_.header);
    part.width = 0.5;
    return part;
  }

  /// "A, at 1.2 s (event #80: ack 3 from n2 arrives): observes commit 2".
  [[nodiscard]] std::string difference_text(const DivergingRun& other) const {
    if (!side_.present) return fmt::format("{}: {}", name_, side_.what);
    return fmt::format(
        "{}, at {} (event #{}: {}): {}", name_, time_text(side_.time), side_.event, side_.what,
        side_.deeds.empty() ? "does nothing that " + other.name_ + " does not do" : joined(side_.deeds, "; "));
  }

  void add_violation(std::vector<std::string>& remarks) const {
    if (input_.model.violations.empty()) return;
    const ViolationMark& mark = input_.model.violations.front();
    remarks.push_back(
        fmt::format("{} goes on to violate {} at {}: {}", name_, mark.claim, time_text(mark.time), mark.evidence));
  }

 private:
  std::string name_;
  const ViewInput& input_;
  const Difference::Side& side_;
  std::optional<std::size_t> node_;
  TraceTime time_;
  std::vector<std::size_t> nodes_;
};

std::vector<Scene> divergence_scenes(const ViewInput& first, const ViewInput& second) {
  const std::optional<Difference> difference = first_difference(first.run.trace, second.run.trace);
  if (!difference) throw std::invalid_argument("the two runs are identical, so no diagram was drawn");
  const DivergingRun a("A", first, *difference, difference->a);
  const DivergingRun b("B", second, *difference, difference->b);
  const TimeSpan around_a = a.window();
  const TimeSpan around_b = b.window();
  const TimeSpan window{first.options.from.value_or(std::min(around_a.from, around_b.from)),
                        std::min(first.options.to.value_or(std::max(around_a.to, around_b.to)),
                                 std::max(first.model.end, second.model.end))};
  if (window.from > window.to) throw std::invalid_argument("the start of the time window must not be after its end");

  Scene scene{.title = first.header.scenario,
              .caption = {"two runs, " + time_range_text(window), "gray messages are the same in both"},
              .parts = {a.part(window), b.part(window)},
              .is_wide = true};
  if (second.header.scenario != scene.title) scene.title += " / " + second.header.scenario;
  scene.remarks = {
      fmt::format("The first difference is at {}, in its event {}. They differ in {}: {} / {}", difference->node,
                  difference->ordinal, difference->field, difference->a.value, difference->b.value),
      a.difference_text(b), b.difference_text(a)};
  a.add_violation(scene.remarks);
  b.add_violation(scene.remarks);
  return {std::move(scene)};
}

}  // namespace

extern const View divergence_view{.name = "divergence",
                                  .help = "two runs side by side, at the point where they diverge",
                                  .takes = " from to time messages nodes ",
                                  .compare = divergence_scenes};

}  // namespace orrery::diagrams
