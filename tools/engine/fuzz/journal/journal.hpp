// A campaign's journal: a header that identifies the campaign, then one line per completed seed, in order. An
// interrupted campaign can resume from it, wherever the file ends: a truncated last line is ignored.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/base/output/output_file.hpp"
#include "tools/engine/fuzz/journal/packed_record.hpp"
#include "tools/engine/verdict/record.hpp"

namespace orrery::campaign {

/// What identifies a campaign. A different build or different scenario files make it a different campaign.
struct JournalHead {
  std::string build;
  std::vector<std::string> targets;
  std::vector<std::string> overrides;  ///< --set and the like, one word each
  std::string strategy;
  std::string seeds;
  std::string shard;                    ///< I/N
  std::string scenarios;                ///< a digest of the files' contents
  std::vector<std::string> limits;      ///< per-seed limits: --seed-time and the like, one word each
  std::string program{};                ///< program_digest() of the program that started it; empty: unknown
  std::vector<std::string> settings{};  ///< its other command-line arguments
  bool operator==(const JournalHead&) const = default;
};

/// A summary of a journal. Its size does not grow with the number of seeds; read_records() gives the records.
struct JournalContent {
  JournalHead head;
  std::uint64_t records = 0;
  std::uint64_t seeds = 0;             ///< the records of the first scenario
  std::set<std::string> failures{};    ///< the IDs of the failure signatures
  std::chrono::milliseconds spent{0};  ///< approximate time spent on its seeds
  RecordPacker packer{};               ///< knows all the names that are in it
  std::uint64_t whole = 0;             ///< bytes up to the end of the last complete line
  bool is_own_text = true;             ///< can be appended to: written by this version and not rewritten since
  bool lacks_obligations = false;      ///< only migration/ sets and reads this
};

/// Returns nullopt if there is no journal or its first line is incomplete. Throws tools::BadInput if the file is not a
/// journal.
[[nodiscard]] std::optional<JournalContent> read_journal(const std::filesystem::path& path);

using RecordSink = std::function<void(SeedRecord record)>;
/// Passes each record to `sink`, in order. Throws like read_journal().
void read_records(const std::filesystem::path& path, const RecordSink& sink);

/// Writes a journal line by line. Once append() returns, the line survives the death of this process. It is synced
/// every few seconds.
class Journal {
 public:
  /// Starts a new journal, replacing any existing file. Throws tools::BadInput.
  Journal(const std::filesystem::path& path, const JournalHead& head);
  /// Resumes a journal and discards an incomplete last line. `head` is the journal's own header, possibly with new
  /// settings. A journal that cannot be appended to is rewritten.
  Journal(const std::filesystem::path& path, const JournalContent& content, const JournalHead& head);

  /// `spent`: the total time so far. Throws tools::BadInput with advice on how to resume.
  void append(const SeedRecord& record, std::chrono::milliseconds spent);
  /// Records the total time after the last seed.
  void end(std::chrono::milliseconds spent);

 private:
  void write(const std::string& lines);

  std::unique_ptr<tools::OutputFile> out_;
  RecordPacker packer_;
  std::chrono::milliseconds noted_{0};
};

}  // namespace orrery::campaign
