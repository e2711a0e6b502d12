// How a service passed from one node to another, time to the right: what the lost node really was, the signs of life
// that came and those that did not, what each watcher believed, who was kept from serving, who took over, whom the
// clients asked; then where the time without service went, and below how many requests each node was sent. All of it
// comes from facts, faces and messages that the header names.
#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <map>
#include <numeric>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/handovers.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/intervals.hpp"
#include "tools/render/diagrams/strip_picture.hpp"
#include "tools/render/diagrams/text_metrics.hpp"
#include "tools/render/diagrams/views/reactions.hpp"
#include "tools/render/diagrams/views/request_load.hpp"
#include "tools/render/diagrams/views/views.hpp"

namespace orrery::diagrams {
namespace {

constexpr double kStateLane = 18;
constexpr double kSignLane = 40;
constexpr double kLoadLane = 44;
constexpr double kSignLaneLeast = 33;
constexpr double kLoadLaneLeast = 24;
constexpr double kStateWords = 8.5;
constexpr double kWordLine = 13;
constexpr double kSmallPage = 560;
constexpr std::size_t kLostMax = 3;
constexpr std::size_t kWatchersMax = 3;
constexpr std::size_t kClientsMax = 3;
constexpr std::size_t kLoadsMax = 8;
constexpr std::size_t kSignsMax = 80;

// To the millisecond; what is shorter, to the microsecond.
std::string rounded_text(TraceTime took) {
  constexpr TraceTime micro = 1'000;
  const TraceTime step = took < 1'000 * micro ? micro : 1'000 * micro;
  return time_text((took + step / 2) / step * step);
}

struct Lane {
  enum class What { truth, signs, belief, fence, taker, overlap, route, downtime, load };
  What what{};
  std::size_t node = 0;   // whose it is; of signs, beliefs, fences: whom they are about
  std::size_t other = 0;  // the watcher
};

class FailoverPicture : StripPicture {
 public:
  FailoverPicture(const Recording& recording, const ViewOptions& options)
      : StripPicture(recording, options),
        handover_(*recording.trace.header.handover),
        intervals_(intervals_of(recording.trace)),
        roles_(role_spans(recording.story)),
        missed_(missed_signs(recording.trace)) {
    for (Handover& handover : handovers_of(recording))
      if (meets(TimeSpan{handover.begins, handover.ends.value_or(story_.end)}))
        handovers_.push_back(std::move(handover));
    focus_on(changes(), options);
    overlaps_ = split_brains(recording);
    std::erase_if(overlaps_, [&](const TimeSpan& time) { return !meets(time); });
    load_.emplace(story_, theme_, handover_.request, window_);
    choose_lanes(nodes_asked_for(recording.story, options));
  }

  Figure draw() {
    std::vector<std::string> omitted;
    if (loads_left_out_ > 0) omitted.push_back("requests to " + counted(loads_left_out_, "node"));
    if (clients_left_out_ > 0) omitted.push_back(counted(clients_left_out_, "other client"));
    if (signs_left_out_) omitted.emplace_back(is_small() ? "heartbeats" : "heartbeats (too many)");
    std::vector<StripRow> rows;
    for (const Lane& lane : lanes_) rows.push_back(row_of(lane));
    reactions_ = reactions_in(trace_, story_, window_, page_, facts_in_rows());
    mark_late_detections();
    lay_out(not_shown(omitted), rows);
    canvas_.section("without service");
    for (const Handover& handover : handovers_)
      canvas_.box({strip_.x(handover.begins), strip_.plot.top, strip_.x(handover.ends.value_or(story_.end)),
                   strip_.plot.bottom},
                  {theme_.band[0], "", 0});
    paint_frame();
    paint_moments();
    for (std::size_t row = 0; row < lanes_.size(); ++row) paint_lane(row);
    paint_violations();
    say_verdicts();
    return finished("failover", paint_below(legend()), alt());
  }

