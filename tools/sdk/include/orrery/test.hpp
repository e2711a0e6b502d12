// A simulation test in one file, for any test framework:
//
//     orrery::Test test("ticket");
//     test.node("server", server).nodes("client", 2, client);
//     test.always("unique", [](const Ticket& ticket, std::set<int>& seen) { return seen.insert(ticket.number).second;
//     }); CHECK(test.fuzz());
//
// The manual's page "C++ tests" describes all of it.
#pragma once

#include <chrono>
#include <cstdint>
#include <iosfwd>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "algorithms/node/behavior.hpp"
#include "algorithms/process/doubt.hpp"
#include "algorithms/spec/records.hpp"
#include "sim/property/clause.hpp"
#include "sim/property/test_frameworks.hpp"

namespace orrery {
namespace detail {
struct TestDefinition;
}

/// The kinds of fault that a test may inject. Each seed takes a subset, at its own rates.
struct Faults {
  bool clock_errors = true;
  bool crashes = true;
  bool delays = true;
  bool duplicates = true;
  bool loss = true;
  bool partitions = true;
  bool pauses = true;
  bool reordering = true;                 ///< false: each link is FIFO
  std::vector<std::string> reliable{};    ///< nodes and groups that never crash or pause
  std::vector<std::string> crash_stop{};  ///< nodes and groups that never restart
  std::optional<int> max_down{};          ///< how many nodes may have crashed and not restarted at the same time

  [[nodiscard]] static Faults none() { return {false, false, false, false, false, false, false, false}; }
};

struct FuzzLimits {
  std::uint64_t seeds = 1000;
  std::uint64_t first_seed = 1;
  std::chrono::seconds shrink_time{20};  ///< CPU time for minimizing a failure; 0: it is not minimized
};

/// How often each thing may happen in one run, on all nodes together.
struct ExploreLimits {
  int crashes = 0;
  std::optional<int> depth{};  ///< events
  int duplicates = 0;
  int timers = 4;                      ///< timeouts and sleeps count too
  std::chrono::seconds wall_time{60};  ///< of the whole search, which does not pass if it is cut short
};

struct [[nodiscard]] Report {
  enum class Verdict : std::uint8_t { passed, undecided, violated };

  bool passed = false;                  ///< an undecided result does not pass
  std::string text{};                   ///< all of the report, for people
  std::string violated{};               ///< the name of the property that failed, if one did
  std::optional<std::uint64_t> seed{};  ///< of the failing run
  std::string file{};                   ///< the saved failure
  std::string diagram{};
  std::uint64_t states = 0;  ///< that explore() visited
  Verdict verdict = Verdict::undecided;
  std::string evidence{};       ///< what a pass rests on: `12 faults fired, 96 checks after a fault`
  std::vector<Doubt> doubts{};  ///< why it is undecided, and what to do about it

  explicit operator bool() const { return passed; }
};
std::ostream& operator<<(std::ostream& out, const Report& report);

/// A mistake in a test's definition gives a report that does not pass. REQUIRES: the program has one thread, because
/// runs are made in forked processes.
class Test {
 public:
  /// Files are written to orrery-out/NAME.
  explicit Test(const std::string& name);

  /// `code` is a coroutine, or the object of a handler class that the node is at each boot.
  template <class Code>
  Test& node(const std::string& name, Code code) {
    return add_nodes(name, std::nullopt, detail::behavior_of(std::move(code)));
  }
  /// A group, with the nodes NAME1, NAME2 and so on.
  template <class Code>
  Test& nodes(const std::string& name, int count, Code code) {
    return add_nodes(name, count, detail::behavior_of(std::move(code)));
  }

  /// The code of this node, or of each node of this group, first runs at a random time in this range.
  Test& starts_late(const std::string& name, Duration earliest, Duration latest);

  Test& faults(Faults kinds);
  /// How long faults are injected; 2 s by default. A recovery period follows.
  Test& duration(Duration time);
  /// Merges a JSON object over the scenario that the test generates.
  Test& scenario(std::string json);
  /// Has no effect; kept for older tests.
  Test& strict();
  /// Accepts a doubt, such as "evidence.faults", so that it no longer leaves a result undecided.
  Test& dismiss(const std::string& doubt);

  /// An invariant: no lambda ever returns false.
  template <class... Lambdas>
  Test& always(const std::string& name, Lambdas... lambdas) {
    return add_always(name, {detail::clause_of(std::move(lambdas))...});
  }
  /// Liveness: a lambda returns true within this time after the last fault has ended.
  template <class... Lambdas>
  Test& eventually(const std::string& name, Duration within, Lambdas... lambdas) {
    return add_eventually(name, within, {detail::clause_of(std::move(lambdas))...});
  }
  /// Reachability: a lambda returns true in some seed of fuzz().
  template <class... Lambdas>
  Test& sometimes(const std::string& name, Lambdas... lambdas) {
    return add_sometimes(name, {detail::clause_of(std::move(lambdas))...});
  }
  /// Checks the operations that nodes report with Node::invoke().
  Test& linearizable(const std::string& model = "key-value");
  /// Checks the state records that nodes observe against the rules of "raft", "lock" or "ring".
  Test& conforms_to(const std::string& specification);

  Report run(std::uint64_t seed = 1) const;
  /// Runs seeds, some with a search for deep bugs, until one fails, and minimizes that run.
  Report fuzz(const FuzzLimits& limits = {}) const;
  /// Checks the invariants, and looks for deadlocks, in all interleavings within the limits.
  Report explore(const ExploreLimits& limits = {}) const;
  /// Passes if the bug of a saved failure is gone.
  Report recheck(const std::string& file) const;
  /// All commands of `orrery`, with this test as their default scenario. Returns the exit status.
  [[nodiscard]] int main(int argc, char** argv) const;

 private:
  using Clauses = std::initializer_list<detail::Clause>;

  Test& add_nodes(const std::string& name, std::optional<int> count, const detail::Behavior& behavior);
  Test& add_always(const std::string& name, Clauses clauses);
  Test& add_eventually(const std::string& name, Duration within, Clauses clauses);
  Test& add_sometimes(const std::string& name, Clauses clauses);
  detail::TestDefinition& edit();

  friend struct detail::TestDefinition;
  std::shared_ptr<detail::TestDefinition> definition_;  // copies of a test share it until one changes
};

}  // namespace orrery
