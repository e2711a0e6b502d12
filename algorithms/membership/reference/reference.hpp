// A readable reference model of SWIM: what a member in a given state must do on an event. It shares only the messages
// and the options with member.*, and every step of a real member is checked against it (reference_judge.cpp).
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "algorithms/conformance/duties.hpp"
#include "algorithms/membership/protocol/messages.hpp"
#include "algorithms/membership/protocol/swim_options.hpp"

namespace orrery::membership::reference {

/// Each rule is an invariant. In the order of swim_rule_infos().
enum class Rule : std::uint8_t {
  lives_by_its_journal,
  probes_in_turn,
  answers_pings,
  probes_indirectly,
  relays_probes,
  answer_fits_question,
  suspects_the_silent,
  suspicion_runs_out,
  takes_in_news,
  passes_news_on,
  tells_the_accused,
  exchanges_lists,
  gossips,
  minds_its_health,
  follows_orders,
};
using Duties = conformance::Duties<Rule>;
using conformance::Event;

/// Another member's position in the round of probes. A random choice decides whether a newcomer is too late for this
/// round, so if it is probed after all the others, that may be the last probe of this round or the first of the next.
enum class Turn : std::uint8_t { owed, had, newcomer, perhaps_had };

/// What a member knows of another.
struct Known {
  Incarnation incarnation{};
  Standing standing = Standing::unknown;
  Turn turn = Turn::owed;
};
struct Probe {
  NodeId subject = no_node;  ///< no_node: no probe is waiting for an ack
  std::uint64_t number = 0;
  bool helped = false;           ///< ping-reqs were sent
  std::vector<NodeId> silent{};  ///< members that have not answered their ping-req
};
/// A ping on behalf of another.
struct Errand {
  NodeId asker;
  std::uint64_t asked;  ///< the number of the asker's probe
  NodeId subject;
  std::uint64_t number;
  Monotonic since;
  bool owes_nack;
};
struct Suspicion {
  NodeId subject;
  Monotonic since;
  std::uint32_t members;  ///< the group size at that time
  std::vector<NodeId> accusers;
  Monotonic until{};
};
struct Rumour {
  Update news;
  std::uint32_t told = 0;
};

struct Member {
  Incarnation incarnation{};
  bool inside = false;
  bool welcomed = false;      ///< it has received a membership list, or is a founder
  bool needs_list = false;    ///< it has refuted a suspicion since it last received a membership list
  std::vector<Known> known;   ///< by node; itself stays unknown
  std::uint32_t members = 1;  ///< itself and those that it considers alive or suspect
  std::uint32_t dead = 0;
  std::uint32_t health = 0;
  std::uint64_t pings = 0;    ///< the last sequence number
  NodeId contact{};           ///< the node that it last tried to contact
  NodeId probed = no_node;    ///< the last target, if the membership has not changed since
  bool round_unsure = false;  ///< some member may already have had its turn
  Probe probe;
  std::vector<Errand> errands;
  std::vector<Suspicion> suspicions;
  std::vector<Rumour> rumours;  ///< pending updates, the least sent first
};

/// Applies the event to the model. Where the member chooses among others at random, `drawn` lists its choices in order.
/// A choice that is not allowed is replaced by one that is.
void step(const SwimConfig& config, Member& member, const Event& event, std::span<const NodeId> drawn, Duties& duties);

/// An operator, which sends one request at a time.
struct Operator {
  OperationId operation{};  ///< 0: none is under way
  NodeId to = no_node;
  Order order;
  Monotonic deadline{};
};
void step(Operator& client, const Event& event, Duties& duties);

}  // namespace orrery::membership::reference
