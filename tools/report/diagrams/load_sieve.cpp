// A response cancels any request from the same time slice, because load counts requests without identifying them.
#include "tools/report/diagrams/load_sieve.hpp"

#include <algorithm>
#include <variant>

namespace orrery::tools {

using trace::TraceRecord;

namespace {

constexpr trace::TraceTime moments_of_run = 4800;  // forty for each cell of the picture

/// Of these records, the diagram uses only the facts that start or end intervals.
bool is_of_a_node(const TraceRecord& record) {
  return std::holds_alternative<trace::TimerFired>(record.what) ||
         std::holds_alternative<trace::Durable>(record.what) ||
         std::holds_alternative<trace::FaceChanged>(record.what) ||
         std::holds_alternative<trace::LogChanged>(record.what) ||
         std::holds_alternative<trace::FactObserved>(record.what) ||
         std::holds_alternative<trace::OperationStep>(record.what);
}

}  // namespace

LoadSieve::LoadSieve(const trace::TraceHeader& header, std::vector<TraceRecord>& kept)
    : kept_(kept), moment_(std::max<trace::TraceTime>(1, header.duration / moments_of_run)) {
  std::set<std::size_t> answered;  // families
  for (const trace::TraceMessageType& type : header.messages)
    if (type.reply) answered.insert(type.family);
  for (const trace::TraceMessageType& type : header.messages)
    if (answered.contains(type.family)) types_.emplace(type.type, type.reply);
  for (const trace::TraceInterval& interval : header.intervals) {
    facts_.insert(interval.begins);
    facts_.insert(interval.ends.begin(), interval.ends.end());
  }
}

void LoadSieve::add(const TraceRecord& record) {
  if (record.time / moment_ != now_) end_moment();
  now_ = record.time / moment_;
  if (const auto* sent = std::get_if<trace::Sent>(&record.what)) return add(record, *sent);
  if (const auto* delivered = std::get_if<trace::Delivered>(&record.what)) {
    const auto found = under_way_.find(delivered->message);
    if (found == under_way_.end()) return;
    found->second.came = record.time;
    came_[found->second.to].push_back(found->second);
    under_way_.erase(found);
    return;
  }
  if (const auto* lost = std::get_if<trace::Lost>(&record.what)) {
    under_way_.erase(lost->message);
    return;
  }
  const auto* fact = std::get_if<trace::FactObserved>(&record.what);
  if (is_of_a_node(record) && (fact == nullptr || !facts_.contains(fact->type))) return;
  end_moment();
  kept_.push_back(record);
}

void LoadSieve::add(const TraceRecord& record, const trace::Sent& sent) {
  const auto type = types_.find(sent.type);
  if (type == types_.end()) return;
  const bool is_answer = type->second;
  if (!is_answer) {
    under_way_[sent.message] = {sent.message, *record.node, sent.to, record.time, 0, &type->first};
    return;
  }
  if (const auto came = came_.find(*record.node); came != came_.end() && !came->second.empty()) {
    came->second.pop_back();
    return;
  }
  kept_.push_back({record.event, record.time, record.node, {}, sent});
}

void LoadSieve::end_moment() {
  for (auto& [node, requests] : came_) {
    for (const Request& each : requests) {
      kept_.push_back({0, each.sent, each.from, {}, trace::Sent{each.message, each.to, *each.type, {}, {}, {}}});
      kept_.push_back({0, each.came, each.to, {}, trace::Delivered{each.message, each.from}});
    }
    requests.clear();
  }
}

}  // namespace orrery::tools
