// Code under test that kills its process yields a normal result that names the event, the handler and the property.
#include <map>
#include <string>
#include <string_view>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>
#include <sys/resource.h>

#include "tests/support/needs.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/fatal.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::lost_run_test {
namespace {

using Json = nlohmann::json;

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

constexpr std::string_view scenario =
    R"({"name": "Fatal", "duration": "100ms", "system": {"kind": "fatal", "nodes": 1}})";
constexpr std::string_view place = "event 4 at 30ms: n1, timer tick";

Ran fatal(std::vector<std::string> arguments) { return testbed({&orrery::fatal::system()}, std::move(arguments)); }

Json only_result(const Ran& ran) { return Json::parse(ran.out).at("results").at(0); }

struct ScenarioFile {
  Folder folder;
  std::string file = folder.write("f.json", scenario);
};

TEST_CASE_FIXTURE(ScenarioFile, "whatever ends the process, the result says in which event and handler") {
  // Its last output is reported too.
  const std::map<std::string, std::string> ways{{"segfault", sanitized ? "Sanitizer" : "tick 3"},
                                                {"abort", "tick 3"},
                                                {"division", sanitized ? "division by zero" : "tick 3"},
                                                {"recursion", sanitized ? "Sanitizer" : "tick 3"},
                                                {"terminate", "terminate called"},
                                                {"leave", "tick 3"}};
  for (const auto& way : ways) {
    const std::string& how = way.first;
    CAPTURE(how);
    const Ran ran = fatal({"run", file, "--json", "--mutant", "fatal." + how});
    CHECK(ran.status == 1);
    const Json result = only_result(ran);
    CHECK(result.at("outcome") == "crash");
    CHECK(result.at("events") == 4);
    CHECK(result.at("simulated_ns") == 30'000'000);
    CHECK(has(result.at("failures").at(0), place));
    const std::string told = result.at("failures").at(0);
    CHECK_MESSAGE(has(told, way.second), told);
    CHECK(has(ran.err, "tick 3\n"));
  }
}

TEST_CASE("a crash during a check names the property being checked") {
  const Folder folder;
  const Ran ran = fatal({"run", folder.write("f.json", scenario), "--mutant", "fatal.claim"});
  CHECK(ran.status == 1);
  CHECK(ran.out.starts_with("failed: the code under test crashed"));
  CHECK(has(ran.out, "event 4 at 30ms: n1, timer tick, judging fatal.is_well"));
}

TEST_CASE_FIXTURE(ScenarioFile, "an endless loop ends with its time") {
  const Ran loop = fatal({"run", file, "--json", "--mutant", "fatal.loop", "--run-time", "300ms"});
  CHECK(loop.status == 1);
  CHECK(only_result(loop).at("outcome") == "hang");
  CHECK(has(only_result(loop).at("failures").at(0), "took longer than 0.3 s in " + std::string(place)));
}

TEST_CASE_FIXTURE(ScenarioFile, "running out of memory is a crash" * tier::slow()) {
  NEEDS(need::no_sanitizer());  // its address space can't be limited
  rlimit before{};
  getrlimit(RLIMIT_AS, &before);
  const rlimit little{std::uint64_t{2} << 30U, before.rlim_max};
  setrlimit(RLIMIT_AS, &little);
  const Ran memory = fatal({"run", file, "--json", "--mutant", "fatal.memory"});
  setrlimit(RLIMIT_AS, &before);
  CHECK(has(only_result(memory).at("failures").at(0), "out of memory in " + std::string(place)));
}

TEST_CASE("the other runs go on, and JUnit has them all") {
  const Folder folder;
  Json both = Json::parse(scenario);
  both["runs"] = 3;
  both["variants"] = {{"bad", {{"mutants", {"fatal.segfault"}}}}, {"good", Json::object()}};
  folder.write("all/f.json", both.dump());
  const Ran ran = fatal({"run", folder.at("all"), "--json", "--junit", folder.at("j.xml")});
  CHECK(ran.status == 1);
  const Json results = Json::parse(ran.out).at("results");
  REQUIRE(results.size() == 2);
  CHECK(results[0].at("outcome") == "crash");
  CHECK(results[0].at("outcome_runs") == 3);
  CHECK(results[0].at("failures").size() == 3);
  CHECK(results[1].at("outcome") == "pass");
  CHECK(results[1].at("runs") == 3);
  const std::string junit = read_file(folder.at("j.xml")).value();
  CHECK(has(junit, "<error type=\"crash\""));
  CHECK(has(junit, place));
  CHECK(has(junit, "#good"));
}

TEST_CASE_FIXTURE(ScenarioFile, "the trace is there up to the event, has what was written, and can be drawn") {
  const Ran ran = fatal({"run", file, "--mutant", "fatal.segfault", "--trace", folder.at("t.jsonl")});
  CHECK(ran.status == 1);
  const std::string trace = read_file(folder.at("t.jsonl")).value();
  CHECK(has(trace, R"("k":"timer","e":4,"t":30000000,"n":0)"));
  CHECK(has(trace, R"({"k":"output","e":2,"t":10000000,"n":0,"text":"tick 1"})"));
  CHECK(has(trace, R"({"k":"output","e":4,"t":30000000,"n":0,"text":"tick 3"})"));
  CHECK(has(trace, R"("claim":"crash")"));
  CHECK(trace.find("tick 3") < trace.find(R"("k":"violation")"));
  const Ran drawn = fatal({"draw", folder.at("t.jsonl"), "--view", "past", "-o", folder.at("t.dot")});
  CHECK_MESSAGE(drawn.status == 0, drawn.err);
  CHECK(has(read_file(folder.at("t.dot")).value(), "crash"));
}

TEST_CASE_FIXTURE(ScenarioFile, "what a process writes is in the trace and not in the run") {
  const Ran ran = fatal({"run", file, "--json", "--trace", folder.at("t.jsonl")});
  REQUIRE_MESSAGE(ran.status == 0, ran.err);  // the run with a trace has the digest of the one without
  CHECK(has(read_file(folder.at("t.jsonl")).value(), R"("text":"tick 9")"));
}

TEST_CASE_FIXTURE(ScenarioFile, "other commands say the same instead of dying") {
  const auto say = [&](std::vector<std::string> arguments) {
    arguments.insert(arguments.end(), {"--mutant", "fatal.segfault"});
    return fatal(std::move(arguments));
  };
  const Ran show = say({"show", file, "--at", "50ms"});
  CHECK(show.status == 1);
  CHECK(has(show.out, place));
  CHECK(say({"show", file, "--at", "25ms"}).status == 0);
  const Ran why = say({"why", file, "--no-shrink"});
  CHECK(why.status == 1);
  CHECK(has(why.out, place));
  CHECK(say({"draw", file, "-o", folder.at("f.dot")}).status == 0);
  CHECK(has(read_file(folder.at("f.dot")).value(), "crash"));
  CHECK(say({"run", file, "--diagram", folder.at("g.dot")}).status == 1);
  CHECK(folder.has("g.dot"));
}

TEST_CASE("a result that comes from another process is the same") {
  const Folder folder;
  const std::string file = folder.write("b.json", broken_scenario);
  const auto results = [&](std::vector<std::string> more) {
    more.insert(more.begin(), {"run", file, "--json"});
    Json all = Json::parse(orrery(std::move(more)).out).at("results");
    for (Json& each : all) each.erase("timing");
    return all;
  };
  CHECK(results({}) == results({"--in-process"}));
  CHECK(results({"--strategy", "pct"}) == results({"--strategy", "pct", "--in-process"}));
}

}  // namespace
}  // namespace orrery::tools::lost_run_test
