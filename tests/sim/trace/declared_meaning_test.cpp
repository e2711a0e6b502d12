// The recorder writes what systems declare, and the built-in systems declare enough to tell what happened in a run.
#include <algorithm>
#include <fstream>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "algorithms/cluster/balancing/invariants/causes.hpp"
#include "algorithms/cluster/monitoring/invariants/causes.hpp"
#include "algorithms/failover/invariants/causes.hpp"
#include "algorithms/locking/invariants/causes.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/membership/invariants/heartbeat_causes.hpp"
#include "algorithms/membership/invariants/swim_causes.hpp"
#include "algorithms/process/check_system.hpp"
#include "algorithms/store/invariants/causes.hpp"
#include "sim/run/run.hpp"
#include "sim/scenario/load.hpp"
#include "sim/trace/fact_summary.hpp"
#include "sim/trace/trace_reader.hpp"
#include "sim/trace/trace_writer.hpp"
#include "tests/support/tiers.hpp"
#include "tools/render/events/key_events.hpp"
#include "tools/render/events/label_meaning.hpp"

namespace orrery::trace::declared_meaning_test {
namespace {

std::string data_file(const std::string& name) {
  std::ostringstream text;
  text << std::ifstream("tests/data/" + name).rdbuf();
  return text.str();
}

/// The trace of a scenario's first variant, written and read back.
TraceFile trace_of(std::string_view scenario_text) {
  const sim::Plan plan = scenario::load("case.json", scenario_text, catalog()).front();
  std::string text;
  TraceWriter writer(plan, {"test", plan.seed, {}, showing_of(*plan.system)},
                     [&](std::string_view line) { text += line; });
  writer.finish(sim::run(plan, plan.seed, &writer));
  return read_trace(text, "trace");
}

TraceFile trace_of_case(const std::string& name) { return trace_of(data_file("diagrams/cases/" + name + ".json")); }

template <class Kind>
std::vector<Kind> all_of_kind(const TraceFile& trace) {
  std::vector<Kind> found;
  for (const TraceRecord& record : trace.records)
    if (const auto* const kind = std::get_if<Kind>(&record.what)) found.push_back(*kind);
  return found;
}

std::set<std::string> cited_names(const TraceFile& trace, const ClaimViolated& violated) {
  std::set<std::string> names;
  for (const std::size_t node : violated.nodes) names.insert(trace.header.nodes[node].name);
  return names;
}

TEST_CASE("the facts of built-in systems say what happened" * tier::components()) {
  struct Expected {
    std::string name;
    Significance significance;
    std::string summary;
  };
  const std::vector<Expected> cases{{"session", Significance::harm, "Client1's session expires"},
                                    {"session", Significance::decision, "L is granted to Client2"},
                                    {"redlock", Significance::decision, "job is granted to Alice by a majority"},
                                    {"wrong-release", Significance::harm, "线程甲 releases 订单, which 线程乙 holds"},
                                    {"refutes", Significance::decision, "suspects n3"},
                                    {"refutes", Significance::decision, "n3 refutes the suspicion"},
                                    {"crash", Significance::decision, "n2 becomes the primary of epoch 2"},
                                    {"mod-or-ring", Significance::decision, "keys move"},
                                    {"alarm", Significance::decision, "web is degraded (cpu)"},
                                    {"slow-start", Significance::decision, "health checks mark web2 up"}};
  for (const Expected& expected : cases) {
    CAPTURE(expected.summary);
    const std::vector<FactObserved> facts = all_of_kind<FactObserved>(trace_of_case(expected.name));
    CHECK(std::ranges::any_of(facts, [&](const FactObserved& fact) {
      return fact.significance == expected.significance && fact.summary.find(expected.summary) != std::string::npos;
    }));
    CHECK(std::ranges::none_of(facts, [](const auto& fact) { return fact.summary.find('{') != std::string::npos; }));
  }
}

TEST_CASE("a summary has the fields of its fact, and keeps a name that is no field") {
  const std::vector<std::string> names{"server", "ann", "bob"};
  const JsonTextVisitor::NameOf name_of = [&](NodeId node) -> std::string_view { return names[node.value]; };
  const Message fact = Message::of(locking::Freed{"{L}", NodeId{1}, {}, {NodeId{2}, 0, 7}});
  CHECK(fact_summary("{@}: {asked.client} frees {lock} of {client}", fact, {0}, name_of) ==
        "server: bob frees {L} of ann");
  CHECK(fact_summary("{owner.client} {serial} {", fact, {0}, name_of) == "nobody {serial} {");
}

TEST_CASE("labeled facts are decisions only in a system that declares no meaning") {
  const Message freed = Message::of(locking::Freed{});
  const Message wanted = Message::of(locking::Wanted{});
  System system;
  system.facts = {{&freed.type(), "has the default label"},
                  {&wanted.type(), "has no label", [](const Message&) { return std::string(); }}};
  CHECK(meaning_of(system, freed).significance == FactSignificance::decision);
  CHECK(meaning_of(system, wanted).significance == FactSignificance::routine);
  system.facts.back().meaning = FactMeaning::harm();
  CHECK(meaning_of(system, freed).significance == FactSignificance::routine);
  CHECK(meaning_of(system, wanted).significance == FactSignificance::harm);
}

TEST_CASE("only denied votes are refusals") {
  const TraceFile trace = trace_of_case("survives");
  CHECK(trace.header.declares_meaning);
  std::set<bool> seen;
  for (const Sent& sent : all_of_kind<Sent>(trace))
    if (sent.type == "RequestVoteReply") {
      CHECK(sent.refusal == (sent.body.member("vote_granted") == "false"));
      seen.insert(sent.refusal);
    }
  CHECK(seen.size() == 2);
}

TEST_CASE("an operation has its key, and is scripted unless a workload generated it") {
  const TraceFile trace = trace_of(R"({"name": "Both", "duration": "1s", "system": {"kind": "raft", "nodes": 1},
    "workload": [{"id": "kv", "kind": "kv", "clients": 1, "rate": "10/s"},
                 {"id": "own", "clients": "ann", "ops": [{"at": "500ms", "op": "put mine 1"}]}]})");
  std::set<bool> seen;
  for (const OperationStep& step : all_of_kind<OperationStep>(trace))
    if (step.phase == OperationPhase::invoke) {
      CHECK(!step.key.empty());
      CHECK(step.scripted == (step.key == "mine"));
      seen.insert(step.scripted);
    }
  CHECK(seen.size() == 2);
}

TEST_CASE("an invariant cites its nodes, its lock and the earlier event that it conflicts with") {
  const TraceFile trace = trace_of_case("redlock");
  const ClaimViolated violated = all_of_kind<ClaimViolated>(trace).at(0);
  CHECK(cited_names(trace, violated) == std::set<std::string>{"Alice", "Bob"});
  CHECK(violated.keys == std::vector<std::string>{"job"});
  CHECK(std::ranges::any_of(trace.records, [&](const TraceRecord& record) {
    const auto* const fact = std::get_if<FactObserved>(&record.what);
    return record.event == violated.events.at(0) && fact != nullptr && fact->type == "HoldBegan";
  }));
  CHECK(all_of_kind<ClaimViolated>(trace_of_case("late-vote")).at(0).index == 1);
}

TEST_CASE("a violation cites the earlier events that its system declares to be its causes" * tier::components()) {
  const std::vector<std::pair<std::string, std::vector<std::string>>> cases{
      {"failover.old_epoch_taken", {"n3 is primary in epoch 1", "m1 coordinates the failover to epoch 2"}},
      {"failover.repeat_logged_again", {"n1 logs entry 2 in epoch 1", "n1 logs entry 3 in epoch 1"}},
      {"lock.readers_overtake", {"c2 joins the queue for M0"}},
      {"lock.lease_from_the_reply", {"L1 is granted to c1", "c1's lease on L1 expires", "L1 is granted to c2"}},
      {"store.last_write_wins", {"n1 receives `write k0=7.0 v1`"}},
      {"swim.helpers_not_asked", {"n2 probes n3"}},
      {"cluster.silence_is_health", {"b1 misses a health check"}},
      {"keyspace.exec_ignores_expiry", {"exec set k6", "watch k6"}}};
  for (const auto& [mutant, expected] : cases) {
    const diagrams::Recording run =
        diagrams::recording_of(trace_of(data_file("scenarios/minimized/" + mutant + ".json")));
    std::string cited;
    for (const diagrams::KeyEvent& key : diagrams::key_events_of(diagrams::graph_of(run)))
      if (key.is_cited) cited += key.sentence + "\n";
    for (const std::string& sentence : expected)
      CHECK_MESSAGE(cited.find(sentence) != std::string::npos, sentence, " in\n", cited);
  }
}

TEST_CASE("causes are declared only for properties that exist, in a system that has their types" * tier::components()) {
  const std::vector<std::vector<PropertyCauses>> tables{
      balancing::BalancingCauses().causes(),  monitoring::MonitorCauses().causes(),
      failover::FailoverCauses().causes(),    locking::LockCauses().causes(),
      membership::HeartbeatCauses().causes(), membership::SwimCauses().causes(),
      store::StoreCauses().causes()};
  std::set<std::pair<std::string_view, const Type*>> possible;
  for (const System* system : catalog())
    for (const ClaimInfo& claim : claims_of(*system)) {
      for (const FactSpec& fact : system->facts) possible.emplace(claim.name, fact.type);
      for (const MessageSpec& message : system->messages) possible.emplace(claim.name, message.type);
    }
  std::vector<PropertyCauses> all;
  for (const auto& table : tables) all.insert(all.end(), table.begin(), table.end());
  for (const PropertyCauses& each : all)
    for (const std::string_view property : each.properties)
      CHECK_MESSAGE(std::ranges::any_of(each.causes,
                                        [&](const Cause& cause) {
                                          return possible.contains({property, cause.type});
                                        }),
                    std::string(property));
}

TEST_CASE("a liveness property cites why it is stuck") {
  const TraceFile trace = trace_of(R"({"name": "No quorum", "duration": "30s", "system": {"kind": "raft", "nodes": 3},
    "network": {"loss": 1}, "check": ["!defaults", {"property": "raft.leader_elected", "within": "1s"}]})");
  CHECK(all_of_kind<ClaimViolated>(trace).at(0).reason == "no_leader");
}

