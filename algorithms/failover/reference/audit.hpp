// Shared code of the conformance checks (audits) for nodes, monitors, controllers and clients. An audit observes one
// process from outside: it infers the process's log from the records that it appends, and its clock from the regularity
// of its heartbeats. When that is impossible (a faulty disk, or a rule that is already violated), checking is
// suspended.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/conformance/field_text.hpp"
#include "algorithms/failover/reference/reference.hpp"
#include "algorithms/failover/reference/rules.hpp"

namespace orrery::failover {

using reference::Truth;

/// A process's clock, inferred from true time. It is assumed to be within 0.5% while the heartbeats confirm that.
class SeenClock {
 public:
  void boot(Duration now) { ticked_ = now; }
  /// By the process's clock, `span` has passed since the last tick. Returns whether true time agrees.
  bool tick(Duration now, Duration span) {
    const bool steady = std::chrono::abs(now - ticked_ - span) <= error_in(span) && unsteady_ != now;
    if (!steady) unsteady_ = now;
    ticked_ = now;
    return steady;
  }
  /// A fault was injected at `faulted`. A clock jump just when a tick is due would leave no other trace.
  void beware(Duration now, Duration faulted, Duration span) {
    if (faulted >= now - error_in(span)) unsteady_ = now;
  }
  /// Whether `span` has elapsed between the two times, by the process's clock.
  [[nodiscard]] Truth passed(Duration span, Duration since, Duration until) const {
    if (since <= unsteady_) return Truth::perhaps;
    const Duration beyond = until - since - span;
    return std::chrono::abs(beyond) <= error_in(span) ? Truth::perhaps : reference::truth(beyond > Duration(0));
  }
  [[nodiscard]] Duration ticked() const { return ticked_; }

 private:
  static constexpr Duration error_in(Duration span) { return span / 200 + std::chrono::microseconds(1); }

  Duration ticked_{};
  Duration unsteady_ = Duration::min();
};

/// What is tracked for every kind of process.
struct AuditState {
  Chunked<Message> journal;  ///< starts with the record of LSN 1
  Lsn survived{};            ///< the end of the log at the last boot
  Lsn durable{};
  bool honest = true;  ///< no disk fault has been observed
  bool followed = true;
  SeenClock clock;
  Duration disturbed = Duration::min();  ///< when it last crashed, was paused or resumed
  /// A rule that the process has violated if its clock is steady. The next tick decides.
  struct Doubt {
    Rule rule;
    CitedEvidence evidence;
  };
  std::optional<Doubt> doubt;
};

/// The conformance check of one step. Evidence is a format string in which each {} is replaced by the next value.
class Audit {
 public:
  Audit(const Config& of, const Step& at, AuditState& audit_state, Verdicts& verdicts)
      : config(of), options(of.options_of(at.node)), step(at), audit_state_(audit_state), verdicts_(verdicts) {}

  /// Appends the step's records to the tracked log. `syncs`: the process is responsible for syncing them.
  void follow_journal(bool syncs);
  /// As SeenClock::tick().
  void tick(Duration span);
  /// Stops checking the process until it boots again.
  void lose_track() { audit_state_.followed = false; }
  [[nodiscard]] bool follows() const { return audit_state_.followed; }
  [[nodiscard]] const AuditState& audit_state() const { return audit_state_; }
  /// Whether `span` has passed since then, by the process's clock.
  [[nodiscard]] Truth passed(Duration span, Duration since) const {
    return audit_state_.clock.passed(span, since, step.now);
  }

  /// Whether the process may have overdue timers because it was just paused or is running late.
  [[nodiscard]] bool is_behind() const {
    return audit_state_.disturbed == step.now || step.world.timer_is_late(step.node);
  }

  /// Counts a check of the rule, and reports a violation if `holds` is false. Returns `holds`.
  template <class... Values>
  bool expect(Rule rule, bool holds, std::string_view evidence, const Values&... values) {
    if (holds) [[likely]]
      ++verdicts_.marks()[static_cast<std::size_t>(rule)].checks;
    else
      refute(rule, false, evidence, values...);
    return holds;
  }
  /// Like expect(), for a condition that depends on passed(). The clock may have jumped since its last tick, so the
  /// violation is reported at the next tick.
  template <class... Values>
  bool expect_in_time(Rule rule, bool holds, std::string_view evidence, const Values&... values) {
    if (holds) [[likely]]
      ++verdicts_.marks()[static_cast<std::size_t>(rule)].checks;
    else
      refute(rule, true, evidence, values...);
    return holds;
  }
  void reach(Rule rule, bool reached) { verdicts_.reach(rule, reached); }

  const Config& config;
  const Options& options;  ///< of the process
  const Step& step;

 private:
  template <class... Values>
  void refute(Rule rule, bool timed, std::string_view evidence, const Values&... values) {
    fall(rule, timed, evidence, {shown(values)...});
  }
  void fall(Rule rule, bool timed, std::string_view evidence, const std::vector<std::string>& values);

  template <class T>
  [[nodiscard]] std::string shown(const T& value) const {
    return conformance::field_text(value, step.world);
  }
  [[nodiscard]] static std::string shown(const char* words) { return words; }
  [[nodiscard]] static std::string shown(std::string_view words) { return std::string(words); }
  [[nodiscard]] static std::string shown(Duration span);
  [[nodiscard]] std::string shown(const ShardConfig& shard) const;

  AuditState& audit_state_;
  Verdicts& verdicts_;
};

}  // namespace orrery::failover
