// What each mutant does wrong, and the property that it violates first.
#include "algorithms/cluster/monitoring/mutants/mutants.hpp"

namespace orrery::monitoring {

[[gnu::cold]] std::vector<MutantSpec> mutant_specs() {
  return {
      replacing("Rules::change_state",
                {"cluster.hold_forgotten",
                 "the monitor changes a node's health state as soon as a metric recovers, without waiting for the "
                 "minimum time `monitor.hold`",
                 "cluster.hold_time",
                 "invented for Orrery; the kubelet's eviction-pressure-transition-period prevents this"}),
      replacing("Rules::update_level",
                {"cluster.one_threshold",
                 "the monitor has no hysteresis: it clears an overload as soon as the metric falls below the upper "
                 "threshold (`enter`) instead of the lower one (`leave`)",
                 "cluster.hysteresis", "invented for Orrery; it removes the hysteresis of health checks"}),
      replacing(
          "Rules::is_stale",
          {"cluster.silence_stays_healthy", "a node that stops reporting keeps the state of its last report",
           "cluster.stale_never_healthy", "invented for Orrery; Kubernetes' node-monitor-grace-period prevents this"}),
      replacing("Rules::opens_alarm",
                {"cluster.alarm_each_sample", "every sample above the upper threshold (`enter`) opens another alarm",
                 "cluster.alarm_once", "invented for Orrery; it models alarms that are not deduplicated"}),
      replacing("Rules::end_suppression",
                {"cluster.penalty_kept", "the penalty that keeps a flapping node out of service never decays",
                 "cluster.damped", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "Rules::is_flap",
          {"cluster.penalty_forgotten",
           "the monitor notices that a node flaps, but adds nothing to the penalty that would take it out of service",
           "cluster.damped", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "Rules::smooth",
          {"cluster.average_overshoots",
           "each update of a moving average also adds the average's previous change, so it can overshoot the samples",
           "cluster.smoothed_within",
           "invented for Orrery; it models double exponential smoothing instead of a moving average"}),
      replacing("Rules::accepts",
                {"cluster.old_report_counts", "sequence numbers are not compared, so a reordered older report is used",
                 "cluster.newest_report", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "Rules::change_state",
          {"cluster.degraded_is_enough",
           "the monitor never marks a node as overloaded (under pressure) if it has already marked it as degraded",
           "cluster.monitor_sees", "invented for Orrery; it models a missing state transition"}),
      replacing(
          "Rules::sample",
          {"cluster.instant_cpu", "CPU utilization is sampled at one instant instead of averaged over the interval",
           "cluster.metrics_true", "invented for Orrery; it reports an instantaneous value instead of a time average"}),
      replacing("Rules::exclusion_expires",
                {"cluster.old_word_stands",
                 "a balancer trusts the last status from a monitor forever, even if the monitor has gone silent",
                 "cluster.word_heeded", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::smooth",
                {"cluster.half_the_weight", "the moving average gives each report half the configured weight",
                 "cluster.smoothed_within", "invented for Orrery, not taken from a bug report"}),
      replacing("Rules::sends_report",
                {"cluster.reports_while_restarting",
                 "a backend keeps reporting while it restarts, and looks healthy because it uses no memory",
                 "cluster.outage_noticed", "a bug that Orrery's own backend once had"}),
  };
}

}  // namespace orrery::monitoring
