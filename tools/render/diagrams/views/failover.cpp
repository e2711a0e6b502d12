// How a service passed from one node to another: the lost node, its heartbeats and what its watchers believed, the node
// that took over, where clients sent their requests, and how the downtime divides into phases. On paper, plots below
// show the requests that each node got. All of it comes from facts and messages that the trace's header names.
#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/views/downtime.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

class FailoverLanes {
 public:
  explicit FailoverLanes(const ViewInput& input)
      : input_(input),
        spec_(input.header.handover.value()),
        is_slide_(input.options.size == PageSize::slide),
        intervals_(intervals_of(input.run.trace)),
        serving_(role_spans(input.model)),
        handovers_(handovers_of(input.run)),
        overlaps_(split_brains(input.run)) {
    std::erase_if(serving_, [&](const RoleSpan& span) { return span.face->role != spec_.role; });
    choose_window();
    const auto is_outside = [&](const auto& span) { return !panel_.window.meets(span); };
    std::erase_if(intervals_, is_outside);
    std::erase_if(serving_, is_outside);
    std::erase_if(overlaps_, is_outside);
    std::erase_if(handovers_, [&](const Handover& each) {
      return is_outside(TimeSpan{each.begins, end_of_downtime(spec_, each)});
    });
  }

  Scene take_scene() {
    if (handovers_.empty() && input_.options.needs_subject()) throw std::invalid_argument("no failover occurred");
    for (const Handover& handover : handovers_) add_lost_node(handover);
    for (const RoleSpan& span : serving_) lane_for(span.face->node);
    for (const Handover& handover : handovers_)
      if (end_of_downtime(spec_, handover) == kNever) add_candidates(handover);
    add_overlaps();
    add_routes();
    add_catch_ups();
    add_downtime_lanes(panel_, input_, handovers_, overlaps_.empty() ? "downtime" : "failover");
    add_other_downtime();
    const std::size_t lanes = panel_.lanes.size();
    if (!is_slide_) add_request_plots(panel_, input_);
    const bool has_plots = panel_.lanes.size() > lanes;
    Scene scene = bar_scene(input_, std::move(panel_), omitted_);
    scene.is_wide = !has_plots;
    if (handovers_.size() == 1) scene.remarks.push_back(phases_text(handovers_.front()));
    add_passed_properties(scene, input_, spec_.claims);
    return scene;
  }

 private:
  [[nodiscard]] bool is_kind(const Interval& interval, const std::string& kind) const {
    return input_.header.intervals[interval.kind].name == kind;
  }
  [[nodiscard]] bool is_asked_for(std::size_t node) const { return std::ranges::binary_search(input_.nodes, node); }

  /// Numbered labels need the room of the lanes that only add detail.
  [[nodiscard]] bool is_slide_of_entries() const {
    return is_slide_ && std::ranges::any_of(input_.key_events, &KeyEvent::number);
  }

  void choose_window() {
    std::vector<TraceTime> changes;
    for (const Handover& each : handovers_)
      changes.insert(changes.end(), {each.begins, std::min(end_of_downtime(spec_, each), input_.window.to)});
    if (const std::size_t changes_max = is_slide_ ? 4 : 6; changes.size() > changes_max) {
      panel_.window = limited_window(input_, std::move(changes), changes_max);
      return;
    }
    for (const RoleSpan& span : serving_)
      for (const TraceTime time : {span.from, span.to})
        if (serving_.front().from < time && time < input_.model.end) changes.push_back(time);
    panel_.window = focused_window(input_, std::move(changes));
  }

  /// Adds the node's lane if it has none. Returns none if the options exclude the node.
  Index lane_for(std::size_t node) {
    if (panel_.lane_of(node) != none || !is_asked_for(node)) return panel_.lane_of(node);
    const Index lane = add_role_lane(panel_, input_, node);
    for (const Interval& interval : intervals_) {
      if (!is_kind(interval, spec_.role) || interval.node != node) continue;
      const auto bar = std::ranges::find_if(
          panel_.spans, [&](const SpanMark& span) { return span.lane == lane && span.from.time == interval.from; });
      if (const Index start = opening_fact(input_, interval); start != none && bar != panel_.spans.end())
        bar->mark.records.push_back(start);
      if (const Index end = closing_fact(input_, interval); end != none)
        panel_.points.push_back(
            {{interval.last_words, {Tone::decision}, {end}}, lane, {interval.to, end}, Symbol::text});
    }
    return lane;
  }

