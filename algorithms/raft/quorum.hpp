// Quorums: what a majority means, for votes and for copies of an entry. Any two quorums share a voter, which is all
// that the safety of elections and commitment rests on. Servers are told apart by rank: their place in the list of all
// that may ever belong to the cluster.
#pragma once

#include <array>
#include <bit>
#include <cstdint>
#include <span>

#include "algorithms/process/ensure.hpp"
#include "algorithms/process/fields.hpp"
#include "algorithms/raft/types.hpp"

namespace orrery::raft {

/// A set of servers by rank.
struct ServerSet {
  static constexpr std::uint32_t size_max = 64;

  std::uint64_t bits = 0;

  void add(std::uint32_t rank) { bits |= std::uint64_t{1} << rank; }
  [[nodiscard]] constexpr bool has(std::uint32_t rank) const { return (bits >> rank & 1U) != 0; }
  [[nodiscard]] constexpr bool empty() const { return bits == 0; }
  [[nodiscard]] constexpr std::uint32_t count() const { return static_cast<std::uint32_t>(std::popcount(bits)); }
  friend constexpr ServerSet operator&(ServerSet a, ServerSet b) { return {a.bits & b.bits}; }
  friend constexpr ServerSet operator|(ServerSet a, ServerSet b) { return {a.bits | b.bits}; }

  ORRERY_DESCRIBE(ServerSet, bits);
};

/// Whose votes count. `outgoing` has servers only while the configuration is joint.
struct Voters {
  ServerSet incoming;
  ServerSet outgoing;
  [[nodiscard]] ServerSet all() const { return incoming | outgoing; }
  ORRERY_DESCRIBE(Voters, incoming, outgoing);
};

/// Whether `votes` has a majority of `voters`. True if `voters` is empty, as `outgoing` is outside a joint
/// configuration.
[[nodiscard]] constexpr bool is_majority(ServerSet voters, ServerSet votes) {
  return voters.empty() || 2 * (voters & votes).count() > voters.count();
}
/// Whether these votes decide an election.
[[nodiscard]] constexpr bool is_quorum(const Voters& voters, ServerSet votes) {
  return is_majority(voters.incoming, votes) && is_majority(voters.outgoing, votes);
}

/// The highest value that a majority of `voters` has reached, or `known` if that is higher, given what each server has,
/// by rank. REQUIRES: `voters` is not empty and has only ranks below reached.size(). Complexity: the number of voters,
/// and as much again for each that is above `known`; no allocation.
template <class Number>
[[nodiscard]] Number majority_has(ServerSet voters, std::span<const Number> reached, Number known = {}) {
  ENSURE(!voters.empty());
  Number best = known;
  for (std::uint64_t left = voters.bits; left != 0; left &= left - 1) {
    const Number candidate = reached[static_cast<std::uint32_t>(std::countr_zero(left))];
    if (candidate <= best) [[likely]]
      continue;
    int ahead = 0;  // those that have it, less those that lack it
    for (std::uint64_t each = voters.bits; each != 0; each &= each - 1)
      ahead += reached[static_cast<std::uint32_t>(std::countr_zero(each))] >= candidate ? 1 : -1;
    if (ahead > 0) best = candidate;
  }
  return best;
}
/// The highest value that a quorum has reached, or `known` if that is higher; what `unknown` servers have does not
/// count. REQUIRES: as majority_has().
template <class Number>
[[nodiscard]] Number quorum_has(const Voters& voters, std::span<const Number> reached, ServerSet unknown = {},
                                Number known = {}) {
  if (!unknown.empty()) [[unlikely]] {
    std::array<Number, ServerSet::size_max> without{};
    ENSURE(reached.size() <= without.size());
    for (std::uint32_t rank = 0; rank < reached.size(); ++rank)
      if (!unknown.has(rank)) without[rank] = reached[rank];
    return quorum_has(voters, std::span<const Number>(without), {}, known);
  }
  const Number incoming = majority_has(voters.incoming, reached, known);
  if (voters.outgoing.empty()) [[likely]]
    return incoming;
  const Number outgoing = majority_has(voters.outgoing, reached, known);
  return incoming < outgoing ? incoming : outgoing;
}

/// Whether a log that ends with (`term`, `index`) is at least as up to date as one that ends with (`other_term`,
/// `other_index`): the later last term wins, then the longer log (§5.4.1).
[[nodiscard]] constexpr bool is_up_to_date(Term term, LogIndex index, Term other_term, LogIndex other_index) {
  return term != other_term ? term > other_term : index >= other_index;
}

}  // namespace orrery::raft
