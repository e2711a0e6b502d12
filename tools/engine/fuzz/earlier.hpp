// Handles what an earlier campaign left in the output directory. Nothing that may still be wanted is deleted: an
// unfinished campaign can be resumed, and a failure is kept until it is found again.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/engine/fuzz/journal/journal.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {

/// Holds the saved runs of doubts. Commands that take a directory skip it, because of its first character.
inline constexpr const char* undecided_directory = "_undecided";

inline constexpr const char* journal_name = "journal.jsonl";
inline constexpr const char* report_name = "report.json";

struct EarlierCampaign {
  std::optional<JournalContent> journal{};
  bool is_damaged = false;         ///< there is a journal that can't be read
  std::optional<Report> report{};  ///< nullopt: there is none, or the file is not Orrery's

  /// Whether the campaign ran to completion.
  [[nodiscard]] bool is_finished() const;
  /// The ids of the failure signatures that it found.
  [[nodiscard]] std::set<std::string> found() const;
};

/// The report in a directory. Returns nullopt if there is none, or if the file is not Orrery's.
[[nodiscard]] std::optional<Report> report_in(const std::filesystem::path& folder);

[[nodiscard]] EarlierCampaign earlier_campaign(const std::filesystem::path& folder);

/// How many seeds the campaign's shard has to run. Returns nullopt if only a time limit ends it.
[[nodiscard]] std::optional<std::uint64_t> seeds_asked(const JournalHead& head);

struct MovedCampaign {
  std::filesystem::path directory;
  std::vector<std::string> files;

  /// Whether a file has been written since the campaign ended with its report.
  [[nodiscard]] bool is_edited() const;
  void remove() const;
};

/// Moves the files that a campaign's report and journal list into a subdirectory that no command searches for
/// scenarios.
[[nodiscard]] MovedCampaign set_aside(const std::filesystem::path& folder, const EarlierCampaign& earlier);

/// The files next to a report that it refers to.
[[nodiscard]] std::set<std::string> files_of(const std::filesystem::path& directory, const Report& report);

/// Removes an earlier campaign's reports, which could be mistaken for the new campaign's, and the files that they refer
/// to.
void remove_reports(const std::filesystem::path& folder, const EarlierCampaign& earlier);

}  // namespace orrery::campaign
