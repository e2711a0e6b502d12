// The journal file marks a directory as a site. It has a header sentence a line for its audience, one for its pages,
// and one for each finished part. Unchanged files are hard-linked between the old and the new directory, so nothing is
// copied.
#include "tools/teach/pages/site_folder.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <sstream>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>

#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/base/output/output_file.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using trace::Json;

constexpr std::string_view kJournalName = "orrery-catalogue";
constexpr std::string_view kJournalHead =
    "This directory was created by `orrery catalogue`, which replaces only the files that are listed here.\n";

std::string line_of_part(const SitePart& part) {
  return trace::line_of({{"key", part.key}, {"files", part.files}, {"words", part.words}}) + "\n";
}

/// Returns nullopt if the line is truncated.
std::optional<SitePart> part_of_line(std::string_view line) {
  const Json json = scenario::guarded_json(line);
  if (!json.is_object() || !json.contains("key") || !json.contains("files") || !json.contains("words"))
    return std::nullopt;
  return SitePart{json.at("key").get<std::string>(), json.at("words").get<std::string>(),
                  json.at("files").get<std::vector<std::string>>()};
}

std::map<std::string, SitePart> parts_of_journal(const fs::path& folder) {
  std::map<std::string, SitePart> parts;
  const std::string text = read_file(folder / kJournalName).value_or("");
  for (std::string_view rest = text; !rest.empty();) {
    const std::size_t end = std::min(rest.find('\n'), rest.size());
    if (const std::optional<SitePart> part = part_of_line(rest.substr(0, end))) parts[part->key] = *part;
    rest.remove_prefix(std::min(end + 1, rest.size()));
  }
  return parts;
}

/// The value of the journal's line with this key, or null.
Json entry_of_journal(const fs::path& folder, const char* key) {
  std::istringstream lines(read_file(folder / kJournalName).value_or(""));
  for (std::string line; std::getline(lines, line);)
    if (const Json json = scenario::guarded_json(line); json.is_object() && json.contains(key)) return json.at(key);
  return {};
}

/// The files that the journal lists. Earlier versions listed no pages, so those among `wanted` are known by their kind.
std::set<std::string> files_of_site(const fs::path& folder, const std::set<std::string>& wanted) {
  std::set<std::string> files;
  if (const Json pages = entry_of_journal(folder, "pages"); pages.is_array()) {
    pages.get_to(files);
  } else {
    for (const std::string& name : wanted)
      if (is_of_kind(folder / name, OutputKind::page)) files.insert(name);
  }
  for (const auto& [key, part] : parts_of_journal(folder)) files.insert(part.files.begin(), part.files.end());
  return files;
}

/// Refuses to replace a site for another audience, which could expose the answers or remove them.
void refuse_others(const fs::path& folder, std::string_view readers) {
  const Json there = entry_of_journal(folder, "readers");
  if (there.is_string() && there.get<std::string>() != readers)
    throw BadInput(fmt::format(
        "{}: this directory contains a site for {}, which a site for {} would overwrite; choose another directory",
        folder.string(), there.get<std::string>(), readers));
}

bool stands_there(const fs::path& path) {
  std::error_code failed;
  return fs::exists(fs::symlink_status(path, failed));
}

void refuse_foreign(const fs::path& folder) {
  std::error_code failed;
  const bool is_empty = fs::is_directory(folder, failed) && fs::is_empty(folder, failed);
  if (stands_there(folder) && !is_empty && !stands_there(folder / kJournalName))
    throw BadInput(
        fmt::format("{}: not created by `orrery catalogue`, so it will not be overwritten; choose a new directory",
                    folder.string()));
}

}  // namespace

SiteFolder::SiteFolder(const std::string& site, std::string_view readers)
    : place_((fs::path(site) / "").parent_path()), making_(place_.string() + ".part"), readers_(readers) {
  refuse_foreign(place_);
  refuse_others(place_, readers);
  refuse_foreign(making_);
  check_output_directory(place_);
  create_output_directory(making_);
  lock();
  if (!stands_there(making_ / kJournalName))
    write_output(making_ / kJournalName, OutputKind::any, journal_text({}, {}));
}

