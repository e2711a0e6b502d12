// The label of each kind of event in a sequence diagram.
#pragma once

#include <string>

#include "tools/render/diagrams/sequence/event_graph.hpp"

namespace orrery::diagrams::sequence {

/// Empty for a violation, whose evidence has a box of its own, and for a change of state with no simple field.
[[nodiscard]] std::string text_of(const EventGraph& graph, Index event);

/// "lock queued" for `LockQueued` and for `lock_queued`.
[[nodiscard]] std::string name_in_words(const std::string& name);

/// A label cannot hold the names of nodes, so "suspects" becomes "suspects (n3)".
[[nodiscard]] std::string fact_text(const TraceHeader& header, std::size_t reporter, const FactObserved& fact);

/// Why a message did not arrive; empty if it did.
[[nodiscard]] std::string fate_text(const Flight& flight);

/// Whether the event is a reply whose label says no, a fact that the system declares a rejection, a loss of log
/// entries, or an operation that did not succeed.
[[nodiscard]] bool is_refusal(const EventGraph& graph, Index event);
[[nodiscard]] bool is_refusal(const Story& story, const Flight& flight);

}  // namespace orrery::diagrams::sequence
