// Saves a scenario that reproduces each distinct failure of a campaign, minimized if there is time for that.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "tools/engine/fuzz/campaign_directory.hpp"
#include "tools/engine/replay/origin.hpp"

namespace orrery::tools {

struct FailureFiles {
  const campaign::CampaignLimits& limits;
  const CampaignDirectory& directory;
  std::optional<std::chrono::milliseconds> shrink_time;  ///< for each failure; nothing: do not minimize
  FuzzListener& listener;

  /// Records the files in the report, and writes that after each failure, so that an interrupted campaign can resume
  /// from there. `before` is the earlier report of a resumed campaign, or null; its files are reused.
  void write(const std::vector<scenario::Scenario>& scenarios, const Overrides& overrides, campaign::Report& report,
             const campaign::Report* before) const;

 private:
  void save_at_once(const scenario::Scenario& scenario, const campaign::Report& report, campaign::Group group) const;
  void save(const scenario::Scenario& scenario, campaign::Group& group, const OriginalScenario& original) const;
  [[nodiscard]] std::optional<std::string> minimized_text(const scenario::Scenario& scenario,
                                                          campaign::Group& group) const;
};

}  // namespace orrery::tools
