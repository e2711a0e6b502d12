// Decides whether the bug behind a saved failure is gone. One replay cannot: any edit may shift the run, so that it
// misses a bug which is still there. There are three stages, from the cheapest, and the first that shows the failure
// ends the search: the file itself, its faults with other timing, and the scenario in which it was found.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "tools/engine/fuzz/campaign.hpp"
#include "tools/engine/replay/origin.hpp"
#include "tools/engine/replay/variations.hpp"

namespace orrery::tools {

struct RecheckSettings {
  WorkerLimits workers{};
  std::chrono::milliseconds time = std::chrono::minutes(10);  ///< no run starts later
  std::uint64_t confidence_percent = 95;
  std::optional<std::uint64_t> seeds{};  ///< of the original scenario, instead of what the confidence needs
  std::vector<std::string> set{};        ///< `--set`, which the saved scenario has already
  TargetLoader load{};                   ///< for the original scenario
  /// Called several times a second with the progress of a stage, and with null at its end. May be empty.
  std::function<void(const campaign::CampaignProgress*)> progress{};
};

struct RecheckStage {
  enum class Kind : std::uint8_t { replay, variations, original };
  Kind kind{};
  std::uint64_t planned = 0;
  std::uint64_t runs = 0;
  std::uint64_t passed = 0;
  std::map<std::string, std::uint64_t> other_failures{};  ///< runs, by property
};

struct Recheck {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
  enum class Verdict : std::uint8_t { gone, present, other_failure, undecided };
  /// The run of the last stage that decided the verdict.
  struct Failing {
    scenario::Scenario scenario;
    sim::Strategy strategy;
    campaign::Group group;
  };

  std::string file;
  SavedOrigin origin;
  Verdict verdict = Verdict::undecided;
  std::string reason{};  ///< a sentence that supports the verdict
  std::vector<std::string> changed{};
  std::set<std::string> warnings{};
  std::vector<RecheckStage> stages{};
  std::optional<Failing> failing{};
  Tally tally{};             ///< of the original scenario's seeds
  std::string fresh_file{};  ///< set by whoever saves that run
  std::string reproduce{};   ///< likewise
  std::chrono::duration<double> time{};
};

/// Throws BadInput and scenario::BadScenario. REQUIRES: this process has one thread.
[[nodiscard]] Recheck recheck(const scenario::Scenario& saved, const RecheckSettings& settings);

}  // namespace orrery::tools
