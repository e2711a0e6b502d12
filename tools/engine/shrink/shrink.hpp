// Minimizes a failing run into a short, readable scenario file that fails in the same way. The run is recorded as
// steps, the steps are minimized in several ways, and the shortest list is written as a scenario whose pace is "steps"
// and which depends on no seed. If steps cannot reproduce the failure, the scenario stays timed and is minimized in
// that form.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/search/strategy.hpp"
#include "tools/engine/executor/process_pair.hpp"
#include "tools/engine/executor/run_spec.hpp"

namespace orrery::tools {

/// The failing run, and how to shrink it.
struct ShrinkRequest : RunSpec {
  const scenario::Scenario* scenario = nullptr;  ///< RunSpec::source, loaded
  /// Allows a long run to be replaced by a shorter run of another seed that fails in the same way, though possibly for
  /// a different reason.
  bool other_seeds = false;
  std::string target;                       ///< for the `origin`: FILE#variant
  std::optional<std::uint64_t> found_at{};  ///< likewise: the seed of the original run; nullopt: `seed`
  std::string build;                        ///< for the `origin`
  unsigned jobs = 1;                        ///< the number of parallel processes
  std::optional<std::uint64_t> events{};    ///< the budget of simulated events; nullopt: derived from `time_limit`
  /// An upper limit on CPU time.
  std::chrono::nanoseconds time_limit = std::chrono::seconds(60);
  std::chrono::nanoseconds run_time{0};            ///< CPU time after which a run is a hang; 0: a part of the limit
  std::uint64_t memory = std::uint64_t{4} << 30U;  ///< bytes of address space that a process may have; 0: no limit
  bool (*interrupted)() = nullptr;  ///< true: stop as on a timeout; unfinished work of parallel processes is lost
  /// Called occasionally with a description of the current work. May be empty.
  std::function<void(std::string_view what)> progress{};
  /// Called with a description of the failure as soon as the original run has shown it. May be empty.
  std::function<void(std::string_view failure)> found{};
  /// The kinds of fault that the failure is known to need, as in campaign::FailureCause. No other may replace them.
  std::optional<std::set<std::string>> needed_faults{};
};

/// The request that commands use: other seeds may replace this one, and the file records its origin.
[[nodiscard]] ShrinkRequest request_for(const scenario::Scenario& scenario, std::uint64_t seed,
                                        const sim::Strategy& strategy);

/// The value of Shrunk::why when more time may help.
inline constexpr const char* too_short = "the time limit was reached";

struct Shrunk {
  enum class Outcome : std::uint8_t {
    shrunk,      ///< `text` is a scenario that fails in the same way
    passed,      ///< the run did not fail
    not_shrunk,  ///< it failed, but no smaller scenario does; `why` says more
  };
  Outcome outcome = Outcome::passed;
  std::string why;    ///< passed, not_shrunk: what happened instead
  std::string claim;  ///< the violated property; empty: the code under test crashed
  std::string crash;  ///< the ENSURE that failed, or what the run's process died of
  std::string text;   ///< the file's contents, canonically formatted
  struct Size {
    /// The run's faults and operations, however few entries cause them. For a list of steps, the steps.
    std::uint64_t actions = 0;
    std::uint64_t events = 0;
  };
  std::uint64_t seed = 0;  ///< the seed that was minimized, which may differ from the requested one
  Size before;
  Size after;               ///< no more events than before, unless drivers have a fixed load
  bool has_steps = false;   ///< the file is a list of steps
  std::uint32_t nodes = 0;  ///< in the file, including clients
  std::string depends;      ///< what the failure still depends on; empty: it fails under any seed
  /// If the run has mutants and also fails without them, a description of that. Otherwise empty.
  std::string without_mutants;
  /// If fewer faults also make unmodified binaries fail, but in a run that is larger than the input: those faults.
  std::string fewer_faults;
  /// The system's options that differ from the original run's, such as `heartbeat: "50ms" -> default`.
  std::vector<std::string> changed_options;
  bool minimal = false;     ///< no step or node can be removed; false: the budget ran out before this was known
  bool timed_out = false;   ///< time ran out before the budget did, so another machine may give another file
  std::uint64_t tries = 0;  ///< runs and parts of runs that were tried
};

/// Such as `4 steps and 23 events`, or `2 actions and 910 events` for a scenario that keeps its clock.
[[nodiscard]] std::string size_after(const Shrunk& shrunk, std::string_view separator);

/// Runs the code under test in separate processes, so a run that kills its process is minimized like any other. The
/// file depends only on the request, and not on `jobs`, unless Shrunk::timed_out is set. Throws BadScenario if the
/// seed's values contradict each other. REQUIRES: this process has one thread.
[[nodiscard]] Shrunk shrink(const ShrinkRequest& request);

}  // namespace orrery::tools
