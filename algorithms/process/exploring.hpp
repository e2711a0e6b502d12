// Exploring: what a system says of itself so that a search through all orders of events may take more states for one.
// None of it is needed: without it a system is searched with its times, its names and all that each node has done.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "algorithms/process/message.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/types.hpp"

namespace orrery {

struct SystemSetup;

/// What a judge remembers, as a set of notes: their order does not count.
class Remembered {
 public:
  virtual ~Remembered() = default;
  /// `what`: a hash of all that is no node. Nodes stand apart, since they may be exchanged.
  virtual void note(std::uint64_t what, NodeId who, NodeId whom) = 0;
};

struct Exploring {
  /// Whether, set up so and asked for these commands by clients that name a server and never give up, no handler and no
  /// claim acts on what a clock says. Then durations and times are no part of a state. Null: never.
  bool (*timeless)(const SystemSetup& setup, std::span<const Message> commands) = nullptr;
  /// Fields that nobody reads where it is timeless.
  std::vector<std::string_view> unread{};

  /// Whether its servers then differ in nothing but their names. Null: never.
  bool (*symmetric)(const SystemSetup& setup) = nullptr;
  std::vector<std::string_view> by_rank{};    ///< fields that are lists with an element for each server
  std::vector<std::string_view> unordered{};  ///< fields that are lists whose order follows from the servers' names
  std::vector<std::string_view> rank_sets{};  ///< types whose one number has a bit for each server

  /// Whether the message does nothing at this process, now and whatever becomes of it while it keeps its disk: as if it
  /// had arrived. Null: nobody can tell.
  bool (*spent)(const Process& receiver, const Message& message) = nullptr;
};

}  // namespace orrery