TEST_CASE("traces of earlier versions get their meaning by guessing") {
  for (const std::string version : {"8385e27", "9c976f2", "1209208", "28a3d85", "0640210"}) {
    CAPTURE(version);
    TraceFile trace = read_trace(data_file("formats/" + version + "/trace.jsonl"), "trace");
    CHECK(!trace.header.declares_meaning);
    diagrams::infer_meaning(trace);
    for (const Sent& sent : all_of_kind<Sent>(trace))
      if (sent.type == "AppendEntriesReply") CHECK(sent.refusal == (sent.body.member("success") == "false"));
    for (const FactObserved& fact : all_of_kind<FactObserved>(trace))
      if (fact.type == "Committed") CHECK(fact.significance == Significance::routine);
    CHECK(!all_of_kind<OperationStep>(trace).at(0).key.empty());
  }
}

TEST_CASE("a violation that cites nothing gets what its evidence names") {
  TraceFile trace;
  trace.header.declares_meaning = true;
  trace.header.nodes = {{"n1", "server"}, {"n12", "server"}, {"c1", "client"}};
  trace.records = {
      {1, 1'200'000'000, 2, {}, OperationStep{"1", "put k7 1", OperationPhase::invoke, {}, false, "k7"}},
      {2, 1'300'000'000, 0, {}, ClaimViolated{"own", "n12 lacks k7 at index 4, put by c1 at 1.2s (event 42)"}},
      {2, 1'300'000'000, 0, {}, ClaimViolated{"cites", "n12 lacks k7", {}, {1}}}};
  diagrams::infer_meaning(trace);
  const std::vector<ClaimViolated> violations = all_of_kind<ClaimViolated>(trace);
  CHECK(cited_names(trace, violations[0]) == std::set<std::string>{"c1", "n12"});
  CHECK(violations[0].keys == std::vector<std::string>{"k7"});
  CHECK(violations[0].events == std::vector<std::uint64_t>{42});
  CHECK(violations[0].times == std::vector<std::uint64_t>{1'200'000'000});
  CHECK(violations[0].index == 4);
  CHECK(violations[1].nodes.empty());
  CHECK(!all_of_kind<OperationStep>(trace).at(0).scripted);
}

}  // namespace
}  // namespace orrery::trace::declared_meaning_test