 private:
  [[nodiscard]] bool is_kind(const Interval& interval, const std::string& kind) const {
    return spec(interval).name == kind;
  }
  [[nodiscard]] std::vector<std::string> facts_in_rows() const {
    std::vector<std::string> types{handover_.missed};
    for (const TraceHandover::Phase& phase : handover_.phases) types.push_back(phase.ends);
    for (const TraceInterval& kind : trace_.header.intervals) types.push_back(kind.begins);
    return types;
  }
  // One monitor's belief is not enough, which shows only if the others take much longer.
  void mark_late_detections() {
    const TraceTime noticeable = (window_.to - window_.from) / 10;
    for (const Handover& handover : handovers_) {
      const TraceTime detected = handover.parts.front().time.to;
      const auto is_early = [&](const Interval& each) {
        return is_kind(each, handover_.belief) && each.node == handover.lost &&
               belief_of(each) + 1 == handover_.beliefs.size() && each.from + noticeable < detected &&
               detected <= each.to;
      };
      if (shows(detected) && std::ranges::any_of(intervals_, is_early))
        reactions_.push_back({detected, "a quorum agrees"});
    }
    std::ranges::stable_sort(reactions_, {}, &NoteMark::time);
  }

  // On a slide one of each kind tells the story.
  [[nodiscard]] bool is_small() const { return page_.tight >= 1 && page_.width < kSmallPage; }

  // When an outage begins or ends, and when a node takes over or stops serving.
  [[nodiscard]] std::vector<TraceTime> changes() const {
    std::vector<TraceTime> times;
    for (const Handover& each : handovers_) times.insert(times.end(), {each.begins, each.ends.value_or(window_.to)});
    TraceTime first_served = kNever;  // the start of the service is no change
    for (const RoleSpan& span : roles_)
      if (span.role == handover_.role) first_served = std::min(first_served, span.from);
    for (const RoleSpan& span : roles_)
      for (const TraceTime time : {span.from, span.to})
        if (span.role == handover_.role && first_served < time && time < story_.end) times.push_back(time);
    return times;
  }

  void choose_lanes(const std::vector<std::size_t>& nodes) {
    std::vector<std::size_t> lost;
    for (const Handover& handover : handovers_)
      if (lost.size() < (is_small() ? 2 : kLostMax) && std::find(lost.begin(), lost.end(), handover.lost) == lost.end())
        lost.push_back(handover.lost);
    for (const std::size_t node : lost) add_lost(node, !is_small() || (lost.size() == 1 && overlaps_.empty()));
    for (const std::size_t node : nodes) {
      const bool takes = std::any_of(roles_.begin(), roles_.end(), [&](const RoleSpan& span) {
        return span.node == node && span.role == handover_.role && meets(span);
      });
      if (takes && std::find(lost.begin(), lost.end(), node) == lost.end())
        lanes_.push_back({Lane::What::taker, node, 0});
    }
    if (!overlaps_.empty()) lanes_.push_back({Lane::What::overlap, 0, 0});
    add_clients();
    if (!handovers_.empty()) lanes_.push_back({Lane::What::downtime, 0, 0});
    add_loads(nodes);
  }

  // While two nodes serve, a client of each comes first.
  void add_clients() {
    std::set<std::size_t> all;
    std::map<std::size_t, std::size_t> by_server;
    const TraceTime split = overlaps_.empty() ? kNever : std::midpoint(overlaps_.front().from, overlaps_.front().to);
    for (const Interval& interval : intervals_) {
      if (!is_kind(interval, handover_.route)) continue;
      all.insert(interval.by);
      if (interval.from <= split && split < interval.to) by_server.emplace(interval.node, interval.by);
    }
    std::set<std::size_t> drawn;
    for (const auto& [server, client] : by_server) drawn.insert(client);
    for (const std::size_t client : all)
      if (drawn.size() < (is_small() ? 1 : kClientsMax)) drawn.insert(client);
    for (const std::size_t client : drawn) lanes_.push_back({Lane::What::route, client, 0});
    clients_left_out_ = all.size() - drawn.size();
  }

