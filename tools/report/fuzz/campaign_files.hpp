// The files of a campaign that are for people and CI systems: junit.xml, and for each distinct failure a diagram, the
// log of its programs, and a page that explains it.
#pragma once

#include <cstdint>
#include <ctime>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>

#include "tools/engine/fuzz/fuzz_listener.hpp"

namespace orrery::tools {

/// A file that cannot be made is reported to on_warning().
class CampaignFiles : public FuzzListener {
 public:
  /// `directory` is the campaign's, or empty if it has none.
  explicit CampaignFiles(std::filesystem::path directory) : directory_(std::move(directory)) {}

  void on_saved_at_once(const campaign::Report& report, const SavedFailure& saved) override;
  void on_saved(const SavedFailure& saved) override;
  void on_end(const campaign::Report& report) override;

 protected:
  [[nodiscard]] const std::filesystem::path& directory() const { return directory_; }

 private:
  void keep_log(const SavedFailure& saved);
  void draw(const SavedFailure& saved, std::uint64_t decisive_event);
  [[nodiscard]] std::uint64_t explain(const SavedFailure& saved);
  void warn_of(const std::string& file, const std::string& why_not);

  std::filesystem::path directory_;
  std::time_t begin_ = std::time(nullptr);
  std::optional<bool> has_web_page_;  // nothing until the first failure
};

}  // namespace orrery::tools
