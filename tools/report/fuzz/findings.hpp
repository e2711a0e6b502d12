// What a campaign has to report, as one list that the terminal and Markdown both show. No text here is escaped yet.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tools/engine/verdict/report.hpp"

namespace orrery::tools {

struct CampaignFinding {
  /// In the order in which they are reported. A result is that of a file or of one of its variants.
  enum class Kind : std::uint8_t { failure, doubt, known_failure, fixed, result };
  struct Detail {
    std::string_view word;
    std::vector<std::string> lines;
  };

  Kind kind{};
  std::string scenario;
  std::string headline;
  std::string reason{};    ///< of a failure or a doubt, for the first line of the report
  std::string evidence{};  ///< may have several lines
  std::vector<Detail> details{};

  void add(std::string_view word, std::string line) {
    if (!line.empty()) details.push_back({word, {std::move(line)}});
  }
};

/// Where the files of failures are, as the reader would write it. Empty: there are none.
struct FailureDirectories {
  std::string campaign{};
  std::map<std::string, std::string> of_group{};  ///< instead, for merged shards
};

/// `is_verbose`: each result has its counts, and what was not exercised.
[[nodiscard]] std::vector<CampaignFinding> findings_of(const campaign::Report& whole,
                                                       const FailureDirectories& directories, bool is_verbose);
[[nodiscard]] CampaignFinding finding_of(const campaign::Report& report, const campaign::Group& group,
                                         const std::string& directory);

}  // namespace orrery::tools
