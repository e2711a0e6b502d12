// Checks one step of a node against a reference model. For each event the model lists the effects that it expects
// ("duties"), each under the name of a rule, and Duties matches them against the node's actual effects. A missing,
// different or unexpected effect violates that rule. The code is independent of any algorithm: `Rule` is a system's
// enum of properties, with at most 64 values.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/conformance/event.hpp"
#include "algorithms/conformance/evidence.hpp"
#include "algorithms/process/claim.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery::conformance {

inline constexpr Monotonic never = Monotonic::max();

/// One timer of a node, by the node's own clock: when it will fire, and the interval in which the model expects it to.
struct Alarm {
  Monotonic fires = never;
  Monotonic earliest = Monotonic::min();
  Monotonic latest = never;
  std::uint8_t rule = 0;  ///< the rule that expects it
};

/// What a checker stores about a node in addition to the reference model's state.
struct Conduct {
  std::array<Alarm, 8> alarms{};  ///< by TimerId
  /// The node has matched the model since its last start. After a mismatch the model no longer describes the node's
  /// state, so the node is not checked again until it restarts.
  bool conforms = false;
};

/// Settings shared by all rules for one kind of node.
template <class Rule>
struct Terms {
  Rule on_disk_first;                        ///< violated by a message sent before its writes are durable
  bool (*binding)(const Message& fact);      ///< whether the model checks such facts; null: it checks none
  std::span<const std::string_view> timers;  ///< their names, by TimerId
  /// Selects the violated rule when an expected message is sent with the wrong content. Null: the expectation's rule.
  Rule (*blame)(Rule rule, NodeId to, const Message& owed, const Message& sent);
  /// Selects the violated rule for an unexpected fact. Null: the rule that governs the event.
  Rule (*rule_of)(Rule governs, const Event& event, const Message& fact) = nullptr;
  bool sends_in_any_order = false;
};

/// The expected effects of one step. Messages, records, facts and outcomes must each occur in the order of the calls,
/// except as Terms::sends_in_any_order allows.
template <class Rule>
class Duties {
 public:
  /// REQUIRES: `event` is that of `step`; all four outlive this.
  Duties(const Step& step, const Event& event, const Terms<Rule>& terms, Conduct& conduct)
      : step_(step), event_(event), terms_(terms), conduct_(conduct), journal_(event.appended) {
    if (event.kind == EventKind::start) conduct = {{}, true};
    if (event.kind == EventKind::timer) conduct.alarms.at(event.timer.value) = {};
  }

  /// Sets the rule that governs the event: any unexpected effect violates it. `why` must have static storage, and
  /// explains in the evidence why nothing more is expected.
  void under(Rule rule, const char* why = nullptr) {
    governs_ = judged(rule);
    why_ = why;
  }
  /// Counts a rule as checked when it contributes to an expectation that is listed under another rule.
  void also(Rule rule) { judged(rule); }

