// Independence: when two moves lead to the same state in either order. A move writes its node and the links that it
// sends on; whether it also touches the clock, the history of the clients or what a judge remembers, and what a claim
// reads, nobody declares. So nothing is assumed: two moves are independent in a situation where both orders were seen
// to break no claim, to send the same letters and to end in the same situation.
#pragma once

#include <algorithm>

#include "sim/explore/known_moves.hpp"

namespace orrery::explore {

/// A move, and what it did.
struct Made {
  NodeId node;
  const Outcome& outcome;
};

/// Whether `second` and then `first` lead from situation `before` to the state that `first` and then `second` lead to,
/// at the same cost, by moves that a search takes. False also where that has not been seen.
/// REQUIRES: they are of different nodes, and both may be made in the state before; neither only loses messages.
[[nodiscard]] inline bool commute(const KnownMoves& known, const Situations& situations, SituationId before, Made first,
                                  Made second) {
  if (second.outcome.fails) return false;
  // What is on a connection when it breaks is lost, and what is sent later is not.
  const auto cuts_off = [&](Made down, Made sender) {
    return down.outcome.goes_down && std::ranges::any_of(known.sent_by(sender.outcome), [&](LetterId id) {
             return situations.letter(id).ordered && situations.letter(id).link.to == down.node;
           });
  };
  if (cuts_off(first, second) || cuts_off(second, first)) return false;
  const auto does_as = [](const Outcome& one, const Outcome& other) {
    return one.sent == other.sent && !one.fails && !one.idle;
  };
  for (const Outcome& early : known.find(before, second.outcome.move)) {
    if (!does_as(early, second.outcome)) continue;
    for (const Outcome& late : known.find(early.situation, first.outcome.move))
      if (does_as(late, first.outcome) && late.situation == second.outcome.situation) return true;
  }
  return false;
}

}  // namespace orrery::explore
