// ObligationCollector: a finished run and its list of obligations, as the parts that add to that list share them.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "sim/plan/doubts.hpp"
#include "sim/plan/fault_kinds.hpp"
#include "sim/plan/plan.hpp"
#include "sim/run/run.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

struct ObligationCollector {
  const Plan& plan;
  const World& world;
  RunResult& result;
  ObligationWriter list{result.remarks.obligations, plan.system_setup.stances};
  std::string stalled{};  ///< the ID of the first liveness property that did not come true
  std::string outage{};   ///< the same, if faults that never end explain that

  // These return an ID that may serve as a cause, or nothing.
  [[nodiscard]] std::string first_open(std::initializer_list<std::string_view> ids) const;
  [[nodiscard]] std::string first_open_about(std::string_view topic) const;
  [[nodiscard]] std::string_view lack_of_load() const;
};

[[nodiscard]] inline std::string id_of(const ClaimReport& claim) {
  return obligation_id(topics::property, claim.info.name);
}

}  // namespace orrery::sim