// SITE.part is a temporary directory, which also holds the unlisted files of parts that were never finished.
SiteFolder::~SiteFolder() {
  std::error_code ignored;
  if (finished_ || parts_.empty()) fs::remove_all(making_, ignored);
}

// Locks the directory itself, so that no lock file is left behind.
void SiteFolder::lock() {
  lock_ = Descriptor(open(making_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (!lock_ || flock(lock_.number(), LOCK_EX | LOCK_NB) != 0)
    throw BadInput(fmt::format("{}: another `orrery catalogue` is already building this site", place_.string()));
}

void SiteFolder::check_replaceable(const std::set<std::string>& names) const {
  const std::set<std::string> own = files_of_site(place_, names);
  for (const std::string& name : names)
    if (!own.contains(name) && stands_there(place_ / name))
      throw BadInput(fmt::format("{}: not created by `orrery catalogue`, so it will not be overwritten; move it away",
                                 (place_ / name).string()));
}

bool SiteFolder::link(const std::string& name) const {
  std::error_code failed;
  const fs::path to = making_ / name;
  remove_outputs(making_, {name});
  create_output_directory(to.parent_path());
  fs::create_hard_link(place_ / name, to, failed);
  if (failed) fs::copy_file(place_ / name, to, failed);  // some file systems have no links
  return !failed;
}

bool SiteFolder::take_files(const SitePart& part, bool is_in_place) {
  return std::all_of(part.files.begin(), part.files.end(),
                     [&](const std::string& file) { return is_in_place ? stands_there(making_ / file) : link(file); });
}

std::map<std::string, SitePart> SiteFolder::take_over(const std::vector<std::string>& keys) {
  const Parts done = parts_of_journal(making_);
  const Parts old = parts_of_journal(place_);
  for (const std::string& key : keys) {
    const auto in_place = done.find(key);
    if (in_place != done.end() && take_files(in_place->second, true)) {
      parts_.insert(*in_place);
      continue;
    }
    const auto before = old.find(key);
    if (before != old.end() && take_files(before->second, false)) parts_.insert(*before);
  }
  write_output(making_ / kJournalName, OutputKind::any, journal_text(parts_, {}));
  journal_.emplace(making_ / kJournalName, OutputKind::any, OutputOptions{.mode = WriteMode::append});
  return parts_;
}

std::string SiteFolder::journal_text(const Parts& parts, const std::set<std::string>& pages) const {
  std::string text = fmt::format("{}{}\n{}\n", kJournalHead, trace::line_of({{"readers", readers_}}),
                                 trace::line_of({{"pages", pages}}));
  for (const auto& [key, part] : parts) text += line_of_part(part);
  return text;
}

void SiteFolder::add(const SitePart& part) {
  journal_.value().write(line_of_part(part));
  journal_->commit();
  parts_[part.key] = part;
}

void SiteFolder::write(const std::string& name, std::string_view text) {
  pages_.insert(name);
  const std::optional<std::string> before = read_file(place_ / name);
  if (before && *before == text && link(name)) return;
  create_output_directory((making_ / name).parent_path());
  write_output(making_ / name, OutputKind::any, text);
}

void SiteFolder::finish() {
  std::set<std::string> wanted = pages_;
  for (const auto& [key, part] : parts_) wanted.insert(part.files.begin(), part.files.end());
  check_replaceable(wanted);
  std::set<std::string> own = files_of_site(place_, wanted);
  std::vector<std::string> outdated;
  std::ranges::set_difference(own, wanted, std::back_inserter(outdated));
  // While files move, the journal lists those of both sites, and offers no part for reuse.
  own.insert(wanted.begin(), wanted.end());
  create_output_directory(place_);
  write_output(place_ / kJournalName, OutputKind::any, journal_text({}, own));
  for (const auto& [key, part] : parts_) move_outputs(making_, place_, part.files);
  move_outputs(making_, place_, {pages_.begin(), pages_.end()});
  remove_outputs(place_, outdated);
  write_output(place_ / kJournalName, OutputKind::any, journal_text(parts_, pages_));
  finished_ = true;
}

}  // namespace orrery::tools
