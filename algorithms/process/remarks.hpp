// What the report of a run says besides its outcome: evidence, doubts, and the words of the programs under test.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "algorithms/process/doubt.hpp"

namespace orrery {

/// What it means if an obligation stays open. From the weakest to the strongest.
enum class ObligationLevel : std::uint8_t {
  waived,    ///< nothing: it does not apply to this run, or the scenario has dismissed its doubt
  wanted,    ///< the result is undecided
  expected,  ///< the result is violated
};

/// One thing that a scenario or test asks for, and what one run did about it.
struct Obligation {
  /// `TOPIC:SUBJECT`, such as `fault:crash_leader`, or the name of a doubt about the whole run. The same thing has the
  /// same ID in every run.
  std::string id;
  std::uint64_t met = 0;  ///< how often
  ObligationLevel level = ObligationLevel::wanted;
  /// Why it was not met, and what to change. Its kind says whether another run can make up for that. The texts are only
  /// ever shown.
  Doubt doubt{};
  bool can_dismiss = false;  ///< by the name of its doubt
  std::string cause{};       ///< the ID of an obligation that explains this one if it is open too; may be empty
  bool needs_batch = false;  ///< only several runs together owe it, so a replay of one seed does not show its doubt
};

/// All text is valid UTF-8.
struct Remarks {
  struct Output {
    std::string node;
    std::vector<std::string> lines;
  };
  /// What a reader of a pass should know. They contain no measured numbers, so that a campaign can count equal ones.
  std::vector<std::string> warnings{};
  /// The last lines of each node that has printed any.
  std::vector<Output> last_lines{};
  /// The output that tells this violation from others of the same property, without its numbers. May be empty.
  std::string signature{};
  /// Those of the obligations that this run leaves open. A run that fails has none. A system may add its own.
  std::vector<Doubt> doubts{};
  PassEvidence evidence{};
  std::vector<Obligation> obligations{};
  /// What may explain a failure. These replace the warnings of a run that fails.
  std::vector<std::string> clues{};
  struct FailedTest {
    std::string job;
    std::string name;
    std::string message;
  };
  /// The tests of a suite or job whose failure violates the property.
  std::vector<FailedTest> failed_tests{};
};

}  // namespace orrery
