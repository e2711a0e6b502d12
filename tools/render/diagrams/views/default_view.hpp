// Chooses a view from what happens in a run: a ring if keys move, the phases of a failover if there is one. The trace's
// header declares what a system can show, so no algorithm is named here.
#pragma once

#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

/// The view that shows the run's subject best, among those that can honor the options.
[[nodiscard]] const View& default_view(const Recording& recording, const ViewOptions& options);

/// Whether the options select messages that the default view need not show.
[[nodiscard]] bool selects_messages(const ViewOptions& options);

}  // namespace orrery::diagrams
