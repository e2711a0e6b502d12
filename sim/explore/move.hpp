// Move: one thing that a search may choose to happen next.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <tuple>

#include "algorithms/process/types.hpp"
#include "sim/explore/budget.hpp"
#include "sim/world/choice_sources.hpp"

namespace orrery::explore {

struct Move {
  enum class Kind : std::uint8_t {
    deliver,
    persist,  ///< the oldest sync of the node is answered
    ask,      ///< the client is asked for its next operation
    fire,     ///< a timer
    restart,
    crash,      ///< how much survives of what was not synced is a pick
    wipe,       ///< the node begins anew with an empty disk
    duplicate,  ///< a message arrives, and stays in flight as well
    drop,       ///< on an ordered link: a message is lost, and all behind it
    isolate,    ///< all that is in flight on ordered links from and to the node is lost
  };
  Kind kind{};
  NodeId node{};            ///< to whom it happens
  std::uint32_t what = 0;   ///< of a message: its letter; fire: the timer; ask: the place in Budget::asks
  std::uint32_t which = 0;  ///< of a message on an ordered link: how many are before it; ask: the server, or no_node

  [[nodiscard]] bool is_about_message() const {
    return kind == Kind::deliver || kind == Kind::duplicate || kind == Kind::drop;
  }
  [[nodiscard]] auto order() const { return std::tuple(kind, node.value, what, which); }
  bool operator==(const Move&) const = default;
};

/// A timer costs nothing where it raises the rank of its node: it begins a term.
[[nodiscard]] inline std::optional<Cost> cost_of(Move::Kind kind, bool raises_rank) {
  using Kind = Move::Kind;
  switch (kind) {
    case Kind::fire:
      return raises_rank ? std::nullopt : std::optional(Cost::timers);
    case Kind::crash:
      return Cost::crashes;
    case Kind::restart:
      return Cost::restarts;
    case Kind::wipe:
      return Cost::wipes;
    case Kind::duplicate:
      return Cost::duplicates;
    case Kind::drop:
      return Cost::drops;
    case Kind::isolate:
      return Cost::partitions;
    default:
      return std::nullopt;
  }
}

/// A move, or a part of one, as a step of a scenario has it.
struct Act {
  Move move;
  NodeId from = no_node;       ///< of a message: its sender,
  std::string_view type{};     ///< its type,
  std::uint32_t ordinal = 0;   ///< the how manieth it is of those in flight that have both, from 1,
  std::uint32_t matching = 0;  ///< and how many they are
  sim::Foretold::Answers picks{};
};

}  // namespace orrery::explore
