// Walks the event graph in whole rounds. One vote decides a contest, but a reader needs to see every request and
// every reply of its round.
#pragma once

#include "tools/render/diagrams/sequence/event_graph.hpp"

namespace orrery::diagrams::sequence {

/// A message, and the others of its type that the same handler sent.
[[nodiscard]] EventSet broadcast_of(const EventGraph& graph, Index message);

/// What led to the event, at most `hops` messages back. The chain ends at a timer, an operation or a restart.
[[nodiscard]] EventSet causes_of(const EventGraph& graph, Index event, int hops);

/// What followed from a handler, at most `hops` messages on, without repeats. `step` may be none.
[[nodiscard]] EventSet effects_of(const EventGraph& graph, Index step, int hops);

}  // namespace orrery::diagrams::sequence