  /// Expects a message that is sent only after all of the node's writes, actual or expected so far, are durable.
  template <Described M>
  void send(Rule rule, NodeId to, const M& message) {
    const Send* sent = send_now(rule, to, message);
    if (sent == nullptr) return;
    judged(terms_.on_disk_first);
    if (sent->after < journal_ && step_.world.truly_durable(step_.node) < journal_) [[unlikely]]
      fail(terms_.on_disk_first,
           fmt::format("sends {} before record {} of its write-ahead log is durable", text_of(*sent), journal_.value));
  }
  /// Expects a message that need not wait for the disk. Returns the message that was sent, if it matches.
  template <Described M>
  const Send* send_now(Rule rule, NodeId to, const M& message) {
    judged(rule);
    std::uint32_t place = sends_;
    const Send* sent = next_send(place);
    if (sent != nullptr && sent->to == to && is(sent->message, message)) [[likely]] {
      sends_ = place;
      return sent;
    }
    while (const Send* later = terms_.sends_in_any_order ? next_send(place) : nullptr) {
      if (later->to != to || !is(later->message, message)) continue;
      matched_early_.push_back(place);
      return later;
    }
    miss_send(rule, Send{to, Message::of(message), {}}, sent);
    return nullptr;
  }
  template <Described R>
  void write(Rule rule, const R& record) {
    ++journal_;
    judged(rule);
    const Append* written = next<Append>(records_);
    if (written == nullptr || !is(written->record, record)) [[unlikely]]
      miss(rule, "write", Message::of(record), written == nullptr ? Message() : written->record);
  }
  /// Expects the node to sync all records that are expected so far.
  void sync(Rule rule) {
    judged(rule);
    std::uint32_t place = 0;
    while (const Sync* requested = next<Sync>(place))
      if (requested->upto >= journal_) return;
    fail(rule, "does not sync its write-ahead log");
  }
  /// The end of the write-ahead log, including the records expected so far.
  [[nodiscard]] Lsn appended() const { return journal_; }
  /// Expects a fact that the node's users rely on.
  template <Described F>
  void report(Rule rule, const F& fact) {
    judged(rule);
    const Observe* reported = next_fact();
    if (reported == nullptr || !is(reported->fact, fact)) [[unlikely]]
      miss(rule, "report", Message::of(fact), reported == nullptr ? Message() : reported->fact);
  }
  void finish(Rule rule, OperationId operation, Outcome outcome, const Message& result = {}) {
    judged(rule);
    const Finish* done = next<Finish>(outcomes_);
    if (done != nullptr && done->operation == operation && done->outcome == outcome && done->result == result) return;
    fail(rule, fmt::format("should complete its operation as {}, but {}", text_of(Finish{operation, outcome, result}),
                           done == nullptr ? "does not" : "completes it as " + text_of(*done)));
  }
  /// The operation must not succeed in this step. Call this first, so that a success is reported as the cause.
  void forbid_success(Rule rule) {
    std::uint32_t place = outcomes_;
    if (const Finish* done = next<Finish>(place); done != nullptr && done->outcome == Outcome::ok)
      fail(rule, fmt::format("completes its operation as {}, which is not allowed", text_of(*done)));
  }
  /// Expects the node to halt permanently, and to do nothing else.
  void halt(Rule rule) {
    std::uint32_t place = 0;
    if (next<Halt>(place) == nullptr) fail(judged(rule), "keeps running with a corrupt write-ahead log");
    conduct_.conforms = false;
  }

  /// From now on the timer must be set to fire within this interval.
  void wake(Rule rule, TimerId timer, Monotonic earliest, Monotonic latest) {
    Alarm& alarm = conduct_.alarms.at(timer.value);
    alarm.earliest = earliest;
    alarm.latest = std::max(latest, event_.now);
    wanted_ |= 1U << timer.value;
    alarm.rule = static_cast<std::uint8_t>(judged(rule));
  }
  /// The timer must fire at this time, or immediately if that has passed. `never`: it must not be set.
  void wake(Rule rule, TimerId timer, Monotonic at) { wake(rule, timer, at, at); }
  void wake_after(Rule rule, TimerId timer, Duration delay) { wake(rule, timer, event_.now + delay); }
  /// This event must neither set nor cancel the timer.
  void leave_alone(TimerId timer) { untouchable_ |= 1U << timer.value; }
  /// Nothing depends on the timer any more: it may fire or not.
  void release(TimerId timer) {
    Alarm& alarm = conduct_.alarms.at(timer.value);
    alarm = {alarm.fires};
  }

  /// Called by the checker after the model has run: the node's observable state must equal the model's.
  void shows(Rule rule, std::string_view what, std::uint64_t shown, std::uint64_t known) {
    if (shown != known) [[unlikely]]
      fail(rule, fmt::format("reports {} {}, expected {}", what, shown, known));
  }
  [[nodiscard]] Rule governing() const { return governs_; }

