// The kinds of files that Orrery writes. A file is replaced only by one of its own kind, and its contents decide the
// kind: names and extensions are the user's choice.
#pragma once

#include <filesystem>
#include <string_view>

namespace orrery::tools {

enum class OutputKind {
  campaign_journal,
  campaign_report,
  core_file,
  csv,
  diagram,
  event_record,
  exported_run,
  grade_report,
  history,
  junit,
  log,
  maelstrom_results,
  manifest,
  pack,
  page,
  pcap,
  picks,
  saved_failure,
  saved_search,
  summary,
  trace,
  undecided_run,
  unmarked,  ///< looks like a file of the user's, as a generated scenario does: no file is of this kind
  any,       ///< for a file that is edited in place, or that the caller's record lists: every file is of this kind
};

/// Whether Orrery writes files of this kind that look like this one. False if it cannot be read.
[[nodiscard]] bool is_of_kind(const std::filesystem::path& file, OutputKind kind);

/// For messages: `a trace`.
[[nodiscard]] std::string_view noun_of(OutputKind kind);

}  // namespace orrery::tools
