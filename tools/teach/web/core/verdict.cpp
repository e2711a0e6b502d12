// The outline shows when an attempt began and how it ended, and the event log (`Account`) shows what happened to each
// message. Only the vote count comes from the system.
#include "tools/teach/web/core/verdict.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include "algorithms/process/showing.hpp"
#include "sim/trace/reading.hpp"
#include "tools/teach/web/core/words.hpp"

namespace orrery::web {
namespace {

bool goes_down(const trace::TraceRecord& record) {
  const auto* const changed = std::get_if<trace::StatusChanged>(&record.what);
  return changed != nullptr &&
         (changed->status == trace::NodeStatus::crashed || changed->status == trace::NodeStatus::halted);
}

class FailedAttemptExplainer {
 public:
  FailedAttemptExplainer(Timeline& timeline, const Attempt& attempt) : timeline_(timeline), attempt_(attempt) {}

  std::string text() {
    std::string text = fmt::format("{} {}", name(attempt_.node), attempt_.lost ? "lost" : "has not won yet");
    const std::optional<Tally> tally = last_tally();
    if (tally) text += ": " + count(*tally);
    text += '.';
    const std::string status = status_then();
    if (!status.empty()) text += fmt::format(" It {}.", status);
    const std::size_t said = text.size();
    tell_requests(text);
    tell_answers(text, tally);
    if (text.size() == said && status.empty())
      text += attempt_.lost ? " The others had not responded." : " The others have not responded yet.";
    return text;
  }

 private:
  using Others = std::map<std::string, std::set<std::string>>;  // node names, grouped by their description

  [[nodiscard]] const Account& account() const { return timeline_.account(); }
  [[nodiscard]] const std::string& name(NodeId node) const { return timeline_.plan().nodes[node.value].name; }

  /// A node may clear its tally when it loses, so this uses the tally from just before.
  [[nodiscard]] std::optional<Tally> last_tally() {
    const std::uint64_t event = account().happenings()[attempt_.end].event;
    const std::uint32_t stop = timeline_.stop_at_event(attempt_.lost && event > 0 ? event - 1 : event);
    return tally_of(*timeline_.plan().system, timeline_.at(stop).process(attempt_.node));
  }

  [[nodiscard]] std::string count(const Tally& tally) const {
    const std::size_t had = tally.from.size();
    const bool own = had == 1 && server(tally.from.front()) == attempt_.node;
    return fmt::format("out of {} {}s, it {} {}{} and {} {}", tally.of, tally.what, attempt_.lost ? "had" : "has",
                       had == 0 ? "none" : fmt::to_string(had), own ? " (its own)" : "",
                       attempt_.lost ? "needed" : "needs", tally.needed);
  }

  /// Servers are the first nodes, in the order of their ranks.
  [[nodiscard]] static NodeId server(std::uint32_t rank) { return NodeId{rank}; }

  /// What stopped the node itself from continuing, or an empty string.
  [[nodiscard]] std::string status_then() const {
    trace::NodeStatus status = trace::NodeStatus::up;
    for (const trace::TraceRecord& record : timeline_.outline().trace().records)
      if (const auto* const changed = std::get_if<trace::StatusChanged>(&record.what))
        if (record.node == attempt_.node.value && happening_of(record.event) <= attempt_.end) status = changed->status;
    if (status == trace::NodeStatus::up) return {};
    return fmt::format("{}{}", status == trace::NodeStatus::crashed ? "" : "was ", name_of(status));
  }

  static std::string listed(const std::set<std::string>& names) { return fmt::to_string(fmt::join(names, ", ")); }

  /// Describes the requests that were lost by then, and why.
  void tell_requests(std::string& text) const {
    Others lost;
    std::size_t asked = 0;
    std::size_t missed = 0;
    for (const Flight& sent : account().sent()) {
      if (sent.by == nowhere || sent.by < attempt_.begin || sent.by > attempt_.end) continue;
      if (sent.link.from != attempt_.node || sent.kind->reply) continue;
      ++asked;
      if (sent.lost.empty() || sent.gone > attempt_.seen) continue;
      ++missed;
      lost[why_lost(timeline_, sent)].insert(name(sent.link.to));
    }
    for (const auto& [why, whom] : lost)
      text += missed == asked && lost.size() == 1 ? fmt::format(" Its requests never arrived: {}.", why)
                                                  : fmt::format(" Its request{} to {} never arrived: {}.",
                                                                whom.size() == 1 ? "" : "s", listed(whom), why);
  }

  /// Describes the responses that were lost, and those that arrived but granted nothing.
  void tell_answers(std::string& text, const std::optional<Tally>& tally) const {
    Others lost;
    Others refused;
    for (const Flight& sent : account().sent()) {
      if (sent.by == nowhere || sent.by < attempt_.begin || sent.link.to != attempt_.node || !sent.kind->reply)
        continue;
      if (!sent.lost.empty() && sent.gone <= attempt_.seen) {
        lost[why_lost(timeline_, sent)].insert(name(sent.link.from));
      } else if (sent.arrived != nowhere && sent.arrived <= attempt_.end && tally) {
        const bool gave = std::any_of(tally->from.begin(), tally->from.end(),
                                      [&](std::uint32_t rank) { return server(rank) == sent.link.from; });
        if (!gave) refused[sent.label].insert(name(sent.link.from));
      }
    }
    for (const auto& [why, whom] : lost)
      text += fmt::format(" The response{} from {} never arrived: {}.", whom.size() == 1 ? "" : "s", listed(whom), why);
    for (const auto& [label, whom] : refused) text += fmt::format(" {} responded \"{}\".", listed(whom), label);
  }

  Timeline& timeline_;
  const Attempt& attempt_;
};

}  // namespace

std::optional<Attempt> last_attempt(const Timeline& timeline, NodeId node, Index until, Duration now) {
  std::optional<Attempt> last;
  const trace::TraceFile& outline = timeline.outline().trace();
  for (const trace::TraceRecord& record : outline.records) {
    const Index happening = happening_of(record.event);
    if (happening > until) break;
    const auto* const role = std::get_if<trace::FaceChanged>(&record.what);
    const auto has_style = [&](trace::RoleStyle style) {
      return role != nullptr && trace::style_of(outline.header, *role) == style;
    };
    const bool succeeds = has_style(trace::RoleStyle::active);
    const bool own = record.node == node.value;
    if (own && has_style(trace::RoleStyle::contending)) {
      last = Attempt{node, happening, until, false, now};
    } else if (own && succeeds) {
      last.reset();
    } else if (last && !last->lost && ((own && (role != nullptr || goes_down(record))) || succeeds)) {
      last->end = happening;
      last->lost = true;
      last->seen = Duration(record.time);
    }
  }
  return last;
}

std::string verdict_on(Timeline& timeline, const Attempt& attempt) {
  return FailedAttemptExplainer(timeline, attempt).text();
}

std::optional<Tally> tally_of(const System& system, const Process& process) {
  const auto tally = showing_of(system).tally;
  return tally == nullptr ? std::nullopt : tally(process);
}

}  // namespace orrery::web
