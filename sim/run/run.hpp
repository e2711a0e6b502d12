// Run: one plan, one seed, from boot to the end, and what came of it. Within a result everything is the same on every
// machine.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/digest.hpp"
#include "algorithms/process/remarks.hpp"
#include "sim/measure/statistics.hpp"
#include "sim/plan/plan.hpp"
#include "sim/run/exercise_questions.hpp"
#include "sim/run/scheduler.hpp"
#include "sim/world/world.hpp"

namespace orrery::sim {

/// How a run ended.
enum class RunOutcome : std::uint8_t {
  pass,       ///< every claim held
  violation,  ///< a claim did not hold
  crash,      ///< an ENSURE of the code under test threw
  hang,       ///< the limit of events was reached, or time stood still
  stuck,      ///< a step of the scenario could not be taken
};

/// What became of one fault.
struct FaultReport {
  std::string id;
  std::uint64_t fired = 0;
  std::uint64_t skipped = 0;   ///< beyond the budget
  bool is_owed = false;        ///< it recurs and has no `chance`, so some run has to fire it
  std::optional<Duration> started{};
  std::map<std::string, std::int64_t> counted_before{};  ///< of the statistics that the plan asks for `.after` it
  bool is_idle = false;  ///< it fired but never had an effect, so reports count it as skipped
};

/// One thing that the scenario expected.
struct ExpectationReport {
  std::string what;
  std::string expected;
  std::string actual;
  bool ok = false;
  std::string published{};  ///< the value or bound that somebody published; empty: nobody did
  std::string source{};     ///< where
  std::string advice{};     ///< where it did not come true: how to see what was expected
};

struct RunResult {
  std::uint64_t seed = 0;
  RunOutcome outcome{};
  bool as_expected = false;
  std::optional<Violation> violation;
  std::string failure;  ///< crash, hang, stuck: what happened
  std::vector<ClaimReport> claims;
  std::vector<FaultReport> faults;
  std::vector<ExpectationReport> expectations;
  std::map<std::string, std::int64_t> statistics;  ///< counts, and durations in ns (names end in `_ns`)
  std::map<std::string, Measurement> measurements;
  std::map<std::string, std::string> operations;  ///< of scripts: id -> `ok 1`
  std::vector<QuestionReport> questions;
  std::uint64_t events = 0;
  Duration simulated{};
  Digest digest;
  bool cut_short = false;    ///< by until_event or until_time: what only its end would tell has not been judged
  bool interrupted = false;  ///< it was cut short from outside: nothing above tells of a whole run
  std::vector<std::string_view> delivered{};  ///< the types of messages of which one arrived
  std::vector<std::string_view> observed{};   ///< the types of facts of which there was one
  Remarks remarks{};
};

/// How far a run goes.
struct RunLimits {
  std::uint64_t events = 100'000'000;        ///< beyond: a hang
  std::optional<std::uint64_t> until_event;  ///< a fault's event comes whole, with the boots that it causes
  std::optional<Duration> until_time;
  std::uint64_t events_at_one_time = 5'000'000;  ///< without time going on; beyond: a hang
  bool (*interrupted)() = nullptr;               ///< asked now and then; true: the run ends at once
};

/// The world of a plan at its beginning. `choices` replaces the seed's random choices, unless it is null.
/// `observer` watches from before the first event.
/// Throws OptionError when the system's options contradict each other.
[[nodiscard]] World make_world(const Plan& plan, std::uint64_t seed,
                               std::shared_ptr<const ChoiceSource> choices = nullptr, Observer* observer = nullptr);

/// What drives a run instead of the seed's random choices and the order of time.
struct Drive {
  std::shared_ptr<const ChoiceSource> choices{};  ///< null: by the plan and the seed
  Scheduler* scheduler = nullptr;                 ///< null: the order of time. Only where the plan has no steps
};

/// Runs a plan to its end.
[[nodiscard]] RunResult run(const Plan& plan, std::uint64_t seed, Observer* observer = nullptr,
                            const RunLimits& limits = {}, const Drive& drive = {});

}  // namespace orrery::sim
