// To add a view, add one row here and one function in views.hpp.
#include "tools/render/diagrams/views/all_views.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "tools/render/diagrams/beside.hpp"
#include "tools/render/diagrams/page.hpp"
#include "tools/render/diagrams/requests/decoded_run.hpp"
#include "tools/render/diagrams/views/default_view.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

template <Draw draw, bool has_nodes = true>
std::vector<Figure> on_page(const Recording& recording, const ViewOptions& options) {
  return draw_on_page(draw, recording, options, has_nodes);
}

/// For views with an arrow per message: shows the requests of unmodified binaries instead of their packets.
template <Draw draw>
std::vector<Figure> decoded(const Recording& recording, const ViewOptions& options) {
  const std::optional<Recording> own = requests::decoded_run(recording, options);
  return draw(own ? *own : recording, options);
}

/// What a violation is about need not be in the causal past of the node that noticed it: a lost write never is.
std::vector<Figure> draw_causes(const Recording& recording, const ViewOptions& options) {
  const std::string_view usual = default_view(recording, options).name;
  const bool is_about_evidence =
      !options.event && !recording.story.violations.empty() && usual != "space-time" && usual != "requests";
  return is_about_evidence ? draw_sequence(recording, options) : decoded<on_page<draw_past, false>>(recording, options);
}

std::vector<Figure> with_feet(std::vector<Figure> figures, const ViewOptions& options) {
  for (Figure& figure : figures) finish_page(figure, options);
  return figures;
}

template <Compare draw>
std::vector<Figure> with_foot(const Recording& a, const Recording& b, const ViewOptions& options) {
  return with_feet(draw(a, b, options), options);
}

template <Plot draw>
std::vector<Figure> foot_below(const SweepResults& results, const ViewOptions& options) {
  std::vector<Figure> figures = with_feet(draw(results, options), options);
  if (can_be_read(figures.front(), options) || results.statistics.size() < 2) return figures;
  figures.clear();  // a page for each statistic
  for (const SweepStatistic& statistic : results.statistics) {
    SweepResults one = results;
    one.statistics = {statistic};
    std::vector<Figure> own = with_feet(draw(one, options), options);
    if (!can_be_read(own.front(), options)) {
      ViewOptions tight = options;
      tight.page = wide_page(options);
      tight.page->tight = 1;
      own = with_feet(draw(one, tight), options);
    }
    for (Figure& figure : own) figures.push_back(std::move(figure));
  }
  return figures;
}

