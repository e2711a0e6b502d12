// The facts that a member emits about itself, its probes and its view of the others. Properties are checked against
// these and against the messages that it sends and receives.
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/membership/protocol/types.hpp"
#include "algorithms/process/message.hpp"

namespace orrery::membership {

/// The node starts, in this incarnation. It knows no other members unless it is a founder (an initial member).
struct Began {
  Incarnation incarnation{};
  bool member = false;   ///< it is in the group; otherwise it waits to be told to join
  bool founder = false;  ///< it is an initial member, and knows the other initial members
  ORRERY_DESCRIBE(Began, incarnation, member, founder);
};
/// The member increments its incarnation number, to refute a suspicion or to rejoin.
struct Raised {
  Incarnation incarnation{};
  ORRERY_DESCRIBE(Raised, incarnation);
};
/// It learns that it is suspected or declared dead in this incarnation, which is its own or a later one.
struct Accused {
  Incarnation incarnation{};
  ORRERY_DESCRIBE(Accused, incarnation);
};
/// It has refuted that, and is alive in this incarnation.
struct Refuted {
  Incarnation incarnation{};
  ORRERY_DESCRIBE(Refuted, incarnation);
};
/// It has left the group voluntarily.
struct Departed {
  Incarnation incarnation{};
  ORRERY_DESCRIBE(Departed, incarnation);
};

/// It probes this member in its new period.
struct Probed {
  NodeId subject = no_node;
  ORRERY_DESCRIBE(Probed, subject);
};
/// Its ping timed out, so it asks these members to probe indirectly.
struct HelpersAsked {
  NodeId subject = no_node;
  std::vector<NodeId> helpers;
  ORRERY_DESCRIBE(HelpersAsked, subject, helpers);
};
/// An indirect probe reached the member that did not answer in time.
struct Saved {
  NodeId subject = no_node;
  NodeId helper = no_node;
  ORRERY_DESCRIBE(Saved, subject, helper);
};
/// One of its protocol periods has ended, in which it sent this many messages.
struct PeriodEnded {
  std::uint32_t messages = 0;
  ORRERY_DESCRIBE(PeriodEnded, messages);
};

/// It counts the subject as a member from now on. `again`: after it had counted it as gone.
struct Joined {
  NodeId subject = no_node;
  Incarnation incarnation{};
  bool again = false;
  ORRERY_DESCRIBE(Joined, subject, incarnation, again);
};
/// It suspects the subject. `by`: the member that raised the suspicion; itself, if its own probe failed.
struct Suspected {
  NodeId subject = no_node;
  Incarnation incarnation{};
  NodeId by = no_node;
  Duration timeout{};  ///< the minimum time that the subject has to refute, on this node's clock
  ORRERY_DESCRIBE(Suspected, subject, incarnation, by, timeout);
};
/// It considers the subject alive in a higher incarnation, which ends any suspicion.
struct Trusted {
  NodeId subject = no_node;
  Incarnation incarnation{};
  bool suspected = false;  ///< it had suspected it
  ORRERY_DESCRIBE(Trusted, subject, incarnation, suspected);
};
/// Its own suspicion of the subject has timed out, after this long by its clock, so it declares the subject dead.
struct RanOut {
  NodeId subject = no_node;
  Duration lasted{};
  ORRERY_DESCRIBE(RanOut, subject, lasted);
};
/// It considers the subject dead. `by`: the member that declared it; itself, if its own suspicion timed out.
struct Died {
  NodeId subject = no_node;
  Incarnation incarnation{};
  NodeId by = no_node;
  ORRERY_DESCRIBE(Died, subject, incarnation, by);
};
/// It has heard that the subject has left.
struct Left {
  NodeId subject = no_node;
  Incarnation incarnation{};
  ORRERY_DESCRIBE(Left, subject, incarnation);
};

}  // namespace orrery::membership
