// Changes of role as key events. A role's declared style and term say what a change is: a new leader, a leader that
// steps down, or a candidacy. Roles that only follow the load, such as busy and idle, are not decisions.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>

#include "tools/render/events/key_event_list.hpp"
#include "tools/render/events/wording.hpp"
#include "tools/render/traffic/packets.hpp"

namespace orrery::diagrams {
namespace {

/// Whether a client's request led to the event, directly or through one proxy.
bool serves_request(const EventGraph& graph, Index event) {
  for (int hops = 0; hops < 3 && event != none; ++hops)
    event = graph.is(event, Event::Kind::invoke) ? event : graph.cause(event);
  return graph.is(event, Event::Kind::invoke);
}

bool is_scripted(const EventGraph& graph, Index event) {
  return graph.is(event, Event::Kind::fault) || graph.is(event, Event::Kind::note) ||
         (graph.is(event, Event::Kind::invoke) && graph.operation(event).scripted);
}

/// Servers with a log and such a role say when they campaign. A binary without a log may only have a pattern for
/// leaders.
bool reports_candidacies(const TraceHeader& header) {
  return header.log && std::ranges::count(header.roles, "candidate", &TraceRole::name) > 0;
}

class RoleFinder {
 public:
  explicit RoleFinder(KeyEventList& list) : list_(list), graph_(list.graph), nodes_(graph_.model().nodes.size()) {}

  void run() && {
    classify_roles();
    for (Index event = 0; event < graph_.events.size() && graph_.time(event) <= list_.window.to; ++event) {
      if (graph_.is(event, Event::Kind::status)) take_status(event);
      if (is_server_role(event)) take_role(event);
    }
    for (const auto& [name, key] : changes_)
      if (!key->repeats.empty()) say_repeated(*key, key->repeats.size() + 1, graph_.time(key->repeats.back()));
    for (const auto& [phase, keys] : failed_elections_) say_failed_elections(graph_, keys);
    add_unresolved();
  }

 private:
  struct NodeRoles {
    Index first = none, last = none;
    Index current = none;         // none while it is down
    KeyEvent* contest = nullptr;  // of its current role, if that is a contending one without a term of its own
  };

  [[nodiscard]] bool is_server_role(Index event) const {
    return graph_.is(event, Event::Kind::role) && !graph_.model().is_client(graph_.events[event].node);
  }

  /// An active role is leadership, unless it is one of two other sorts. Several nodes have a common role when the
  /// cluster has started up. A routine role follows the load: a request brings it about, or a node takes it more often
  /// than the faults can explain.
  void classify_roles() {
    const std::size_t entries_max = graph_.model().fault_spans.size() + graph_.model().notes.size() + 3;
    std::map<std::pair<Index, std::string>, std::size_t> entries;
    std::map<Index, const FaceMark*> started_as;  // by node
    for (Index event = 0; event < graph_.events.size(); ++event) {
      if (is_scripted(graph_, event) && graph_.time(event) > 0) startup_end_ = std::min(startup_end_, event);
      if (!is_server_role(event)) continue;
      const FaceMark& role = graph_.role(event);
      const Index node = graph_.events[event].node;
      nodes_[node].last = event;
      if (event < startup_end_) started_as[node] = &role;
      has_candidates_ = has_candidates_ || role.role == "candidate";
      if (role.style == RoleStyle::contending) contended_terms_.insert(role.rank);
      if (role.style != RoleStyle::active) continue;
      if (!role.rank.empty())
        won_terms_.insert(role.rank);
      else if (serves_request(graph_, event) || ++entries[{node, role.role}] > entries_max)
        routine_roles_.insert(role.role);
    }
    find_common_roles(started_as);
  }

  /// With terms, two holders are not enough: they may lead different shards, or be the bug that the run shows.
  void find_common_roles(const std::map<Index, const FaceMark*>& started_as) {
    std::map<std::string, std::size_t> holders, peers;  // by role and term; by kind of node
    for (const auto& [node, role] : started_as) {
      ++holders[role->words()];
      ++peers[graph_.model().nodes[node].kind];
    }
    for (const auto& [node, role] : started_as) {
      const std::size_t count = holders[role->words()];
      const std::size_t all = peers[graph_.model().nodes[node].kind];
      const bool are_most = count * 2 > all && (count > 2 || graph_.model().faces.front().role == role->role);
      if (count < 2 || (!role->rank.empty() && !are_most)) continue;
      common_roles_.insert(role->role);
      if (role->style == RoleStyle::active && !role->rank.empty()) has_elections_ = false;
    }
  }

  [[nodiscard]] bool is_leadership(Index event) const {
    if (event == none || graph_.role(event).style != RoleStyle::active) return false;
    const std::string& role = graph_.role(event).role;
    return !routine_roles_.contains(role) && !common_roles_.contains(role);
  }

  /// Null outside the window.
  KeyEvent* add(Index event) {
    return list_.window.contains(graph_.time(event)) ? &list_.add(KeyEvent::Kind::decision, event) : nullptr;
  }

  void leave_role(Index event) {
    const Index role = std::exchange(nodes_[graph_.events[event].node].current, none);
    if (!is_leadership(role) || --leaders_ > 0) return;
    vacant_since_ = event;
    vacant_role_ = graph_.role(role).role;
  }

  void take_status(Index event) {
    const NodeStatus status = std::get<StatusChanged>(graph_.record(event).what).status;
    if (status == NodeStatus::crashed || status == NodeStatus::halted) leave_role(event);
    // A node that restarts in the state that it had reports no change.
    NodeRoles& node = nodes_[graph_.events[event].node];
    if (status != NodeStatus::up || node.current != none || node.last > event || !is_leadership(node.last)) return;
    node.current = node.last;
    ++leaders_;
    vacant_since_ = none;
  }

