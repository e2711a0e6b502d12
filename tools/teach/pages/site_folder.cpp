// The journal file marks a directory as a site. It has a header sentence and one line for each finished part. Unchanged
// files are hard-linked between the old and the new directory, so nothing is copied.
#include "tools/teach/pages/site_folder.hpp"

#include <algorithm>
#include <optional>
#include <sstream>
#include <system_error>
#include <utility>

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <unistd.h>

#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools {
namespace {

namespace fs = std::filesystem;
using trace::Json;

constexpr std::string_view kJournalName = "orrery-catalogue";
constexpr std::string_view kJournalHead =
    "This directory was created by `orrery catalogue`, which may replace everything in it.\n";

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

/// The audience of the existing site, or an empty string if its journal does not record one.
std::string readers_of_journal(const fs::path& folder) {
  std::istringstream lines(read_file(folder / kJournalName).value_or(""));
  for (std::string line; std::getline(lines, line);)
    if (const Json json = scenario::guarded_json(line); json.is_object() && json.contains("readers"))
      return json.at("readers").get<std::string>();
  return "";
}

/// Refuses to replace a site for another audience, which could expose the answers or remove them.
void refuse_others(const fs::path& folder, std::string_view readers) {
  const std::string there = readers_of_journal(folder);
  if (!there.empty() && there != readers)
    throw BadInput(fmt::format(
        "{}: this directory contains a site for {}, which a site for {} would overwrite; choose another directory",
        folder.string(), there, readers));
}

bool stands_there(const fs::path& path) {
  std::error_code failed;
  return fs::exists(fs::symlink_status(path, failed));
}

/// A site can take the place of an empty directory, unless the process is working in it.
bool is_replaceable_empty_directory(const fs::path& path) {
  std::error_code failed;
  return fs::is_directory(fs::symlink_status(path, failed)) && fs::is_empty(path, failed) &&
         !fs::equivalent(path, ".", failed);
}

void refuse_foreign(const fs::path& folder) {
  if (stands_there(folder) && !stands_there(folder / kJournalName))
    throw BadInput(
        fmt::format("{}: not created by `orrery catalogue`, so it will not be overwritten; choose a new directory",
                    folder.string()));
}

}  // namespace

SiteFolder::SiteFolder(const std::string& site, std::string_view readers)
    : place_((fs::path(site) / "").parent_path()),
      making_(place_.string() + ".part"),
      old_(making_.string() + ".old"),
      readers_(readers) {
  if (!is_replaceable_empty_directory(place_)) refuse_foreign(place_);
  refuse_others(place_, readers);
  refuse_foreign(making_);
  std::error_code failed;
  // An earlier build was interrupted between the two steps of finish().
  if (!stands_there(place_) && stands_there(old_ / kJournalName)) fs::rename(old_, place_, failed);
  const bool is_new = !stands_there(making_);
  fs::create_directories(making_, failed);
  if (failed) throw BadInput(fmt::format("{}: cannot be written", making_.string()));
  lock();
  if (is_new) write_journal({});
}

SiteFolder::~SiteFolder() {
  if (!finished_ && parts_.empty()) {
    std::error_code ignored;
    fs::remove_all(making_, ignored);
  }
  if (lock_ >= 0) close(lock_);
}

// Locks the directory itself, so that no lock file is left behind.
void SiteFolder::lock() {
  lock_ = open(making_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock_ >= 0 && flock(lock_, LOCK_EX | LOCK_NB) == 0) return;
  if (lock_ >= 0) close(lock_);
  throw BadInput(fmt::format("{}: another `orrery catalogue` is already building this site", place_.string()));
}

bool SiteFolder::link(const std::string& name) const {
  std::error_code failed;
  const fs::path to = making_ / name;
  fs::create_directories(to.parent_path(), failed);
  fs::remove(to, failed);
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
  write_journal(parts_);
  return parts_;
}

void SiteFolder::write_journal(const Parts& parts) {
  journal_.close();
  PendingFile file(making_ / kJournalName);
  file.write(kJournalHead);
  file.write(trace::line_of({{"readers", readers_}}) + "\n");
  for (const auto& [key, part] : parts) file.write(line_of_part(part));
  file.commit();
  journal_.open(making_ / kJournalName, std::ios::binary | std::ios::app);
}

void SiteFolder::add(const SitePart& part) {
  journal_ << line_of_part(part) << std::flush;
  parts_[part.key] = part;
}

void SiteFolder::write(const std::string& name, std::string_view text) {
  pages_.insert(name);
  const std::optional<std::string> before = read_file(place_ / name);
  if (before && *before == text && link(name)) return;
  std::error_code failed;
  fs::create_directories((making_ / name).parent_path(), failed);
  PendingFile file(making_ / name);
  file.write(text);
  file.commit();
}

void SiteFolder::sweep() const {
  std::set<std::string> wanted = pages_;
  wanted.emplace(kJournalName);
  for (const auto& [key, part] : parts_) wanted.insert(part.files.begin(), part.files.end());
  std::vector<fs::path> unwanted;
  for (const auto& entry : fs::recursive_directory_iterator(making_))
    if (!entry.is_directory() && !wanted.contains(entry.path().lexically_relative(making_).generic_string()))
      unwanted.push_back(entry.path());
  std::error_code ignored;
  for (const fs::path& path : unwanted) fs::remove(path, ignored);
  // Directories that end up empty, innermost first.
  std::vector<fs::path> folders;
  for (const auto& entry : fs::recursive_directory_iterator(making_))
    if (entry.is_directory()) folders.push_back(entry.path());
  for (auto folder = folders.rbegin(); folder != folders.rend(); ++folder)
    if (fs::is_empty(*folder, ignored)) fs::remove(*folder, ignored);
}

void SiteFolder::finish() {
  write_journal(parts_);
  sweep();
  journal_.close();
  std::error_code failed;
  if (stands_there(old_ / kJournalName)) fs::remove_all(old_, failed);
  failed.clear();
  // Only a site is moved aside. The second rename replaces an empty directory, and fails if that has gained files.
  if (stands_there(place_ / kJournalName)) fs::rename(place_, old_, failed);
  if (!failed) fs::rename(making_, place_, failed);
  if (failed) throw BadInput(fmt::format("{}: {}", place_.string(), failed.message()));
  finished_ = true;
  fs::remove_all(old_, failed);
}

}  // namespace orrery::tools
