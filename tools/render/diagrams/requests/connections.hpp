// The connection and the transaction of a request, where they can explain a failure: transactions interleave, one is
// left open on a pooled connection, or a connection is reused while a reply is still due.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "tools/render/diagrams/requests/focus.hpp"

namespace orrery::diagrams::requests {

/// "connection 2, in the transaction begun at 1.2 s", by index into Activity::messages. Only for requests of the focus
/// between two nodes for which it matters. Connections are numbered in the order in which the focus uses them.
[[nodiscard]] std::map<std::size_t, std::string> connection_remarks(const Activity& activity, const Focus& focus);

}  // namespace orrery::diagrams::requests
