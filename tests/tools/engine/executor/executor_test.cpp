// The executor's outputs describe the run whose result it returns, and a repeated run is compared with the first.
#include "tools/engine/executor/executor.hpp"

#include <algorithm>
#include <deque>
#include <string>
#include <variant>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/tools/engine/fuzz/planted.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/engine/executor/outputs.hpp"
#include "tools/report/diagrams/drawn_run.hpp"

namespace orrery::tools::executor_test {
namespace {

std::string planted_text(std::string_view mutant, std::uint32_t runs = 1) {
  return fmt::format(R"({{"name": "Planted", "duration": "200ms", "runs": {}, "mutants": ["planted.{}"],
                         "system": {{"kind": "planted", "nodes": 2}}, "check": ["!defaults", "planted.is_well"]}})",
                     runs, mutant);
}

scenario::Scenario planted_with(std::string_view mutant, std::uint32_t runs = 1) {
  const System* const system = &planted::system();
  return scenario::load_scenarios("planted.json", planted_text(mutant, runs), std::span(&system, 1)).front();
}

/// The first seed at which the mutants show.
std::uint64_t failing_seed() {
  const sim::Plan plan = planted_with("claim").plan;
  std::uint64_t seed = 1;
  while (!Executor().run(plan, spec_of(plan, seed)).result.violation) ++seed;
  return seed;
}

template <class Call>
std::string nondeterminism_in(const Call& call) {
  try {
    call();
  } catch (const Nondeterminism& error) {
    return error.what();
  }
  return "none";
}

TEST_CASE("several outputs each get the whole of one run") {
  const sim::Plan plan = planted_with("claim").plan;
  std::string last_line;
  std::vector<trace::TraceRecord> records;
  TraceOutput trace({}, [&](std::string_view line) { last_line = line; });
  RecordOutput recorded([&](trace::TraceRecord record) { records.push_back(std::move(record)); });
  const Execution execution = Executor().run(plan, spec_of(plan, failing_seed()), {&trace, &recorded});
  CHECK(execution.result.outcome == sim::RunOutcome::violation);
  CHECK_FALSE(execution.death);
  CHECK(last_line.find(to_string(execution.result.digest)) != std::string::npos);
  CHECK(std::ranges::count_if(records, [](const trace::TraceRecord& each) {
          return std::holds_alternative<trace::ClaimViolated>(each.what);
        }) == 1);
}

TEST_CASE("a run that kills its process is a crash, and its records reach the fatal event") {
  const sim::Plan plan = planted_with("leave").plan;
  std::vector<trace::TraceRecord> records;
  RecordOutput recorded([&](trace::TraceRecord record) { records.push_back(std::move(record)); });
  const Execution execution = Executor().run(plan, spec_of(plan, failing_seed()), {&recorded});
  CHECK(execution.result.outcome == sim::RunOutcome::crash);
  CHECK(execution.death.value().how == "status 7");
  REQUIRE(records.size() > 10);
  CHECK(records.back().event == execution.result.events);
  CHECK(Duration(records.back().time) == std::chrono::milliseconds(50));
}

TEST_CASE("a batch goes on with the next seed after a run kills its process") {
  const auto failed_seeds = [](std::string_view mutant) {
    const scenario::Scenario scenario = planted_with(mutant, 40);
    std::vector<std::uint64_t> failed;
    std::uint64_t next = scenario.plan.seed;
    Executor().run_all(scenario, spec_of(scenario.plan), {}, [&](const Execution& execution) {
      CHECK(execution.result.seed == next++);
      if (execution.result.outcome != sim::RunOutcome::pass) failed.push_back(execution.result.seed);
    });
    CHECK(next == scenario.plan.seed + 40);
    return failed;
  };
  const std::vector<std::uint64_t> violations = failed_seeds("claim");
  CHECK(violations.size() >= 2);
  CHECK(failed_seeds("leave") == violations);
}

/// The outcome of each scenario's run with a seed at which the mutants show. The caller stops after `most` of them.
std::vector<sim::RunOutcome> outcomes_of(const std::vector<std::string_view>& mutants, std::size_t most = 100) {
  const std::uint64_t seed = failing_seed();
  std::deque<scenario::Scenario> scenarios;
  std::vector<Batch> batches;
  for (const std::string_view mutant : mutants) {
    const scenario::Scenario& scenario = scenarios.emplace_back(planted_with(mutant));
    batches.push_back({&scenario, spec_of(scenario.plan, seed)});
  }
  std::vector<sim::RunOutcome> outcomes;
  Executor({.time = std::chrono::milliseconds(300)})
      .run_batches(
          batches, {}, [&](const Execution& execution) { outcomes.push_back(execution.result.outcome); },
          [&] { return outcomes.size() < most; });
  return outcomes;
}