  void add_lost(std::size_t node, bool with_signs) {
    lanes_.push_back({Lane::What::truth, node, 0});
    std::set<std::size_t> watchers;
    for (const Interval& interval : intervals_)
      if (is_kind(interval, handover_.belief) && interval.node == node) watchers.insert(interval.by);
    const auto first = std::find_if(handovers_.begin(), handovers_.end(),
                                    [&](const Handover& handover) { return handover.lost == node; });
    const std::size_t chief =
        watchers.empty() || watchers.contains(first->watcher) ? first->watcher : *watchers.begin();
    if (with_signs && signs(node, chief).size() <= kSignsMax)
      lanes_.push_back({Lane::What::signs, node, chief});
    else
      signs_left_out_ = true;
    for (const std::size_t watcher : watchers)
      if (watchers.size() <= (is_small() ? 1 : kWatchersMax) || watcher == chief)
        lanes_.push_back({Lane::What::belief, node, watcher});
    if (std::any_of(intervals_.begin(), intervals_.end(), [&](const Interval& interval) {
          return is_kind(interval, handover_.fence) && interval.node == node && meets(interval);
        }))
      lanes_.push_back({Lane::What::fence, node, 0});
  }

  void add_loads(std::vector<std::size_t> nodes) {
    std::erase_if(nodes, [&](std::size_t node) { return !load_->has_requests(node); });
    loads_left_out_ = nodes.size() - std::min(nodes.size(), is_small() ? 0 : kLoadsMax);
    nodes.resize(nodes.size() - loads_left_out_);
    for (const std::size_t node : nodes) {
      lanes_.push_back({Lane::What::load, node, 0});
      load_->include(node);
    }
  }

  [[nodiscard]] StripRow row_of(const Lane& lane) const {
    switch (lane.what) {
      case Lane::What::signs:
        return {"heartbeats", kSignLane, false, false, kSignLaneLeast, 1};
      case Lane::What::belief:
        return {fmt::format("{} sees {} as", name(lane.other), name(lane.node)), kStateLane};
      case Lane::What::fence:
        return {"fence", kStateLane};
      case Lane::What::overlap:
        return {"both " + handover_.role, kStateLane};
      case Lane::What::downtime:
        return {overlaps_.empty() ? "downtime" : "failover", kStateLane + kWordLine, false, false,
                kStateLane + kWordLine - 2};
      case Lane::What::load:
        return {"requests to " + name(lane.node), kLoadLane, false, false, kLoadLaneLeast};
      case Lane::What::route:
        return {name(lane.node) + " sends to", kStateLane, true, false};
      default:
        return {name(lane.node), kStateLane};
    }
  }

  void paint_lane(std::size_t row) {
    const Lane& lane = lanes_[row];
    switch (lane.what) {
      case Lane::What::truth:
      case Lane::What::taker:
        return paint_roles(row, lane.node);
      case Lane::What::signs:
        return paint_signs(row, lane);
      case Lane::What::belief:
        return paint_belief(row, lane);
      case Lane::What::fence:
        return paint_fence(row, lane.node);
      case Lane::What::overlap:
        for (const TimeSpan& time : overlaps_)
          bar(row, time, {theme_.violation, "", 0}, theme_.violation_text, rounded_text(time.to - time.from),
              time_range_text(time));
        return;
      case Lane::What::route:
        return paint_route(row, lane.node);
      case Lane::What::downtime:
        return paint_downtime(row);
      case Lane::What::load:
        return load_->paint(canvas_, strip_, row, lane.node);
    }
  }

