// Optional hints with which a system lets the model checker treat more states as equal (state and symmetry reduction).
// Without them, states also differ by their times, their node names and everything that each node has done.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/codec.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/message.hpp"
#include "algorithms/process/process.hpp"
#include "algorithms/process/types.hpp"

namespace orrery {

struct SystemSetup;

/// A checker's ghost state, as an unordered set of notes.
class Remembered {
 public:
  virtual ~Remembered() = default;
  /// `what` is a hash of everything except nodes. Nodes are passed separately because symmetry reduction permutes them.
  virtual void note(std::uint64_t what, NodeId who, NodeId whom) = 0;
  /// Notes numbers, strings, described types, and pairs and ordered containers of them. `name` tells a checker's notes
  /// apart. If the system declares that its servers are symmetric, the values must not contain nodes.
  template <class... Values>
  void note_values(std::string_view name, const Values&... values) {
    DigestSink sink;
    (add(sink, values), ...);
    note(mix(name_hash(name), sink.hash()), no_node, no_node);
  }
  /// Declares that what the checker does not note follows from each node's own sequence of events, in whatever order
  /// the nodes took turns. REQUIRES: the checker calls this in every state or in none.
  virtual void note_steps() {}

  /// Called by the simulator for each checker. Returns false to stop.
  virtual bool read(const Judge& checker) { return checker.recall(*this); }

 private:
  template <class Value>
  static void add(DigestSink& sink, const Value& value) {
    if constexpr (requires { typename Value::second_type; }) {
      add(sink, value.first);
      add(sink, value.second);
    } else if constexpr (requires { value.begin(); } && !std::is_same_v<Value, std::string>) {
      encode(sink, static_cast<std::uint64_t>(value.size()));
      for (const auto& element : value) add(sink, element);
    } else {
      encode(sink, value);
    }
  }
};

struct Exploring {
  /// Whether no handler and no property depends on a clock, given this setup and these commands from clients that name
  /// a server and never time out. If so, durations and times are not part of a state. Null means never.
  bool (*timeless)(const SystemSetup& setup, std::span<const Message> commands) = nullptr;
  /// Fields that are never read when the system is timeless.
  std::vector<std::string_view> unread{};

  /// Whether the servers then differ only in their names. Null means never.
  bool (*symmetric)(const SystemSetup& setup) = nullptr;
  std::vector<std::string_view> by_rank{};    ///< fields that are lists with an element for each server
  std::vector<std::string_view> unordered{};  ///< fields that are lists whose order follows from the servers' names
  std::vector<std::string_view> rank_sets{};  ///< types whose single number is a bit set of servers

  /// Whether the message can have no effect on this process, now or later, as long as the process keeps its disk. Such
  /// a message counts as delivered. Null means unknown.
  bool (*spent)(const Process& receiver, const Message& message) = nullptr;
};

}  // namespace orrery
