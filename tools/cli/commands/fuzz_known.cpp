// A saved failure is rerun at most once, when a new failure first matches its signature.
#include "tools/cli/commands/fuzz_known.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <ostream>
#include <system_error>

#include <fmt/format.h>

#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/cli/commands/fuzz_files.hpp"
#include "tools/search/campaign/trail.hpp"
#include "tools/search/runs/reproduction.hpp"

namespace orrery::tools {

/// The scenarios under the directory, sorted by name, skipping hidden directories. A file that is not valid JSON is
/// matched only by its name.
std::vector<KnownFailures::Kept> KnownFailures::kept_below(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code failed;
  if (!fs::is_directory(folder, failed))
    throw BadInput(fmt::format("--known {}: expected a directory of saved failures", folder));
  std::vector<Kept> kept;
  for (fs::recursive_directory_iterator it(folder), end; it != end; ++it) {
    const fs::directory_entry& entry = *it;
    if (entry.is_directory() && entry.path().filename().string().starts_with('.')) it.disable_recursion_pending();
    if (!entry.is_regular_file() || entry.path().extension() != ".json") continue;
    std::set<std::string>& groups = kept.emplace_back(Kept{entry.path().string(), {}}).groups;
    groups.insert(entry.path().stem().string());
    const trace::Json json = trace::Json::parse(read_plain(entry.path()).text, nullptr, false);
    if (!json.is_object() || !json.contains("origin") || !json["origin"].is_object()) continue;
    if (const auto group = json["origin"].find("group"); group != json["origin"].end() && group->is_string())
      groups.insert(group->get<std::string>());
  }
  std::ranges::sort(kept, [](const Kept& a, const Kept& b) { return a.file < b.file; });
  return kept;
}

KnownFailures::KnownFailures(const std::string& folder, const WorkerLimits& limits, Console& console)
    : limits_(limits), console_(console) {
  if (!folder.empty()) kept_ = kept_below(folder);
}

bool KnownFailures::has(const campaign::Failure& failure) {
  campaign::Failure older = failure;
  older.trail = campaign::without_mark(failure.trail);
  const std::string id = campaign::group_of(failure);
  const std::string older_id = campaign::group_of(older);
  // Try all matches, so that every fixed one is reported.
  return std::ranges::count_if(kept_, [&](const Kept& kept) {
           return (kept.groups.contains(id) || kept.groups.contains(older_id)) && saved_failure_reproduces(kept.file);
         }) > 0;
}

bool KnownFailures::saved_failure_reproduces(const std::string& file) {
  if (const auto known = tried_.find(file); known != tried_.end()) return known->second;
  const auto answer = outside(limits_, std::chrono::milliseconds(0), [&]() -> std::string {
    return is_mended(file, known_systems(console_)) ? "mended" : "";
  });
  const bool mended = answer && answer->text == "mended";
  if (mended)
    console_.err << fmt::format(
        "{}: {} no longer fails and can be removed; failures with the same signature count as new\n", program_name(),
        file);
  return tried_[file] = !mended;
}

void KnownFailures::mark(campaign::Report& report) {
  for (auto& [id, group] : report.groups)
    for (const auto& [trail_id, trail] : group.trails) {
      campaign::Failure failure = group.failure;
      failure.claim = trail_id.substr(0, trail_id.rfind('-'));
      failure.trail = trail.parts;
      group.known = has(failure) || group.known;
    }
}

}  // namespace orrery::tools