  // A bar of a lane with words in it, as many as have room.
  void bar(std::size_t row, TimeSpan time, const BoxStyle& style, const Color& ink, const std::string& words,
           const std::string& tooltip) {
    if (!meets(time)) return;
    const Rect box = strip_.bar(row, time.from, time.to, 1);
    canvas_.box(box, style, tooltip);
    label_inside(box, {words}, ink, true);
  }

  void paint_roles(std::size_t row, std::size_t node) {
    canvas_.section("what " + name(node) + " is");
    for (const RoleSpan& span : roles_) {
      if (span.node != node || span.role.empty()) continue;
      const RoleLook& look = theme_.role(span.style);
      const std::string words = span.words();
      bar(row, {span.from, span.to}, {look.pill_fill, theme_.background, 0.8}, look.pill_text, words,
          fmt::format("{} is {}, {}", name(node), words, time_range_text({span.from, span.to})));
      told_roles_[span.role] = span.style;
    }
    for (const StatusSpan& span : story_.statuses) {
      if (span.node != node) continue;
      const TimeSpan time{span.from, std::min(span.to, story_.end)};
      bar(row, time, {theme_.background, "", 0}, theme_.ink, "", "");
      const std::string word = span.status == NodeStatus::paused   ? "paused"
                               : span.status == NodeStatus::halted ? "halted"
                                                                   : "down";
      bar(row, time, status_style(span), theme_.ink, word, time_range_text(time));
    }
  }

  // Signs of life that one sent to the other in the window.
  [[nodiscard]] std::vector<const Flight*> signs(std::size_t from, std::size_t to) const {
    std::vector<const Flight*> sent;
    for (const Flight& flight : story_.flights)
      if (flight.from == from && flight.to == to && story_.types[flight.type].type == handover_.sign &&
          shows(flight.sent))
        sent.push_back(&flight);
    return sent;
  }

  void paint_signs(std::size_t row, const Lane& lane) {
    canvas_.section(fmt::format("heartbeats from {} to {}", name(lane.node), name(lane.other)));
    const double top = strip_.rows[row - 1].bottom;
    const double y = strip_.rows[row].top + strip_.rows[row].height() * 0.55;
    const MessageLook& look = theme_.message(0, false);
    canvas_.line({{strip_.plot.left, y}, {strip_.plot.right, y}}, {theme_.grid, 1});
    for (const Flight* sign : signs(lane.node, lane.other)) {
      const bool came = sign->fate == Fate::delivered && sign->ended <= window_.to;
      const double end = came ? strip_.x(sign->ended) : strip_.x(sign->sent);
      const double stop = came ? y - 4 : y - 12;
      canvas_.line({{strip_.x(sign->sent), top}, {end, stop}},
                   {look.line, 1.1, came ? "solid" : "dashed", "normal", 0.5});
      if (came) dot({end, y}, {look.line, look.line, 0.8});
    }
    double last = -100;
    for (const MissedSign& missed : missed_) {
      if (missed.by != lane.other || missed.of != lane.node || !shows(missed.time)) continue;
      const double x = strip_.x(missed.time);
      dot({x, y}, {theme_.background, theme_.violation, 1.3});
      if (x - std::exchange(last, x) > text_width("missed", kStateWords) + 3)
        canvas_.text({x, y + 11}, "missed", {kStateWords, theme_.ink});
    }
  }
  void dot(Point at, const BoxStyle& style) { canvas_.shape("circle", at, 7, style, "", {6, style.stroke}); }

  // The worse a belief, the darker. Colors are left to the roles and phases in the legend.
  [[nodiscard]] Color belief_fill(std::size_t belief) const {
    if (belief == 0) return theme_.header_fill;
    return belief + 1 == handover_.beliefs.size() ? theme_.ink : theme_.grid;
  }
  [[nodiscard]] std::size_t belief_of(const Interval& interval) const {
    for (std::size_t i = handover_.beliefs.size(); i-- > 0;)
      if (interval.words.find(handover_.beliefs[i]) != std::string::npos) return i;
    return 0;
  }

