// Chooses the events that explain a violation, besides its evidence.
#pragma once

#include <vector>

#include "tools/render/diagrams/sequence/subject.hpp"

namespace orrery::diagrams::sequence {

/// Sets the explanations of a subject that has evidence. They start from `allowed`, which is sorted, but may reach
/// beyond it.
void explain_failure(const EventGraph& graph, const std::vector<Index>& allowed, Subject& subject);

}  // namespace orrery::diagrams::sequence
