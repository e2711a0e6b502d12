// The tally gives every command its verdict. It adds up what runs have counted, in any order and from any process or
// machine, so `run`, `fuzz`, `merge`, `recheck` and C++ tests cannot disagree.
//
// An obligation (sim/run/obligations.hpp) is open from the moment that a run asks for it, and only a count closes it.
// A run that does not mention it changes nothing. The verdict is "violated" if something was seen to go wrong, else
// "undecided" if an obligation is open, and else "passed".
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "algorithms/process/remarks.hpp"
#include "sim/run/run.hpp"
#include "tools/base/console/failure.hpp"

namespace orrery::tools {

/// From best to worst.
enum class TestVerdict : std::uint8_t { passed, undecided, violated };

/// What the tally needs of one run.
struct RunCounts {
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

  std::uint64_t seed = 0;
  sim::RunOutcome outcome{};
  std::vector<Claim> claims{};
  std::vector<Fault> faults{};
  std::vector<Obligation> obligations{};
  std::vector<std::string> warnings{};
  std::optional<PassEvidence> evidence{};  ///< nothing: none was recorded, as when its process died
};

[[nodiscard]] RunCounts counts_of(const sim::Plan& plan, const sim::RunResult& run);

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
  bool owed = false;        ///< see RunCounts::Fault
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
  bool is_strict = false;    ///< undecided has an exit status of its own
  bool has_failure = false;  ///< that counts; the caller knows which failures are expected or known
  bool is_partial = false;   ///< these are only some of the runs

  std::uint64_t runs = 0;
  std::array<std::uint64_t, enum_names<sim::RunOutcome>.size()> outcomes{};
  PassEvidence evidence{};
  std::uint64_t passing_runs = 0;        ///< without a violation
  std::uint64_t runs_with_evidence = 0;  ///< of those, the ones in which faults, load and checks met
  std::map<std::string, ClaimTally> claims{};
  std::map<std::string, FaultTally> faults{};
  std::map<std::string, ObligationTally> obligations{};
  std::map<std::string, std::uint64_t> warnings{};  ///< and in how many runs each was given

  /// `has_own_seed`: the seed alone repeats the run.
  void add(const RunCounts& run, bool has_own_seed = true);
  void join(const Tally& other);
  void add_evidence(const PassEvidence& more);
  /// Adds an obligation of the result as a whole, which no run makes up for.
  void add_overall(const Obligation& obligation);
  void add_doubt(const Doubt& doubt, ObligationLevel level = ObligationLevel::wanted) {
    add_overall({doubt.name, 0, level, doubt});
  }

  [[nodiscard]] ClaimStatus status_of(const ClaimTally& claim) const;
  [[nodiscard]] ObligationState state_of(const ObligationTally& obligation) const;
  /// All obligations, in the order of their IDs.
  [[nodiscard]] std::vector<ListedObligation> listed() const;
  [[nodiscard]] std::vector<ListedObligation> listed(ObligationState state) const;

  [[nodiscard]] TestVerdict verdict() const;
  /// Whether being undecided changes the exit status.
  [[nodiscard]] bool blocks() const;
  /// Whether it has passed, and with checks after a fault. Dismissing a doubt does not make up for those.
  [[nodiscard]] bool supports_confidence() const {
    return verdict() == TestVerdict::passed && runs_with_evidence > 0 && evidence.checks_after_fault > 0;
  }
};

[[nodiscard]] TestVerdict worst_verdict(std::span<const Tally> all);

/// 1 if any is violated, else 4 if one that blocks is undecided, else 0.
[[nodiscard]] ExitStatus exit_status_of(std::span<const Tally> all);
[[nodiscard]] inline ExitStatus exit_status_of(const Tally& one) { return exit_status_of(std::span(&one, 1)); }

}  // namespace orrery::tools
