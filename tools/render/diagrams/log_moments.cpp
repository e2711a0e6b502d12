// All events with the same time form one moment. Moments are ranked by importance first; then one pass over the run
// copies the chosen ones.
#include "tools/render/diagrams/log_moments.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"

namespace orrery::diagrams {
namespace {

// A moment that may deserve a panel: all that happens at one time is seen together.
struct Candidate {
  TraceTime time = 0;
  std::string what;                  // empty if only logs changed
  std::vector<std::string> changed;  // the nodes whose logs changed
  int weight = 0;                    // 3: a violation or the end, 2: essential, 1: useful, 0: a log changed
  const ViolationMark* violation = nullptr;

  [[nodiscard]] std::string words() const {
    if (!what.empty()) return what;
    if (time == 0) return "the start";
    if (changed.empty()) return {};
    return changed.size() == 1 ? "the log of " + changed.front() + " changes"
                               : "the logs of " + joined(changed) + " change";
  }
};

class Candidates {
 public:
  Candidates(const Recording& recording, TimeSpan window) : window_(window) {
    const Story& story = recording.story;
    TraceTime end = window.from;
    std::uint64_t settled = 0;
    std::vector<std::uint64_t> lasts(story.nodes.size(), 0);  // the last index of each
    for (const TraceRecord& record : recording.trace.records) {
      const auto* change = std::get_if<LogChanged>(&record.what);
      bool settles = false;
      bool overwrites = false;
      if (change != nullptr) {  // changes before the window determine what is new in it
        settles = change->settled > settled;
        overwrites = change->from <= lasts[*record.node];
        settled = std::max(settled, change->settled);
        lasts[*record.node] = change->from + change->cells.size() - 1;
      }
      if (!shows(record.time)) continue;
      end = record.time;
      if (change != nullptr) {
        Candidate& candidate = at(record.time);
        const std::string& name = story.nodes[*record.node].name;
        if (std::find(candidate.changed.begin(), candidate.changed.end(), name) == candidate.changed.end())
          candidate.changed.push_back(name);
        // Something is known to be settled for the first time; an entry is overwritten; logs that were there before.
        if (settles) candidate.weight = std::max(candidate.weight, 1);
        if (overwrites || record.time == 0) candidate.weight = std::max(candidate.weight, 2);
      } else if (const auto* fault = std::get_if<FaultPhase>(&record.what);
                 fault != nullptr && record.time > 0 && is_fault(*fault)) {
        const std::string& text = fault->label.empty() ? fault->verb : fault->label;
        note(record.time, fault->start ? text : text + " ends", 2);
      }
    }
    for (const FaceMark& mark : story.faces)
      if (mark.role_changed && mark.style == RoleStyle::active && mark.time > 0 && shows(mark.time))
        note(mark.time, fmt::format("{} becomes {} {}", story.nodes[mark.node].name, mark.role, mark.rank), 2);
    for (const NoteMark& mark : story.notes)
      if (shows(mark.time) && !moments_.contains(mark.time)) at(mark.time).weight = 1;
    for (const FactMark& mark : story.facts)
      if (moments_.contains(mark.time))
        note(mark.time, fmt::format("{}: {}", story.nodes[mark.node].name, mark.text), 0);
    for (const ViolationMark& mark : story.violations) {
      if (!shows(mark.time)) continue;
      note(mark.time, "violated: " + mark.title, 3);
      at(mark.time).violation = &mark;
    }
    if (!moments_.contains(end)) note(end, "the end", 3);
  }

  // Chooses at most `most`, in time order. By priority: the last one, essential ones, useful ones, and log changes,
  // each kind evenly spread.
  [[nodiscard]] std::vector<Candidate> choose(std::size_t most) const {
    std::vector<Candidate> all;
    for (const auto& [time, candidate] : moments_) all.push_back(candidate);
    std::vector<bool> taken(all.size(), all.size() <= most);
    if (!taken.empty()) taken.back() = true;
    for (int weight = 3; weight >= 0; --weight) {
      std::vector<std::size_t> open;
      for (std::size_t i = 0; i < all.size(); ++i)
        if (!taken[i] && all[i].weight == weight) open.push_back(i);
      const auto used = static_cast<std::size_t>(std::count(taken.begin(), taken.end(), true));
      const std::size_t room = std::min(most - std::min(most, used), open.size());
      for (std::size_t k = 0; k < room; ++k) taken[open[(2 * k + 1) * open.size() / (2 * room)]] = true;
    }
    std::vector<Candidate> out;
    for (std::size_t i = 0; i < all.size(); ++i)
      if (taken[i]) out.push_back(all[i]);
    return out;
  }

  [[nodiscard]] std::size_t size() const { return moments_.size(); }

 private:
  [[nodiscard]] bool shows(TraceTime time) const { return window_.from <= time && time <= window_.to; }

  Candidate& at(TraceTime time) {
    Candidate& candidate = moments_[time];
    candidate.time = time;
    return candidate;
  }

  void note(TraceTime time, const std::string& what, int weight) {
    Candidate& candidate = at(time);
    if (candidate.what.empty())
      candidate.what = what;
    else
      candidate.what = weight > candidate.weight ? what + "; " + candidate.what : candidate.what + "; " + what;
    candidate.weight = std::max(candidate.weight, weight);
  }

