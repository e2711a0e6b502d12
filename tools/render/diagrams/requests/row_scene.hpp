// Rows as the scene of a sequence diagram: a lane for each node that takes part, clients to the left of their servers.
#pragma once

#include <vector>

#include "tools/render/diagrams/requests/rows.hpp"
#include "tools/render/diagrams/sequence/scene.hpp"

namespace orrery::diagrams::requests {

[[nodiscard]] sequence::Scene scene_of(const std::vector<Row>& rows, const Story& story);

}  // namespace orrery::diagrams::requests
