// The files next to a campaign's report: for each distinct failure, a scenario that reproduces it, a diagram, and a
// page that explains it. Every rerun of the code under test happens in a child process, because it may crash.
#pragma once

#include <chrono>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "tools/base/console/console.hpp"
#include "tools/search/campaign/campaign.hpp"
#include "tools/search/campaign/report.hpp"
#include "tools/search/executor/worker_pool.hpp"
#include "tools/search/replay/origin.hpp"

namespace orrery::tools {

/// Runs `work` in a child process. Returns nothing if it is still running `patience` after an interrupt.
[[nodiscard]] std::optional<JobResult> outside(const WorkerLimits& limits, std::chrono::milliseconds patience,
                                               const std::function<std::string()>& work);

/// The settings for writing the files of a campaign's failures.
struct FailureFiles {
  const std::vector<scenario::Scenario>& scenarios;
  const campaign::CampaignLimits& limits;
  std::filesystem::path folder;
  std::optional<std::chrono::milliseconds> shrink_time;  ///< per failure; nothing: do not minimize
  Overrides overrides{};

  /// Writes each group's files, records them in the report, and then calls `written`. `before` is the earlier report of
  /// a resumed campaign, or null; its files are reused.
  void write(campaign::Report& report, const campaign::Report* before, const std::function<void()>& written,
             Console& console) const;

 private:
  void report_at_once(const campaign::Report& report, campaign::Group group, Console& console) const;
  void write_group(campaign::Group& group, const OriginalScenario& original, bool has_web_page, Console& console) const;
  void write_found(campaign::Group& group, const OriginalScenario& original, bool has_web_page, Console& console) const;
  [[nodiscard]] std::optional<std::string> minimized_text(campaign::Group& group, Console& console) const;
  void draw(const std::string& text, std::uint64_t decisive_event, campaign::Group& group, Console& console) const;
  void keep_log(const std::string& text, campaign::Group& group, Console& console) const;
  std::uint64_t explain(const std::string& text, bool has_web_page, campaign::Group& group, Console& console) const;
};

}  // namespace orrery::tools