  void paint_belief(std::size_t row, const Lane& lane) {
    canvas_.section(fmt::format("what {} believes of {}", name(lane.other), name(lane.node)));
    TraceTime first = window_.to;
    for (const Interval& interval : intervals_)
      if (is_kind(interval, handover_.belief) && interval.node == lane.node && interval.by == lane.other)
        first = std::min(first, interval.from);
    const auto paint = [&](std::size_t belief, TimeSpan time) {
      const Color fill = belief_fill(belief);
      bar(row, time, {fill, theme_.muted, 0.6}, readable_on(fill, theme_), handover_.beliefs[belief],
          fmt::format("{} believes {} {}, {}", name(lane.other), name(lane.node), handover_.beliefs[belief],
                      time_range_text(time)));
    };
    if (first > window_.from) paint(0, {window_.from, first});
    for (const Interval& interval : intervals_)
      if (is_kind(interval, handover_.belief) && interval.node == lane.node && interval.by == lane.other)
        paint(belief_of(interval), {interval.from, interval.to});
  }

  // A coordinator that is replaced never reports the end of its attempt, so the next attempt ends it.
  void paint_fence(std::size_t row, std::size_t node) {
    canvas_.section("fences of " + name(node));
    std::vector<Interval> fences = intervals_;
    std::erase_if(fences, [&](const Interval& each) { return !is_kind(each, handover_.fence) || each.node != node; });
    const BoxStyle style = part_style(2);
    std::vector<LabeledBar> bars;
    for (std::size_t i = 0; i < fences.size(); ++i) {
      const Interval& fence = fences[i];
      const bool is_retried = i + 1 < fences.size() && fences[i + 1].from < fence.to;
      const TimeSpan time{fence.from, is_retried ? fences[i + 1].from : fence.to};
      if (!meets(time)) continue;
      std::string result = is_retried ? "retried" : fence.last_words;
      if (result.starts_with("fence ")) result.erase(0, result.find(' ') + 1);  // the row says it
      std::vector<std::string> wordings{"still fencing"};
      if ((fence.ended || is_retried) && shows(time.to))
        wordings = {fmt::format("{} at {}", result.empty() ? "ended" : result, rounded_text(time.to)), result};
      if (i + 1 < fences.size())
        wordings = {wordings.back()};  // beside its bar, a label would seem to be the next one's
      bars.push_back({strip_.bar(row, time.from, time.to, 1), wordings, readable_on(style.fill, theme_)});
      canvas_.box(bars.back().box, style, time_range_text(time));
    }
    unlabeled_ += label_bars(bars);
  }

  void paint_route(std::size_t row, std::size_t client) {
    canvas_.section("whom " + name(client) + " asks");
    for (const Interval& interval : intervals_) {
      if (!is_kind(interval, handover_.route) || interval.by != client) continue;
      bar(row, {interval.from, interval.to}, {theme_.header_fill, theme_.muted, 0.6}, theme_.ink, name(interval.node),
          time_range_text({interval.from, interval.to}));
    }
  }

  [[nodiscard]] BoxStyle part_style(std::size_t part) const {
    return {theme_.owner(part).fill, theme_.background, 0.8};
  }
  [[nodiscard]] std::size_t phase_of(const std::string& phase) const {
    for (std::size_t i = 0; i < handover_.phases.size(); ++i)
      if (handover_.phases[i].name == phase) return i;
    return handover_.phases.size();  // a wait between two phases, or failed attempts
  }

  // The run's statistics count from the time at which the node stopped serving, which a partitioned node does late.
  [[nodiscard]] std::vector<std::string> total_wordings(const Handover& handover) const {
    if (!handover.ends) {  // the last phase needs a client, so it does not end if none asks
      const bool is_ready = handover_.phases.size() > 1 && !handover.parts.empty() &&
                            handover.parts.back().name == handover_.phases.end()[-2].name;
      return {is_ready ? "then ready" : "and ongoing"};
    }
    const TraceTime end = *handover.ends;
    const std::string total = rounded_text(end - handover.begins) + " total";
    for (const RoleSpan& span : roles_)
      if (span.node == handover.lost && span.role == handover_.role && handover.begins < span.to && span.to < end)
        return {fmt::format("{}, {} after step-down", total, rounded_text(end - span.to)), total};
    return {total};
  }

