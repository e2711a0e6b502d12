// Something that did not happen has no event. So a timeout is explained by what set the timer and what failed since,
// and a lost election by the messages that never arrived.
#include "tools/teach/web/core/explanation.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "sim/trace/reading.hpp"
#include "sim/world/event_text.hpp"
#include "tools/teach/web/core/verdict.hpp"
#include "tools/teach/web/core/words.hpp"

namespace orrery::web {
namespace {

constexpr std::size_t most_causes = 300;
constexpr std::size_t most_told = 8;
constexpr std::size_t most_waited = 3;  // lines about the timer that started the chain of events
constexpr std::size_t most_lost = 3;    // and about messages that never arrived
/// A fact that occurs this many times as often as the one being explained is routine, and explains nothing.
constexpr std::size_t often = 8;

/// How often each type of fact was emitted up to that event.
std::map<std::string_view, std::size_t> counts_of(const Account& account, Index until) {
  std::map<std::string_view, std::size_t> counts;
  for (const Told& told : account.told()) {
    if (told.in > until) break;
    ++counts[told.type];
  }
  return counts;
}

/// Whether, after this event, the node has a pending timer with that deadline.
bool waits(Timeline& timeline, Index after, const Happening& expiry) {
  const std::uint64_t event = timeline.account().happenings()[after].event;
  const std::vector<sim::PendingEvent> pending = timeline.at(timeline.stop_at_event(event)).pending();
  return std::any_of(pending.begin(), pending.end(), [&](const sim::PendingEvent& each) {
    return each.kind == EventKind::timer && each.node == expiry.node && each.at == expiry.at &&
           sim::timer_name(timeline.plan(), each.node, {static_cast<std::uint32_t>(each.argument)}) == expiry.timer;
  });
}

/// The event that started the timer that fired at `expiry`, or `nowhere` if it is too long ago.
Index start_of(Timeline& timeline, Index expiry) {
  constexpr std::size_t most_events = 1024;
  const std::vector<Happening>& all = timeline.account().happenings();
  std::vector<Index> earlier;  // at this node, the newest first
  for (Index at = all[expiry].before; at != nowhere && earlier.size() < most_events; at = all[at].before)
    earlier.push_back(at);
  // A timer stays pending from its start until it fires, so binary search finds the event that started it.
  const auto start =
      std::partition_point(earlier.begin(), earlier.end(), [&](Index at) { return waits(timeline, at, all[expiry]); });
  return start == earlier.begin() || start == earlier.end() ? nowhere : *std::prev(start);
}

class Explainer {
 public:
  Explainer(Timeline& timeline, Index asked, const Scope& scope)
      : timeline_(timeline), asked_(asked), until_(scope.until), since_(scope.since), now_(scope.now) {}

  /// If `verdict` is given, it is the first line, instead of a description of the event being explained.
  Explanation explain(std::string verdict = {}) {
    Explanation result;
    result.causes = causes_of(account(), asked_, since_, most_causes);
    judged_ = !verdict.empty();
    if (judged_) lines_.push_back({until_, std::move(verdict)});
    const Index last = judged_ ? until_ : asked_;
    tell(last, sentence_of(timeline_, last));
    tell_lost();
    tell_facts();
    if (const std::optional<Index> expiry = first_expiry()) tell_wait(*expiry);
    std::stable_sort(lines_.begin() + 1, lines_.end(),
                     [](const auto& a, const auto& b) { return a.happening < b.happening; });
    result.told = std::move(lines_);
    return result;
  }

 private:
  [[nodiscard]] const Account& account() const { return timeline_.account(); }
  [[nodiscard]] const diagrams::RunModel& model() const { return timeline_.outline().model(); }
  [[nodiscard]] const Happening& at(Index index) const { return account().happenings()[index]; }
  [[nodiscard]] const std::string& name(NodeId node) const { return timeline_.plan().nodes[node.value].name; }