  /// Called by the checker after the model has run: every effect that has not been matched is unexpected.
  void close() {
    if (!conduct_.conforms) return;
    std::uint32_t timers = 0;
    std::uint32_t place = 0;
    for (const Effect& effect : step_.effects) {
      ++place;
      if (const auto* set = std::get_if<SetTimer>(&effect)) {
        conduct_.alarms.at(set->timer.value).fires = event_.now + set->after;
        timers |= 1U << set->timer.value;
      } else if (const auto* cancel = std::get_if<CancelTimer>(&effect)) {
        conduct_.alarms.at(cancel->timer.value).fires = never;
        timers |= 1U << cancel->timer.value;
      } else if (!was_owed(effect, place)) [[unlikely]] {
        return fail_unowed(effect);
      }
    }
    if (const std::uint32_t touched = timers & untouchable_; touched != 0) [[unlikely]]
      return forbid(fmt::format("cancels or sets its timer `{}`",
                                timer_name(static_cast<std::uint32_t>(std::countr_zero(touched)))));
    for (timers |= wanted_; timers != 0; timers &= timers - 1) {
      const auto timer = static_cast<std::uint32_t>(std::countr_zero(timers));
      const Alarm& alarm = conduct_.alarms[timer];
      if (alarm.fires < alarm.earliest || alarm.fires > alarm.latest) [[unlikely]]
        return fail_timer(timer);
    }
  }
  /// Called by the checker last, to report the results to Verdicts, or to anything with the same check().
  template <class Results>
  void pronounce(Results& verdicts) const {
    if (broken_) [[unlikely]]
      return verdicts.check(broken_->first, false, step_.node, [&] { return evidence(); });
    for (std::uint64_t rules = judged_; rules != 0; rules &= rules - 1)
      verdicts.check(static_cast<Rule>(std::countr_zero(rules)), true, step_.node, [] { return std::string(); });
  }

 private:
  Rule judged(Rule rule) {
    judged_ |= std::uint64_t{1} << static_cast<unsigned>(rule);
    return rule;
  }
  template <Described M>
  static bool is(const Message& message, const M& wanted) {
    const M* body = message.as<M>();
    return body != nullptr && *body == wanted;
  }
  /// The next effect of this kind at or after `place`, which is advanced past it. Null if there is none.
  template <class E>
  const E* next(std::uint32_t& place) const {
    while (place < step_.effects.size())
      if (const E* effect = std::get_if<E>(&step_.effects[place++])) return effect;
    return nullptr;
  }
  [[nodiscard]] bool is_matched_early(std::uint32_t place) const {
    return std::ranges::find(matched_early_, place) != matched_early_.end();
  }
  const Send* next_send(std::uint32_t& place) const {
    const Send* sent = next<Send>(place);
    while (sent != nullptr && is_matched_early(place)) sent = next<Send>(place);
    return sent;
  }
  [[nodiscard]] bool binds(const Observe& observe) const {
    return terms_.binding != nullptr && terms_.binding(observe.fact);
  }
  const Observe* next_fact() {
    const Observe* observe = next<Observe>(facts_);
    while (observe != nullptr && !binds(*observe)) observe = next<Observe>(facts_);
    return observe;
  }
  /// `place` counts from 1.
  [[nodiscard]] bool was_owed(const Effect& effect, std::uint32_t place) const {
    switch (effect.index()) {
      case effect_index<Send>:
        return place <= sends_ || is_matched_early(place);
      case effect_index<Append>:
        return place <= records_;
      case effect_index<Observe>:
        return place <= facts_ || !binds(std::get<Observe>(effect));
      case effect_index<Finish>:
        return place <= outcomes_;
      case effect_index<Halt>:
      case effect_index<Checkpoint>:
        return false;
      default:
        return true;
    }
  }

