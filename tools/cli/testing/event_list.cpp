// A message is listed when it arrives or is lost, not when it is sent.
#include "tools/cli/testing/event_list.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/process/visit.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::tools {
namespace {

std::string status_phrase(const trace::StatusChanged& changed) {
  if (changed.status == trace::NodeStatus::up) return changed.why == "boot" ? "restarts" : "resumes";
  if (changed.status == trace::NodeStatus::paused) return "pauses";
  if (changed.status == trace::NodeStatus::halted) return "halts: " + changed.why;
  return "crashes" + changed.why.substr(std::min(changed.why.find(':'), changed.why.size()));  // what the disk lost
}

}  // namespace

void EventList::add(const trace::TraceRecord& record) {
  constexpr std::size_t lines_max = 60;
  constexpr std::size_t earlier_faults_max = 12;
  std::string sentence = sentence_of(record);
  if (sentence.empty()) return;
  const bool is_fault = std::holds_alternative<trace::FaultPhase>(record.what) ||
                        std::holds_alternative<trace::StatusChanged>(record.what);
  lines_.push_back({record.time, std::move(sentence), is_fault});
  if (lines_.size() <= lines_max) return;
  if (lines_.front().is_fault) earlier_faults_.push_back(lines_.front());
  if (earlier_faults_.size() > earlier_faults_max) earlier_faults_.pop_front();
  lines_.pop_front();
  ++omitted_;
}

std::string EventList::sentence_of(const trace::TraceRecord& record) {
  const std::string node = record.node ? turns_.name(*record.node) : "";
  if (const auto* const sent = std::get_if<trace::Sent>(&record.what)) {
    in_flight_[sent->message] = {
        (sent->copy_of ? "a duplicate of " : "") + (sent->label.empty() ? sent->type : sent->label), node,
        turns_.name(sent->to)};
    return {};
  }
  if (const auto* const delivered = std::get_if<trace::Delivered>(&record.what)) {
    const auto message = in_flight_.extract(delivered->message);
    return message ? fmt::format("{} receives {} from {}", node, message.mapped().label, message.mapped().from) : "";
  }
  if (const auto* const lost = std::get_if<trace::Lost>(&record.what)) {
    const auto message = in_flight_.extract(lost->message);
    return message ? fmt::format("{} from {} to {} is lost", message.mapped().label, message.mapped().from,
                                 message.mapped().to)
                   : "";
  }
  if (const auto* const fired = std::get_if<trace::TimerFired>(&record.what)) {
    if (fired->timer.starts_with("sleep")) return node + " wakes up";
    return fired->timer.starts_with("timeout") ? node + " times out"
                                               : fmt::format("{}'s timer {} fires", node, fired->timer);
  }
  if (std::holds_alternative<trace::Durable>(record.what)) return node + "'s disk completes a sync";
  if (const auto* const fact = std::get_if<trace::FactObserved>(&record.what))
    return fact->label.empty() ? "" : fmt::format("{} observes {}", node, fact->label);
  if (const auto* const step = std::get_if<trace::OperationStep>(&record.what)) {
    if (step->phase == trace::OperationPhase::invoke) return fmt::format("{} invokes {}", node, step->label);
    const std::optional<std::string> result = step->result.member("value");
    return fmt::format("{} ends {}: {}{}", node, step->label, name_of(step->phase), result ? " " + *result : "");
  }
  if (const auto* const changed = std::get_if<trace::StatusChanged>(&record.what))
    return booted_.insert(node).second ? "" : node + " " + status_phrase(*changed);
  const auto* const fault = std::get_if<trace::FaultPhase>(&record.what);
  if (fault == nullptr) return {};
  for (const std::string_view listed_by_its_effect : {"crash", "restart", "pause", "drop", "duplicate", "delay"})
    if (fault->verb == listed_by_its_effect) return {};
  const std::size_t known = turns_.so_far().size();
  turns_.add(record);
  return turns_.so_far().size() > known ? turns_.sentence_of(turns_.so_far().back()) : "";
}

std::string EventList::text() const {
  if (omitted_ == 0) return text_of(lines_);
  return fmt::format("{}  ... after {} in all:\n{}", text_of(earlier_faults_), counted(omitted_, "step"),
                     text_of(lines_));
}

std::string EventList::text_of(const std::deque<Line>& lines) {
  constexpr trace::TraceTime precision = 100'000;
  std::string text;
  std::string previous;
  for (const auto& [time, sentence, is_fault] : lines) {
    const std::string shown = print_duration(Duration(time / precision * precision));
    text += fmt::format("  {:<10}{}\n", shown == previous ? "" : shown, visible(sentence));
    previous = shown;
  }
  return text;
}

}  // namespace orrery::tools