  void tell(Index happening, std::string text) {
    if (lines_.size() < most_told && told_.insert(happening).second) lines_.push_back({happening, std::move(text)});
  }

  /// Describes the faults that start in the events from `first` up to but not including `end`, if they hit one of these
  /// nodes. For a fault that names no nodes, that is no_node.
  void tell_faults(Index first, Index end, const std::set<NodeId>& nodes) {
    for (const diagrams::FaultSpan& fault : model().fault_spans) {
      const Index start = happening_of(timeline_.outline().graph().recording->trace.records[fault.record].event);
      const auto is_hit = [&](std::size_t node) { return nodes.contains(trace::node_id(node)); };
      const bool hits = fault.nodes.empty() ? nodes.contains(no_node) : std::ranges::any_of(fault.nodes, is_hit);
      if (hits && first <= start && start < end) tell(start, sentence_of(timeline_, start));
    }
  }

  /// The causes of the event, newest first: on its own node, everything since the last timer fired; on other nodes,
  /// only what made them send.
  [[nodiscard]] std::vector<Index> steps() const {
    std::set<Index, std::greater<>> open{asked_};
    std::vector<Index> steps;
    while (!open.empty() && steps.size() < most_causes) {
      const Index next = *open.begin();
      open.erase(open.begin());
      steps.push_back(next);
      const Happening& each = at(next);
      if (each.kind == EventKind::timer) continue;
      const bool delivers = each.kind == EventKind::deliver;
      if (delivers) open.insert(account().sent()[each.message].by);
      if (!delivers || each.node == at(asked_).node) open.insert(each.before);
      open.erase(nowhere);
      while (!open.empty() && at(*open.rbegin()).at < since_) open.erase(std::prev(open.end()));
    }
    return steps;
  }

  void tell_facts() {
    const std::map<std::string_view, std::size_t> counts = counts_of(account(), until_);
    std::size_t asked = 1;
    for (const Told& told : account().told_in(asked_)) asked = std::max(asked, counts.at(told.type));
    for (const Index cause : steps()) {
      if (lines_.size() + most_waited > most_told) return;
      const std::span<const Told> facts = account().told_in(cause);
      if (std::any_of(facts.begin(), facts.end(),
                      [&](const Told& told) { return counts.at(told.type) <= often * asked; }))
        tell(cause, sentence_of(timeline_, cause));
    }
  }

  /// The earliest timer expiry in the explanation. Everything else followed from it.
  [[nodiscard]] std::optional<Index> first_expiry() const {
    std::optional<Index> first;
    for (const Explanation::Line& line : lines_)
      if (at(line.happening).kind == EventKind::timer && (!first || line.happening < *first)) first = line.happening;
    return first;
  }

  /// Describes when the timer was started and what failed since then.
  void tell_wait(Index expiry) {
    const Index start = start_of(timeline_, expiry);
    if (start == nowhere) return;
    const Happening& began = at(start);
    const NodeId node = at(expiry).node;
    const NodeId other = began.kind == EventKind::deliver ? account().sent()[began.message].link.from : node;
    tell_faults(start + 1, expiry, {no_node, node, other});
    if (began.kind == EventKind::deliver)
      tell(start, fmt::format("{}. {} had been waiting since that event", sentence_of(timeline_, start), name(node)));
  }

  /// When the node entered the role that this event ended, or its current role. `nowhere` if it has had only one role.
  [[nodiscard]] Index role_began() const {
    const NodeId node = at(asked_).node;
    Index begin = nowhere;
    for (const diagrams::FaceMark& role : model().faces)
      if (role.node == node.value && happening_of(role.event) < (until_ > asked_ ? asked_ + 1 : asked_))
        begin = happening_of(role.event);
    return begin;
  }

