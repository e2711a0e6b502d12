// Runs a reference model beside each node of one kind. Messages may be sent in any order, facts are ignored, and a
// timer that the model has not set may fire if it has no effect.
#pragma once

#include <utility>
#include <vector>

#include "algorithms/conformance/duties.hpp"
#include "algorithms/locking/reference/field_check.hpp"
#include "algorithms/locking/reference/rules.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::locking {

using conformance::Event;

/// Reports results by Rule, since each lock system lists only some of the rules.
struct RuleVerdicts {
  const Rules& rules;
  Verdicts& verdicts;

  template <class Evidence>
  void check(Rule rule, bool holds, NodeId node, Evidence&& evidence) const {
    rules.check(verdicts, rule, holds, node, std::forward<Evidence>(evidence));
  }
  void reach(Rule rule, bool reached) const { rules.reach(verdicts, rule, reached); }
};

/// The models of locks also report reachability properties.
struct Duties : conformance::Duties<Rule>, RuleVerdicts {};

/// Needs `State::timers`, `step(setting, State&, Event, Duties&)` and `compare_fields(State, Step, FieldCheck)`. If
/// there is a `compare(State, Step, Duties)`, it is called before the latter.
template <class State>
class Followed {
 public:
  template <class Setting>
  void judge(const Step& seen, const Rules& rules, Verdicts& verdicts, const Setting& setting) {
    if (nodes_.size() <= seen.node.value) nodes_.resize(seen.node.value + 1);
    Node& node = nodes_[seen.node.value].write();
    if (seen.kind == EventKind::start)
      node = {};
    else if (!node.conduct.conforms)
      return;
    const Event event(seen);
    const bool is_timer = seen.kind == EventKind::timer;
    const conformance::Alarm fired = is_timer ? node.conduct.alarms.at(event.timer.value) : conformance::Alarm();
    const bool is_expected_timer = fired.latest != conformance::never;
    Duties must{{seen, event, terms, node.conduct}, {rules, verdicts}};
    must.under(is_expected_timer ? static_cast<Rule>(fired.rule) : Rule::answer_fits_question);
    if (!is_timer || is_expected_timer) step(setting, node.state, event, must);
    must.close();
    must.pronounce<RuleVerdicts>(must);
    if (!node.conduct.conforms) return;
    if constexpr (requires { compare(node.state, seen, must); }) compare(node.state, seen, must);
    compare_fields(node.state, seen, FieldCheck(seen, rules, verdicts));
  }

 private:
  static constexpr conformance::Terms<Rule> terms{.on_disk_first = Rule::replicates_in_order,
                                                  .binding = nullptr,
                                                  .timers = State::timers,
                                                  .blame = nullptr,
                                                  .sends_in_any_order = true};
  struct Node {
    conformance::Conduct conduct;
    State state;
  };
  std::vector<Cow<Node>> nodes_;  // by NodeId
};

}  // namespace orrery::locking
