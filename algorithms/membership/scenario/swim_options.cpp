// The options as scenarios set them, and the checks of their values.
#include "algorithms/membership/protocol/swim_options.hpp"

namespace orrery::membership {

std::span<const OptionSpec> swim_option_specs() {
  using O = SwimOptions;
  static const std::vector<OptionSpec> specs{
      option("period", &O::period, "protocol period: a member probes one other member in each period"),
      option("ping_timeout", &O::ping_timeout, "how long a member waits for an ack before it probes indirectly"),
      option("indirect", &O::indirect, "number of members that are asked to probe indirectly; 0: none", 0, 100),
      option("suspicion", &O::suspicion,
             "how long a suspected member has to refute the suspicion before it is declared dead; 0: use "
             "suspicion_mult * max(1, log10(members)) * period"),
      option("suspicion_mult", &O::suspicion_mult, "the multiplier in the default formula for `suspicion`", 1, 100),
      option("probe_order", &O::probe_order,
             "how probe targets are chosen: round-robin, at random, or round-robin in the same order for all members"),
      option("lambda", &O::lambda, "each update is sent lambda * ceil(ln(members + 1)) times", 1, 100),
      option("piggyback", &O::piggyback, "maximum number of updates that are piggybacked on one message", 1, 1000),
      option("reconnect", &O::reconnect,
             "how often a member tries to contact one of the dead members, and repeats an unanswered request for the "
             "membership list"),
      option("local_health", &O::local_health,
             "a member whose own probes keep failing assumes that it may be the slow one, and lengthens its timeouts "
             "(from Lifeguard, an extension of SWIM)"),
      option("health_max", &O::health_max,
             "with `local_health`: the maximum factor by which a member that doubts its own health lengthens its probe "
             "period and timeout",
             1, 100),
      option("dynamic_suspicion", &O::dynamic_suspicion,
             "the suspicion timeout starts long, and shrinks as other members confirm the suspicion (from Lifeguard, "
             "an extension of SWIM)"),
      option("suspicion_max_mult", &O::suspicion_max_mult,
             "with `dynamic_suspicion`: the timeout of a suspicion that no other member has confirmed, as a multiple "
             "of the normal suspicion timeout",
             1, 100),
      option("buddy", &O::buddy,
             "a ping to a suspected member tells it of the suspicion, so that it can refute it sooner (the buddy "
             "system of Lifeguard, an extension of SWIM)"),
      option("gossip_interval", &O::gossip_interval,
             "how often updates are gossiped to random members in addition to being piggybacked on probes, as in "
             "HashiCorp's memberlist; 0: never"),
      option("gossip_nodes", &O::gossip_nodes,
             "with `gossip_interval`: the number of members that receive each round of gossip", 1, 100),
      option("retransmit_mult", &O::retransmit_mult,
             "each update is sent retransmit_mult * ceil(log10(members + 1)) times, as in HashiCorp's memberlist; 0: "
             "use the option `lambda` instead",
             0, 100),
      option("push_pull", &O::push_pull,
             "how often a member exchanges its full state with a random member, as in HashiCorp's memberlist; the "
             "interval grows in groups of more than 32 members; 0: never"),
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
  // A helper's Nack is sent 4/5 of a ping's time after the request, which is sent when the ping's time is over.
  if (options.local_health && options.ping_timeout * 9 / 5 >= options.period)
    throw OptionError("ping_timeout",
                      "expected less than 5/9 of `period`: otherwise, with `local_health`, reports of failed indirect "
                      "probes (nacks) would arrive after the period has ended");
  if (options.gossip_interval < Duration(0)) throw OptionError("gossip_interval", "expected 0 or more");
  if (options.push_pull < Duration(0)) throw OptionError("push_pull", "expected 0 or more");
}

}  // namespace orrery::membership