  /// Whether the node won the role that nodes compete for. If so, the messages that it missed do not matter.
  [[nodiscard]] bool has_succeeded() const {
    return std::ranges::any_of(model().faces, [&](const diagrams::FaceMark& role) {
      return happening_of(role.event) == asked_ && role.style == trace::RoleStyle::active;
    });
  }

  /// The last event at or before `time`.
  [[nodiscard]] Index last_by(Duration time) const {
    const std::vector<Happening>& all = account().happenings();
    const auto after = std::upper_bound(all.begin(), all.end(), time,
                                        [](Duration then, const Happening& each) { return then < each.at; });
    return after == all.begin() ? 0 : static_cast<Index>(after - all.begin()) - 1;
  }

  /// Describes the lost messages from and to the node while it was in its role, and the faults that hit it meanwhile.
  void tell_lost() {
    const NodeId node = at(asked_).node;
    const Index begin = node == no_node || has_succeeded() ? nowhere : role_began();
    if (begin == nowhere) return;
    tell_faults(begin == 0 ? 0 : begin - 1, until_, {node});
    struct Lost {
      std::set<std::string> others;
      Duration at{};  // the last of them
    };
    // Groups lost messages by direction, type and reason. The messages that the node sent come first.
    std::map<std::tuple<bool, std::string_view, std::string>, Lost> all;
    for (const Flight& sent : account().sent()) {
      const bool from = sent.link.from == node;
      if (sent.by == nowhere || sent.lost.empty() || (!from && sent.link.to != node)) continue;
      if (sent.by < begin || sent.at < since_ || sent.gone > now_) continue;
      if (judged_ && !from && !sent.kind->reply) continue;  // it could not have helped the node
      Lost& lost = all[{!from, sent.kind->type, why_lost(timeline_, sent)}];
      lost.others.insert(name(from ? sent.link.to : sent.link.from));
      lost.at = std::max(lost.at, sent.gone);
    }
    std::size_t told = 0;
    for (const auto& [what, lost] : all) {
      const auto& [to_it, type, why] = what;
      const bool from = !to_it;
      const std::string others = fmt::to_string(fmt::join(lost.others, ", "));
      if (++told <= most_lost)
        lines_.push_back({last_by(lost.at), fmt::format("{} from {} to {} never arrived: {}", type,
                                                        from ? name(node) : others, from ? others : name(node), why)});
    }
  }

  Timeline& timeline_;
  Index asked_;
  Index until_;
  Duration since_;
  Duration now_;
  bool judged_ = false;  // the explanation starts with a verdict, and the rest supports it
  std::vector<Explanation::Line> lines_;
  std::set<Index> told_;
};

}  // namespace

Explanation explain(Timeline& timeline, Index happening, const Scope& scope) {
  return Explainer(timeline, happening, scope).explain();
}

std::optional<Explanation> explain_loss(Timeline& timeline, NodeId node, const Scope& scope) {
  const std::optional<Attempt> attempt = last_attempt(timeline, node, scope.until, scope.now);
  if (!attempt) return std::nullopt;
  const std::vector<Happening>& all = timeline.account().happenings();
  Index last = attempt->end;  // the node's own
  while (last > attempt->begin && all[last].node != node) --last;
  const Scope own{scope.since, attempt->end, attempt->seen};
  return Explainer(timeline, last, own).explain(verdict_on(timeline, *attempt));
}

Index last_change_of(const Timeline& timeline, NodeId node, Index until) {
  const Account& account = timeline.account();
  Index last = nowhere;
  for (const trace::TraceRecord& record : timeline.outline().trace().records) {
    const bool is_change = std::holds_alternative<trace::FaceChanged>(record.what) ||
                           std::holds_alternative<trace::StatusChanged>(record.what);
    if (is_change && record.node == node.value && happening_of(record.event) <= until)
      last = happening_of(record.event);
  }
  if (last != nowhere) return last;
  for (Index at = until + 1; at-- > 0;)
    if (account.happenings()[at].node == node) return at;
  return nowhere;
}

}  // namespace orrery::web
