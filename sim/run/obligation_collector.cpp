// Causes are found by ID, so a part can name only what an earlier part has listed.
#include "sim/run/obligation_collector.hpp"

#include <algorithm>

namespace orrery::sim {

std::string ObligationCollector::first_open(std::initializer_list<std::string_view> ids) const {
  const auto* const found = std::ranges::find_if(ids, [this](std::string_view id) { return list.is_open(id); });
  return found == ids.end() ? "" : std::string(*found);
}

std::string ObligationCollector::first_open_about(std::string_view topic) const {
  for (const Obligation& each : result.remarks.obligations)
    if (topic_of(each.id) == topic && list.is_open(each.id)) return each.id;
  return {};
}

std::string_view ObligationCollector::lack_of_load() const {
  return result.remarks.evidence.operations_succeeded == 0 ? doubts::no_load.name : "";
}

}  // namespace orrery::sim