TEST_CASE("scenarios share a process until one kills it, which is the result of that one alone") {
  using enum sim::RunOutcome;
  // The mutant `remember` passes only in the first run of a process.
  CHECK(outcomes_of({"remember", "remember", "segfault", "remember", "loop", "remember", "leave"}) ==
        std::vector{pass, violation, crash, pass, hang, pass, crash});
}

TEST_CASE("no scenario starts after the caller has stopped") {
  using enum sim::RunOutcome;
  CHECK(outcomes_of({"remember", "claim", "loop"}, 2) == std::vector{pass, violation});
  CHECK(outcomes_of({"leave", "claim"}, 1) == std::vector{crash});
}

TEST_CASE("a rerun that is the same run returns its result, and any other is nondeterminism") {
  const sim::Plan plan = planted_with("claim").plan;
  const RunSpec spec = spec_of(plan, failing_seed());
  const Fingerprint first = fingerprint_of(Executor().run(plan, spec).result);
  CHECK(Executor().rerun(plan, spec, first, {}).result.violation);
  const auto message_with = [&](std::string_view mutant) {
    return nondeterminism_in([&] { Executor().rerun(planted_with(mutant).plan, spec, first, {}); });
  };
  // The first run of a fresh process passes, and later ones fail.
  CHECK(message_with("remember").find("two runs differ") != std::string::npos);
  CHECK(message_with("leave").find("the second ended with exit with status 7") != std::string::npos);
}

TEST_CASE("the continuation of a run for a diagram must begin like the run") {
  const scenario::Scenario scenario = planted_with("claim");
  const RunSpec spec = spec_of(scenario.plan, failing_seed());
  const trace::TraceFile failed = recorded_run(scenario.plan, spec).recording.trace;
  const auto continued_by = [&](const sim::Plan& plan) {
    return nondeterminism_in(
        [&] { static_cast<void>(with_fall(plan, spec, recorded_run(unjudged(plan), spec).recording.trace, failed)); });
  };
  CHECK(continued_by(scenario.plan) == "none");
  CHECK(continued_by(planted_with("canary").plan).find("first difference: face.broken of n") != std::string::npos);
}

TEST_CASE("the continuation may do more in the event of the violation, but not less") {
  const sim::Plan plan = planted_with("claim").plan;
  const RunSpec spec = spec_of(plan, failing_seed());
  trace::TraceFile failed = recorded_run(plan, spec).recording.trace;
  // A linearizability violation can name another client than the one whose event reveals it.
  const auto violation = std::ranges::find_if(failed.records, [](const trace::TraceRecord& record) {
    return std::holds_alternative<trace::ClaimViolated>(record.what);
  });
  REQUIRE(violation != failed.records.end());
  const std::uint64_t event = violation->event;
  violation->node = 1 - violation->node.value();
  const auto with_more = [event](trace::TraceFile trace) {
    const auto last = std::find_if(trace.records.rbegin(), trace.records.rend(), [&](const auto& record) {
      return record.event == event && record.node && !std::holds_alternative<trace::ClaimViolated>(record.what);
    });
    REQUIRE(last != trace.records.rend());
    trace.records.insert(last.base(),
                         {event, last->time, last->node, {}, trace::OperationStep{"next", "get k", {}, {}}});
    return trace;
  };
  const trace::TraceFile longer = recorded_run(unjudged(plan), spec).recording.trace;
  CHECK(nondeterminism_in([&] { static_cast<void>(with_fall(plan, spec, with_more(longer), failed)); }) == "none");
  CHECK(nondeterminism_in([&] {
          static_cast<void>(with_fall(plan, spec, longer, with_more(failed)));
        }).find("two runs differ") != std::string::npos);
}

TEST_CASE("commands that repeat a run in one process report a difference") {
  const Folder folder;
  const std::string file = folder.write("planted.json", planted_text("remember"));
  const std::string seed = std::to_string(failing_seed());
  const Ran ran = testbed({&planted::system()}, {"run", file, "--seed", seed, "--verify-determinism"});
  CHECK(ran.status == defect);
  CHECK(ran.err.find("two runs differ") != std::string::npos);
}

}  // namespace
}  // namespace orrery::tools::executor_test
