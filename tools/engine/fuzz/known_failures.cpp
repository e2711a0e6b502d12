// A saved failure is rechecked at most once, when a new failure first matches its signature.
#include "tools/engine/fuzz/known_failures.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/engine/campaign/going_past.hpp"
#include "tools/engine/campaign/trail.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/fuzz/in_worker.hpp"
#include "tools/engine/replay/recheck.hpp"

namespace orrery::tools {
namespace {

/// A file that cannot be loaded, such as one of another system, stays known by its name.
bool is_fixed(const std::string& file, const WorkerLimits& workers, const TargetLoader& load) try {
  return std::ranges::all_of(load({file, {}}, {}), [&](const scenario::Scenario& saved) {
    return recheck(saved, {.workers = workers, .time = std::chrono::minutes(1), .load = load}).verdict ==
           Recheck::Verdict::gone;
  });
} catch (const scenario::BadScenario&) {
  return false;
} catch (const BadInput&) {
  return false;
}

}  // namespace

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
    Kept& saved = kept.emplace_back(Kept{entry.path().string(), {entry.path().stem().string()}});
    const trace::Json json = scenario::guarded_json(read_plain(entry.path()).text);
    if (!json.is_object() || !json.contains("origin") || !json["origin"].is_object()) continue;
    const auto text_of = [&origin = json["origin"]](const char* key) {
      const auto found = origin.find(key);
      return found != origin.end() && found->is_string() ? found->get<std::string>() : std::string();
    };
    saved.groups.insert(text_of("group"));
    saved.claim = text_of("claim");
    saved.cause = campaign::cause_in_text(text_of("signature"));
  }
  sort_stably(kept, [](const Kept& a, const Kept& b) { return a.file < b.file; });
  return kept;
}

KnownFailures::KnownFailures(const std::string& folder, WorkerLimits limits, TargetLoader load, FuzzListener& listener)
    : limits_(std::move(limits)), load_(std::move(load)), listener_(listener) {
  if (!folder.empty()) kept_ = kept_below(folder);
}

bool KnownFailures::Kept::matches(const campaign::Failure& failure) const {
  if (const std::optional<campaign::FailureCause> own = campaign::cause_in_trail(failure.trail); cause && own)
    return campaign::file_stem_of(claim) == campaign::file_stem_of(failure.claim) && cause->explains(*own);
  // Older versions wrote shorter signatures.
  const std::array trails{failure.trail, campaign::without_cause(failure.trail), campaign::without_mark(failure.trail)};
  return std::ranges::any_of(trails, [&](const std::vector<std::string>& trail) {
    campaign::Failure older = failure;
    older.trail = trail;
    return groups.contains(campaign::group_of(older));
  });
}

bool KnownFailures::has(const campaign::Failure& failure) {
  // Try all matches, so that every fixed one is reported.
  return std::ranges::count_if(
             kept_, [&](const Kept& kept) { return kept.matches(failure) && saved_failure_reproduces(kept.file); }) > 0;
}

bool KnownFailures::saved_failure_reproduces(const std::string& file) {
  if (const auto known = tried_.find(file); known != tried_.end()) return known->second;
  WorkerLimits supervisor = limits_;
  supervisor.set_total_time(std::chrono::nanoseconds(0));
  const auto answer = run_in_worker(supervisor, std::chrono::milliseconds(0),
                                    [&] { return is_fixed(file, limits_, load_) ? "fixed" : ""; });
  const bool is_gone = answer && answer->text == "fixed";
  if (is_gone)
    listener_.on_warning(
        fmt::format("{}: {} no longer fails and can be removed; failures with the same signature count as new",
                    program_name(), file));
  return tried_[file] = !is_gone;
}

void KnownFailures::look_past(const scenario::Scenario& scenario, const campaign::CampaignLimits& limits,
                              campaign::SeedRecord& record) const try {
  if (!record.failure || !scenario.system->runs_programs || !campaign::can_go_past(record.failure->claim)) return;
  if (std::ranges::none_of(kept_, [&](const Kept& kept) { return kept.matches(*record.failure); })) return;
  std::set<std::string> known{record.failure->claim};
  for (const Kept& kept : kept_)
    if (campaign::can_go_past(kept.claim)) known.insert(kept.claim);
  sim::Plan plan = campaign::campaign_plan(scenario, record.seed);
  for (const std::string& property : known) campaign::ignore_property(plan, property);
  const sim::RunResult rest = run_here(plan, limits.spec_of(plan, {record.seed, record.mutations})).result;
  if (!rest.violation) return;
  record.warnings.push_back(fmt::format("after the known failure of {}, {} is violated too; to see it, add {}",
                                        record.failure->claim, rest.violation->claim,
                                        campaign::option_to_go_past(known)));
} catch (const BadInput&) {
  return;  // a program that has broken a rule may go on to print invalid records
}

void KnownFailures::mark(campaign::Report& report) {
  for (auto& [id, group] : report.groups)
    for (const auto& [trail_id, trail] : group.trails) {
      campaign::Failure failure = group.failure;
      failure.claim = trail_id.substr(0, trail_id.rfind('-'));
      failure.trail = trail.parts;
      // It may need a known bug's kind of fault by chance, and must not make the simpler failure known.
      const std::optional<campaign::FailureCause> cause = campaign::cause_in_trail(trail.parts);
      const std::optional<campaign::FailureCause> simplest = campaign::cause_in_trail(group.failure.trail);
      if (cause && simplest && cause != simplest && simplest->explains(*cause)) continue;
      group.known = has(failure) || group.known;
    }
}

}  // namespace orrery::tools
