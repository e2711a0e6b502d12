// CrashContext records what this process's world is doing. After a segfault, an exit() or an infinite loop in the code
// under test, the process cannot report where it was. So this is written in advance, to memory that the parent process
// may own and read afterward.
#pragma once

#include <cstdint>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/types.hpp"
#include "sim/world/event.hpp"

namespace orrery::sim {

struct CrashContext {
  enum class Doing : std::uint8_t {
    nothing,   ///< no code under test runs
    handling,  ///< a process is handling the event, or the world is applying its effects
    judging,   ///< a checker is running
  };
  std::uint64_t event = 0;  ///< the number of events so far, including this one
  Duration now{};
  std::uint64_t argument = 0;     ///< of the event
  const Type* message = nullptr;  ///< deliver: what arrives; static storage
  NodeId node = no_node;
  NodeId from = no_node;
  std::uint32_t judge = 0;  ///< judging: the checker's index in Parts::judges()
  EventKind kind = EventKind::start;
  Doing doing = Doing::nothing;
  bool has_read_clock = false;        ///< set when code under test reads a clock; cleared by whoever wants to know
  std::uint64_t milestones = 0;       ///< see fatal_milestone.hpp
  std::uint64_t fatal_milestone = 0;  ///< 0: none

  void begin(std::uint64_t number, Duration time, const Event& what) {
    event = number;
    now = time;
    argument = what.argument;
    message = what.message.empty() ? nullptr : &what.message.type();
    node = what.node;
    from = what.from;
    kind = what.kind;
    doing = Doing::handling;
  }
};

/// Where worlds record it by default. A parent that forks a process may redirect it.
inline constinit CrashContext own_crash_context;
inline constinit CrashContext* crash_context = &own_crash_context;

}  // namespace orrery::sim
