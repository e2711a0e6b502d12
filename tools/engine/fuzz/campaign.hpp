// A campaign: every seed of every scenario, in worker processes, added to one report in the order of the seeds, so that
// nothing in it depends on which process was how fast. Whatever ends it early ends it after a seed: the report has
// each scenario's seeds up to there. The scenarios take turns. With a time limit they get equal time instead, unless
// their order affects the result: with a limit on failures, or with `guided`, which searches each scenario in
// generations of attempts.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "sim/scenario/load.hpp"
#include "sim/search/guided.hpp"
#include "sim/search/strategy.hpp"
#include "tools/engine/executor/worker_pool.hpp"
#include "tools/engine/fuzz/seeds.hpp"
#include "tools/engine/run/run_seed.hpp"
#include "tools/engine/verdict/record.hpp"
#include "tools/engine/verdict/report.hpp"

namespace orrery::campaign {

struct CampaignLimits {
  tools::WorkerLimits workers;
  SeedLimits seed;
  sim::Strategy strategy{};
  std::optional<std::chrono::milliseconds> time{};  ///< no seed begins later, and those that run are ended soon after
  std::optional<std::uint64_t> failures{};          ///< it ends with the seed that makes them so many
  std::function<bool(const Failure&)> is_known{};   ///< of which failures `failures` does not speak; empty: of all
  /// What the process of a seed does behind its run, and adds to its record; empty: nothing.
  std::function<void(const scenario::Scenario&, SeedRecord&)> look_further{};
  std::chrono::milliseconds spent{};  ///< on the seeds from before a resume

  [[nodiscard]] tools::RunSpec spec_of(const sim::Plan& plan, const sim::Attempt& attempt) const;
};

/// The usual limits for the processes that run seeds. `time`: the CPU time for one simulated second.
[[nodiscard]] tools::WorkerLimits seed_workers(unsigned jobs,
                                               std::chrono::milliseconds time = std::chrono::seconds(60));

/// How far a campaign is.
struct CampaignProgress {
  std::uint64_t done = 0;             ///< seeds in the report; of several scenarios each counts
  std::optional<std::uint64_t> of{};  ///< nothing: it ends by the clock
  std::uint64_t failures = 0;
};

class Campaign {
 public:
  /// REQUIRES: `scenarios` outlive it, and the strategy has no objection to them; `report` is of them, see
  /// begin_report().
  Campaign(const std::vector<scenario::Scenario>& scenarios, Seeds seeds, Shard shard, CampaignLimits limits,
           Report& report);

  /// Takes over one run of an earlier campaign. Call it for each, in the order of its journal, before run().
  void resume(SeedRecord record);
  /// Runs what is left. `added` hears of each record when it is in the report; `waiting` is called several times a
  /// second. A seed whose picks contradict each other is a crash of that seed. Interrupted, it waits for the seeds
  /// under way, but not for long.
  void run(const std::function<void(const SeedRecord&)>& added, const std::function<void()>& waiting);

  [[nodiscard]] CampaignProgress progress() const;

 private:
  using Clock = std::chrono::steady_clock;
  /// The runs of one scenario, numbered from 0.
  struct Lane {
    std::uint64_t begun = 0;
    std::uint64_t done = 0;                     ///< in the report
    std::map<std::uint64_t, SeedRecord> early;  ///< answers that came before their turn
    Clock::time_point last_added;
  };
  /// A run that has been submitted.
  struct Task {
    std::uint64_t scenario;
    std::uint64_t number;
    Clock::time_point submitted;
  };
  /// What guided knows of a scenario, and the generation under way.
  struct Search {
    sim::Guided guided;
    std::vector<sim::Attempt> generation{};
  };
  void breed();
  /// Nothing: there are no more, or guided does not know it yet.
  [[nodiscard]] std::optional<sim::Attempt> attempt_at(std::uint64_t scenario, std::uint64_t number) const;
  [[nodiscard]] bool shares_time() const { return limits_.time && !limits_.failures && searches_.empty(); }
  /// These return a scenario, or nothing if none has such a run.
  [[nodiscard]] std::optional<std::uint64_t> next_to_begin(bool has_idle_worker) const;
  [[nodiscard]] std::optional<std::uint64_t> next_to_add() const;
  [[nodiscard]] bool enough() const;
  void add(SeedRecord& record);
  void report_stalled_seed(const Task& task);

  const std::vector<scenario::Scenario>& scenarios_;
  Seeds seeds_;
  Shard shard_;
  CampaignLimits limits_;
  Report& report_;
  std::vector<Lane> lanes_;       // by scenario
  std::uint64_t done_ = 0;        // runs in the report
  std::uint64_t news_ = 0;        // failures among them that are not known
  std::vector<Search> searches_;  // guided: by scenario
  std::uint64_t bred_ = 0;        // guided: each scenario's runs in the generations up to the one under way
};

/// An empty report of these scenarios.
[[nodiscard]] Report begin_report(const std::vector<scenario::Scenario>& scenarios);

}  // namespace orrery::campaign
