// The seeded bugs of monitoring. Each overrides the rule that it breaks.
#include "algorithms/cluster/monitoring/mutants/mutants.hpp"
#include "algorithms/cluster/monitoring/protocol/rules.hpp"

namespace orrery::monitoring {
namespace {

/// In the order of mutant_specs().
enum class Mutant : std::uint8_t {
  hold_forgotten,
  one_threshold,
  silence_stays_healthy,
  alarm_each_sample,
  penalty_kept,
  penalty_forgotten,
  average_overshoots,
  old_report_counts,
  degraded_is_enough,
  instant_cpu,
  old_word_stands,
  half_the_weight,
  reports_while_restarting,
};

class MutatedRules final : public Rules {
 public:
  explicit MutatedRules(std::uint64_t mutants) : mutants_(mutants) {}

  [[nodiscard]] Sample sample(NodeMetrics& metrics, std::uint32_t workers, Ratio memory, const DiskOptions& disk,
                              std::uint64_t queued, Monotonic now) const override {
    Sample result = Rules::sample(metrics, workers, memory, disk, queued, now);
    if (on(Mutant::instant_cpu)) result.cpu = share_of(metrics.busy.busy, workers);
    return result;
  }
  [[nodiscard]] bool sends_report(bool is_restarting) const override {
    return on(Mutant::reports_while_restarting) || Rules::sends_report(is_restarting);
  }
  [[nodiscard]] bool accepts(Newest& newest, const Report& report, bool after_silence) const override {
    return Rules::accepts(newest, report, after_silence) || on(Mutant::old_report_counts);
  }
  void smooth(Average& average, Ratio value, Ratio weight) const override {
    const Ratio before = average.begun ? average.value : value;
    if (on(Mutant::half_the_weight)) weight.parts_per_billion /= 2;
    Rules::smooth(average, value, weight);
    if (!on(Mutant::average_overshoots)) return;
    average.value.parts_per_billion += average.step.parts_per_billion;
    average.step = {average.value.parts_per_billion - before.parts_per_billion};
  }
  void update_level(Gauge& gauge, Ratio value, Monotonic now, const Thresholds& at, Duration grace) const override {
    Rules::update_level(gauge, value, now, on(Mutant::one_threshold) ? Thresholds{at.enter, at.enter, at.enter} : at,
                        grace);
  }
  [[nodiscard]] bool is_stale(Duration age, Duration limit) const override {
    return !on(Mutant::silence_stays_healthy) && Rules::is_stale(age, limit);
  }
  [[nodiscard]] bool change_state(Condition& condition, NodeState target, Monotonic now, Duration hold) const override {
    if (on(Mutant::degraded_is_enough) && target == NodeState::pressure && condition.state == NodeState::degraded)
      return false;
    return Rules::change_state(condition, target, now, on(Mutant::hold_forgotten) ? Duration(0) : hold);
  }
  [[nodiscard]] bool opens_alarm(bool is_due, bool is_open) const override {
    return on(Mutant::alarm_each_sample) ? is_due : Rules::opens_alarm(is_due, is_open);
  }
  [[nodiscard]] bool is_flap(const Condition& before, NodeState after) const override {
    return !on(Mutant::penalty_forgotten) && Rules::is_flap(before, after);
  }
  [[nodiscard]] bool end_suppression(Damping& damping, Monotonic now, const DampingOptions& options) const override {
    if (on(Mutant::penalty_kept)) damping.at = now;
    return Rules::end_suppression(damping, now, options);
  }
  [[nodiscard]] bool exclusion_expires(const Heard& status, Monotonic now, Duration limit) const override {
    return !on(Mutant::old_word_stands) && Rules::exclusion_expires(status, now, limit);
  }

 private:
  [[nodiscard]] bool on(Mutant mutant) const { return mutants_.on(mutant); }

  Mutants<Mutant> mutants_;
};

}  // namespace

std::shared_ptr<const Rules> rules_with(std::uint64_t mutants) {
  if (mutants == 0) return std::make_shared<const Rules>();
  return std::make_shared<const MutatedRules>(mutants);
}

}  // namespace orrery::monitoring
