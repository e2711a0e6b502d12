// The report of a campaign: sums over its seeds, and its failures. Sums do not care in which order they are made, so
// the report of many processes is that of one, and the reports of shards add up to that of the whole.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/search/strategy.hpp"
#include "tools/engine/signature/deduplication.hpp"
#include "tools/engine/verdict/confidence.hpp"
#include "tools/engine/verdict/record.hpp"
#include "tools/engine/verdict/tally.hpp"

namespace orrery::campaign {

/// Name and version of the report's shape: see the manual's campaign-report.md.
inline constexpr std::string_view fuzz_schema = "orrery.fuzz/1";

/// The obligation of a seed that held up the campaign until its time was over.
inline constexpr const char* stalled_seed_id = "unchecked.seeds:stalled";

using tools::ClaimTally;

/// In which seeds a violation showed that the scenario expects.
struct ShownTally {
  struct Seed {
    std::uint64_t seed = 0;
    std::uint64_t events = 0;  ///< of its run
  };
  std::uint64_t seeds = 0;
  /// The one with the fewest events, then the least; none that guided has changed.
  std::optional<Seed> telling{};
};

/// One scenario of the campaign, its variant and sweep point.
struct ScenarioTally : tools::Tally {
  std::string file;
  std::string name;
  std::string variant;
  std::string sweep;
  std::string system;
  std::vector<std::string> mutants;
  bool runs_once = false;               ///< see sim::CampaignRole; only the first shard runs it
  std::string skipped{};                ///< why this file of a directory could not be run; empty: it could
  std::vector<std::string> expects;     ///< `sometimes` claims that some seed has to reach
  std::vector<std::string> violates{};  ///< claims of which one has to fall in some seed; empty: none is expected to
  ShownTally shown{};                   ///< where one of them did, as expected
  std::map<std::string, std::string> reached_by{};  ///< by `sometimes` claim: what leads there, as ClaimInfo has it

  std::uint64_t events = 0;
  std::int64_t simulated_ns = 0;
  Digest digest;  ///< the sum of what identifies each seed's run
  std::map<std::string, std::uint64_t>
      coverage_points{};               ///< each of coverage_points_of(), and in how many seeds it was done
  std::optional<Choices> choices{};    ///< pct: the most of each that a run had
  std::optional<Explored> explored{};  ///< nothing: no seed was to be searched from its rare moments
  /// The seeds that this process had run, and how long they took together. No report stores them.
  std::uint64_t timed_seeds = 0;
  std::uint64_t timed_ns = 0;
  tools::Measurements measurements{};

  /// FILE#variant [sweep].
  [[nodiscard]] std::string label() const;
};

/// A seed that is not as expected.
struct FailedSeed {
  std::uint64_t scenario = 0;
  std::uint64_t seed = 0;
  std::string group;
  std::uint64_t events = 0;
};

/// What was made of a group's telling seed.
struct Reproduction {
  std::string file;        ///< the scenario that shows it, in the folder of the report; empty: none
  std::string diagram;     ///< likewise
  std::string picks;       ///< likewise: the schedule of faults that the file is to be run with; empty: none is needed
  bool shrunk = false;     ///< it was made small; else it is the whole scenario, pinned to the seed
  std::string shrinking;   ///< what shrinking says of it; empty: it was not tried
  std::string page{};      ///< as file: explains the failure; empty: none
  std::string decided{};   ///< which event decided it, in a sentence; likewise
  bool cut_short = false;  ///< somebody ended the campaign before all this was done
  std::string log{};       ///< as file: the output of its unmodified binaries; empty: none
};

/// One way in which a mistake shows.
struct FailureSignature {
  std::vector<std::string> parts;
  std::uint64_t seeds = 0;
};

/// Failures of one property whose signatures are similar: most likely one bug.
struct Group {
  std::string id;  ///< the property and a hash of its most frequent signature: raft.log_matching-1f6a03
  std::uint64_t scenario = 0;
  std::uint64_t seed = 0;                ///< the telling one: the failure with the fewest events, then the least seed
  sim::RunOutcome outcome{};             ///< of that seed
  Failure failure;                       ///< of that seed
  Digest digest;                         ///< of that seed's run; a report that was read has none
  std::vector<sim::Mutation> mutations;  ///< guided: what was changed of that seed
  std::map<std::string, FailureSignature> signatures;  ///< all of them, by the id that each would give
  std::uint64_t seeds = 0;
  bool known = false;
  Reproduction reproduction;
  std::string found{};  ///< of that seed, as SeedRecord::found
};

/// One part of a campaign that several machines share: it takes every `of`-th seed.
struct Shard {
  std::uint64_t index = 1;  ///< 1 to `of`
  std::uint64_t of = 1;
  bool operator==(const Shard&) const = default;
};

struct Report {
  std::string build;
  sim::Strategy strategy{};
  std::string contents;  ///< a digest of the scenarios; empty: unknown
  std::string seeds;     ///< those that were asked for, of all shards
  Shard shard;
  std::vector<std::string> overrides;  ///< what the command line changes in scenarios, as its words
  std::vector<std::string> limits;     ///< what the command line says of how far a seed may go, likewise
  bool interrupted = false;            ///< somebody ended it early
  bool cut_short = false;              ///< it ended at the greatest number of failures
  bool require_sometimes = false;
  std::vector<ScenarioTally> scenarios;
  std::vector<FailedSeed> failures;  ///< by seed, then scenario
  std::map<std::string, Group> groups;
  std::map<std::string, bool> known_files;  ///< the saved failures of --known, and whether each is fixed
  std::uint64_t wall_ns = 0;
  std::uint64_t jobs = 0;
  std::uint64_t second_chances = 0;  ///< runs that were made once more because their process had died

