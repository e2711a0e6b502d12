// Each record is compared with the state of the cluster before it. A sentence only restates records, in the names that
// the trace's header declares, so it is true for any algorithm.
#include "tools/render/diagrams/storyboard/notable_records.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "tools/render/diagrams/heading.hpp"
#include "tools/render/diagrams/storyboard/cluster.hpp"

namespace orrery::diagrams::storyboard {
namespace {

constexpr std::size_t kScriptedOperationsMax = 24;  // more than these are background load

class EventFinder {
 public:
  explicit EventFinder(const Recording& recording)
      : story_(recording.story), header_(recording.trace.header), cluster_(recording.trace) {}

  std::vector<KeyEvent> find(const std::vector<TraceRecord>& records) {
    for (const TraceRecord& record : records) {
      std::visit([&](const auto& what) { inspect(record, what); }, record.what);
      cluster_.advance_to(cluster_.position() + 1);
    }
    std::ranges::stable_sort(events_, {}, &KeyEvent::begin);
    return std::move(events_);
  }

 private:
  void add(Topic topic, std::vector<std::size_t> nodes, std::string predicate) {
    events_.push_back(
        {cluster_.position(), cluster_.position() + 1, topic, {{std::move(nodes), std::move(predicate)}}});
  }

  void inspect(const TraceRecord&, const auto&) {}
  void inspect(const TraceRecord& record, const TimerFired&) { timer_event_ = record.event; }
  void inspect(const TraceRecord& record, const Delivered& delivered) {
    const auto transfer = cluster_.in_flight().find(delivered.message);
    if (transfer != cluster_.in_flight().end() && type_of(story_, *transfer->second.sent).reply)
      last_reply_[node_of(record)] = cluster_.position();
  }

  void inspect(const TraceRecord& record, const FaceChanged& face) {
    const std::size_t node = node_of(record);
    const Role& before = cluster_.node(node).role;
    const Role after = role_in(header_, face);
    if (!cluster_.node(node).has_started || story_.is_client(node) || after.name.empty()) return;
    const bool is_new_rank = before.rank != after.rank;
    // A pre-candidate that becomes a candidate has not failed.
    const bool has_advanced = after.style != RoleStyle::idle && after.name != before.name;
    if (before.style == RoleStyle::contending && is_new_rank && !has_advanced) add_stalemate(node);
    if (before.name != after.name || (is_new_rank && after.style == RoleStyle::contending))
      add_role_change(record, before, after);
    if (after.vote && after.vote != node && (is_new_rank || after.vote != before.vote))
      add(Topic::vote, {node}, "voted for " + header_.nodes[*after.vote].name);
  }

  void add_role_change(const TraceRecord& record, const Role& before, const Role& after) {
    Topic topic = before.style == RoleStyle::active ? Topic::setback : Topic::role;
    if (after.style == RoleStyle::contending) topic = Topic::candidacy;
    if (after.style == RoleStyle::active) topic = Topic::promotion;
    if (header_.ring && !header_.log) topic = Topic::role;  // these roles only repeat what the ring shows
    std::string text = topic == Topic::candidacy && timer_event_ == record.event ? "timed out and " : "";
    text += before.name == after.name || before.name.empty() || (after.vote == record.node && topic != Topic::setback)
                ? "became " + after.name
                : fmt::format("changed from {} to {}", before.name, after.name);
    if (header_.rank && !after.rank.empty()) text += fmt::format(" in {} {}", header_.rank->field, after.rank);
    add(topic, {node_of(record)}, text);
    last_reply_.erase(node_of(record));
  }

  // A candidacy has failed. Its frame is at the last reply that the candidate received.
  void add_stalemate(std::size_t node) {
    const auto reply = last_reply_.find(node);
    if (reply == last_reply_.end() || cluster_.node(node).role.vote != node) return;
    events_.push_back({reply->second, reply->second + 1, Topic::stalemate, {{{node}, "did not receive enough votes"}}});
  }

  void inspect(const TraceRecord& record, const LogChanged& change) {
    const LogState& log = cluster_.node(node_of(record)).log;
    if (record.time == 0) return;  // the initial log
    for (std::uint64_t index = std::max({change.from, change.first, log.first}); index <= log.last(); ++index) {
      const bool is_removed = index - change.from >= change.cells.size();
      if (!is_removed && *log.at(index) == change.cells[index - change.from]) continue;
      add(Topic::overwrite, {node_of(record)}, is_removed ? "lost log entries" : "overwrote log entries");
      return;
    }
    const std::uint64_t last = change.from + change.cells.size() - 1;
    if (has_background_load()) return;
    if (header_.log && change.settled > log.settled)
      add(Topic::fact, {node_of(record)}, fmt::format("marked entry {} as {}", change.settled, header_.log->settled));
    else if (last > log.last())
      add(Topic::append, {node_of(record)}, fmt::format("stored the log up to entry {}", last));
  }

  void inspect(const TraceRecord& record, const FactObserved& fact) {
    if (header_.ring && fact.type == header_.ring->shown) {
      const std::string change = fact.body.member("change").value_or("");
      if (!change.empty()) add(Topic::ring, {node_of(record)}, fmt::format("updated the ring for “{}”", change));
    }
    if (header_.waits && fact.type == header_.waits->waits.begins) {
      const TraceInterval& queue = header_.waits->waits;
      if (const auto waiter = node_in(fact, queue.whom))
        add(Topic::interval, {*waiter}, "joined the queue for " + fact.body.member(queue.of).value_or("a lock"));
    }
    if (!fact.label.empty() && record.time > 0) add_report(node_of(record), fact);
  }

