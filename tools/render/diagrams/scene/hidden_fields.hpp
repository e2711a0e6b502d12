// What a diagram adds to labels. A system labels its messages for the runs in which all goes well, but a
// bug is often in a field that the label omits, such as a serial number or a lease time, or in a missing disk sync.
#pragma once

#include <map>
#include <string>

#include "tools/render/events/event_graph.hpp"

namespace orrery::diagrams {

/// The first request of each type from this node that has a duration in it, such as that of a lease or a session.
[[nodiscard]] EventSet time_limits_of(const EventGraph& graph, Index node);

/// As in "index 2": those of the fields that the event has and its label omits. They are JSON pointers.
[[nodiscard]] std::string tested_fields(const EventGraph& graph, Index event, const std::set<std::string>& fields);

/// "serial 2, after fsync", for those of the `shown` events that have something to add. All events of a type get the
/// same fields, so that a reader can compare them. `cited` are the events that the violation cites.
[[nodiscard]] std::map<Index, std::string> hidden_fields(const EventGraph& graph, const EventSet& shown,
                                                         const EventSet& cited);

}  // namespace orrery::diagrams
