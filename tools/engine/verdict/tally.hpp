// The tally gives every command its verdict. It adds up the records of runs, in any order and from any process or
// machine, so `run`, `fuzz`, `merge`, `recheck`, `live` and C++ tests cannot disagree.
//
// An obligation (sim/run/obligations.hpp) is open from the moment that a run asks for it, and only a count closes it.
// A run that does not mention it changes nothing. The table in tally.cpp turns the obligations into the verdict.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/remarks.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/engine/verdict/record.hpp"

namespace orrery::tools {

/// From best to worst.
enum class TestVerdict : std::uint8_t { passed, undecided, violated };

/// The word that opens a report: `passed`, `undecided` or `failed`.
[[nodiscard]] constexpr std::string_view opening_word(TestVerdict verdict) {
  return verdict == TestVerdict::violated ? "failed" : verdict == TestVerdict::undecided ? "undecided" : "passed";
}

enum class ClaimStatus : std::uint8_t { held, violated, not_judged, reached, not_reached, ignored };

/// A property over all runs.
struct ClaimTally {
  ClaimKind kind{};
  std::uint64_t checks = 0;
  std::uint64_t judged = 0;                      ///< runs that evaluated it
  std::uint64_t reached = 0;                     ///< runs in which it came true: sometimes, eventually
  std::uint64_t violated = 0;                    ///< runs
  std::uint64_t ignored = 0;                     ///< runs
  std::optional<std::uint64_t> first_reached{};  ///< the lowest such seed
};

struct FaultTally {
  std::uint64_t fired = 0;
  std::uint64_t skipped = 0;
  std::uint64_t seeds = 0;  ///< in which it fired
  bool owed = false;        ///< see SeedRecord::Fault
};

/// An obligation over all runs.
struct ObligationTally {
  std::uint64_t met = 0;  ///< how often
  std::uint64_t runs_met = 0;
  std::uint64_t runs_unmet = 0;  ///< that asked for it in vain; 0 if it is about the result as a whole
  ObligationLevel level = ObligationLevel::waived;  ///< the weakest of those runs
  // As one run had it: the lowest seed that asked for it in vain, or else that waived it.
  Doubt doubt{};
  bool can_dismiss = false;
  std::string cause{};
  std::optional<std::uint64_t> seed{};  ///< nothing: a seed alone does not repeat that run
  std::string file{};                   ///< the scenario that repeats that run, if it was saved

  void join(const ObligationTally& other);
};

enum class ObligationState : std::uint8_t {
  met,
  waived,    ///< never met, but no run asked for it, or its doubt is dismissed
  deferred,  ///< never met, but the runs that could have met it are in other shards, or ended at a failure
  open,
  failed,  ///< open, where that is a violation
};

struct ListedObligation : ObligationTally {
  std::string id;
  ObligationState state{};
  std::string root_cause;  ///< of an open one: the ID of the open one that explains it; empty: none does
};

/// What is known about one scenario, history or saved failure.
struct Tally {
  bool is_partial = false;  ///< these are only some of the runs

  std::uint64_t runs = 0;
  std::uint64_t failed = 0;  ///< runs whose record has a failure
  std::uint64_t known = 0;   ///< of those, the ones whose bug the user has declared known
  std::array<std::uint64_t, enum_names<sim::RunOutcome>.size()> outcomes{};
  PassEvidence evidence{};
  std::uint64_t passing_runs = 0;        ///< without a violation
  std::uint64_t runs_with_evidence = 0;  ///< of those, the ones in which faults, load and checks met
  std::map<std::string, ClaimTally> claims{};
  std::map<std::string, FaultTally> faults{};
  std::map<std::string, ObligationTally> obligations{};
  std::map<std::string, std::uint64_t> warnings{};  ///< and in how many runs each was given

  void add(const campaign::SeedRecord& run);
  void join(const Tally& other);
  void add_evidence(const PassEvidence& more);
  /// Adds an obligation of the result as a whole, which no run makes up for.
  void add_overall(const Obligation& obligation);
  void add_doubt(const Doubt& doubt) { add_overall({doubt.name, 0, ObligationLevel::wanted, doubt}); }
  /// An obligation is disproved by something other than one run: by a history, a search, or all runs together.
  void add_disproved(const std::string& id, const std::string& reason);

  [[nodiscard]] bool has_new_failure() const { return failed > known; }
  [[nodiscard]] ClaimStatus status_of(const ClaimTally& claim) const;
  [[nodiscard]] ObligationState state_of(const ObligationTally& obligation) const;
  /// All obligations, in the order of their IDs.
  [[nodiscard]] std::vector<ListedObligation> listed() const;
  [[nodiscard]] std::vector<ListedObligation> listed(ObligationState state) const;

  [[nodiscard]] TestVerdict verdict() const;
  /// Whether it has passed, and with checks after a fault. Dismissing a doubt does not make up for those.
  [[nodiscard]] bool supports_confidence() const {
    return verdict() == TestVerdict::passed && runs_with_evidence > 0 && evidence.checks_after_fault > 0;
  }
};

[[nodiscard]] TestVerdict worst_verdict(std::span<const Tally> all);

/// 1 if any is violated, else 4 if any is undecided, else 0.
[[nodiscard]] ExitStatus exit_status_of(std::span<const Tally> all);
[[nodiscard]] inline ExitStatus exit_status_of(const Tally& one) { return exit_status_of(std::span(&one, 1)); }

}  // namespace orrery::tools
