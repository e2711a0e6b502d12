// The record of one run: all that its verdict and its report are made from. `run`, `fuzz`, `recheck`, `live`, C++ tests
// and the web page get it from record_of(), which turns a missed expectation into a failure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/remarks.hpp"
#include "sim/run/run.hpp"
#include "sim/search/guided.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/engine/verdict/measurements.hpp"

namespace orrery::campaign {

using trace::Json;

/// Why a run is not as its scenario expects.
struct Failure {
  /// The property that is violated; or `crash` (an ENSURE, a signal, an exception, no memory), `hang`, `stuck` or
  /// `expectation`.
  std::string claim;
  /// How it came to that, without nodes, times and numbers: see SignatureObserver. Failures of one property with the
  /// same signature count as one bug.
  std::vector<std::string> signature;
  std::uint64_t events = 0;  ///< of the run, up to it
  std::int64_t at_ns = 0;
  std::string node;  ///< by name; empty: none
  std::string evidence;
  std::vector<Remarks::Output> last_lines{};  ///< of unmodified binaries
  std::vector<Remarks::FailedTest> failed_tests{};
};

/// How much pct had to choose from.
struct Choices {
  std::uint64_t chains = 0;  ///< n
  std::uint64_t steps = 0;   ///< k
};

/// How far the searches from rare points in time went.
struct Explored {
  std::uint64_t moments = 0;
  std::uint64_t states = 0;
};
void add_explored(std::optional<Explored>& sum, const std::optional<Explored>& part);

struct SeedRecord {
  struct Claim {
    std::string name;
    ClaimKind kind{};
    std::uint64_t checks = 0;
    bool reached = false;  ///< sometimes, eventually: it came true
    bool ignored = false;
    bool violated = false;
  };
  struct Fault {
    std::string id;
    std::uint64_t fired = 0;
    std::uint64_t skipped = 0;
    bool owed = false;  ///< it recurs and has no `chance`, so some run has to fire it
  };

  std::uint64_t scenario = 0;  ///< its position among the report's scenarios
  std::uint64_t seed = 0;
  sim::RunOutcome outcome{};
  std::optional<Failure> failure{};
  std::vector<Claim> claims{};
  std::vector<Fault> faults{};
  std::vector<Obligation> obligations{};
  std::vector<std::string> warnings{};
  std::optional<PassEvidence> evidence{};  ///< nothing if none was recorded, as when its process died
  tools::Measurements measurements{};      ///< their names are not stored
  std::uint64_t events = 0;
  std::int64_t simulated_ns = 0;
  Digest digest{};

  // Only fuzzing campaigns fill in the rest.
  /// If the scenario expects a violation: the property that was violated as expected, or empty.
  std::optional<std::string> shown{};
  std::string coverage_points{};           ///< from coverage_of_run()
  std::optional<Choices> choices{};        ///< of pct
  std::vector<sim::Mutation> mutations{};  ///< what a guided search changed; without any, the seed alone gives the run
  std::vector<std::uint64_t> features{};  ///< for a guided search (sim/search/coverage.hpp); a journal has the new ones
  std::optional<Explored> explored{};
  /// The scenario that a search from a rare point found, if any. The outcome, digest and failure are then of its run.
  std::string found{};
};

/// `position` becomes SeedRecord::scenario. A violation has no signature yet, because that takes further runs.
[[nodiscard]] SeedRecord record_of(const sim::Plan& plan, std::uint64_t position, const sim::RunResult& run);

}  // namespace orrery::campaign
