// The bars tell most of the story, so lanes and arrows that add nothing to them are the first to go.
#include "tools/render/diagrams/views/lock_content.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <set>
#include <variant>

#include "tools/render/diagrams/asked.hpp"
#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/lock_messages.hpp"
#include "tools/render/diagrams/selection.hpp"
#include "tools/render/diagrams/views/lock_grants.hpp"

namespace orrery::diagrams {
namespace {

constexpr std::size_t kLanesMax = 9;
constexpr std::size_t kRowsOnSlide = 7;
constexpr std::size_t kEndsAboveMost = 4;
constexpr std::size_t kArrowsOnSlide = 40;
constexpr std::size_t kTakeoversMost = 2;
constexpr double kSlantLeast = 2.5;  // in points: a request and its reply that are steeper lie on each other

}  // namespace

LockContent::LockContent(const Recording& recording, const ViewOptions& options, LockArrows level)
    : StripPicture(recording, options),
      intervals_(kept_intervals(recording)),
      truths_(trace_.header.rank ? intervals_of(recording.trace) : intervals_),
      filter_(recording.story, options.only) {
  describe_grants(trace_, intervals_);
  refusals_ = find_refusals();
  focus_on(changes(), options);
  level_ = options.only.empty() && !is_slanted(median_flight(story_)) ? std::max(level, LockArrows::unusual) : level;
  stack_grants();
  choose_lanes(nodes_asked_for(recording.story, options), !options.nodes.empty());
  const std::size_t most = is_slide_high(page_) && options.only.empty() ? kArrowsOnSlide : kLockMessagesMost;
  choose_arrows(level_ == LockArrows::distinct ? most : 0);
  find_takeovers();
  if (level_ >= LockArrows::resource || (is_slide_high(page_) && (lanes_.size() >= kRowsOnSlide || !twins_.empty())))
    lift_ends();
}

bool LockContent::is_state(const Interval& interval) const { return spec(interval).ends.empty(); }

std::string LockContent::line_of(const Interval& interval) const {
  const auto level = levels_.find(&interval);
  return level == levels_.end() ? interval.of : interval.of + "\n" + std::to_string(level->second);
}

void LockContent::stack_grants() {
  constexpr std::size_t levels_max = 4;
  std::map<std::pair<std::size_t, std::string>, std::array<const Interval*, levels_max>> lasts;  // by server and lock
  for (const Interval& grant : intervals_) {
    if (!spec(grant).truth || is_state(grant) || !meets(grant)) continue;
    auto& last = lasts[{grant.by, grant.of}];
    std::size_t level = 0;
    while (level + 1 < levels_max && last[level] != nullptr && last[level]->to > grant.from &&
           last[level]->node != grant.node)
      ++level;
    last[level] = &grant;
    levels_[&grant] = level;
  }
}

bool LockContent::is_slanted(TraceTime flight) const {
  return static_cast<double>(flight) * page_.width >= kSlantLeast * static_cast<double>(window_.to - window_.from);
}

bool LockContent::is_resource(std::size_t node) const {
  return std::ranges::any_of(intervals_, [&](const Interval& each) { return is_state(each) && each.by == node; });
}

bool LockContent::ever_serves(std::size_t node) const {
  return std::ranges::any_of(
      story_.faces, [&](const FaceMark& mark) { return mark.node == node && mark.style == RoleStyle::active; });
}

bool LockContent::suits_level(const Flight& flight) const {
  if (level_ <= LockArrows::essential) return true;
  if (level_ == LockArrows::no) return false;
  if (is_resource(flight.to)) return true;
  if (level_ == LockArrows::resource || flight.fate == Fate::in_flight) return false;
  return flight.fate == Fate::lost ? flight.where != LossPlace::receiver : is_slanted((flight.ended - flight.sent) / 4);
}

// A server that takes over after a fault explains why the grants move to its lane.
void LockContent::find_takeovers() {
  for (const FaceMark& mark : story_.faces)
    if (mark.style == RoleStyle::active && mark.role_changed && !mark.rank.empty() && shows(mark.time) &&
        row_of_.contains(mark.node) && !story_.fault_spans.empty() && mark.time > story_.fault_spans.front().from)
      reactions_.push_back({mark.time, name(mark.node) + " is " + mark.words()});
  if (reactions_.size() > kTakeoversMost) reactions_.clear();
}

std::vector<LockContent::FactRefused> LockContent::find_refusals() const {
  std::vector<FactRefused> found;
  const auto& types = trace_.header.refusals;
  for (const TraceRecord& record : trace_.records) {
    const auto* fact = std::get_if<FactObserved>(&record.what);
    if (fact != nullptr && shows(record.time) && std::find(types.begin(), types.end(), fact->type) != types.end())
      found.push_back({*record.node, record.event, record.time, fact->label});
  }
  return found;
}

// When a bar begins or ends, an operation begins or a request is rejected.
std::vector<TraceTime> LockContent::changes() const {
  std::vector<TraceTime> times;
  for (const Interval& each : intervals_) times.insert(times.end(), {each.from, each.ended ? each.to : each.from});
  for (const Operation& operation : story_.operations) times.insert(times.end(), {operation.from, operation.to});
  for (const FactRefused& refusal : refusals_) times.push_back(refusal.time);
  return times;
}

bool LockContent::are_close(TraceTime a, TraceTime b) const { return !is_slanted(std::abs(a - b) / 2); }

// Whether two servers would have the same bars.
bool LockContent::are_twins(std::size_t a, std::size_t b) const {
  const auto bars_of = [&](std::size_t node) {
    std::vector<std::pair<std::string, TimeSpan>> bars;
    for (const Interval& each : intervals_)
      if (each.by == node && meets(each)) bars.push_back({each.of + name(each.node), {each.from, each.to}});
    for (const StatusSpan& span : story_.statuses)
      if (span.node == node && meets(span)) bars.push_back({span.why, {span.from, span.to}});
    return bars;
  };
  return story_.nodes[a].kind == story_.nodes[b].kind &&
         std::ranges::equal(bars_of(a), bars_of(b), [&](const auto& x, const auto& y) {
           return x.first == y.first && are_close(x.second.from, y.second.from) && are_close(x.second.to, y.second.to);
         });
}

void LockContent::merge_twins(std::vector<std::size_t>& servers) {
  for (const std::size_t node : std::exchange(servers, {})) {
    const auto twin = std::ranges::find_if(servers, [&](std::size_t other) { return are_twins(node, other); });
    twins_[twin == servers.end() ? servers.emplace_back(node) : *twin].push_back(node);
  }
}

// Where the lanes are crowded, the reasons why bars end go above them.
void LockContent::lift_ends() {
  std::vector<NoteMark> ends;
  for (const Interval& each : intervals_) {
    if (each.last_words.empty() || spec(each).wants || is_state(each) || !shows(each.to) || !row_of_.contains(each.by))
      continue;
    const auto same = std::ranges::find_if(
        ends, [&](const NoteMark& end) { return end.text.ends_with(each.last_words) && are_close(end.time, each.to); });
    if (same == ends.end())
      ends.push_back({each.to, (twins_.contains(each.by) ? names_of(twins_.at(each.by)) : name(each.by)) +
                                   (spec(each).truth ? ": " : " ") + each.last_words});
    else
      same->text = each.last_words;
    if (ends.size() > kEndsAboveMost) return;
  }
  reactions_.insert(reactions_.end(), ends.begin(), ends.end());
  std::ranges::stable_sort(reactions_, {}, &NoteMark::time);
}

// Chooses the lanes: clients and the nodes that they talk to, with the first client on top to keep arrows short; then
// states. `all`: include every requested node, even if it is not involved.
void LockContent::choose_lanes(const std::vector<std::size_t>& asked, bool all) {
  std::set<std::size_t> concerned;
  for (const Interval& interval : intervals_) {
    if (!meets(interval)) continue;
    concerned.insert(interval.by);
    if (is_state(interval)) {
      const std::pair<std::size_t, std::string> state{interval.kind, interval.of};
      if (std::find(states_.begin(), states_.end(), state) == states_.end()) states_.push_back(state);
    } else {
      concerned.insert(interval.node);
      std::vector<std::string>& things = things_[spec(interval).truth ? interval.by : interval.node];
      if (std::find(things.begin(), things.end(), line_of(interval)) == things.end())
        things.push_back(line_of(interval));
    }
  }
  for (const FactRefused& refusal : refusals_) concerned.insert(refusal.node);
  for (const Flight& flight : story_.flights)
    if (story_.is_client(flight.from) && flight.fate == Fate::delivered && shows(flight.sent) &&
        (level_ < LockArrows::unusual || ever_serves(flight.to)))
      concerned.insert({flight.from, flight.to});
  for (const StatusSpan& span : story_.statuses)
    if (meets(span)) concerned.insert(span.node);
  std::vector<std::size_t> clients;
  std::vector<std::size_t> others;
  for (const std::size_t node : asked) {
    if (!all && concerned.count(node) == 0) continue;
    (story_.is_client(node) ? clients : others).push_back(node);
  }
  if (level_ >= LockArrows::unusual && is_slide_high(page_) &&
      clients.size() + others.size() + states_.size() + story_.violations.size() > kRowsOnSlide)
    merge_twins(others);
  if (!all && clients.size() + others.size() > kLanesMax)
    clients.resize(std::min(clients.size(), std::max<std::size_t>(2, kLanesMax - std::min(kLanesMax, others.size()))));
  const std::size_t above = (clients.size() + 1) / 2;
  for (std::size_t i = 0; i < above; ++i) lanes_.push_back(clients[i]);
  std::vector<std::size_t> last;
  for (const std::size_t node : others) (is_resource(node) ? last : lanes_).push_back(node);
  for (std::size_t i = above; i < clients.size(); ++i) lanes_.push_back(clients[i]);
  lanes_.insert(lanes_.end(), last.begin(), last.end());
  for (std::size_t row = 0; row < lanes_.size(); ++row) row_of_[lanes_[row]] = row;
  std::vector<std::size_t> hidden = asked;
  std::erase_if(hidden, [&](std::size_t node) {
    return row_of_.contains(node) || (concerned.contains(node) && !story_.is_client(node)) || all;
  });
  if (!hidden.empty()) omitted_.push_back(names_of(hidden));
  std::size_t rank = 0;
  for (std::size_t node = 0; node < story_.nodes.size(); ++node)
    if (story_.is_client(node)) rank_[node] = rank++;
}

// Chooses among the messages between a client and another lane.
void LockContent::choose_arrows(std::size_t most) {
  std::vector<std::size_t> asked;
  for (std::size_t i = 0; i < story_.flights.size(); ++i) {
    const Flight& flight = story_.flights[i];
    const auto from = row_of_.find(flight.from);
    const auto to = row_of_.find(flight.to);
    if (from == row_of_.end() || to == row_of_.end() || from == to) continue;
    if (!story_.is_client(flight.from) && !story_.is_client(flight.to)) continue;
    if (shows(flight.sent) && filter_.passes(flight)) asked.push_back(i);
  }
  LockChanges telling;
  for (const Interval& interval : intervals_) {
    telling.insert({interval.by, interval.from});
    if (interval.ended) telling.insert({spec(interval).truth ? interval.by : interval.node, interval.to});
  }
  for (const FactRefused& refusal : refusals_) telling.insert({refusal.node, refusal.time});
  auto [drawn, omits_only_repeats] = choose_lock_messages(story_, asked, telling, most);
  std::erase_if(drawn, [&](std::size_t i) { return !suits_level(story_.flights[i]); });
  if (drawn.size() < asked.size())
    omitted_.push_back(counted(asked.size() - drawn.size(), omits_only_repeats ? "repeated message" : "message"));
  for (const std::size_t i : drawn) arrows_.push_back(&story_.flights[i]);
}

}  // namespace orrery::diagrams