  /// Only the first mismatch of a step is reported, because the others may be consequences of it.
  void fail(Rule rule, std::string what) {
    if (conduct_.conforms) broken_.emplace(rule, std::move(what));
    conduct_.conforms = false;
  }
  void miss(Rule rule, std::string_view verb, const Message& owed, const Message& done) {
    if (done.empty()) return fail(rule, fmt::format("does not {} {}", verb, text_of(owed)));
    if (&done.type() != &owed.type())
      return fail(rule, fmt::format("{}s {} instead of {}", verb, text_of(done), text_of(owed)));
    fail(rule, fmt::format("{}s {} {}", verb, done.type().name, difference(done, owed, step_.world)));
  }
  void miss_send(Rule rule, const Send& owed, const Send* sent) {
    if (sent == nullptr) return fail(rule, "does not send " + text_of(owed));
    const Type& type = sent->message.type();
    if (&type != &owed.message.type())
      return fail(rule, fmt::format("sends {} instead of {}", text_of(*sent), text_of(owed)));
    const std::string what = fmt::format("sends {} to {}", type.name, step_.world.name(sent->to));
    if (sent->to != owed.to) return fail(rule, fmt::format("{} instead of {}", what, text_of(owed)));
    fail(terms_.blame == nullptr ? rule : terms_.blame(rule, owed.to, owed.message, sent->message),
         what + " " + difference(sent->message, owed.message, step_.world));
  }
  void fail_unowed(const Effect& effect) {
    std::string what = "halts or checkpoints its write-ahead log";
    if (const auto* send = std::get_if<Send>(&effect)) what = "sends " + text_of(*send);
    if (const auto* append = std::get_if<Append>(&effect)) what = "writes " + text_of(append->record);
    if (const auto* observe = std::get_if<Observe>(&effect)) what = "reports " + text_of(observe->fact);
    if (const auto* done = std::get_if<Finish>(&effect)) what = "completes its operation as " + text_of(*done);
    if (const auto* observe = std::get_if<Observe>(&effect); observe != nullptr && terms_.rule_of != nullptr)
      if (const Rule rule = terms_.rule_of(governs_, event_, observe->fact); rule != governs_) under(rule);
    forbid(what);
  }
  void forbid(const std::string& what) {
    fail(governs_, why_ == nullptr ? what + ", which is not allowed" : what + ", although " + why_);
  }
  void fail_timer(std::uint32_t timer) {
    const Alarm& alarm = conduct_.alarms.at(timer);
    const auto in = [&](Monotonic at) { return at == never ? "never" : "in " + print_duration(at - event_.now); };
    fail((wanted_ >> timer & 1U) != 0 ? static_cast<Rule>(alarm.rule) : governs_,
         fmt::format("has its timer `{}` set to fire {}, but it should fire {}{}", timer_name(timer), in(alarm.fires),
                     in(alarm.fires < alarm.earliest ? alarm.earliest : alarm.latest),
                     alarm.earliest == alarm.latest ? ""
                     : alarm.fires < alarm.earliest ? " at the earliest"
                                                    : " at the latest"));
  }

  [[nodiscard]] std::string_view timer_name(std::uint32_t timer) const {
    return timer < terms_.timers.size() ? terms_.timers[timer] : "unknown";
  }
  [[nodiscard]] std::string text_of(const Send& send) const {
    return fmt::format("{} to {}", text_of(send.message), step_.world.name(send.to));
  }
  [[nodiscard]] std::string text_of(const Message& message) const { return conformance::text_of(message, step_.world); }
  [[nodiscard]] std::string text_of(const Finish& done) const {
    return std::string(name_of(done.outcome)) + (done.result.empty() ? "" : " " + text_of(done.result));
  }
  /// Describes the node, what it did, and the event that it was handling. REQUIRES: a rule is violated.
  [[nodiscard]] std::string evidence() const {
    std::string what = "when a sync completes";
    if (event_.kind == EventKind::start) what = "at startup";
    if (event_.kind == EventKind::timer)
      what = fmt::format("when its timer `{}` fires", timer_name(event_.timer.value));
    if (event_.kind == EventKind::arrival) what = "on invocation of " + text_of(event_.operation->command);
    if (event_.kind == EventKind::deliver)
      what = fmt::format("on receiving {} from {}", text_of(*event_.message), step_.world.name(event_.from));
    return fmt::format("{} {} ({})", step_.world.name(step_.node), broken_->second, what);
  }

  const Step& step_;
  const Event& event_;
  const Terms<Rule>& terms_;
  Conduct& conduct_;
  Lsn journal_;
  // How many of the step's effects have been scanned, for each kind of expectation.
  std::uint32_t sends_ = 0;
  std::uint32_t records_ = 0;
  std::uint32_t facts_ = 0;
  std::uint32_t outcomes_ = 0;
  std::vector<std::uint32_t> matched_early_;  // the positions of messages that were matched out of order
  std::uint32_t wanted_ = 0;                  // a bit for each timer passed to wake()
  std::uint32_t untouchable_ = 0;             // the same for leave_alone()
  std::uint64_t judged_ = 0;                  // a bit for each rule
  Rule governs_{};
  const char* why_ = nullptr;
  std::optional<std::pair<Rule, std::string>> broken_;
};

/// Whether a step needs checking. A completed sync that has no effects does not.
[[nodiscard]] inline bool is_eventful(const Step& step) {
  return step.kind != EventKind::durable || !step.effects.empty();
}

}  // namespace orrery::conformance
