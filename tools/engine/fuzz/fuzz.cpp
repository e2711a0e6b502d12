// An interrupted campaign can be resumed: the journal records every finished seed, and the report lists every file.
#include "tools/engine/fuzz/fuzz.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "algorithms/process/digest.hpp"
#include "sim/scenario/migration/old_keys.hpp"
#include "tools/base/console/interrupt.hpp"
#include "tools/base/console/text.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/engine/fuzz/baseline.hpp"
#include "tools/engine/fuzz/determinism.hpp"
#include "tools/engine/fuzz/election_time.hpp"
#include "tools/engine/fuzz/failure_files.hpp"
#include "tools/engine/fuzz/known_failures.hpp"
#include "tools/engine/fuzz/migration/journals.hpp"
#include "tools/engine/fuzz/program_digest.hpp"
#include "tools/engine/fuzz/same_cause.hpp"
#include "tools/engine/fuzz/unminimized_runs.hpp"

namespace orrery::tools {
namespace {

std::string digest_of_contents(const std::vector<scenario::Scenario>& scenarios) {
  std::uint64_t hash = 0;
  for (const scenario::Scenario& each : scenarios)
    hash = mix(hash, name_hash(scenario::hashed_text(each.document.root)));
  return fmt::format("{:016x}", hash);
}

class Fuzzer {
 public:
  Fuzzer(FuzzRequest request, FuzzListener& listener) : request_(std::move(request)), listener_(listener) {
    if (request_.known.empty()) return;
    request_.limits.is_known = [this](const campaign::Failure& each) { return known_.has(each); };
    request_.limits.look_further = [this, search = request_.limits.look_further](const scenario::Scenario& scenario,
                                                                                 campaign::SeedRecord& record) {
      known_.look_past(scenario, request_.limits, record);
      if (search) search(scenario, record);
    };
  }

  campaign::Report run() && {
    if (journal() == nullptr) scale_to_election_time(request_, listener_);
    if (request_.runs_baseline && journal() == nullptr) narrow_to_failing_baseline();
    head_ = head();
    if (directory_) directory_->begin(head_, request_.scenarios.size(), listener_);
    const InterruptWatch watch;
    begin_report();
    run_seeds();
    review_failures();
    if (directory_) save_failures();
    known_.list_files(report_);
    report_.interrupted = InterruptWatch::interrupted();
    listener_.on_end(report_);
    if (directory_) directory_->finish(report_, listener_);
    return std::move(report_);
  }

 private:
  /// Of the campaign that is resumed, or null.
  [[nodiscard]] const campaign::JournalContent* journal() const { return directory_ ? directory_->journal() : nullptr; }

  /// If a scenario fails without faults, the campaign becomes one of that run, which is then reported like any failure.
  void narrow_to_failing_baseline() {
    const std::optional<std::uint64_t> seed = request_.seeds.at(campaign::position_of(request_.shard, 0));
    if (!seed) return;
    Baseline baseline = run_baseline(request_.scenarios, *seed, request_.limits);
    if (baseline.ran_out_of_time) request_.limits.time = std::chrono::milliseconds(0);
    if (!baseline.failing) return;
    listener_.on_warning(fmt::format("{} fails even without faults, so only that run is reported",
                                     visible(label_of(baseline.failing->plan))));
    request_.scenarios = {*std::move(baseline.failing)};
    request_.selection.overrides.set.emplace_back(without_faults_setting);
    request_.selection.overrides.faults.clear();
    request_.limits.failures = 1;
    request_.setting_words.insert(request_.setting_words.begin(), {"--max-failures", "1"});
  }

  [[nodiscard]] campaign::JournalHead head() const {
    return {build_name(),
            request_.selection.targets,
            override_words(request_.selection.overrides),
            strategy_text(request_.limits.strategy),
            request_.seeds.text(),
            fmt::format("{}/{}", request_.shard.index, request_.shard.of),
            digest_of_contents(request_.scenarios),
            request_.limit_words,
            campaign::program_digest(),
            request_.setting_words};
  }