  void add_lost_node(const Handover& handover) {
    if (panel_.lane_of(handover.lost) != none || lane_for(handover.lost) == none) return;
    const bool has_room = !is_slide_ || (handovers_.size() == 1 && overlaps_.empty());
    if (has_room && !is_slide_of_entries() && is_asked_for(handover.watcher) &&
        panel_.lane_of(handover.watcher) == none) {
      const Index lane = add_required_lane(panel_, input_.name(handover.watcher), handover.watcher);
      add_status_overlays(panel_, input_.model, lane);
      add_heartbeats(handover, lane);
      add_unanswered_requests(handover, lane);
    }
    add_beliefs(handover);
    if (has_room) add_fences(handover.lost);
  }

  /// Only those around the failure: for as long before it as its detection took, and until then.
  void add_heartbeats(const Handover& handover, Index lane) {
    constexpr std::size_t heartbeats_max = 60;
    const TimeSpan detection = handover.parts.front().time;
    const TimeSpan shown{detection.from - (detection.to - detection.from), detection.to};
    std::vector<ArrowMark> arrows;
    for (const Flight& flight : input_.model.flights) {
      if (flight.from != handover.lost || flight.to != handover.watcher || !shown.contains(flight.sent) ||
          input_.model.types[flight.type].type != spec_.sign || !panel_.window.contains(flight.sent))
        continue;
      arrows.push_back(arrow_of(input_.model, flight, panel_.lane_of(flight.from), lane));
      arrows.back().mark.text.clear();
      arrows.back().mark.legend = "last heartbeats";
    }
    if (arrows.size() > heartbeats_max) return omitted_.push_back(counted(arrows.size(), "heartbeat"));
    std::ranges::move(arrows, std::back_inserter(panel_.arrows));
    for (Index index = 0; index < input_.run.trace.records.size(); ++index) {
      const TraceRecord& record = input_.run.trace.records[index];
      const auto* const fact = std::get_if<FactObserved>(&record.what);
      if (fact == nullptr || fact->type != spec_.missed || record.node != handover.watcher ||
          !panel_.window.contains(record.time) || fact->body.member(spec_.whom) != input_.name(handover.lost))
        continue;
      const Mark mark{.style = {Tone::strong}, .records = {index}, .legend = "missed heartbeat"};
      panel_.points.push_back({mark, lane, {record.time, index}, Symbol::circle});
    }
  }

  /// Why a failover is stuck: the watcher's requests to its peers are lost. Types that it sent before are routine.
  void add_unanswered_requests(const Handover& handover, Index lane) {
    constexpr std::size_t requests_max = 40;
    if (handover.next_phase != 1) return;
    std::set<std::size_t> routine;
    std::size_t count = 0;
    const std::size_t first = panel_.arrows.size();
    for (const Flight& flight : input_.model.flights) {
      if (flight.from != handover.watcher) continue;
      if (flight.sent < handover.begins) routine.insert(flight.type);
      if (flight.fate != Fate::lost || routine.contains(flight.type) || !panel_.window.contains(flight.sent) ||
          input_.model.nodes[flight.to].kind != input_.model.nodes[flight.from].kind || lane_for(flight.to) == none)
        continue;
      if (++count > requests_max) continue;
      panel_.arrows.push_back(arrow_of(input_.model, flight, lane, panel_.lane_of(flight.to)));
      if (count > 1) panel_.arrows.back().mark.text.clear();
    }
    if (count == 0) return;
    Mark& label = panel_.arrows[first].mark;
    label.text += count > 1 ? fmt::format(" (first of {}, no reply)", count) : " (no reply)";
    label.detail = required;
  }

