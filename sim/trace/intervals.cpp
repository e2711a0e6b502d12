// Works in a single pass: each fact is matched against the facts that the interval declarations name.
#include "sim/trace/intervals.hpp"

#include <algorithm>
#include <string_view>
#include <utility>
#include <variant>

namespace orrery::trace {
namespace {

bool is_told_by(const TraceInterval& spec, std::string_view type) {
  return type == spec.begins || std::find(spec.ends.begin(), spec.ends.end(), type) != spec.ends.end();
}

void end_with(Interval& interval, const TraceRecord& record) {
  interval.to = record.time;
  interval.to_event = record.event;
  interval.ended = true;
}

}  // namespace

Intervals::Intervals(std::vector<TraceInterval> kinds, std::vector<TraceNode> nodes, Truth truth)
    : kinds_(std::move(kinds)), nodes_(std::move(nodes)), truth_(truth) {}

template <class Ends>
void Intervals::end_all(const TraceRecord& record, Ends ends) {
  std::erase_if(open_, [&](const auto& open) {
    Interval& interval = intervals_[open.second];
    if (ends(interval)) end_with(interval, record);
    return interval.ended;
  });
}

void Intervals::add(const TraceRecord& record) {
  end_ = std::max(end_, record.time);
  if (const auto* fact = std::get_if<FactObserved>(&record.what))
    for (std::size_t kind = 0; kind < kinds_.size(); ++kind)
      if (is_told_by(kinds_[kind], fact->type)) observe(kind, record, *fact);
  const auto* status = std::get_if<StatusChanged>(&record.what);
  if (status == nullptr || status->status != NodeStatus::crashed) return;
  end_all(record, [&](const Interval& interval) {
    const TraceInterval& spec = kinds_[interval.kind];
    return interval.by == record.node && (!spec.truth || (truth_ == Truth::ends_with_crash && !spec.ends.empty()));
  });
}

void Intervals::observe(std::size_t kind, const TraceRecord& record, const FactObserved& fact) {
  const TraceInterval& spec = kinds_[kind];
  const auto field = [&](const std::string& name) {
    return name.empty() ? std::string() : fact.body.member(name).value_or("");
  };
  const std::size_t by = record.node.value();
  const std::string whom = spec.whom.empty() ? nodes_[by].name : field(spec.whom);
  if (whom.empty() || whom == "null") return;
  const std::string of = field(spec.of);
  const Key key{kind, whom, of, by};
  const bool begins = fact.type == spec.begins;
  auto open = open_.find(key);
  // An interval that one node began may be ended by another that has taken over its work.
  if (!begins && open == open_.end())
    open = std::find_if(open_.begin(), open_.end(), [&](const auto& each) {
      const Interval& other = intervals_[each.second];
      return other.kind == kind && other.whom == whom && other.of == of;
    });
  if (open != open_.end()) {
    if (begins && !spec.ends.empty()) return;
    end_with(intervals_[open->second], record);
    if (!begins) intervals_[open->second].last_words = fact.label;
    open_.erase(open);
  }
  if (!begins) return;
  if (spec.single)  // ends what the same node believed earlier, or any earlier truth, whichever node that was about
    end_all(record, [&](const Interval& other) {
      return other.kind == kind && other.of == of && (spec.truth || other.by == by);
    });
  open_[key] = intervals_.size();
  const std::size_t node = spec.whom.empty() ? by : node_called(nodes_, whom).value_or(by);
  intervals_.push_back({kind, node, of, record.time, record.time, false, by, fact.label, {}, record.event});
  intervals_.back().whom = whom;
}

std::vector<Interval> Intervals::take() {
  for (const auto& [key, open] : std::exchange(open_, {})) intervals_[open].to = end_;
  return std::move(intervals_);
}

}  // namespace orrery::trace
