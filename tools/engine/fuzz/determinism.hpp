// Before a campaign reports a failure, it repeats the run in a fresh process. If that run differs, it reports
// nondeterminism instead of the violation: the code under test does not depend on its seed alone, so no run can be
// trusted, minimized or replayed until that is fixed. It also repeats a sample of the passing seeds, because state that
// outlives a run can hide a bug in all of them.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/engine/fuzz/campaign.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::tools {

/// Of each scenario, every 50th passing seed and the last.
class PassingSample {
 public:
  void offer(const campaign::SeedRecord& record);
  /// Repeats each in a fresh process, and adds a failure `nondeterminism` for each scenario in which one differs.
  void check(const std::vector<scenario::Scenario>& scenarios, const campaign::CampaignLimits& limits,
             campaign::Report& report) const;

 private:
  struct Sample {
    std::uint64_t offered = 0;
    std::vector<campaign::Group> runs;  // each as a group without a failure
  };
  std::map<std::uint64_t, Sample> by_scenario_;
};

/// Reruns each group's representative seed twice in a fresh process. If a run differs, the group becomes
/// `nondeterminism`, with the first differing event, node and field, and the common causes. A failure that killed its
/// process is kept, since it has already occurred twice, and its evidence gains the event, handler and property.
/// `before` is the finished report of the same campaign, whose results are reused, or null. Costs two runs per group.
void check_determinism(const std::vector<scenario::Scenario>& scenarios, const campaign::CampaignLimits& limits,
                       const campaign::Report* before, campaign::Report& report);

}  // namespace orrery::tools