  /// The nodes that could have taken over.
  void add_candidates(const Handover& handover) {
    constexpr std::size_t lanes_max = 7;
    for (const std::size_t node : input_.nodes)
      if (input_.model.nodes[node].kind == input_.model.nodes[handover.lost].kind && panel_.lanes.size() < lanes_max)
        lane_for(node);
  }

  /// The worse a belief, the darker. Until its first fact, a watcher believes the best.
  void add_belief_bars(Index lane, const std::vector<const Interval*>& beliefs) {
    if (beliefs.front()->from > panel_.window.from && !spec_.beliefs.empty())
      panel_.spans.push_back({{spec_.beliefs.front()}, lane, {0}, {beliefs.front()->from}});
    for (const Interval* belief : beliefs) {
      const auto rank = std::ranges::find(spec_.beliefs, belief->words) - spec_.beliefs.begin();
      const Tone tone = rank == 0 ? Tone::plain : rank + 1 == std::ssize(spec_.beliefs) ? Tone::strong : Tone::muted;
      panel_.spans.push_back(interval_bar(input_, *belief, lane, {belief->words, {tone}}));
    }
  }

  /// Watchers that agree share a lane. Of many, only the one that ran the failover is shown.
  void add_beliefs(const Handover& handover) {
    std::map<std::size_t, std::vector<const Interval*>> by_watcher;
    for (const Interval& each : intervals_)
      if (is_kind(each, spec_.belief) && each.node == handover.lost && is_asked_for(each.by))
        by_watcher[each.by].push_back(&each);
    constexpr std::size_t watchers_max = 3;
    if (by_watcher.size() > watchers_max && by_watcher.contains(handover.watcher))
      std::erase_if(by_watcher, [&](const auto& entry) { return entry.first != handover.watcher; });
    const auto first = static_cast<Index>(panel_.lanes.size());
    std::map<Index, std::vector<std::size_t>> sharing;
    for (const auto& [watcher, beliefs] : by_watcher) {
      add_belief_bars(panel_.add_lane({}), beliefs);
      const Index lane = merge_last_lane(panel_, first);
      std::vector<std::size_t>& watchers = sharing[lane];
      watchers.push_back(watcher);
      panel_.lanes[lane].name.text = fmt::format("{} {} {} as", node_list_text(input_, watchers),
                                                 watchers.size() > 1 ? "see" : "sees", input_.name(handover.lost));
    }
  }

  /// The bar is the attempt, and the tick at its end is the result. A coordinator that is replaced never reports the
  /// end of its attempt, so the next attempt ends it.
  void add_fences(std::size_t node) {
    Index lane = none;
    for (const Interval& fence : intervals_) {
      if (!is_kind(fence, spec_.fence) || fence.node != node) continue;
      if (lane == none) {
        lane = add_required_lane(panel_, "fence");
      } else if (SpanMark& previous = panel_.spans.back(); previous.to.time > fence.from) {
        previous.to = {fence.from};
        previous.mark.text = "retried";
      }
      const bool has_ended = fence.ended && fence.to <= panel_.window.to;
      Mark attempt{has_ended ? "fencing" : "still fencing", {Tone::owner, 2}};
      if (has_ended && is_brief(panel_, {fence.from, fence.to})) attempt.text.clear();
      const SpanMark& bar = panel_.spans.emplace_back(interval_bar(input_, fence, lane, std::move(attempt)));
      if (has_ended && bar.to.record != none)
        panel_.points.push_back({{fence.last_words, {Tone::strong}, {bar.to.record}}, lane, bar.to, Symbol::tick});
    }
  }

  /// A decision that is a message goes on its receiver's lane, since its arrow would cross the lanes in between.
  void add_catch_ups() {
    for (const KeyEvent& key : input_.key_events) {
      if (key.kind != KeyEvent::Kind::decision || !input_.graph.is(key.event, Event::Kind::message) || key.is_cited ||
          key.is_implied || key.is_incidental || !panel_.window.contains(key.at.time))
        continue;
      const Mark mark{.text = key.label, .style = {Tone::decision}, .records = {key.at.record}, .is_general = true};
      if (const Index lane = panel_.lane_of(input_.graph.flight(key.event).to); lane != none)
        panel_.points.push_back({mark, lane, key.at});
    }
  }