  /// Every command adds up its runs with this. A failure is in the group of its own signature until join_groups().
  void add(const SeedRecord& record);
  /// Adds only the failure, for a seed that was added as a pass.
  void add_failure(const SeedRecord& record);
  /// Makes one group of those that look like one mistake. Whatever is joined first, the end is the same.
  void join_groups();
  /// The failures of a group turn out to be this one: they are in its group from now on. REQUIRES: the group is there.
  void put_down_to(const std::string& group, Failure failure);
  /// The failures of `group` turn out to have the cause of those of `cause`, whose telling seed stays. REQUIRES: both
  /// are there.
  void give_to(const std::string& cause, const std::string& group);
  [[nodiscard]] std::uint64_t seeds_run() const;
  [[nodiscard]] std::uint64_t events() const;

 private:
  void add_to_group(const SeedRecord& record);
};

/// pct: 1/(n k^(d-1)) for the most chains and steps that a run had, the least chance of any run of the scenario to find
/// a bug of that depth.
[[nodiscard]] double pct_bound(const Choices& choices, std::uint32_t depth);

/// The property's name as part of a file name. Only the name of an assertion needs changes.
[[nodiscard]] std::string file_stem_of(const std::string& claim);

/// The id of a failure's group, as long as its signature is the only one.
[[nodiscard]] std::string group_of(const Failure& failure);

/// A group with only this seed. REQUIRES: it has a failure.
[[nodiscard]] Group group_with(const SeedRecord& record);

/// Whether the run of its telling seed can be made again in any process: it neither ended the one it was in nor went on
/// for too long, it is the same in each, and it is the seed's own run that fails, not one that a search found.
[[nodiscard]] bool can_be_repeated(const Group& group);

/// The seeds run of the scenarios in which the group's failure showed.
[[nodiscard]] std::uint64_t seeds_run_beside(const Report& report, const Group& group);

/// What the seeds that ran can say. Where its failures ended a campaign, that is nothing of claims that were not
/// reached or judged yet, nor of faults that did not fire: those are out of the question here.
[[nodiscard]] Report as_far_as_it_went(Report report);
/// What a report says of a scenario before any run.
[[nodiscard]] ScenarioTally empty_tally(const sim::Plan& plan);
/// The sum of the runs of the scenario at this position, in which the failures of known groups do not count.
[[nodiscard]] tools::Tally tally_of_runs(const Report& report, std::uint64_t position);
/// That tally, with what only the campaign as a whole knows: whether all seeds have run, whether the pooled samples
/// meet the limits, and what its options require.
[[nodiscard]] tools::Tally tally_of(const Report& report, std::uint64_t position);
[[nodiscard]] std::vector<tools::Tally> tallies_of(const Report& report);

/// How often the failure showed in the scenario of its example.
[[nodiscard]] tools::FailureRate rate_in_own_scenario(const Report& report, const Group& group);
/// How many seeds `orrery recheck` will need to pass, for 95% confidence in a fix.
[[nodiscard]] std::uint64_t clean_seeds_needed(const Report& report, const Group& group);

/// The report of the whole from those of its shards, in any order. Throws tools::BadInput if they are not the shards of
/// one campaign, each once.
[[nodiscard]] Report merged(const std::vector<std::pair<std::string, Report>>& named);

}  // namespace orrery::campaign