  void begin_report() {
    report_ = campaign::begin_report(request_.scenarios);
    for (const PassedOver& each : request_.skipped) {
      report_.scenarios.emplace_back().file = each.file;
      report_.scenarios.back().skipped = each.why;
    }
    report_.build = head_.build;
    report_.strategy = request_.limits.strategy;
    report_.contents = head_.scenarios;
    report_.seeds = head_.seeds;
    report_.shard = request_.shard;
    report_.overrides = head_.overrides;
    report_.limits = head_.limits;
    report_.require_sometimes = request_.requires_sometimes;
    report_.jobs = request_.limits.workers.workers;
  }

  void run_seeds() {
    using std::chrono::milliseconds;
    campaign::CampaignLimits& limits = request_.limits;
    if (journal() != nullptr) limits.spent = journal()->spent;
    if (limits.time) limits.time = std::max(milliseconds(0), *limits.time - limits.spent);
    const auto spent = [&, begin = std::chrono::steady_clock::now()] {
      return limits.spent + std::chrono::duration_cast<milliseconds>(std::chrono::steady_clock::now() - begin);
    };
    campaign::Campaign campaign(request_.scenarios, request_.seeds, request_.shard, limits, report_);
    if (journal() != nullptr) {
      campaign::read_records(directory_.value().path() / campaign::journal_name,
                             [&](campaign::SeedRecord record) { campaign.resume(std::move(record)); });
      campaign::finish_migration(*journal(), report_);
    }
    for (const auto& [id, group] : report_.groups) seen_.push_back(group.failure);
    std::optional<campaign::Journal> writer;
    if (directory_) writer.emplace(directory_->open_journal(head_));
    listener_.on_start(limits.time);
    campaign.run(
        [&](const campaign::SeedRecord& record) {
          if (writer) writer->append(record, spent());
          sample_.offer(record);
          if (record.failure) note_failure(record);
        },
        [&] { listener_.on_progress(campaign.progress()); });
    if (writer) writer->end(spent());
    report_.wall_ns = static_cast<std::uint64_t>(std::chrono::nanoseconds(spent()).count());
    listener_.on_seeds_done();
  }

  void note_failure(const campaign::SeedRecord& record) {
    const campaign::Failure& failure = record.failure.value();
    const auto is_alike = [&](const campaign::Failure& each) {
      return each.claim == failure.claim && campaign::look_alike(each.claim, each.signature, failure.signature);
    };
    if (std::ranges::any_of(seen_, is_alike)) return;
    seen_.push_back(failure);
    if (directory_) saved_.insert(save_found_failure(directory_->path(), request_.scenarios[record.scenario], record));
    listener_.on_failure(record);
  }

  void review_failures() {
    report_.join_groups();
    const campaign::Report* const before = directory_ ? directory_->earlier_report() : nullptr;
    const campaign::Report* const finished = before != nullptr && !before->interrupted ? before : nullptr;
    // A failure found by another build may be fixed in this one, which is not nondeterminism.
    const bool found_here =
        journal() == nullptr || (journal()->head.build == head_.build && journal()->head.program == head_.program);
    if (found_here || finished != nullptr) check_determinism(request_.scenarios, request_.limits, finished, report_);
    sample_.check(request_.scenarios, request_.limits, report_);
    campaign::join_same_cause(request_.scenarios, request_.limits, report_);
    known_.mark(report_);
  }

  void save_failures() {
    const CampaignDirectory& directory = directory_.value();
    save_undecided_runs(directory.path(), request_.scenarios, report_);
    FailureFiles{request_.limits, directory, request_.shrink_time, listener_}.write(
        request_.scenarios, request_.selection.overrides, report_, directory.reusable_report(head_));
    remove_superseded_failures(directory.path(), saved_, report_);
  }

  FuzzRequest request_;
  FuzzListener& listener_;
  std::optional<CampaignDirectory>& directory_ = request_.directory;
  KnownFailures known_{request_.known, request_.limits.workers, request_.load, listener_};
  campaign::JournalHead head_;
  campaign::Report report_;
  PassingSample sample_;
  std::vector<campaign::Failure> seen_;  // one of each kind
  std::set<std::string> saved_;          // the IDs of the failures that were saved as they were found
};

}  // namespace

campaign::Report fuzz(FuzzRequest request, FuzzListener& listener) {
  if (request.directory) request.directory->check();
  return Fuzzer(std::move(request), listener).run();
}

}  // namespace orrery::tools
