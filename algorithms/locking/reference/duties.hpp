// Checks one step against a reference model. The model lists the effects that the node must produce (duties), each
// under a rule. Each must be among the step's effects, and any other message, record or operation result is forbidden.
// Messages may be sent in any order, but records must be in order. A timer must be set as the model sets it; any other
// timer may fire if it has no effect. Facts are ignored.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/conformance/event.hpp"
#include "algorithms/locking/reference/field_check.hpp"
#include "algorithms/locking/reference/rules.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::locking {

/// What is kept about a node between steps, besides the state of its reference model.
struct Conduct {
  struct Timer {
    std::optional<Monotonic> due;  ///< as the node has set it
    bool owed = false;             ///< the model has set it, under `rule`, to fire between these two times
    Rule rule = Rule::asks_again;
    Monotonic earliest{};
    Monotonic latest{};
  };
  std::array<Timer, 5> timers{};  ///< by TimerId
  bool astray = false;            ///< it has violated a rule, and is not checked until it restarts
};

using conformance::Event;

class Duties {
 public:
  /// `timers`: their names, for evidence.
  Duties(const Step& step, const Rules& rules, Verdicts& verdicts, std::span<const std::string_view> timers,
         Conduct& conduct);
  /// Returns whether the model should see the event. It sees all events except timers that it has not set.
  [[nodiscard]] bool begin();
  /// Call this after the model has listed all required effects.
  void end();

  /// Sets the rule that any extra effect of this step violates. The last call wins.
  void only(Rule rule) { deciding_ = rule; }
  /// `after`: the message must not be sent before this record is durable.
  template <Described M>
  void send(Rule rule, NodeId to, const M& message, Lsn after = {}) {
    const bool done = take<Send>([&](const Send& each) {
      const M* sent = each.message.as<M>();
      return each.to == to && sent != nullptr && *sent == message && each.after >= after;
    });
    done ? keep(rule) : miss(rule, Send{to, Message::of(message), after});
  }
  template <Described R>
  void append(Rule rule, const R& record) {
    ++appended_;
    const bool done = take<Append>([&](const Append& each) {
      const R* written = each.record.as<R>();
      return each.lsn == appended_ && written != nullptr && *written == record;
    });
    done ? keep(rule) : miss(rule, Append{Message::of(record), appended_});
  }
  /// The node must sync all that it has appended.
  void sync(Rule rule);
  void finish(Rule rule, OperationId operation, Outcome outcome, Message result = {});
  /// The operation must not succeed in this step. Call this before other duties, so that it is reported as the cause.
  void forbid_success(Rule rule);
  void halt(Rule rule);
  void set_timer(Rule rule, TimerId timer, Duration after) { set_timer(rule, timer, {after, after}); }
  void set_timer(Rule rule, TimerId timer, DurationRange after);
  void cancel_timer(TimerId timer) { conduct_.timers.at(timer.value).owed = false; }
  /// Checks a reachability property.
  void reach(Rule moment, bool reached) { rules_.reach(verdicts_, moment, reached); }
  /// Call this after end() if the node's state differs from the model's. It violates the rule that decided the step.
  void departs(const std::string& how);
  /// The last record of the log, including those required so far.
  [[nodiscard]] Lsn appended() const { return appended_; }

 private:
  /// Whether an effect that is not yet matched to a duty matches this one.
  template <class E, class Meets>
  bool take(Meets&& meets) {
    for (std::size_t i = 0; i < step_.effects.size(); ++i) {
      const E* effect = std::get_if<E>(&step_.effects[i]);
      if (effect == nullptr || is_taken(i) || !meets(*effect)) continue;
      if (i < first_effects)
        taken_ |= std::uint64_t{1} << i;
      else
        taken_later_.push_back(i);
      return true;
    }
    return false;
  }
  [[nodiscard]] bool is_taken(std::size_t effect) const;
  void keep(Rule rule);
  void miss(Rule rule, const Effect& owed);
  void breach(Rule rule, const std::string& how);
  [[nodiscard]] std::string words_for(const Effect& effect) const;
  [[nodiscard]] std::string occasion() const;

  static constexpr std::size_t first_effects = 64;

  const Step& step_;
  const Rules& rules_;
  Verdicts& verdicts_;
  std::span<const std::string_view> timers_;
  Conduct& conduct_;
  Lsn appended_;
  Rule deciding_ = Rule::answer_fits_question;
  std::uint64_t taken_ = 0;  // a bit for each of the first effects: a step seldom has more
  std::vector<std::size_t> taken_later_;
};

/// The nodes that one reference model checks. Needs `step(setting, State&, Event, Duties&)` and `State::timers`. If
/// there is a `compare(State, Process, Duties&)`, it is called after each step. Then follows `compare_fields(State,
/// Step, FieldCheck)`, which every model has.
template <class State>
class Followed {
 public:
  template <class Setting>
  void judge(const Step& seen, const Rules& rules, Verdicts& verdicts, const Setting& setting) {
    if (nodes_.size() <= seen.node.value) nodes_.resize(seen.node.value + 1);
    Node& node = nodes_[seen.node.value].write();
    if (seen.kind == EventKind::start) node = {};
    if (node.conduct.astray) return;
    Duties duties(seen, rules, verdicts, State::timers, node.conduct);
    if (duties.begin()) step(setting, node.state, Event(seen), duties);
    duties.end();
    if constexpr (requires { compare(node.state, seen.process, duties); }) compare(node.state, seen.process, duties);
    if (!node.conduct.astray) compare_fields(node.state, seen, FieldCheck(seen, rules, verdicts));
  }

 private:
  struct Node {
    Conduct conduct;
    State state;
  };
  std::vector<Cow<Node>> nodes_;  // by NodeId
};

}  // namespace orrery::locking