  // "detect 407 ms, fence 404 ms, other 42 ms": the shortest phases are added up until the text fits.
  [[nodiscard]] static std::string phases_text(std::vector<Handover::Part> parts, const std::string& total,
                                               double room) {
    const auto length = [](const Handover::Part& part) { return part.time.to - part.time.from; };
    for (TraceTime other = 0; !parts.empty();) {
      std::vector<std::string> words(parts.size());
      std::ranges::transform(parts, words.begin(),
                             [&](const auto& part) { return part.name + " " + rounded_text(length(part)); });
      if (other > 0) words.push_back("other " + rounded_text(other));
      if (!total.empty()) words.push_back(total);
      if (text_width(joined(words), kStateWords) <= room) return joined(words);
      const auto shortest = std::ranges::min_element(parts, {}, length);
      other += length(*shortest);
      parts.erase(shortest);
    }
    return total;
  }

  // Returns the phases whose bars are too short for their durations. The next failover is drawn over them from
  // `visible_to` on, which happens when two shards fail over at once.
  std::vector<Handover::Part> paint_phases(std::size_t row, const Handover& handover, double visible_to) {
    std::vector<Handover::Part> unlabeled;
    for (const Handover::Part& part : handover.parts) {
      const TraceTime took = part.time.to - part.time.from;
      Rect box = strip_.stretch(row, part.time.from, part.time.to, 1);
      box.bottom -= kWordLine;
      const std::size_t phase = phase_of(part.name);
      if (took > 0) {
        canvas_.box(box, part_style(phase), fmt::format("{} {}", part.name, time_text(took)));
        told_parts_.insert(phase);
      }
      box.right = std::max(box.left, std::min(box.right, visible_to));
      const Color ink = readable_on(theme_.owner(phase).fill, theme_);
      if (label_inside(box, {part.name + " " + rounded_text(took)}, ink, true)) continue;
      label_inside(box, {part.name}, ink, true);
      unlabeled.push_back(part);
    }
    return unlabeled;
  }

  void paint_downtime(std::size_t row) {
    canvas_.section("where the time went");
    const TextStyle style{kStateWords, theme_.ink, false, Align::left};
    double free = strip_.plot.left;  // in the line below the bars
    for (std::size_t i = 0; i < handovers_.size(); ++i) {
      const Handover& handover = handovers_[i];
      const double room = i + 1 < handovers_.size() ? strip_.x(handovers_[i + 1].begins) : strip_.plot.right + 1;
      const double end = strip_.x(handover.ends.value_or(story_.end));
      std::vector<Handover::Part> unlabeled = paint_phases(row, handover, room);
      const std::vector<std::string> totals = total_wordings(handover);
      const auto beside = std::ranges::find_if(
          totals, [&](const std::string& text) { return end + 5 + text_width(text, kStateWords) < room; });
      if (beside != totals.end()) canvas_.text({end + 5, strip_.rows[row].center().y - kWordLine / 2}, *beside, style);
      // The line below has what did not fit beside the bar.
      std::string rest = beside == totals.end() ? totals.back() : totals.front().substr(beside->size());
      rest.erase(0, rest.find_first_not_of(", "));
      if (beside != totals.end() && handovers_.size() > 1) rest.clear();
      const std::string below = phases_text(std::move(unlabeled), rest, room - free - 6);
      const double width = text_width(below, kStateWords) + 6;
      const double left = std::min(strip_.x(handover.begins), room - width);
      if (left < free) {
        ++unlabeled_;
        continue;
      }
      canvas_.text({left + 3, strip_.rows[row].bottom - 6}, below, style, end);
      free = left + width;
    }
  }

