// Files are moved one by one, the journal last. If the process is killed midway, the next one finds and moves the rest.
#include "tools/engine/fuzz/earlier.hpp"

#include <algorithm>
#include <system_error>

#include <fmt/format.h>

#include "tools/base/console/failure.hpp"
#include "tools/base/input/files.hpp"
#include "tools/base/input/run_inputs.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/base/output/directories.hpp"
#include "tools/engine/fuzz/report_json.hpp"

namespace orrery::campaign {
namespace {

namespace fs = std::filesystem;

constexpr const char* earlier_folder = ".earlier";  // hidden, so `run DIR` and `--known DIR` skip it

/// A diagram `x.svg` of several pages also has the files `x-1.svg`, `x-2.svg` and so on, which no report names.
std::set<std::string> diagram_pages(const fs::path& directory, const fs::path& diagram) {
  std::set<std::string> pages;
  std::error_code failed;
  while (true) {
    const std::string next = fmt::format("{}-{}.svg", diagram.stem().string(), pages.size() + 1);
    if (!fs::exists(directory / next, failed)) return pages;
    pages.insert(next);
  }
}

/// The report comes last because it names the other files. Without a report, no file is known to be the campaign's.
std::vector<std::string> reported_files(const fs::path& directory, const EarlierCampaign& earlier) {
  if (!earlier.report) return {};
  const std::set<std::string> named = files_of(directory, *earlier.report);
  std::vector<std::string> names(named.begin(), named.end());
  if (!names.empty()) names.emplace_back(tools::web_page_name);
  for (const ScenarioTally& scenario : earlier.report->scenarios)
    for (const auto& [key, tally] : scenario.obligations)
      if (!tally.file.empty()) names.push_back(undecided_directory / fs::path(tally.file).filename());
  names.insert(names.end(), {"junit.xml", report_name});
  return names;
}

}  // namespace

bool EarlierCampaign::is_finished() const {
  if (!report || report->interrupted || is_damaged) return false;
  return !journal || journal->records == report->seeds_run();
}

std::set<std::string> EarlierCampaign::found() const {
  if (!is_finished()) return journal ? journal->failures : std::set<std::string>();
  std::set<std::string> ids;
  for (const auto& [id, group] : report->groups)
    for (const auto& [signature, of] : group.signatures) ids.insert(signature);
  return ids;
}

std::optional<Report> report_in(const fs::path& folder) {
  const auto text = tools::read_file(folder / report_name);
  if (!text) return std::nullopt;
  try {
    return read_report(report_name, *text);
  } catch (const tools::BadInput&) {
    return std::nullopt;
  }
}

EarlierCampaign earlier_campaign(const fs::path& folder) {
  EarlierCampaign earlier;
  try {
    earlier.journal = read_journal(folder / journal_name);
  } catch (const tools::BadInput&) {
    earlier.is_damaged = true;
  }
  earlier.report = report_in(folder);
  return earlier;
}

std::optional<std::uint64_t> seeds_asked(const JournalHead& head) {
  const std::optional<std::uint64_t> all = Seeds::parse(head.seeds, 1).size();
  if (!all) return std::nullopt;
  return seeds_of_shard(parse_shard(head.shard, [](const char*) -> const char* { return nullptr; }), *all);
}

std::set<std::string> files_of(const fs::path& directory, const Report& report) {
  std::set<std::string> names;
  for (const auto& [id, group] : report.groups) {
    for (const std::string& name :
         {group.reproduction.file, group.reproduction.diagram, group.reproduction.picks, group.reproduction.page,
          group.reproduction.log,
          group.reproduction.file.empty() ? "" : tools::manifest_path(group.reproduction.file).string()})
      if (!name.empty() && fs::path(name).filename() == name) names.insert(name);
    if (names.contains(group.reproduction.diagram)) names.merge(diagram_pages(directory, group.reproduction.diagram));
  }
  return names;
}

void remove_reports(const fs::path& folder, const EarlierCampaign& earlier) {
  tools::remove_outputs(folder, reported_files(folder, earlier));
}

MovedCampaign set_aside(const fs::path& folder, const EarlierCampaign& earlier) {
  std::vector<std::string> names = reported_files(folder, earlier);
  for (const std::string& id : earlier.found())  // saved when they were found, before there was a report
    names.insert(names.end(), {id + ".json", id + ".picks.json"});
  names.emplace_back(journal_name);
  fs::path place;
  for (unsigned number = 1; place.empty() || exists(symlink_status(place)); ++number)
    place = folder / earlier_folder / std::to_string(number);
  MovedCampaign moved{place, tools::move_outputs(folder, place, names)};
  tools::remove_empty_directory(folder / undecided_directory);
  return moved;
}

bool MovedCampaign::is_edited() const {
  std::error_code failed;
  const fs::file_time_type end = last_write_time(directory / report_name, failed);
  return !failed && std::ranges::any_of(files, [&](const std::string& name) {
    return name != "junit.xml" && name != journal_name && last_write_time(directory / name, failed) > end;
  });
}

void MovedCampaign::remove() const {
  tools::remove_outputs(directory, files);
  tools::remove_empty_directory(directory);
  tools::remove_empty_directory(directory.parent_path());
}

}  // namespace orrery::campaign
