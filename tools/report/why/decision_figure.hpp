// The diagram of `orrery why`: one row per step or event, showing the percentage of reruns from there that fail.
#pragma once

#include <string>
#include <vector>

#include "tools/render/diagrams/output/figure.hpp"
#include "tools/render/diagrams/scene/options.hpp"
#include "tools/report/why/decision_words.hpp"

namespace orrery::tools {

[[nodiscard]] diagrams::Figure decision_figure(const std::string& title, const std::vector<DecisionRow>& rows);

}  // namespace orrery::tools
