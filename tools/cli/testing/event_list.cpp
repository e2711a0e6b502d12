// A message is listed when it arrives or is lost, not when it is sent.
#include "tools/cli/testing/event_list.hpp"

#include <algorithm>
#include <utility>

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
  constexpr std::size_t lines_max = 100'000;
  std::string sentence = sentence_of(record);
  if (sentence.empty()) return;
  const bool is_fault = std::holds_alternative<trace::Lost>(record.what) ||
                        std::holds_alternative<trace::FaultPhase>(record.what) ||
                        std::holds_alternative<trace::StatusChanged>(record.what);
  lines_.push_back({record.time, std::move(sentence), is_fault});
  if (lines_.size() <= lines_max) return;
  lines_.pop_front();
  ++discarded_;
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
  turns_.add(record);
  const trace::Turn& turn = turns_.so_far().back();
  return turn.ends ? "healed: " + fault->label : turns_.sentence_of(turn);
}

std::string EventList::text() const { return text_of(std::vector<bool>(lines_.size(), true)); }

std::string EventList::excerpt() const {
  constexpr std::size_t last_lines = 40;
  constexpr std::size_t earlier_lines = 40;
  constexpr std::size_t faults_at_each_end = 5;
  if (lines_.size() <= last_lines + earlier_lines) return text();
  std::vector<bool> is_shown(lines_.size() - last_lines, false);
  std::vector<std::size_t> faults;
  for (std::size_t i = 0; i < is_shown.size(); ++i)
    if (lines_[i].is_fault) faults.push_back(i);
  if (faults.size() > 2 * faults_at_each_end)
    faults.erase(faults.begin() + faults_at_each_end, faults.end() - faults_at_each_end);
  for (const std::size_t fault : faults)
    for (std::size_t back = 0; back <= fault && back < earlier_lines / faults.size(); ++back)
      is_shown[fault - back] = true;
  is_shown.resize(lines_.size(), true);
  return text_of(is_shown);
}

std::string EventList::text_of(const std::vector<bool>& is_shown) const {
  constexpr trace::TraceTime precision = 100'000;
  std::string text;
  std::string previous;
  std::uint64_t omitted = discarded_;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    if (!is_shown[i]) {
      ++omitted;
      continue;
    }
    if (omitted > 0) text += fmt::format("  ... {} omitted\n", counted(std::exchange(omitted, 0), "step"));
    const std::string time = print_duration(Duration(lines_[i].time / precision * precision));
    text += fmt::format("  {:<10}{}\n", time == previous ? "" : time, visible(lines_[i].sentence));
    previous = time;
  }
  return text;
}

}  // namespace orrery::tools
