// The output directory of a campaign. One process holds it at a time. What an earlier campaign has left there is
// resumed if it is the same campaign, and otherwise kept for as long as it may be wanted.
#pragma once

#include <cstddef>
#include <filesystem>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "tools/engine/fuzz/directory_lock.hpp"
#include "tools/engine/fuzz/earlier.hpp"
#include "tools/engine/fuzz/fuzz_listener.hpp"
#include "tools/engine/fuzz/journal/journal.hpp"

namespace orrery::tools {

/// Its functions throw BadInput.
class CampaignDirectory {
 public:
  /// Touches nothing until begin().
  explicit CampaignDirectory(std::string path) : path_(std::move(path)) {}
  /// Takes over the campaign in this directory.
  [[nodiscard]] static CampaignDirectory resume(std::string path);

  [[nodiscard]] std::filesystem::path path() const { return path_; }
  /// Of the campaign that is resumed, or null.
  [[nodiscard]] const campaign::JournalContent* journal() const { return journal_ ? &*journal_ : nullptr; }
  /// The report that this campaign had written before it was resumed, or null.
  [[nodiscard]] const campaign::Report* earlier_report() const { return before_ ? &*before_ : nullptr; }
  /// The same, if the files that it lists are what this campaign would write.
  [[nodiscard]] const campaign::Report* reusable_report(const campaign::JournalHead& head) const;

  /// Throws if the campaign could not write here, or would replace an input or a file that is not a campaign's.
  void check() const;
  /// Makes it the directory of this campaign. After resume(), checks that it is.
  void begin(const campaign::JournalHead& head, std::size_t scenarios, FuzzListener& listener);
  /// REQUIRES: begin() was called.
  [[nodiscard]] campaign::Journal open_journal(const campaign::JournalHead& head) const;
  void write_report(const campaign::Report& report) const;
  /// Writes the report. Deletes an earlier campaign's files if this one has found all its failures again, unless it
  /// can still be resumed.
  void finish(const campaign::Report& report, FuzzListener& listener) const;

 private:
  void lock();
  void check_same_campaign(campaign::JournalHead was, const campaign::JournalHead& head, bool is_covered,
                           FuzzListener& listener) const;
  void make_room(const campaign::JournalHead& head, FuzzListener& listener);

  std::string path_;
  std::unique_ptr<campaign::DirectoryLock> lock_;
  std::optional<campaign::JournalContent> journal_;
  std::optional<campaign::Report> before_;
  campaign::MovedCampaign aside_;       // another campaign's findings, if they were moved
  std::set<std::string> found_before_;  // the failures that it had found
  bool aside_is_unfinished_ = false;    // then it stays, because the program that began it can resume it
};

}  // namespace orrery::tools
