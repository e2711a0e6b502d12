// Faults that drop, delay, duplicate or hold messages. One in `faults` installs a rule for messages that are sent from
// then on. A step acts once, on the messages in flight.
#pragma once

#include <vector>

#include "sim/faults/fault_effects.hpp"

namespace orrery::sim {

/// The pending deliveries that match, oldest first. Ordinals count among those.
[[nodiscard]] std::vector<PendingEvent> messages_in_flight(const World& world, const Evaluator& evaluator,
                                                           const Messages& messages);

void start_message_fault(const Injection& fault, RuleVerb verb);
/// Releases the messages that it holds.
void end_message_fault(const Injection& fault, RuleVerb verb);

}  // namespace orrery::sim
