// Runs a test with the functions of the engine, which the commands of `orrery` call too.
#pragma once

#include <chrono>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/scenario/load.hpp"
#include "tools/base/output/output_directory.hpp"
#include "tools/engine/explore/model_check.hpp"
#include "tools/engine/fuzz/fuzz.hpp"
#include "tools/sdk/testing/definition.hpp"
#include "tools/sdk/testing/unsimulated_calls.hpp"

namespace orrery::tools {

/// Every function throws std::runtime_error for bad input and for nondeterminism.
class TestRunner {
 public:
  /// CPU time for one simulated second. A test's runs take milliseconds, so this ends an endless loop early.
  static constexpr std::chrono::seconds run_time_max{3};

  /// Writes the test's scenario. `test` outlives the runner.
  explicit TestRunner(const detail::TestDefinition& test);

  Report run(std::uint64_t seed) const;
  Report fuzz(const FuzzLimits& limits) const;
  Report explore(const ExploreLimits& limits) const { return explore(limits, test_.properties); }
  Report recheck(const std::string& file) const;

  [[nodiscard]] const std::string& scenario_file() const { return scenario_; }
  [[nodiscard]] const detail::UnsimulatedCalls& unsimulated_calls() const { return *unsimulated_calls_; }

 private:
  [[nodiscard]] scenario::Scenario scenario_in(const std::string& file) const;
  [[nodiscard]] sim::Plan plan_in(const std::string& file, std::optional<std::uint64_t> seed = {}) const;
  /// Makes one run and describes it. `origin` says where it came from.
  Report replay(const sim::Plan& plan, const std::string& origin, bool in_process,
                sim::RunOutcome* outcome = nullptr) const;
  /// The failure that the seed's branching search finds, if the seed has one.
  [[nodiscard]] std::optional<Report> branch(std::uint64_t seed, bool in_process) const;
  void draw(const std::string& file, std::optional<std::uint64_t> seed, const std::string& diagram) const;
  [[nodiscard]] FuzzRequest fuzz_request(const FuzzLimits& limits) const;
  Report failure_in(const campaign::Group& group) const;
  /// It is a doubt if one of `owed` is not checked.
  Report explore(const ExploreLimits& limits, const std::vector<detail::Property>& owed) const;
  Report counterexample(const ModelCheck& result, const std::string& origin) const;
  Report without_counterexample(ModelCheck result, const ExploreLimits& limits,
                                const std::vector<detail::Property>& owed, const std::string& origin) const;
  [[nodiscard]] std::string end_of_run(std::uint64_t seed) const;

  const detail::TestDefinition& test_;
  std::shared_ptr<bool> was_abandoned_ = detail::flag_shared_with_children();  // see Property
  System system_;
  std::filesystem::path directory_;
  OutputDirectory recorded_;  // keeps the failures that earlier calls saved
  std::string scenario_;
  std::unique_ptr<detail::UnsimulatedCalls> unsimulated_calls_;
  std::vector<std::shared_ptr<void>> listeners_;  // see FrameworkListener
};

}  // namespace orrery::tools