  // Told apart without colours, too.
  [[nodiscard]] LineStyle lost_line() const { return {theme_.violation, 2, "dotted"}; }
  [[nodiscard]] LineStyle return_line() const { return {theme_.fact, 1.4}; }

  // When the service went and when it came back, as lines across all rows.
  void paint_moments() {
    canvas_.section("loss and return");
    const auto line = [&](TraceTime time, const LineStyle& style) {
      const double x = strip_.x(time);
      if (shows(time)) canvas_.line({{x, strip_.plot.top - 4}, {x, strip_.plot.bottom}}, style);
    };
    for (const Handover& handover : handovers_) {
      line(handover.begins, lost_line());
      if (handover.ends) line(*handover.ends, return_line());
    }
  }

  void say_verdicts() {
    for (const TraceRecord& record : trace_.records) {
      const auto* judged = std::get_if<ClaimJudged>(&record.what);
      if (judged != nullptr && judged->status == ClaimStatus::held &&
          std::find(handover_.claims.begin(), handover_.claims.end(), judged->claim) != handover_.claims.end())
        canvas_.say_at_foot(held_text(*judged));
    }
  }

  [[nodiscard]] std::vector<LegendEntry> legend() const {
    std::vector<LegendEntry> entries;
    const auto box = [&](const std::string& words, const BoxStyle& style) {
      entries.push_back(box_entry(words, style));
    };
    for (const auto& [role, style] : told_roles_) box(role, {theme_.role(style).pill_fill, theme_.background, 0.8});
    for (const std::size_t part : told_parts_)
      box(part < handover_.phases.size() ? handover_.phases[part].name : "wait or retry", part_style(part));
    load_->explain(entries);
    if (!handovers_.empty()) {
      const auto line = [&](const std::string& words, const LineStyle& style) {
        entries.push_back({words, [style](Canvas& canvas, const Theme&, Point at) {
                             canvas.line({{at.x + 10, at.y - 6}, {at.x + 10, at.y + 6}}, style);
                           }});
      };
      line(handovers_.front().heard ? "last seen" : "lost", lost_line());
      line("service back", return_line());
    }
    explain_statuses(entries);
    return entries;
  }

  [[nodiscard]] std::string alt() const {
    std::string text = alt_title("Failover in");
    if (handovers_.empty()) text += " No failover occurred.";
    for (const Handover& handover : handovers_) {
      text += fmt::format(" {} is {} at {}.", name(handover.lost), handover.heard ? "last seen" : "lost",
                          time_text(handover.begins));
      for (const Handover::Part& part : handover.parts)
        text += fmt::format(" {}: {}.", part.name, time_text(part.time.to - part.time.from));
      text += handover.ends ? fmt::format(" Total: {}.", time_text(*handover.ends - handover.begins))
                            : std::string(" The service does not recover.");
    }
    return text + alt_violations();
  }

  const TraceHandover& handover_;
  std::vector<Interval> intervals_;
  std::vector<RoleSpan> roles_;
  std::vector<MissedSign> missed_;
  std::vector<Handover> handovers_;  // that meet the window
  std::vector<TimeSpan> overlaps_;   // likewise: two nodes serve
  std::vector<Lane> lanes_;
  std::optional<RequestLoad> load_;  // set once the window is chosen
  std::size_t loads_left_out_ = 0, clients_left_out_ = 0;
  std::map<std::string, RoleStyle> told_roles_;
  std::set<std::size_t> told_parts_;
  bool signs_left_out_ = false;
};

}  // namespace

std::vector<Figure> draw_failover(const Recording& recording, const ViewOptions& options) {
  if (!recording.trace.header.handover)
    throw std::invalid_argument("this view needs a system that fails over from one node to another");
  return {FailoverPicture(recording, options).draw()};
}

}  // namespace orrery::diagrams