  void take_role(Index event) {
    NodeRoles& node = nodes_[graph_.events[event].node];
    const FaceMark& role = graph_.role(event);
    const Index previous = node.current;
    const bool is_new_term = !role.rank.empty() && previous != none && graph_.role(previous).rank != role.rank;
    const bool starts_term = seen_terms_.insert(role.rank).second;
    const bool is_candidacy = has_elections_ && is_new_term && role.style != RoleStyle::active &&
                              ((starts_term && !has_candidates_) || role.style == RoleStyle::contending);
    if (node.contest != nullptr && (is_candidacy || is_leadership(event))) node.contest->is_implied = true;
    node.contest = nullptr;
    leave_role(event);
    node.current = event;
    if (node.first == none) node.first = event;

    if (is_leadership(event)) return add_leader(event, previous);
    if (is_leadership(previous)) return add_step_down(event);
    if (role.role.empty() || routine_roles_.contains(role.role)) return;
    if (is_candidacy) return add_candidacy(event);
    if (event < startup_end_ && common_roles_.contains(role.role)) return;
    if (!is_news(role, previous, node.first) || graph_.declares_fact(event)) return;
    KeyEvent* const key = add_change(event);
    if (role.style == RoleStyle::contending) node.contest = key;
  }

  /// It is no news that a node starts idle, restarts in its first role, stops serving requests, or gives up a
  /// candidacy.
  [[nodiscard]] bool is_news(const FaceMark& role, Index previous, Index first) const {
    if (previous == none) return role.role != graph_.role(first).role;
    const FaceMark& before = graph_.role(previous);
    const bool settles =
        before.role.empty() || routine_roles_.contains(before.role) || before.style == RoleStyle::contending;
    return role.role_changed && !(settles && role.style == RoleStyle::idle);
  }

  void add_leader(Index event, Index previous) {
    ++leaders_;
    const Index vacant_since = std::exchange(vacant_since_, none);
    KeyEvent* const key = add(event);
    if (key == nullptr) return;
    // How the cluster starts up is not the point of what the scenario does to it later, unless a note announces it.
    key->is_incidental = event < startup_end_ && startup_end_ != none && list_.phase_of(event) == none &&
                         graph_.model().violations.empty();
    list_.phase_starts.insert(event);
    key->is_takeover = true;
    // A role from the start is how the node was set up, except that a binary has none until it prints one.
    key->is_implied = graph_.events[event].is_repeat && graph_.time(event) == 0 &&
                      !traffic::has_packets(graph_.recording->trace.header);
    if (vacant_since != none && !is_leadership(previous)) say_after_vacancy(*key, graph_.time(vacant_since));
  }

  void add_step_down(Index event) {
    if (KeyEvent* const key = add(event)) key->sentence = step_down_sentence(graph_, event);
  }

  void add_candidacy(Index event) {
    if (!list_.window.contains(graph_.time(event))) return;
    const FaceMark& role = graph_.role(event);
    const Index node = graph_.events[event].node;
    // A monitor stays idle while it campaigns, and contends only once it is elected.
    const bool has_winner =
        won_terms_.contains(role.rank) || (role.style != RoleStyle::contending && contended_terms_.contains(role.rank));
    const bool is_cut_short = !graph_.model().violations.empty() && event == nodes_[node].last;
    const bool has_failed = !has_winner && !is_cut_short;
    if (has_failed)
      for (KeyEvent* const earlier : failed_elections_[list_.phase_of(event)])
        if (earlier->node == node) return earlier->repeats.push_back(event);
    KeyEvent& key = list_.add(KeyEvent::Kind::decision, event);
    say_candidacy(graph_, key);
    key.is_implied = has_winner;
    if (has_failed) failed_elections_[list_.phase_of(event)].push_back(&key);
  }

  KeyEvent* add_change(Index event) {
    if (!list_.window.contains(graph_.time(event))) return nullptr;
    KeyEvent*& key = changes_[{list_.phase_of(event), graph_.events[event].node, graph_.role(event).words()}];
    if (key != nullptr) key->repeats.push_back(event);
    if (key == nullptr) key = add(event);
    return key;
  }

  void add_unresolved() {
    if (vacant_since_ != none)
      list_.add_unresolved(vacant_since_, vacancy_sentence(vacant_role_, graph_.time(vacant_since_)));
    for (const NodeRoles& node : nodes_)
      if (node.current != none && graph_.role(node.current).style == RoleStyle::contending)
        list_.add_unresolved(node.current, still_contending_sentence(graph_, node.current), true);
  }

  KeyEventList& list_;
  const EventGraph& graph_;
  std::vector<NodeRoles> nodes_;
  std::set<std::string> routine_roles_, common_roles_, won_terms_, contended_terms_, seen_terms_;
  Index startup_end_ = none;   // the first event of the script
  bool has_elections_ = true;  // false if terms count something else, such as the versions of a ring
  // Otherwise, whoever first has a term is taken to campaign in it.
  bool has_candidates_ = reports_candidacies(graph_.recording->trace.header);
  std::size_t leaders_ = 0;
  Index vacant_since_ = none;  // the event that left no leader
  std::string vacant_role_;
  std::map<std::tuple<Index, Index, std::string>, KeyEvent*> changes_;  // by phase, node and role
  std::map<Index, std::vector<KeyEvent*>> failed_elections_;            // by phase, with one key event per node
};

}  // namespace

void add_role_changes(KeyEventList& list) { RoleFinder(list).run(); }

}  // namespace orrery::diagrams
