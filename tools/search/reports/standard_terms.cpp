// The definitions follow tools/docs/reference/glossary.md, which explains more terms.
#include "tools/search/reports/standard_terms.hpp"

#include <array>
#include <cctype>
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
};

constexpr auto standard_term_table = std::to_array<StandardTerm>({
    {"property", "properties,assertion",
     "Something that Orrery checks: an invariant, a liveness property or a reachability property.",
     "the key `check` in a scenario; called `claim` or `claims` in JSON output and in C++", "list properties"},
    {"invariant", "safety,safety property",
     "A safety property that must hold in every state or across every transition. It is checked after every event.",
     "the property kinds `always` and `step`; the keys `check.always` and `check.never` in a scenario",
     "list invariants"},
    {"liveness", "liveness property,liveness properties",
     "A condition that must become true within a time limit after the faults stop.",
     "the property kind `eventually`; the keys `check.eventually`, `check.within` and `recovery` in a scenario",
     "list liveness"},
    {"reachability", "reachability property,reachability properties",
     "A condition that at least one fuzzed run should reach. It shows that a case was tested.",
     "the property kind `sometimes`; the key `check.sometimes` in a scenario; the option `fuzz --require-sometimes`",
     "list reachability"},
    {"linearizability", "",
     "Each operation appears to take effect at one instant between its invocation and its response.",
     "the property `linearizable`; `run --history` records a history, and the command `check` checks one",
     "describe linearizable"},
    {"serializability", "isolation,isolation level,snapshot isolation",
     "Transactions appear to run one at a time. Weaker isolation levels allow some anomalies.", "`check --isolation`",
     "check --help"},
    {"model checking", "model checker,interleaving",
     "Trying all interleavings of events within given bounds, to find the shortest counterexample or show that none "
     "exists.",
     "the command `explore`; the key `explore` in a scenario; the option `fuzz --explore`", "explore --help"},
    {"fuzzing", "fuzz,fuzzing campaign,campaign",
     "Running a scenario with many seeds, and grouping the failures by signature.", "the commands `fuzz` and `merge`",
     "fuzz --help"},
    {"swarm testing", "swarm", "Fuzzing in which each seed also chooses the configuration and the kinds of fault.",
     "{\"pick\": [...]} in place of a value in a scenario; the key `faults.chance`", "describe faults.chance"},
    {"seed", "random seed,determinism,randomness",
     "The number that determines all random choices of a run. The same scenario and seed give the same run.",
     "the keys `seed` and `randomness` in a scenario; the options `--seed`, `--seeds` and `run --verify-determinism`",
     "describe randomness"},
    {"shrinking", "shrink,minimizing,minimization,minimize",
     "Reducing a failing run to a short scenario that fails in the same way.",
     "the command `shrink`; `fuzz --out` minimizes each distinct failure", "shrink --help"},
    {"counterexample", "", "A run that violates a property, saved as a scenario.",
     "the files written by `fuzz --out`, `shrink` and `explore`", "why --help"},
    {"failure signature", "signature,deduplication",
     "The events that led to a failure, without their details. Failures with similar signatures form one group.",
     "the keys `trail` (a signature) and `groups` in JSON reports; the option `fuzz --known` matches failures by "
     "signature",
     "fuzz --help"},
    {"mutant", "seeded bug,mutation testing",
     "A deliberate bug behind a switch, which shows that a property can detect it.",
     "the option `--mutant`; the key `mutants` in a scenario; the command `mutants`", "list mutants"},
    {"nemesis", "fault,fault injection,fault injector",
     "The fault injector: the part of the simulator that starts and ends faults.",
     "the keys `faults` and `budget` in a scenario; the option `--fault`; a kind of fault is called a `verb`",
     "list verbs"},
    {"network partition", "partition,split brain", "A fault in which some nodes cannot reach others.",
     "the faults `partition`, `isolate` and `cut`", "describe isolate"},
    {"message loss", "packet loss", "Messages are lost at random, or by a fault that selects them.",
     "the key `network.loss` in a scenario; the faults `drop`, `degrade` and `flaky`", "describe network.loss"},
    {"clock skew", "skew,clock offset", "Clocks of different nodes disagree, because they are offset, drift or jump.",
     "the keys `clock.offset` and `clock.drift_ppm` in a scenario; the faults `clock_jump` and `clock_drift`",
     "describe clock_jump"},
    {"fsync", "durability,power failure,torn write",
     "A write is durable only after a sync completes. A crash can lose or tear what was written since the last sync.",
     "the key `disk.sync` in a scenario; the fault `crash` with its parameter `lose`; the faults `disk_lie`, "
     "`disk_stall` and `disk_slow`",
     "describe faults.lose"},
    {"process pause", "gc pause",
     "A node handles no events for a while but keeps its memory, as in a garbage collection pause.",
     "the fault `pause`", "describe pause"},
    {"recovery period", "", "The end of a run, in which faults have stopped and liveness is checked.",
     "the key `recovery` in a scenario", "describe recovery"},
    {"buggify", "buggify point",
     "A correct but rarely taken code path that the simulator can take more often, as with FoundationDB's BUGGIFY.",
     "the key `buggify` in a scenario; the type `RarePath` in C++", "list buggify"},
    {"fencing token", "fencing,fence",
     "A number that grows with each grant of a lock. Storage rejects a write whose token is lower than one it has "
     "seen.",
     "the systems `lease-lock`, `raft-lock` and `session-lock`", "run gc-pause#fenced"},
    {"lease", "",
     "A lock that expires unless it is renewed. A holder that is paused may not notice that it has expired.",
     "the systems `lease-lock` and `redlock`", "describe lease-lock"},
    {"split vote", "",
     "An election that no candidate wins, because the votes are divided. Random election timeouts make it rare.",
     "the system `raft`; the summary of a run reports each one", "describe raft"},
    {"quorum", "", "A set of nodes large enough that any two such sets overlap, usually a majority.",
     "the selectors `majority of` and `minority of`; the key `budget` in a scenario", "describe budget"},
    {"consistent hashing", "hash ring",
     "Placing keys so that a node that joins or leaves moves only the keys that it gains or loses.",
     "the systems `placement` and `sharded-kv`; the command `hash`; `draw --view ring`", "describe placement"},
    {"virtual node", "vnode",
     "One of the many points that a node has on a hash ring. More points spread the keys more evenly.",
     "the option `vnodes` of the systems `placement` and `sharded-kv`", "describe vnodes"},
    {"observable state", "",
     "The few fields that a node exposes to conditions and diagrams, such as its role and term.",
     "called `face` in JSON output and in C++", "list fields"},
    {"unmodified binary", "unmodified binaries,system call",
     "An ordinary Linux program that runs as a node. Orrery intercepts its system calls.",
     "the system `programs`; the option `new --programs`", "new --help"},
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
  std::string wanted;
  for (const char c : name)
    wanted += c == '-' || c == '_' ? ' ' : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  const auto matches = [&](std::string_view each) {
    return !each.empty() && (wanted == each || wanted == std::string(each) + "s");
  };
  for (const StandardTerm& term : standard_term_table) {
    if (matches(term.name)) return glossary_entry_of(term);
    for (const std::string_view synonym : sim::parts_of(term.synonyms, ','))
      if (matches(synonym)) return glossary_entry_of(term);
  }
  return std::nullopt;
}

}  // namespace orrery::tools
