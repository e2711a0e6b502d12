// The files of a campaign that are for people and CI systems: junit.xml, and for each distinct failure a diagram, the
// log of its programs, and a page that explains it.
#pragma once

#include <ctime>
#include <filesystem>
#include <optional>
#include <string>

#include "tools/engine/fuzz/fuzz_listener.hpp"
#include "tools/report/fuzz/failure_diagrams.hpp"

namespace orrery::tools {

[[nodiscard]] scenario::Scenario scenario_in_file(const SavedFailure& saved);
/// The run as the campaign made it, for a failure that is not minimized.
[[nodiscard]] RunSpec original_spec(const SavedFailure& saved, const sim::Plan& plan);

/// A file that cannot be made is reported to on_warning().
class CampaignFiles : public FuzzListener {
 public:
  /// `directory` is the campaign's, or empty if it has none. Throws NotBuilt.
  explicit CampaignFiles(std::filesystem::path directory);

  void on_saved_at_once(const campaign::Report& report, const SavedFailure& saved) override;
  void on_saved(const SavedFailure& saved) override;
  void on_end(const campaign::Report& report) override;

 protected:
  [[nodiscard]] const std::filesystem::path& directory() const { return directory_; }

 private:
  void keep_log(const SavedFailure& saved);
  void draw(const SavedFailure& saved);
  void explain(const SavedFailure& saved);
  void warn_of(const std::string& file, const std::string& why_not);

  std::filesystem::path directory_;
  const FailureDiagrams* diagrams_;  // null without a directory
  std::time_t begin_ = std::time(nullptr);
  std::optional<bool> has_web_page_;  // nothing until the first failure
};

}  // namespace orrery::tools