  TimeSpan window_;
  std::map<TraceTime, Candidate> moments_;
};

// Updates the nodes' state with a record. REQUIRES: it was given all earlier records.
void follow(const TraceRecord& record, FaceCursor& faces, std::vector<NodeMoment>& now) {
  if (const auto* change = std::get_if<LogChanged>(&record.what)) apply(*change, now[*record.node].log);
  if (const auto* status = std::get_if<StatusChanged>(&record.what))
    now[*record.node].down = status->status == NodeStatus::crashed || status->status == NodeStatus::halted;
  if (const FaceMark* face = faces.at(record)) {
    now[face->node].role = face->role;
    now[face->node].rank = face->rank;
    now[face->node].style = face->style;
  }
}

// A note, and the last record that it describes.
struct Stage {
  std::string note;
  std::size_t last = 0;
};

std::vector<Stage> stages_in(const std::vector<TraceRecord>& records, TimeSpan window) {
  std::vector<Stage> stages;
  std::optional<std::uint64_t> changing;  // the last event of this stage with a log change or a violation
  for (std::size_t at = 0; at < records.size() && records[at].time <= window.to; ++at) {
    const TraceRecord& record = records[at];
    if (record.time < window.from) continue;
    if (const auto* note = std::get_if<NoteSaid>(&record.what)) {
      stages.push_back({note->text, at});
      changing.reset();
    }
    if (std::holds_alternative<LogChanged>(record.what) || std::holds_alternative<ClaimViolated>(record.what))
      changing = record.event;
    const bool is_of_change =
        record.event == changing && record.node && !std::holds_alternative<StatusChanged>(record.what);
    if (!stages.empty() && (!changing || is_of_change)) stages.back().last = at;
  }
  return stages;
}

// Walks through the run once; at the end of each chosen moment everything is copied.
std::vector<Moment> moments_of(const Recording& recording, const std::vector<Candidate>& chosen) {
  const Story& story = recording.story;
  std::vector<NodeMoment> now(story.nodes.size());
  std::vector<Moment> out;
  std::size_t next = 0;
  FaceCursor faces(story);
  auto note = story.notes.begin();
  const auto snap = [&](TraceTime until) {
    for (; next < chosen.size() && chosen[next].time < until; ++next) {
      out.push_back({chosen[next].time, chosen[next].words(), chosen[next].violation, now, {}});
      for (; note != story.notes.end() && note->time <= chosen[next].time; ++note) out.back().note = note->text;
    }
  };
  for (const TraceRecord& record : recording.trace.records) {
    snap(record.time);
    follow(record, faces, now);
  }
  snap(kNever);
  return out;
}

}  // namespace

void apply(const LogChanged& change, LogState& state) {
  if (change.first != state.first) {
    state.first = change.first;
    state.cells.clear();
  }
  state.settled = change.settled;
  const std::uint64_t kept = change.from - std::min(change.from, change.first);
  state.cells.resize(std::min<std::uint64_t>(kept, state.cells.size()));
  state.cells.insert(state.cells.end(), change.cells.begin(), change.cells.end());
}

LogMoments log_moments(const Recording& recording, TimeSpan window, std::size_t most) {
  const Candidates candidates(recording, window);
  return {moments_of(recording, candidates.choose(most)), candidates.size()};
}

std::vector<Moment> log_stages(const Recording& recording, TimeSpan window) {
  const std::vector<TraceRecord>& records = recording.trace.records;
  std::vector<NodeMoment> now(recording.story.nodes.size());
  FaceCursor faces(recording.story);
  std::vector<Moment> moments;
  std::size_t next = 0;
  for (const Stage& stage : stages_in(records, window)) {
    for (; next <= stage.last; ++next) follow(records[next], faces, now);
    moments.push_back({records[stage.last].time, "", nullptr, now, stage.note});
  }
  for (const ViolationMark& mark : recording.story.violations)
    if (!moments.empty() && mark.time == moments.back().time) moments.back().violation = &mark;
  return moments;
}

std::optional<std::uint64_t> first_log_conflict(const std::vector<std::size_t>& nodes, const Moment& moment,
                                                std::uint64_t low, std::uint64_t high) {
  for (std::uint64_t index = low; index <= high; ++index) {
    const TraceLogCell* first = nullptr;
    for (const std::size_t node : nodes) {
      const TraceLogCell* cell = moment.nodes[node].log.at(index);
      if (cell == nullptr) continue;
      if (first != nullptr && *first != *cell) return index;
      first = cell;
    }
  }
  return std::nullopt;
}

std::pair<std::uint64_t, std::uint64_t> log_extent(const std::vector<std::size_t>& nodes, const Moment& moment,
                                                   const Moment* before) {
  std::uint64_t low = std::numeric_limits<std::uint64_t>::max();
  std::uint64_t high = 0;
  for (const Moment* at : {&moment, before})
    for (std::size_t i = 0; at != nullptr && i < nodes.size(); ++i) {
      const LogState& log = at->nodes[nodes[i]].log;
      if (log.cells.empty()) continue;
      low = std::min(low, log.first);
      high = std::max(high, log.last());
    }
  return {low, high};
}

const LogState& reference_log(const std::vector<std::size_t>& nodes, const Moment& moment) {
  const auto authority = [&](std::size_t node) {
    const NodeMoment& each = moment.nodes[node];
    return std::tuple(each.style == RoleStyle::active && !each.down,
                      each.log.cells.empty() ? 0 : each.log.cells.back().rank, each.log.last());
  };
  return moment.nodes[std::ranges::max(nodes, {}, authority)].log;
}

}  // namespace orrery::diagrams
