// The failure detector view. Each member has a lane with its actual status, and below it one with the suspicions about
// it. A bar under a running member is a false positive, and a member that is down without a bar under it has not been
// detected yet. If space is short, the observers of a member share their bars, and unaffected members are omitted.
#include <algorithm>
#include <map>
#include <set>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "tools/render/diagrams/views/bars.hpp"
#include "tools/render/events/handovers.hpp"
#include "tools/render/events/text.hpp"

namespace orrery::diagrams {

namespace {

struct WatchedMember {
  std::size_t node = 0;
  bool has_failed = false;  ///< it was down, paused or no member
  std::vector<const Interval*> suspicions{};

  [[nodiscard]] std::size_t observers() const {
    std::set<std::size_t> nodes;
    for (const Interval* suspicion : suspicions) nodes.insert(suspicion->node);
    return nodes.size();
  }
};

/// The times before a node joins and after it has left.
std::vector<RoleSpan> absences_of(const RunModel& model) {
  std::set<std::size_t> members;
  for (const FaceMark& face : model.faces)
    if (face.style == RoleStyle::active) members.insert(face.node);
  std::vector<RoleSpan> spans = role_spans(model);
  std::erase_if(spans, [&](const RoleSpan& span) {
    return span.face->role.empty() || span.face->style != RoleStyle::idle || !members.contains(span.face->node);
  });
  return spans;
}

void add_member_lane(LanePanel& panel, const ViewInput& input, std::size_t node,
                     const std::vector<RoleSpan>& absences) {
  const Index lane = add_required_lane(panel, input.name(node), node);
  std::map<TraceTime, TraceTime> gaps{{input.model.end, input.model.end}};  // the end of each, by its start
  for (const StatusSpan& status : input.model.statuses)
    if (status.node == node) gaps[status.from] = status.to;
  if (gaps.size() == 1) panel.lanes[lane].name.detail = 1;  // a node that always runs may go if space is short
  for (const auto& [face, start, end] : absences) {
    if (face->node != node) continue;
    const Mark mark{face->role + " (no member)", {Tone::muted}, {face->record}, 1, face->role};
    panel.spans.push_back({mark, lane, {start, face->record}, {end}});
    gaps[start] = std::max(gaps[start], end);
  }
  TraceTime from = 0;
  for (const auto& [start, end] : gaps) {
    if (from < start) panel.spans.push_back({{.style = {Tone::good}, .legend = "running"}, lane, {from}, {start}});
    from = std::max(from, end);
  }
  add_status_overlays(panel, input.model, lane);
}

/// If `is_shared`, a bar lasts as long as any observer has that kind of suspicion.
void add_suspicion_lane(LanePanel& panel, const ViewInput& input, const WatchedMember& member, bool is_shared) {
  struct Group {
    SpanMark bar;
    std::set<std::size_t> observers{};
  };
  std::map<std::size_t, std::vector<Group>> by_kind;
  const Index lane = add_required_lane(panel, input.name(member.node) + " is seen as");
  for (const Interval* suspicion : member.suspicions) {
    std::vector<Group>& groups = by_kind[suspicion->kind];
    const SpanMark bar = interval_bar(input, *suspicion, lane, {.node = static_cast<Index>(member.node)});
    if (!is_shared || groups.empty() || groups.back().bar.to < bar.from) {
      groups.push_back({bar});
    } else {
      groups.back().bar.to = std::max(groups.back().bar.to, bar.to);
      std::ranges::copy(bar.mark.records, std::back_inserter(groups.back().bar.mark.records));
    }
    groups.back().observers.insert(suspicion->node);
  }
  for (auto& [kind, groups] : by_kind) {
    const auto& kinds = input.header.intervals;
    const bool is_mildest = &kinds[kind] == &*std::ranges::find_if(kinds, &TraceInterval::doubt);
    for (auto& [bar, observers] : groups) {
      bar.mark.style = is_mildest ? style_of(RoleStyle::contending) : Style{Tone::strong};
      bar.mark.legend = is_mildest ? "suspected" : "declared dead";
      bar.mark.short_text = "by " + node_list_text(input, {observers.begin(), observers.end()});
      bar.mark.text = bar.mark.legend + " " + bar.mark.short_text;
      panel.spans.push_back(std::move(bar));
    }
  }
}

/// Single losses explain a suspicion. Many of them are noise.
void add_lost_message_points(LanePanel& panel, const ViewInput& input) {
  constexpr std::size_t losses_max = 12;
  std::vector<PointMark> points;
  for (const Flight& flight : input.model.flights) {
    if (flight.fate != Fate::lost || flight.where == LossPlace::receiver || !panel.window.contains(flight.sent))
      continue;
    if (points.size() == losses_max) return;
    const Mark mark{
        .style = {Tone::harm}, .records = {flight.record, flight.end_record}, .legend = "its message is lost"};
    if (const Index lane = panel.lane_of(flight.from); lane != none)
      points.push_back({mark, lane, {flight.sent, flight.record}, Symbol::cross});
  }
  std::ranges::move(points, std::back_inserter(panel.points));
}

std::vector<WatchedMember> watched_members(const ViewInput& input, TimeSpan window,
                                           const std::vector<Interval>& suspicions,
                                           const std::vector<RoleSpan>& absences) {
  std::map<std::string, WatchedMember> by_name;
  for (const Interval& suspicion : suspicions)
    if (window.meets(suspicion)) by_name[suspicion.of].suspicions.push_back(&suspicion);
  for (const StatusSpan& status : input.model.statuses)
    by_name[input.name(status.node)].has_failed |= window.meets(status);
  for (const RoleSpan& span : absences) by_name[input.name(span.face->node)].has_failed |= window.meets(span);
  std::vector<WatchedMember> members;
  for (const std::size_t node : input.nodes)
    if (!input.model.is_client(node)) members.emplace_back(std::move(by_name[input.name(node)])).node = node;
  return members;
}

/// Keeps the members that failed, and then those with most suspicions. Returns how many were dropped.
std::size_t keep_affected_members(std::vector<WatchedMember>& members, std::size_t rows) {
  sort_stably(members, std::greater(),
              [](const WatchedMember& member) { return std::pair(member.has_failed, member.suspicions.size()); });
  const auto is_affected = [](const WatchedMember& member) { return member.has_failed || !member.suspicions.empty(); };
  const auto affected = static_cast<std::size_t>(std::ranges::count_if(members, is_affected));
  const std::size_t all = members.size();
  members.resize(affected == 0 ? std::min(all, rows) : std::min(affected, rows / 3));
  sort_stably(members, {}, &WatchedMember::node);
  return all - members.size();
}

std::vector<Scene> membership_scenes(const ViewInput& input) {
  if (std::ranges::none_of(input.header.intervals, &TraceInterval::doubt))
    throw std::invalid_argument(
        "this view needs a system whose nodes suspect each other of failure, and this one declares no such intervals");
  std::vector<Interval> suspicions = intervals_of(input.run.trace);
  std::erase_if(suspicions, [&](const Interval& each) { return !input.header.intervals[each.kind].doubt; });
  if (suspicions.empty() && input.options.is_view_automatic) throw std::invalid_argument("no node was suspected");
  const std::vector<RoleSpan> absences = absences_of(input.model);
  std::vector<TraceTime> changes = times_of_changes(suspicions);
  for (const RoleSpan& span : absences) changes.push_back(span.from > 0 ? span.from : span.to);
  LanePanel panel{.window = focused_window(input, std::move(changes))};

  std::vector<WatchedMember> members = watched_members(input, panel.window, suspicions, absences);
  const std::size_t rows_max = input.options.size == PageSize::slide ? 9 : 27;
  const auto is_crowded = [&] {
    std::size_t rows = 0;
    for (const WatchedMember& member : members) rows += 1 + member.observers();
    return rows > rows_max;
  };
  std::vector<std::string> omitted;
  if ((is_crowded() || input.has_entries) && input.options.nodes.empty())
    if (const std::size_t count = keep_affected_members(members, rows_max); count > 0)
      omitted.push_back(counted(count, "other node"));
  const bool is_shared = is_crowded();
  for (const WatchedMember& member : members) {
    add_member_lane(panel, input, member.node, absences);
    if (!member.suspicions.empty()) add_suspicion_lane(panel, input, member, is_shared);
  }
  add_lost_message_points(panel, input);
  return {bar_scene(input, std::move(panel), omitted)};
}

}  // namespace

extern const View membership_view{
    .name = "membership",
    .help = "which nodes suspected others or declared them dead, below their actual status",
    .takes = " from to nodes ",
    .scenes = membership_scenes,
    .shows_consequences = true};

}  // namespace orrery::diagrams
