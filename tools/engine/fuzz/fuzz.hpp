// Fuzzing, from a request to a report: runs the seeds in worker processes, groups the failures, checks that they
// repeat, and saves a minimized scenario for each. `orrery fuzz` and orrery::Test both call this.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "tools/base/input/loading.hpp"
#include "tools/engine/fuzz/campaign_directory.hpp"
#include "tools/engine/fuzz/fuzz_listener.hpp"

namespace orrery::tools {

struct FuzzRequest {
  std::vector<scenario::Scenario> scenarios;
  Selection selection;  ///< from which they were loaded
  std::vector<PassedOver> skipped{};  ///< the scenarios of its directories that cannot be run; each is a doubt
  campaign::Seeds seeds;
  campaign::Shard shard{};
  campaign::CampaignLimits limits{};
  bool runs_baseline = true;        ///< see baseline.hpp
  bool requires_sometimes = false;  ///< every reachability property has to be reached
  std::string known{};              ///< the directory of known failures; empty: there are none
  TargetLoader load{};              ///< for those

  /// For the journal, the report and the failures; nothing: no file is written. If it was opened with resume(), the
  /// request has to be for the same campaign.
  std::optional<CampaignDirectory> directory{};
  std::optional<std::chrono::milliseconds> shrink_time{};  ///< for each failure; nothing: none is minimized
  // The options behind the request, as JournalHead has them.
  std::vector<std::string> limit_words{};
  std::vector<std::string> setting_words{};
};

/// After an interrupt, the report is of the seeds until then. Throws BadInput. REQUIRES: this process has one thread.
[[nodiscard]] campaign::Report fuzz(FuzzRequest request, FuzzListener& listener);

}  // namespace orrery::tools
