// The HTML page that explains a failure: the failure rate of reruns from each point, the events that led to
// the failure, the system's own table, the scenario, and the command that reproduces it.
#pragma once

#include <string>

#include "sim/scenario/load.hpp"
#include "sim/search/futures.hpp"
#include "tools/render/html/placed_figures.hpp"

namespace orrery::tools {

struct WhyWords {
  std::string target;  ///< where the failure was found
  std::string text;    ///< of the scenario that shows it; empty: `target` itself does
  std::string name;    ///< of the file that a reader saves it as
  std::string play{};  ///< the URL of the interactive replay; empty: none
};

/// `scenario` is the one that was analyzed, and fails with `seed`. Throws BadInput if a diagram can't be drawn.
[[nodiscard]] std::string why_page(const scenario::Scenario& scenario, std::uint64_t seed, const sim::Decision& found,
                                   const WhyWords& words, const PlaceFigures& place);

}  // namespace orrery::tools
