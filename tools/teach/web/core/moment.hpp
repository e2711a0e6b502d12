// Everything that the page shows for one point in a run, as JSON. The keys are listed in
// tools/teach/web/core/README.md.
#pragma once

#include <cstdint>

#include <nlohmann/json.hpp>

#include "tools/teach/web/core/timeline.hpp"

namespace orrery::web {

using Json = nlohmann::ordered_json;

/// REQUIRES: `stop` is one of the timeline's.
[[nodiscard]] Json moment_json(Timeline& timeline, const Showing& showing, std::uint32_t stop);

/// The full state of a node: its process, observable state, disk and clock.
[[nodiscard]] Json node_json(Timeline& timeline, std::uint32_t stop, NodeId node);

/// The messages in flight and the marks between two times, for a space-time diagram. Messages beyond the first `most`
/// are only counted.
[[nodiscard]] Json stretch_json(const Timeline& timeline, Duration from, Duration to, std::size_t most);

/// The timeline's marks, from the record `first` of its outline on.
[[nodiscard]] Json marks_json(const Timeline& timeline, std::size_t first);

}  // namespace orrery::web
