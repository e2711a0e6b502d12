// Plan: a scenario that is validated and bound to its system, with everything resolved that does not depend on the
// seed. sim/scenario makes it from JSON. Its nodes, network and workloads are in sim/world/world_setup.hpp.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/process/remarks.hpp"
#include "algorithms/process/system.hpp"
#include "sim/plan/action.hpp"
#include "sim/plan/question.hpp"
#include "sim/plan/step.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// What a run should end as.
struct Expectation {
  enum class Kind : std::uint8_t { pass, any, violates };
  Kind kind = Kind::pass;
  std::vector<std::string> violates;              ///< any of these claims
  std::optional<Duration> before;                 ///< the violation is no later
  std::string node;                               ///< the violation is at this node
  std::vector<std::string> sometimes;             ///< claims that must have been reached
  std::vector<std::string> not_reached;           ///< *sometimes* claims that no run may reach
  std::map<std::string, std::string> operations;  ///< id -> `ok 1`, `fail | unknown`
  struct Statistic {
    std::string name;
    std::string test;  ///< as written: `< 1s`, `>= 5`, `1`; of a published value: the value
    /// The test is whether ours agrees with a value that somebody published.
    struct Published {
      std::optional<std::uint32_t> within;  ///< relative, in parts per billion
      std::optional<std::uint32_t> ci;      ///< the level of the interval of ours that it lies in, likewise
      std::string source;
    };
    std::optional<Published> published{};
  };
  std::vector<Statistic> statistics;
  std::vector<std::pair<std::string, std::string>> state;  ///< expression at the end, test
};

/// The deadline of a liveness property to which the scenario gives no `within`.
struct DefaultDeadline {
  std::string property;
  Duration minimum{};
  DeadlineTerms terms;

  [[nodiscard]] Duration length() const { return std::max(minimum, sum_of(terms)); }
  /// Such as `6s = 2 x lease 3s`.
  [[nodiscard]] std::string text() const;
};

/// Which runs are added up with a run for their verdict.
enum class Batch : std::uint8_t {
  declared,  ///< the `runs` that the scenario asks for
  excerpt,   ///< none, although the scenario asks for several, as with --seed
  campaign,  ///< the seeds of a fuzzing campaign
};

/// What a fuzzing campaign asks of a scenario. One that is named on the command line is always `stress`.
enum class CampaignRole : std::uint8_t {
  stress,     ///< that it survives faults under load, so the lack of either is a doubt
  good_case,  ///< it has no faults or no load, and owes evidence only for what it has
  once,       ///< only its own seed, as `run` checks it
};

/// A world's setup, and what is to happen in it. Of `nodes` the servers come first, then those that the system adds,
/// then clients.
struct Plan : WorldSetup {
  std::string name;
  std::string about;
  std::string file;
  std::string variant;
  std::string sweep;               ///< `path=value, ...` of this point; empty: none
  std::vector<std::string> drawn;  ///< statistics that are measured because a picture shows them

  std::uint64_t seed = 1;
  std::uint32_t runs = 1;
  Batch batch = Batch::declared;
  CampaignRole campaign_role = CampaignRole::stress;
  bool quiet = false;  ///< `"randomness": "quiet"`
  /// Questions are written for the scenario's own seed, where each must have exactly one true option. Set this when
  /// `seed` is replaced: the questions are then still evaluated and reported, but they cannot fail the run.
  bool questions_optional = false;
  /// The shrinker wrote it. A fix may remove the message, timer or system call that a fault or a step is about. So its
  /// faults need not fire.
  bool is_minimized = false;
  /// It only asks whether its failure shows. A step that a fix has made impossible is skipped, unless "expect" names a
  /// violation.
  bool is_saved_failure = false;
  Duration duration{};
  Duration calm{};      ///< faults end this long before the end
  Duration overtime{};  ///< the part of `duration` and of `calm` that was added for final checks
  std::optional<Condition> stop;

  std::map<std::string, std::vector<NodeId>, std::less<>> sets;  ///< zones and groups
  std::vector<Script> scripts;
  std::vector<Action> faults;
  std::vector<Step> steps;  ///< their actions and operations stand among `faults` and `scripts`
  bool steps_only = false;  ///< `"pace": "steps"`
  Budget budget;
  std::vector<WrittenClaim> written_claims;
  std::vector<Question> questions;
  std::vector<std::string> mutants;
  Expectation expect;
  std::vector<std::string> saved_violation;  ///< `origin.violates`: checked as if it were expected, but fails the run
  /// Set by scenario::load() if the plan holds values that `seed` picked. run() then refuses any other seed.
  bool is_for_one_seed = false;
  std::optional<Duration> after_recovery{};  ///< the run ends this long after the system has recovered
  /// The part of `duration`, of `calm` and of each liveness limit that is used only until the system has recovered.
  Duration grace{};
  bool counts_from_setup = false;            ///< the times of its faults count from the end of the setup
  std::vector<std::string> named_claims{};   ///< the properties that "check" names by themselves
  std::vector<DefaultDeadline> deadlines{};  ///< for reports; the run uses `claims`
  std::vector<Obligation> left_out{};  ///< what "generate" or a workload's "chance" has left out or added, and why
  /// The entries that "check" needs in order to check the same once the expected violation is taken out of the file.
  std::vector<std::string> implied_checks{};
  std::vector<std::string> unsuitable_settings{};  ///< a sentence for each option outside its sensible range
  std::map<std::string, std::string> settings_without_effect{};  ///< the reason, by the setting's JSON pointer

  [[nodiscard]] bool is_fuzzed() const { return batch == Batch::campaign; }
  [[nodiscard]] bool is_stress_test() const { return is_fuzzed() && campaign_role == CampaignRole::stress; }
  /// Whether another run may make up for what one has missed.
  [[nodiscard]] bool has_other_runs() const { return is_fuzzed() || runs > 1; }
  /// Whether one run is all that the scenario's limits are about.
  [[nodiscard]] bool is_only_run() const { return batch == Batch::declared && runs == 1; }
  /// Keeps only the first runs.
  void limit_runs(std::uint32_t most) {
    if (most == 1 && runs > 1) batch = Batch::excerpt;
    runs = std::min(runs, most);
  }
};

/// The names of the statistics that somebody wants to know: expected ones, and those of the picture.
[[nodiscard]] inline std::vector<std::string> wanted_statistics(const Plan& plan) {
  std::vector<std::string> names = plan.drawn;
  for (const Expectation::Statistic& statistic : plan.expect.statistics) names.push_back(statistic.name);
  return names;
}

}  // namespace orrery::sim
