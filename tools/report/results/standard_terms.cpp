// The only source of the glossary: tools/dev/reference.py reads the table's rows for tools/docs/reference/glossary.md.
#include "tools/report/results/standard_terms.hpp"

#include <algorithm>
#include <array>
#include <string>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/version.hpp"

namespace orrery::tools {
namespace {

struct StandardTerm {
  std::string_view name;
  std::string_view synonyms;  ///< separated by commas
  std::string_view definition;
  std::string_view identifiers;
  std::string_view command;  ///< the arguments of a command that shows more
  bool is_textbook = false;  ///< Orrery has no name of its own for it, so the manual's page leaves it out
};
constexpr bool textbook = true;

constexpr auto standard_term_table = std::to_array<StandardTerm>({
    {"property", "properties,assertion",
     "Something that Orrery checks: an invariant, a liveness property or a reachability property.",
     "`check` in a scenario; `claim` or `claims` in JSON output and in C++", "list properties"},
    {"property group", "", "Several properties under one name, such as `raft`.", "`bundles`", "list bundles"},
    {"checker", "", "The code that evaluates properties.", "`Judge` in C++; `judged` and `not_judged` in JSON output",
     "list properties"},
    {"violation", "", "A property that does not hold.", "`violation` and `violates`; the status `held` means passed",
     "describe expect.violates"},
    {"invariant", "safety,safety property",
     "A safety property that must hold in every state or across every transition. It is checked after every event.",
     "the property kinds `always` and `step`; `check.always` and `check.never`", "list invariants"},
    {"liveness", "liveness property,liveness properties",
     "A condition that must become true within a time limit after the faults stop.",
     "the property kind `eventually`; `check.eventually`, `check.within` and `recovery`", "list liveness"},
    {"reachability", "reachability property,reachability properties",
     "A condition that at least one fuzzed run should reach. It shows that a case was tested.",
     "the property kind `sometimes`; `check.sometimes`; `fuzz --require-sometimes`", "list reachability"},
    {"linearizability", "",
     "Each operation appears to take effect at one instant between its invocation and its response.",
     "the property `linearizable`; `run --history` and the command `check`", "describe linearizable", textbook},
    {"serializability", "isolation,isolation level,snapshot isolation",
     "Transactions appear to run one at a time. Weaker isolation levels allow some anomalies.", "`check --isolation`",
     "check --help", textbook},
    {"model checking", "model checker,interleaving",
     "Trying all interleavings of events within given bounds, to find the shortest counterexample or show that none "
     "exists.",
     "the command and the key `explore`; `fuzz --explore`", "explore --help"},
    {"symmetry reduction", "", "Treating states as equal if they differ only in the names of servers.",
     "`as_one` in JSON output; `explore --exact` turns it off", "explore --help"},
    {"fuzzing", "fuzz,fuzzing campaign,campaign",
     "Running a scenario with many seeds, and grouping the failures by signature.", "the commands `fuzz` and `merge`",
     "fuzz --help", textbook},
    {"swarm testing", "swarm", "Fuzzing in which each seed also chooses the configuration and the kinds of fault.",
     "`pick` in place of a value; `faults.chance`", "describe faults.chance", textbook},
    {"coverage point", "", "A message type, fact or kind of fault that a campaign can exercise.",
     "`deeds` in JSON output", "fuzz --help"},
    {"seed", "random seed,determinism,randomness",
     "The number that determines all random choices of a run. The same scenario and seed give the same run.",
     "`seed` and `randomness`; `--seed`, `--seeds` and `run --verify-determinism`", "describe randomness"},
    {"random choice", "", "One decision derived from the seed, such as a message's latency.",
     "`pick` and `Picker`; `Site` is the call site that asks", "describe randomness"},
    {"default choices", "", "A mode in which every random choice takes its usual value, whatever the seed.",
     "`\"randomness\": \"quiet\"`", "describe randomness"},
    {"distribution", "", "A range of random values, such as `1ms..5ms`.", "`spread`", "describe network.latency"},
    {"event", "", "One thing that a node handles: a message, a timer, a completed sync, a start or a client operation.",
     "`--event`; in C++, a `Step` is an event together with its effects", "show --help"},
    {"fact", "", "A marker that a node emits, such as `BecameLeader`. It can trigger a fault.",
     "`fact` in conditions; `observe` in C++", "list facts"},
    {"summary", "key event", "The few lines that describe the key events of a run.", "`story` in JSON output",
     "run --help"},
    {"diagram", "", "A drawing of a run.", "`draw` and `--diagram`; `picture` in JSON output", "draw --help"},
    {"shrinking", "shrink,minimizing,minimization,minimize",
     "Reducing a failing run to a short scenario that fails in the same way.",
     "`shrink` and `fuzz --out`; their `actions` are faults that started and operations that were invoked",
     "shrink --help"},
    {"rerun from a point", "", "A continuation of a run with new random choices, to see how often it fails.",
     "`why --futures`", "why --help"},
    {"counterexample", "", "A run that violates a property, saved as a scenario.",
     "the files written by `fuzz --out`, `shrink` and `explore`", "why --help", textbook},
    {"failure signature", "signature,deduplication",
     "The events that led to a failure, without their details. Failures with similar signatures form one group.",
     "`trail` and `groups` in JSON output; a group is a \"distinct failure\"; `fuzz --known`", "fuzz --help"},
    {"mutant", "seeded bug,mutation testing",
     "A deliberate bug behind a switch, which shows that a property can detect it.",
     "`--mutant`; the key and the command `mutants`", "list mutants"},
    {"nemesis", "fault,fault injection,fault injector",
     "The fault injector: the part of the simulator that starts and ends faults.",
     "`faults`, `budget` and `--fault`; a kind of fault is a `verb`", "list verbs"},
    {"network partition", "partition,split brain", "A fault in which some nodes cannot reach others.",
     "the faults `partition`, `isolate` and `cut`", "describe isolate", textbook},
    {"message loss", "packet loss", "Messages are lost at random, or by a fault that selects them.",
     "`network.loss`; the faults `drop`, `degrade` and `flaky`; `probability`", "describe network.loss"},
    {"clock skew", "skew,clock offset", "Clocks of different nodes disagree, because they are offset, drift or jump.",
     "`clock.offset` and `clock.drift_ppm`; the faults `clock_jump` and `clock_drift`", "describe clock_jump",
     textbook},
    {"fsync", "durability,power failure,torn write",
     "A write is durable only after a sync completes. A crash can lose or tear what was written since the last sync.",
     "`disk.sync`; the faults `crash` (with `lose`), `disk_lie`, `disk_stall` and `disk_slow`", "describe faults.lose",
     textbook},
    {"write-ahead log", "write ahead log,journal", "The single append-only file of a simulated C++ node.",
     "its journal", "describe faults.lose"},
    {"process pause", "gc pause",
     "A node handles no events for a while but keeps its memory, as in a garbage collection pause.",
     "the fault `pause`", "describe pause", textbook},
    {"recovery period", "", "The end of a run, in which faults have stopped and liveness is checked.", "`recovery`",
     "describe recovery"},
    {"buggify", "buggify point",
     "A correct but rarely taken code path that the simulator can take more often, as with FoundationDB's BUGGIFY.",
     "`buggify`; `RarePath` in C++", "list buggify"},
    {"fencing token", "fencing,fence",
     "A number that grows with each grant of a lock. Storage rejects a write whose token is lower than one it has "
     "seen.",
     "the systems `lease-lock`, `raft-lock` and `session-lock`", "run gc-pause#fenced", textbook},
    {"lease", "",
     "A lock that expires unless it is renewed. A holder that is paused may not notice that it has expired.",
     "the systems `lease-lock` and `redlock`", "describe lease-lock", textbook},
    {"split vote", "",
     "An election that no candidate wins, because the votes are divided. Random election timeouts make it rare.",
     "the system `raft`", "describe raft", textbook},
    {"epoch", "", "The number that orders successive leaders. Raft calls it the term.", "`rank` in traces and in C++",
     "list fields"},
    {"quorum", "", "A set of nodes large enough that any two such sets overlap, usually a majority.",
     "the selectors `majority of` and `minority of`; `budget`", "describe budget", textbook},
    {"consistent hashing", "hash ring",
     "Placing keys so that a node that joins or leaves moves only the keys that it gains or loses.",
     "the systems `placement` and `sharded-kv`; the command `hash`; `draw --view ring`", "describe placement",
     textbook},
    {"virtual node", "vnode",
     "One of the many points that a node has on a hash ring. More points spread the keys more evenly.",
     "the option `vnodes`", "describe vnodes", textbook},
    {"observable state", "",
     "The few fields that a node exposes to conditions and diagrams, such as its role and term.",
     "`face` in JSON output and in C++; `FaceBox`", "list fields"},
    {"simulation state", "", "All nodes, messages, disks, clocks and checkers, as one value that can be copied.",
     "`World` in C++", "show --help"},
    {"unmodified binary", "unmodified binaries,system call",
     "An ordinary Linux program that runs as a node. Orrery intercepts its system calls.",
     "the system `programs`; `new --programs`", "new --help"},
    {"hosted library", "adapter", "An existing C or C++ library that runs inside a node, connected by an adapter.",
     "`guest` in paths and in C++", "list systems"},
});

Term glossary_entry_of(const StandardTerm& term) {
  return {"term",
          std::string(term.name),
          "",
          std::string(term.definition),
          {{"in Orrery", std::string(term.identifiers)}, {"see", fmt::format("{} {}", program_name(), term.command)}}};
}

}  // namespace

std::vector<Term> standard_terms() {
  std::vector<Term> terms;
  terms.reserve(standard_term_table.size());
  for (const StandardTerm& term : standard_term_table) terms.push_back(glossary_entry_of(term));
  return terms;
}

std::optional<Term> standard_term(std::string_view name) {
  const std::string wanted = sim::replaced(sim::replaced(sim::lower_case(name), "-", " "), "_", " ");
  const auto matches = [&](std::string_view each) {
    return !each.empty() && (wanted == each || wanted == std::string(each) + "s");
  };
  for (const StandardTerm& term : standard_term_table)
    if (matches(term.name) || std::ranges::any_of(sim::parts_of(term.synonyms, ','), matches))
      return glossary_entry_of(term);
  return std::nullopt;
}

}  // namespace orrery::tools