  void add_report(std::size_t node, const FactObserved& fact) {
    const auto kind = std::ranges::find_if(header_.intervals, [&](const TraceInterval& each) {
      return fact.type == each.begins || std::ranges::count(each.ends, fact.type) > 0;
    });
    if (std::ranges::count(header_.refusals, fact.type) > 0)
      add(Topic::setback, {node}, fmt::format("rejected a request: “{}”", fact.label));
    else if (kind != header_.intervals.end())
      add(Topic::interval, {node}, interval_predicate(*kind, fact));
    else
      add(Topic::fact, {node}, fmt::format("reported “{}”", fact.label));
  }

  [[nodiscard]] std::string interval_predicate(const TraceInterval& kind, const FactObserved& fact) const {
    const std::string subject = fact.body.member(kind.of).value_or("");
    const std::string other = kind.doubt ? subject : fact.body.member(kind.whom).value_or("");
    const bool begins = fact.type == kind.begins;
    if (is_lock(kind))
      return begins ? fmt::format("granted {} to {}", subject, other)
                    : fmt::format("took {} back from {}: “{}”", subject, other, fact.label);
    if (header_.handover && kind.name == header_.handover->belief)
      return fmt::format("considered {} {}", other, fact.label);
    if (header_.handover && kind.name == header_.handover->fence && begins) return "began to fence " + other;
    return fmt::format("reported “{}”{}", fact.label,
                       other.empty() || has_word(fact.label, other) ? "" : " for " + other);
  }

  void inspect(const TraceRecord& record, const OperationStep& step) {
    const std::size_t node = node_of(record);
    const Topic failure = has_background_load() ? Topic::result : Topic::setback;
    if (step.phase == OperationPhase::invoke) operations_[step.id] = &story_.operations.at(invoked_++);
    const auto operation = operations_.find(step.id);
    const std::string result = operation == operations_.end() ? "" : operation->second->result;
    const std::string what = fmt::format("“{}”", step.label);
    if (step.phase == OperationPhase::unknown) add(failure, {node}, "never learned the outcome of " + what);
    if (step.phase == OperationPhase::fail)
      add(failure, {node}, "got an error for " + what + (result.empty() ? "" : ": " + result));
    if (has_background_load()) return;
    if (step.phase == OperationPhase::invoke) add(Topic::request, {node}, "requested " + what);
    if (step.phase == OperationPhase::ok)
      add(Topic::result, {node}, "completed " + what + (result.empty() ? "" : " with the result " + result));
  }

  void inspect(const TraceRecord& record, const StatusChanged& change) {
    const NodeStatus before = cluster_.node(node_of(record)).status;
    if (change.status == before) return;
    const std::string recovery = before == NodeStatus::paused ? "resumed" : "restarted";
    add(Topic::fault, {node_of(record)}, change.status == NodeStatus::up ? recovery : status_name(change.status));
  }

  void inspect(const TraceRecord&, const FaultPhase& fault) {
    if (!is_fault(fault)) return;
    const std::string label = fault_name(fault);
    if (fault.groups.size() >= 2) {
      add(Topic::fault, {}, cut_sentence(fault));
    } else if (changes_status(fault)) {  // the status records have the sentence
      events_.push_back({cluster_.position(), cluster_.position() + 1, Topic::fault});
    } else {
      add(Topic::fault, {},
          fmt::format("the fault “{}” {}", label,
                      fault.once    ? "occurred"
                      : fault.start ? "began"
                                    : "ended"));
      return;
    }
    if (fault.start && !label.starts_with(fault.verb)) events_.back().note = label;
  }

  [[nodiscard]] std::string cut_sentence(const FaultPhase& fault) const {
    const std::string first = node_list(header_, fault.groups[0]);
    const std::string second = node_list(header_, fault.groups[1]);
    if (!fault.start)
      return fault.verb == "cut" ? fmt::format("the link from {} to {} was restored", first, second)
                                 : "the partition healed";
    if (fault.groups.size() > 2) return fmt::format("the network split into {} groups", fault.groups.size());
    if (fault.one_way) return fmt::format("the network began to drop messages from {} to {}", first, second);
    return fmt::format("the network separated {} from {}", first, second);
  }

  void inspect(const TraceRecord&, const ClaimViolated& violated) {
    add(Topic::violation, {}, fmt::format("violation of {}: {}", violated.claim, violated.evidence));
  }

  [[nodiscard]] bool has_background_load() const { return story_.operations.size() > kScriptedOperationsMax; }
  [[nodiscard]] std::optional<std::size_t> node_in(const FactObserved& fact, const std::string& field) const {
    return node_called(header_.nodes, fact.body.member(field).value_or(""));
  }

  const Story& story_;
  const TraceHeader& header_;
  Cluster cluster_;
  std::vector<KeyEvent> events_;
  std::optional<std::uint64_t> timer_event_;
  std::map<std::size_t, std::size_t> last_reply_;  // by node: the record of the last reply received in its current role
  std::map<std::string, const Operation*> operations_;  // by ID
  std::size_t invoked_ = 0;
};

}  // namespace

std::vector<KeyEvent> notable_records(const Recording& recording) {
  return EventFinder(recording).find(recording.trace.records);
}

}  // namespace orrery::diagrams::storyboard