  /// No node serves, although none was lost: a planned failover or a failback.
  void add_other_downtime() {
    std::map<std::size_t, std::string> shards;  // by node
    for (const Interval& each : intervals_)
      if (is_kind(each, spec_.role)) shards[each.node] = each.of;
    std::map<std::string, TraceTime> served_until;  // by shard
    for (const RoleSpan& each : serving_) {
      TraceTime& until = served_until.try_emplace(shards[each.face->node], each.from).first->second;
      const TimeSpan gap{std::exchange(until, std::max(until, each.to)), each.from};
      const auto explains = [&](const Handover& handover) {
        return gap.meets(TimeSpan{handover.begins, end_of_downtime(spec_, handover)});
      };
      if (gap.from >= gap.to || std::ranges::any_of(handovers_, explains)) continue;
      if (panel_.lanes.empty() || panel_.lanes.back().name.text != "downtime") add_required_lane(panel_, "downtime");
      const Mark mark{.text = rounded_duration_text(gap.to - gap.from), .style = {Tone::strong}, .detail = required};
      panel_.spans.push_back({mark, static_cast<Index>(panel_.lanes.size() - 1), {gap.from}, {gap.to}});
    }
  }

  void add_overlaps() {
    if (overlaps_.empty()) return;
    const Index lane = add_required_lane(panel_, "both " + spec_.role);
    for (const auto& [from, to] : overlaps_)
      panel_.spans.push_back(
          {{.text = rounded_duration_text(to - from), .style = {Tone::harm}, .detail = required}, lane, {from}, {to}});
    for (const ViolationMark& violation : input_.model.violations)
      if (std::ranges::any_of(overlaps_, [&](TimeSpan each) { return each.contains(violation.time); }))
        panel_.points.push_back({{.style = {Tone::harm}, .records = {violation.record}},
                                 lane,
                                 {violation.time, violation.record},
                                 Symbol::stop});
  }

  /// Clients that send to the same nodes share a lane.
  void add_routes() {
    const std::size_t lanes_max = !is_slide_ ? 4 : handovers_.size() > 1 || is_slide_of_entries() ? 0 : 2;
    std::map<std::size_t, std::vector<const Interval*>> by_client;
    for (const Interval& each : intervals_)
      if (is_kind(each, spec_.route) && is_asked_for(each.by)) by_client[each.by].push_back(&each);
    const auto first = static_cast<Index>(panel_.lanes.size());
    std::map<Index, std::vector<std::size_t>> sharing;
    std::vector<std::size_t> others;
    for (const auto& [client, routes] : by_client) {
      if (sharing.size() == lanes_max) {
        others.push_back(client);
        continue;
      }
      Index lane = panel_.add_lane({});
      for (const Interval* route : routes)
        panel_.spans.push_back(interval_bar(input_, *route, lane, {input_.name(route->node)}));
      lane = merge_last_lane(panel_, first);
      sharing[lane].push_back(client);
      panel_.lanes[lane].name.text =
          node_list_text(input_, sharing[lane]) + (sharing[lane].size() > 1 ? " send to" : " sends to");
    }
    if (!others.empty() && !is_slide_of_entries()) omitted_.push_back(node_list_text(input_, others));
  }

  const ViewInput& input_;
  const TraceHandover& spec_;
  bool is_slide_;
  std::vector<Interval> intervals_;  // this and the next three: those in the window
  std::vector<RoleSpan> serving_;
  std::vector<Handover> handovers_;
  std::vector<TimeSpan> overlaps_;
  std::vector<std::string> omitted_;
  LanePanel panel_;
};

std::vector<Scene> failover_scenes(const ViewInput& input) {
  if (!input.header.handover)
    throw std::invalid_argument("this view needs a system that fails over from one node to another");
  return {FailoverLanes(input).take_scene()};
}

}  // namespace

extern const View failover_view{
    .name = "failover",
    .help = "a failover from one node to another: what each node detected, how long each phase took, and the load",
    .takes = " from to nodes ",
    .scenes = failover_scenes,
    .shows_consequences = true};

}  // namespace orrery::diagrams
