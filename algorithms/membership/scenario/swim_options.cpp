// The options as scenarios set them, and the checks of their values.
#include "algorithms/membership/protocol/swim_options.hpp"

namespace orrery::membership {

[[gnu::cold]] std::span<const OptionSpec> swim_option_specs() {
  using namespace std::chrono_literals;
  constexpr std::string_view members = "servers spares";
  using O = SwimOptions;
  static const std::vector<OptionSpec> specs{
      option("period", &O::period, "protocol period: a member probes one other member in each period")
          .local_to(members)
          .sensible(100ms, 10s)
          .at_least(multiple_of(4, "round_trip")),
      option("ping_timeout", &O::ping_timeout, "how long a member waits for an ack before it probes indirectly")
          .local_to(members)
          .sensible(percent_of(10, "period"), percent_of(60, "period"))
          .at_least(multiple_of(1, "round_trip")),
      option("indirect", &O::indirect, "number of members that are asked to probe indirectly; 0: none", 0, 100)
          .local_to(members)
          .needing("nodes>2/spares")
          .sensible(0, 5),
      option("suspicion", &O::suspicion,
             "how long a suspected member has to refute the suspicion before it is declared dead; 0: use "
             "suspicion_mult * max(1, log10(members)) * period")
          .local_to(members)
          .sensible(multiple_of(2, "period"), multiple_of(30, "period"))
          .or_zero(),
      option("suspicion_mult", &O::suspicion_mult, "the multiplier in the default formula for `suspicion`", 1, 100)
          .local_to(members)
          .sensible(1, 8),
      option("probe_order", &O::probe_order,
             "how probe targets are chosen: round-robin, at random, or round-robin in the same order for all members")
          .local_to(members),
      option("lambda", &O::lambda, "each update is sent lambda * ceil(ln(members + 1)) times", 1, 100)
          .local_to(members)
          .needing("!retransmit_mult")
          .sensible(2, 8),
      option("piggyback", &O::piggyback, "maximum number of updates that are piggybacked on one message", 1, 1000)
          .local_to(members)
          .sensible(1, 64),
      option("reconnect", &O::reconnect,
             "how often a member tries to contact one of the dead members, and repeats an unanswered request for the "
             "membership list")
          .local_to(members)
          .sensible(multiple_of(1, "period"), multiple_of(30, "period")),
      option("local_health", &O::local_health,
             "a member whose own probes keep failing assumes that it may be the slow one, and lengthens its timeouts "
             "(from Lifeguard, an extension of SWIM)")
          .local_to(members),
      option("health_max", &O::health_max,
             "the maximum factor by which a member that doubts its own health lengthens its probe "
             "period and timeout",
             1, 100)
          .local_to(members)
          .needing("local_health")
          .sensible(1, 8),
      option("dynamic_suspicion", &O::dynamic_suspicion,
             "the suspicion timeout starts long, and shrinks as other members confirm the suspicion (from Lifeguard, "
             "an extension of SWIM)")
          .local_to(members),
      option("suspicion_max_mult", &O::suspicion_max_mult,
             "the timeout of a suspicion that no other member has confirmed, as a multiple "
             "of the normal suspicion timeout",
             1, 100)
          .local_to(members)
          .needing("dynamic_suspicion")
          .sensible(1, 6),
      option("buddy", &O::buddy,
             "a ping to a suspected member tells it of the suspicion, so that it can refute it sooner (the buddy "
             "system of Lifeguard, an extension of SWIM)")
          .local_to(members),
      option("gossip_interval", &O::gossip_interval,
             "how often updates are gossiped to random members in addition to being piggybacked on probes, as in "
             "HashiCorp's memberlist; 0: never")
          .local_to(members)
          .sensible(percent_of(10, "period"), multiple_of(1, "period"))
          .or_zero(),
      option("gossip_nodes", &O::gossip_nodes, "the number of members that receive each round of gossip", 1, 100)
          .local_to(members)
          .needing("gossip_interval")
          .sensible(1, 5),
      option("retransmit_mult", &O::retransmit_mult,
             "each update is sent retransmit_mult * ceil(log10(members + 1)) times, as in HashiCorp's memberlist; 0: "
             "use the option `lambda` instead",
             0, 100)
          .local_to(members)
          .sensible(2, 12)
          .or_zero(),
      option("push_pull", &O::push_pull,
             "how often a member exchanges its full state with a random member, as in HashiCorp's memberlist; the "
             "interval grows in groups of more than 32 members; 0: never")
          .local_to(members)
          .sensible(multiple_of(5, "period"), multiple_of(30, "period"))
          .or_zero(),
  };
  return specs;
}

void check_options(const SwimOptions& options) {
  if (options.period <= Duration(0)) throw OptionError("period", "expected more than 0");
  if (options.ping_timeout <= Duration(0)) throw OptionError("ping_timeout", "expected more than 0");
  if (options.ping_timeout >= options.period)
    throw OptionError("ping_timeout", "expected less than the period: no time would be left for indirect probes");
  if (options.suspicion < Duration(0)) throw OptionError("suspicion", "expected 0 or more");
  if (options.reconnect <= Duration(0))
    throw OptionError(
        "reconnect",
        "expected more than 0: two sides of a partition that have declared each other dead would never reconnect");
  if (options.gossip_interval < Duration(0)) throw OptionError("gossip_interval", "expected 0 or more");
  if (options.push_pull < Duration(0)) throw OptionError("push_pull", "expected 0 or more");
}

}  // namespace orrery::membership
