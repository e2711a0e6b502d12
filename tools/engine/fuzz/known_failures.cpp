// A saved failure is rechecked at most once: when a new failure first may match it, or else at the end.
#include "tools/engine/fuzz/known_failures.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/sorting.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/loading.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/engine/executor/run_here.hpp"
#include "tools/engine/fuzz/going_past.hpp"
#include "tools/engine/fuzz/in_worker.hpp"
#include "tools/engine/fuzz/recheck.hpp"
#include "tools/engine/verdict/record_json.hpp"

namespace orrery::tools {
namespace {

/// Returns "fixed", or the failure that the file shows as JSON, or else nothing. So a file that cannot be loaded, such
/// as one of another system, stays known by its name.
std::string recheck_known_file(const std::string& file, const WorkerLimits& workers, const TargetLoader& load) try {
  for (const scenario::Scenario& saved : load({file, {}}, {})) {
    const Recheck result = recheck(saved, {.workers = workers, .time = std::chrono::minutes(1), .load = load});
    if (result.verdict == Recheck::Verdict::gone) continue;
    // The seeds of the original scenario may have found another bug.
    const bool is_own =
        result.verdict == Recheck::Verdict::present && result.stages.back().kind != RecheckStage::Kind::original;
    return is_own && result.failing ? trace::line_of(campaign::json_of(result.failing->group.failure)) : "";
  }
  return "fixed";
} catch (const scenario::BadScenario&) {
  return "";
} catch (const BadInput&) {
  return "";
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
  if (const std::optional<campaign::FailureCause> own = campaign::cause_in_signature(failure.signature); cause && own)
    return campaign::file_stem_of(claim) == campaign::file_stem_of(failure.claim) && cause->explains(*own);
  return groups.contains(campaign::group_of(failure));
}

bool KnownFailures::Kept::has_property_of(const campaign::Failure& failure) const {
  const std::string stem = campaign::file_stem_of(failure.claim);
  return campaign::file_stem_of(claim) == stem ||
         std::ranges::any_of(groups, [&](const std::string& id) { return id.substr(0, id.rfind('-')) == stem; });
}

bool KnownFailures::has(const campaign::Failure& failure) {
  const auto is_known_by = [&](const Kept& kept) {
    if (kept.matches(failure)) return !rechecked(kept.file).is_fixed;
    if (kept.cause || !kept.has_property_of(failure)) return false;
    const std::optional<Kept>& replayed = rechecked(kept.file).replayed;
    return replayed && replayed->matches(failure);
  };
  return std::ranges::count_if(kept_, is_known_by) > 0;  // tries all, so that every fixed one is reported
}

const KnownFailures::Rechecked& KnownFailures::rechecked(const std::string& file) {
  if (const auto known = rechecked_.find(file); known != rechecked_.end()) return known->second;
  WorkerLimits supervisor = limits_;
  supervisor.set_total_time(std::chrono::nanoseconds(0));
  const auto answer =
      run_in_worker(supervisor, std::chrono::milliseconds(0), [&] { return recheck_known_file(file, limits_, load_); });
  Rechecked result{.is_fixed = answer && answer->text == "fixed"};
  if (const trace::Json json = scenario::guarded_json(answer ? answer->text : ""); json.contains("trail")) {
    const campaign::Failure shown = campaign::read_failure(json);
    result.replayed =
        Kept{file, {campaign::group_of(shown)}, shown.claim, campaign::cause_in_signature(shown.signature)};
  }
  if (result.is_fixed)
    listener_.on_warning(
        fmt::format("{}: {} no longer fails and can be removed; failures with the same signature count as new",
                    program_name(), file));
  return rechecked_.emplace(file, std::move(result)).first->second;
}

void KnownFailures::list_files(campaign::Report& report) {
  for (const Kept& kept : kept_)
    if (rechecked_.contains(kept.file) ||
        (!kept.claim.empty() && report.shard.index == 1 && !InterruptWatch::interrupted()))
      report.known_files[kept.file] = rechecked(kept.file).is_fixed;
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
    for (const auto& [signature_id, signature] : group.signatures) {
      campaign::Failure failure = group.failure;
      failure.claim = signature_id.substr(0, signature_id.rfind('-'));
      failure.signature = signature.parts;
      // It may need a known bug's kind of fault by chance, and must not make the simpler failure known.
      const std::optional<campaign::FailureCause> cause = campaign::cause_in_signature(signature.parts);
      const std::optional<campaign::FailureCause> simplest = campaign::cause_in_signature(group.failure.signature);
      if (cause && simplest && cause != simplest && simplest->explains(*cause)) continue;
      group.known = has(failure) || group.known;
    }
}

}  // namespace orrery::tools
