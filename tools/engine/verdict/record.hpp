// What one seed did, as small as a report needs it: the line that a worker sends. packed_record.hpp has that of a
// journal.
#pragma once

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/enum_names.hpp"
#include "sim/run/run.hpp"
#include "sim/search/guided.hpp"
#include "sim/trace/json_value.hpp"
#include "tools/engine/verdict/measurements.hpp"
#include "tools/engine/verdict/tally.hpp"

namespace orrery::campaign {

using trace::Json;

/// Throws std::out_of_range: no value has this number.
template <NamedEnum E>
[[nodiscard]] E enum_numbered(std::uint64_t number) {
  if (const std::optional<E> value = value_numbered<E>(number)) return *value;
  throw std::out_of_range("a seed's record in the campaign journal contains an unknown enum value");
}

/// What the JSON library says, without the number that it gives its own errors.
[[nodiscard]] std::string_view json_reason(const Json::exception& error);

/// Why a seed is not as expected.
struct Failure {
  /// The claim that does not hold; or `crash` (an ENSURE, a signal, an exception, no memory), `hang`, `stuck`,
  /// `expectation`.
  std::string claim;
  /// How it came to that, without nodes, times and numbers: see SignatureObserver. Failures with one claim and one
  /// signature are taken for one failure.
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

/// How far the searches from rare moments went.
struct Explored {
  std::uint64_t moments = 0;
  std::uint64_t states = 0;
};
void add_explored(std::optional<Explored>& sum, const std::optional<Explored>& part);

struct SeedRecord : tools::RunCounts {
  std::uint64_t scenario = 0;            ///< position among the campaign's scenarios
  std::vector<sim::Mutation> mutations;  ///< guided: what it changed; none: the seed alone gives the run
  std::uint64_t events = 0;
  std::int64_t simulated_ns = 0;
  Digest digest;
  std::string coverage_points;  ///< as coverage_of_run() has them
  std::optional<Failure> failure;
  /// Where the scenario expects a violation: the claim that fell as expected, or empty. Absent: it expects none.
  std::optional<std::string> shown{};
  std::optional<Choices> choices;  ///< pct
  std::vector<std::uint64_t>
      features;  ///< guided: what it came to, see sim/search/coverage.hpp; in a journal what was new
  std::optional<Explored> explored{};
  /// The scenario that a search from a rare moment found: outcome, digest and failure are of its run. Empty: none.
  std::string found{};
  tools::Measurements measurements{};  ///< with rounded samples; their names are not stored
};

[[nodiscard]] Json json_of(const std::vector<sim::Mutation>& mutations);
[[nodiscard]] std::vector<sim::Mutation> read_mutations(const Json& json);

/// One line without a newline.
[[nodiscard]] std::string line_of(const SeedRecord& record);
/// Throws nlohmann::json::exception when the line is none of line_of().
[[nodiscard]] SeedRecord read_record(std::string_view line);

/// An obligation without its count, and back.
[[nodiscard]] Json json_of(const Obligation& obligation);
[[nodiscard]] Obligation read_obligation(const Json& json, std::uint64_t met);

/// An object that maps each node to its lines.
[[nodiscard]] Json json_of(const std::vector<Remarks::Output>& outputs);
[[nodiscard]] Json json_of(const Failure& failure);
[[nodiscard]] Failure read_failure(const Json& json);

/// Adds what only some records have, each under its own name: a failure, what a strategy notes. And back.
void add_rare(const SeedRecord& record, Json& json);
void read_rare(const Json& json, SeedRecord& record);

}  // namespace orrery::campaign
