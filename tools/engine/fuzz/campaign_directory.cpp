// Any later build can read a finished campaign, but only the original build can run its remaining seeds.
#include "tools/engine/fuzz/campaign_directory.hpp"

#include <string_view>
#include <system_error>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/command_inputs.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"
#include "tools/engine/fuzz/report_json.hpp"

namespace orrery::tools {
namespace {

/// The first difference between two campaigns, or empty if they are the same.
std::string difference_of(const campaign::JournalHead& was, const campaign::JournalHead& is) {
  if (was.build != is.build) return fmt::format("this program ({})", is.build);
  if (was.targets != is.targets) return "a target";
  if (was.overrides != is.overrides) return "a command-line override";
  if (was.strategy != is.strategy) return "the strategy";
  if (was.seeds != is.seeds) return "the range of seeds";
  if (was.shard != is.shard) return "the shard";
  if (was.scenarios != is.scenarios) return "a scenario";
  if (was.limits != is.limits) return "a per-seed limit";
  return "";
}

std::string setting_of(const campaign::JournalHead& head, std::string_view option) {
  for (std::size_t i = 0; i + 1 < head.settings.size(); i += 2)
    if (head.settings[i] == option) return head.settings[i + 1];
  return "";
}

std::string unfinished_text(const std::string& path, const campaign::JournalContent& journal) {
  const std::optional<std::uint64_t> seeds = campaign::seeds_asked(journal.head);
  return fmt::format("{} holds an unfinished campaign of {}, {} done", path,
                     seeds ? counted(*seeds, "seed") : "seeds " + journal.head.seeds, grouped(journal.seeds));
}

}  // namespace

CampaignDirectory CampaignDirectory::resume(std::string path) {
  CampaignDirectory directory(std::move(path));
  const std::filesystem::path journal = directory.path() / campaign::journal_name;
  std::error_code failed;
  if (exists(journal, failed)) {
    directory.lock();
    directory.journal_ = campaign::read_journal(journal);
  }
  if (!directory.journal_)
    throw BadInput(fmt::format("--resume {}: {} not found; expected the --out directory of an earlier campaign",
                               directory.path_, campaign::journal_name));
  directory.before_ = campaign::report_in(directory.path());
  return directory;
}

void CampaignDirectory::check() const {
  check_output_directory(path(), {{campaign::journal_name, journal_ ? OutputKind::any : OutputKind::campaign_journal},
                                  {campaign::report_name, OutputKind::campaign_report},
                                  {"junit.xml", OutputKind::junit},
                                  {std::string(web_page_name), OutputKind::page}});
  if (const std::optional<campaign::Report> earlier = campaign::report_in(path()))
    for (const std::string& name : campaign::files_of(path(), *earlier))
      if (is_command_input(path() / name))
        throw BadInput(
            fmt::format("{}: is an input of this command, and a file of the campaign that it would replace; expected "
                        "another directory for --out",
                        (path() / name).string()));
}

void CampaignDirectory::lock() {
  create_output_directory(path());
  lock_ = std::make_unique<campaign::DirectoryLock>(path_);
}

void CampaignDirectory::begin(const campaign::JournalHead& head, std::size_t scenarios, FuzzListener& listener) {
  if (!journal_) return make_room(head, listener);
  const std::optional<std::uint64_t> seeds = campaign::seeds_asked(journal_->head);
  check_same_campaign(journal_->head, head, seeds && journal_->records >= *seeds * scenarios, listener);
}

void CampaignDirectory::check_same_campaign(campaign::JournalHead was, const campaign::JournalHead& head,
                                            bool is_covered, FuzzListener& listener) const {
  if (is_covered) was.build = head.build;
  if (const std::string difference = difference_of(was, head); !difference.empty())
    throw BadInput(
        fmt::format("--resume {}: {} differs from that of the original campaign; use the same settings, or start a new "
                    "campaign with --out",
                    path_, difference));
  if (!is_covered && !was.program.empty() && was.program != head.program)
    listener.on_warning(fmt::format(
        "note: {} was rebuilt since the campaign in {} started, so the failures found so far may have been fixed",
        program_name(), path_));
}

/// Resumes an unfinished campaign with the same settings. Moves aside any other, and the failures of a finished one.
void CampaignDirectory::make_room(const campaign::JournalHead& head, FuzzListener& listener) {
  lock();
  campaign::EarlierCampaign earlier = campaign::earlier_campaign(path());
  const bool has_begun = earlier.journal && earlier.journal->records > 0;
  const bool unfinished = earlier.is_damaged || (has_begun && !earlier.is_finished());
  const bool can_go_on = unfinished && earlier.journal && earlier.journal->head.program == head.program;
  std::string held = fmt::format("{} holds a {} that cannot be read", path_, campaign::journal_name);
  if (unfinished && earlier.journal) {
    held = unfinished_text(path_, *earlier.journal);
    const std::string difference = difference_of(earlier.journal->head, head);
    if (difference.empty() && can_go_on) {
      listener.on_warning(held + ": resuming it");
      journal_ = std::move(earlier.journal);
      before_ = std::move(earlier.report);
      return;
    }
    held += difference.empty() ? "; this program has been rebuilt since" : fmt::format("; {} differs", difference);
  }
  found_before_ = earlier.found();
  if (!earlier.is_damaged && !can_go_on && found_before_.empty()) {
    if (unfinished) listener.on_warning(held + ", and it found no failures: starting a new campaign");
    return campaign::remove_reports(path(), earlier);
  }
  aside_ = campaign::set_aside(path(), earlier);
  aside_is_unfinished_ = unfinished;
  if (unfinished)
    listener.on_warning(fmt::format("{}, so a new campaign starts; the old one was moved to {}, for --resume", held,
                                    shell_word(aside_.directory.string())));
}

campaign::Journal CampaignDirectory::open_journal(const campaign::JournalHead& head) const {
  if (!journal_) return {path() / campaign::journal_name, head};
  campaign::JournalHead own = journal_->head;
  own.settings = head.settings;
  return {path() / campaign::journal_name, *journal_, own};
}

const campaign::Report* CampaignDirectory::reusable_report(const campaign::JournalHead& head) const {
  if (!journal_ || journal_->head.program != head.program) return nullptr;
  for (const std::string_view option : {"--no-shrink", "--shrink-time"})
    if (setting_of(journal_->head, option) != setting_of(head, option)) return nullptr;
  return earlier_report();
}

void CampaignDirectory::write_report(const campaign::Report& report) const {
  write_output(path() / campaign::report_name, OutputKind::campaign_report, campaign::text_of(report));
}

void CampaignDirectory::finish(const campaign::Report& report, FuzzListener& listener) const {
  write_report(report);
  if (aside_.directory.empty() || aside_is_unfinished_ || found_before_.empty()) return;
  std::set<std::string> missing = found_before_;
  for (const auto& [id, group] : report.groups)
    for (const auto& [signature, of] : group.signatures) missing.erase(signature);
  if (missing.empty() && aside_.is_edited())
    return listener.on_note(aside_.directory.string() + " has the files of an earlier campaign, which were edited");
  if (missing.empty()) return aside_.remove();
  listener.on_note(fmt::format("{} has {} that an earlier campaign found and this one did not",
                               aside_.directory.string(), counted(missing.size(), "distinct failure")));
}

}  // namespace orrery::tools
