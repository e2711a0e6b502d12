// Lets the views and exports that draw one arrow per record show requests instead of packets.
#pragma once

#include <optional>

#include "tools/render/diagrams/scene/view.hpp"

namespace orrery::diagrams::requests {

/// A copy of the recording with one packet for each message, whose type is `Request` or `Reply` and whose label is the
/// decoded text. If that packet was lost, the retransmission that replaced it is kept too. Returns nothing if the run
/// has no packets, or if the options ask for packets, by `packets` or by naming their types in `only`.
[[nodiscard]] std::optional<Recording> decoded_run(const Recording& recording, const ViewOptions& options);

}  // namespace orrery::diagrams::requests
