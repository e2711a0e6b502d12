// Shows a campaign on the console's standard error while it runs, besides writing its files.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "tools/report/fuzz/campaign_files.hpp"
#include "tools/report/fuzz/fuzz_progress.hpp"
#include "tools/report/results/shrink_progress.hpp"

namespace orrery::tools {

class CampaignConsole final : public CampaignFiles {
 public:
  /// `summary`: the file for the summary in Markdown; may be empty.
  CampaignConsole(Console& console, const std::string& directory, std::string summary)
      : CampaignFiles(directory), console_(console), summary_(std::move(summary)) {}

  void on_warning(std::string_view text) override;
  void on_note(std::string_view text) override;
  void on_start(std::optional<std::chrono::milliseconds> time) override { seeds_.emplace(console_, time); }
  void on_progress(const campaign::CampaignProgress& progress) override { seeds_.value().show(progress); }
  void on_failure(const campaign::SeedRecord& record) override;
  void on_seeds_done() override { seeds_.reset(); }
  void on_saved_at_once(const campaign::Report& report, const SavedFailure& saved) override;
  void on_minimizing(const campaign::Group& group) override;
  void on_minimizing_progress(std::string_view line) override;
  void on_minimized() override { minimizing_.reset(); }
  void on_end(const campaign::Report& report) override;

 private:
  Console& console_;
  std::string summary_;
  std::optional<FuzzProgress> seeds_;
  std::optional<ShrinkProgress> minimizing_;
};

}  // namespace orrery::tools