constexpr std::array<View, 22> kViews{{
    {.name = "space-time",
     .help = "a space-time diagram: nodes side by side, time running downward, messages as arrows",
     .takes = " from to time messages pages build nodes only packets ",
     .draw = decoded<on_page<draw_space_time>>},
    {.name = "sequence",
     .help = "the key events of a run, or the evidence of its violation, with the messages that explain them",
     .takes = " from to pages nodes only highlight direction ",
     .draw = decoded<draw_sequence>,
     .has_frames = true},
    {.name = "requests",
     .help = "for unmodified binaries: a sequence diagram of the requests and faults that explain a violation",
     .takes = " from to messages nodes highlight ",
     .draw = draw_requests,
     .has_frames = true},
    {.name = "past",
     .help = "the events that led to a violation, or the causal past of the event given by --event",
     .takes = " from to time event messages build nodes only packets ",
     .draw = draw_causes,
     .needs_clocks = true},
    {.name = "cone",
     .help = "the causal past and future of one event",
     .takes = " from to time event messages build nodes only packets ",
     .draw = decoded<on_page<draw_cone, false>>,
     .needs_clocks = true},
    {.name = "divergence",
     .help = "two runs side by side, at the point where they diverge",
     .takes = " from to time messages nodes only ",
     .compare = with_foot<draw_divergence>},
    {.name = "storyboard",
     .help =
         "the cluster at each key event, one frame each: roles, votes, messages, partitions, logs, locks and the ring",
     .takes = " from to event pages build nodes packets ",
     .draw = decoded<draw_storyboard>,
     .has_frames = true},
    {.name = "log",
     .help = "the contents of each node's log at a few points in time",
     .takes = " from to pages build nodes ",
     .draw = on_page<draw_log>},
    {.name = "timeline",
     .help = "roles, failures, nodes' beliefs and operations as bars, with time running to the right",
     .takes = " from to build nodes ",
     .draw = on_page<draw_timeline>,
     .time_right = true},
    {.name = "lock",
     .help = "who believes it holds a lock, who really holds it, and which requests a resource accepted or rejected",
     .takes = " from to build nodes only ",
     .draw = on_page<draw_lock>,
     .time_right = true},
    {.name = "load",
     .help = "concurrent requests at each node, as a heat map",
     .takes = " from to build nodes ",
     .draw = on_page<draw_load>,
     .time_right = true},
    {.name = "performance",
     .help = "the latency and throughput of client operations and each backend's share of the requests, over time",
     .takes = " from to ",
     .draw = on_page<draw_performance, false>,
     .time_right = true},
    {.name = "metrics",
     .help = "the metrics that nodes report about themselves, with thresholds and states",
     .takes = " from to build nodes ",
     .draw = on_page<draw_metrics, false>,
     .time_right = true},
    {.name = "waits",
     .help = "the wait-for graph at a deadlock: who holds each lock and who waits for it",
     .takes = " to event ",
     .draw = on_page<draw_waits, false>},
    {.name = "membership",
     .help = "which nodes suspected others or declared them dead, below their actual status",
     .takes = " from to build nodes ",
     .draw = on_page<draw_membership>,
     .time_right = true},
    {.name = "failover",
     .help = "a failover from one node to another: what each node detected, how long each phase took, and the load",
     .takes = " from to build nodes ",
     .draw = on_page<draw_failover>,
     .time_right = true},
    {.name = "history",
     .help = "the clients' operations and their outcomes, faults as bands",
     .takes = " from to messages nodes ",
     .draw = on_page<draw_history>,
     .time_right = true},
    {.name = "states",
     .help = "a state diagram of the roles, with the number of transitions between them",
     .takes = " from to nodes ",
     .draw = on_page<draw_states, false>},
    {.name = "links",
     .help = "messages sent and lost, and their latency, by link and type",
     .takes = " from to nodes ",
     .draw = on_page<draw_links>},
    {.name = "ring",
     .help = "a hash ring before and after a change, the keys that moved, and each node's load",
     .takes = " to event pages build nodes ",
     .draw = on_page<draw_ring, false>},
    {.name = "sweep",
     .help = "statistics from all runs of a parameter sweep, as curves or bars",
     .takes = " x y by ",
     .plot = foot_below<plot_sweep>},
    {.name = "cdf",
     .help = "the cumulative distribution of a statistic over all runs, with one curve per sweep point and any "
             "published values",
     .takes = " x by ",
     .plot = foot_below<plot_cdf>,
     .of_samples = true},
}};

}  // namespace

std::span<const View> views() { return kViews; }

std::vector<Figure> draw_presented(const View& view, const Recording& recording, const ViewOptions& options,
                                   const Presentation& presentation) {
  if (presentation.empty()) return view.draw(recording, options);
  return view.draw(presented(recording, presentation), presented_options(options, recording.story, presentation));
}

std::vector<Figure> draw_both(const View& view, const Recording& a, const Recording& b, const ViewOptions& options) {
  if (view.compare != nullptr) return view.compare(a, b, options);
  if (view.has_frames) {
    std::vector<Figure> frames = view.draw(a, options);
    for (Figure& frame : view.draw(b, options)) frames.push_back(std::move(frame));
    return frames;
  }
  const DrawRun with_shared_scales = [&](const Recording& run, const ViewOptions& asked) {
    const auto draw = [&](const ViewOptions& own) { return draw_performance_beside(run, &run == &a ? b : a, own); };
    return fit_on_page(draw, {&run}, asked, false);
  };
  return draw_beside(view.name == "performance" ? with_shared_scales : view.draw, a, b, options);
}

const View* find_view(std::string_view name) {
  const auto found = std::find_if(kViews.begin(), kViews.end(), [&](const View& view) { return view.name == name; });
  return found == kViews.end() ? nullptr : &*found;
}

}  // namespace orrery::diagrams
