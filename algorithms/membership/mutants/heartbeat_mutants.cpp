// The seeded bugs. Each overrides the rule that it breaks, and names the property that it should violate first.
#include "algorithms/membership/mutants/heartbeat_mutants.hpp"

#include "algorithms/membership/protocol/watcher_rules.hpp"

namespace orrery::membership {
namespace {

/// In the order of heartbeat_mutant_specs().
enum class HeartbeatMutant : std::uint8_t {
  learns_outages,
  never_trusts_again,
  judges_once,
  beats_before_written,
  beats_drift,
  old_life_believed,
  beats_too_often
};

class MutatedWatcherRules final : public WatcherRules {
 public:
  explicit MutatedWatcherRules(std::uint64_t mutants) : mutants_(mutants) {}

  Lsn record_to_await(const Context& context) const override {
    return on(HeartbeatMutant::beats_before_written) ? Lsn{} : WatcherRules::record_to_await(context);
  }
  Duration time_to_next_beat(const WatcherState& state, Duration interval, Monotonic now) const override {
    if (on(HeartbeatMutant::beats_too_often)) return interval / 2;
    return on(HeartbeatMutant::beats_drift) ? interval : WatcherRules::time_to_next_beat(state, interval, now);
  }
  bool is_fresh(const Peer& peer, const Heartbeat& heartbeat) const override {
    return (on(HeartbeatMutant::old_life_believed) && heartbeat.sequence > peer.arrivals.sequence) ||
           WatcherRules::is_fresh(peer, heartbeat);
  }
  bool record_arrival(const HeartbeatOptions& options, Peer& peer, std::uint64_t sequence,
                      Monotonic now) const override {
    const bool adds_outage = on(HeartbeatMutant::learns_outages) && peer.suspected && peer.arrivals.heard > 0;
    const auto silence = std::chrono::floor<std::chrono::microseconds>(now - peer.arrivals.last);
    const bool is_sample = WatcherRules::record_arrival(options, peer, sequence, now);
    if (adds_outage) peer.arrivals.window.add(silence.count(), options.window);
    return is_sample && !adds_outage;
  }
  bool ends_suspicion(const Peer& sender) const override {
    return !on(HeartbeatMutant::never_trusts_again) && WatcherRules::ends_suspicion(sender);
  }
  Monotonic next_timeout(const WatcherState& state) const override {
    return on(HeartbeatMutant::judges_once) && state.suspects > 0 ? Monotonic::max()
                                                                  : WatcherRules::next_timeout(state);
  }

 private:
  [[nodiscard]] bool on(HeartbeatMutant mutant) const { return mutants_.on(mutant); }

  Mutants<HeartbeatMutant> mutants_;
};

}  // namespace

std::shared_ptr<const WatcherRules> watcher_rules_with(std::uint64_t mutants) {
  if (mutants == 0) return std::make_shared<const WatcherRules>();
  return std::make_shared<const MutatedWatcherRules>(mutants);
}

[[gnu::cold]] std::vector<MutantSpec> heartbeat_mutant_specs() {
  return {
      replacing("WatcherRules::record_arrival",
                {"heartbeats.learns_outages",
                 "the long gap between heartbeats during an outage is kept as a sample, so an outage lengthens the "
                 "detector's "
                 "timeout",
                 "heartbeats.outage_not_learned", "Akka does not record the interval of a node that was unavailable"}),
      replacing("WatcherRules::ends_suspicion",
                {"heartbeats.never_trusts_again", "a node stays suspected after its heartbeats resume",
                 "heartbeats.accuracy", "invented for Orrery, not taken from a bug report"}),
      replacing("WatcherRules::next_timeout",
                {"heartbeats.judges_once", "after its first suspicion, a node stops checking the others",
                 "heartbeats.completeness", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "WatcherRules::record_to_await",
          {"heartbeats.beats_before_written",
           "a restarted node sends heartbeats before its new generation number (its count of restarts) is on disk",
           "heartbeats.counts_its_lives", "invented for Orrery, not taken from a bug report"}),
      replacing(
          "WatcherRules::time_to_next_beat",
          {"heartbeats.beats_drift",
           "each heartbeat is scheduled one interval after the previous one was sent, so delays accumulate",
           "heartbeats.beats_on_time", "invented for Orrery; Chen's detector expects heartbeats on a fixed schedule"}),
      replacing("WatcherRules::is_fresh",
                {"heartbeats.old_life_believed",
                 "a late heartbeat from before a restart is accepted because only its sequence number is compared",
                 "heartbeats.trusts_fresh_heartbeats", "invented for Orrery, not taken from a bug report"}),
      replacing("WatcherRules::time_to_next_beat",
                {"heartbeats.beats_too_often", "a node sends two heartbeats per interval",
                 "heartbeats.bounded_messages", "invented for Orrery, not taken from a bug report"}),
  };
}

}  // namespace orrery::membership
