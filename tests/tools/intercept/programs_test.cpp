// Runs unmodified programs, such as a Python server, as nodes: they use simulated time, lose their memory in a crash,
// and give the same run for the same seed.
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <unistd.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/intercept/printed.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/needed_programs.hpp"

namespace orrery::tools::programs_test::programs_test {
namespace {

constexpr const char* store = "tests/data/programs/store.json";

Json results_of(const std::string& target) {
  const Ran ran = orrery({"run", target, "--json"});
  CAPTURE(ran.err);
  REQUIRE(ran.status == 0);
  return Json::parse(ran.out).at("results");
}

TEST_CASE("a Python store serves its clients through a partition and loses its memory in a crash") {
  NEEDS(need::seccomp());
  const Json results = results_of(store);
  REQUIRE(results.size() == 3);
  for (const Json& result : results) {
    CAPTURE(result.at("variant"));
    CHECK(result.at("as_expected") == true);
    CHECK(result.at("stats").at("load.ops.ok") > 20);
  }
  CHECK(results.at(2).at("violations").at(0).at("claim") == "linearizable");
}

TEST_CASE("the same seed gives the same run, and another seed another") {
  NEEDS(need::seccomp());
  const auto digest = [](const char* seed) {
    const Ran ran = orrery({"run", std::string(store) + "#calm", "--seed", seed, "--json"});
    return Json::parse(ran.out).at("results").at(0).at("digest");
  };
  const Json first = digest("1");
  CHECK(digest("1") == first);
  CHECK(digest("2") != first);
}

TEST_CASE("a program that exits immediately is reported with its last output") {
  NEEDS(need::seccomp());
  const Folder folder;
  const std::string file = folder.write("ends.json", R"({"orrery": 1, "name": "ends", "duration": "1s",
    "system": {"kind": "programs", "nodes": {"n1": "echo no such port; exit 3"}}, "check": ["programs"]})");
  const Ran ran = orrery({"run", file});
  CHECK(ran.status == 1);
  CHECK(has(ran.out, "n1 exited with status 3. Last output: no such port"));
}

TEST_CASE("a process waiting for a kernel lock continues when the lock is released") {
  NEEDS(need::seccomp());
  CHECK(printed_by(R"({"n1": "flock x sh -c 'sleep 2; echo first' & sleep 1; flock x echo second; exec sleep 99"})") ==
        Lines{"n1: first", "n1: second"});
}

TEST_CASE("timers fire, are read and are counted in simulated time") {
  NEEDS(need::seccomp());
  CHECK(printed_by(R"({"n1": "/usr/bin/python3 {cwd}/tests/data/programs/surroundings.py timers"})") ==
        Lines{"n1: 0.5 alarm", "n1: 1.5 alarm", "n1: 3.5 ready 1", "n1: 3.5 times 1", "n1: 7.0 times 3"});
}

TEST_CASE("an unhandled signal kills a child, and its parent is notified") {
  NEEDS(need::seccomp());
  CHECK(printed_by(R"({"n1": "/usr/bin/python3 {cwd}/tests/data/programs/surroundings.py children"})",
                   R"({"system": {"expected_ends": "SIGABRT"}})") ==
        Lines{"n1: 1.0 ended by 15", "n1: 1.0 aborted by 6"});
}

TEST_CASE("nodes speak UDP, and IPv6 beside IPv4") {
  NEEDS(need::seccomp());
  CHECK(printed_by(R"({"n1": "/usr/bin/python3 {cwd}/tests/data/programs/surroundings.py echo",
                       "n2": "/usr/bin/python3 {cwd}/tests/data/programs/surroundings.py ask n1"})") ==
        Lines{"n1: 1.0 from ::ffff:10.0.0.2", "n2: 1.0 BY ADDRESS", "n1: 1.0 from ::ffff:10.0.0.2", "n2: 1.0 CONNECTED",
              "n1: 1.0 from ::ffff:10.0.0.2", "n2: 1.0 BY IPV6"});
}

std::string doing(std::string_view what) {
  return fmt::format("exec /usr/bin/python3 {{cwd}}/tests/data/programs/surroundings.py {}", what);
}
std::string alone(std::string_view what) { return Json{{"n1", doing(what)}}.dump(); }

TEST_CASE("select(), socket timeouts and sigwait() wait in simulated time") {
  NEEDS(need::seccomp());
  CHECK(printed_by(alone("waiting")) == Lines{"n1: 1.0 selected 1", "n1: 2.0 selected 0", "n1: 2.0 nothing came",
                                              "n1: 3.0 nothing came", "n1: 4.0 signal None", "n1: 5.0 signal 14"});
}

TEST_CASE("signals are read from a descriptor") {
  NEEDS(need::seccomp());
  CHECK(printed_by(alone("signals")) == Lines{"n1: 1.0 signal 10", "n1: 2.0 signal 17"});
}

TEST_CASE("a program gets the same randomness and time, however it is located and started") {
  NEEDS(need::seccomp());
  const std::string roundabout = "PATH=/a:/b:/c:/d:/e:/f:/g:/h:/i:/j:/k:$PATH exec env sh -c '" + doing("luck") + "'";
  CHECK(printed_by(Json{{"n1", roundabout}}.dump()) == printed_by(alone("luck")));
}

TEST_CASE("an unknown host name fails immediately, and DNS resolves node names") {
  NEEDS(need::seccomp());
  CHECK(printed_by(Json{{"n1", "exec sleep 99"}, {"n2", doing("names")}}.dump()) ==
        Lines{"n2: 0.0 no such name", "n2: 0.0 10.0.0.1"});
}

TEST_CASE("a busy-wait on the clock terminates") {
  NEEDS(need::seccomp());
  CHECK(printed_by(alone("spin")) == Lines{"n1: 2.0 spun"});
}

TEST_CASE("a pipe transfers more data than its buffer holds") {
  NEEDS(need::seccomp());
  CHECK(printed_by(R"({"n1": "head -c 1000000 /dev/zero | cat | wc -c; exec sleep 99"})") == Lines{"n1: 1000000"});
}

TEST_CASE("a program that prints and then redirects its output to a pipe blocks when that is full") {
  NEEDS(need::seccomp());
  for (const char* how : {"replace", "close"})
    CHECK(printed_by(alone(fmt::format("redirect {}", how))) == Lines{"n1: 0.0 before", "n1: 1.0 1000000"});
}

TEST_CASE("an epoll instance is not confused with an earlier one with the same descriptor") {
  NEEDS(need::seccomp());
  CHECK(printed_by(alone("epolls")) == Lines{"n1: 1.0 0", "n1: 1.0 1"});
}

TEST_CASE("a socket transfers more data than its buffer holds, in the same segments each time") {
  NEEDS(need::seccomp());
  const Folder folder;
  const std::string nodes = Json{{"n1", doing("sink")}, {"n2", doing("source n1")}}.dump();
  CHECK(printed_by(nodes) == Lines{"n1: 1.1 9000000", "n1: 2.1 9000000"});  // one window for each round trip
  CHECK(orrery({"run", folder.write("x.json", scenario_with(nodes, "{}")), "--verify-determinism"}).status == 0);
}

TEST_CASE("files have simulated timestamps, and nothing is written to the real machine") {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  CHECK(printed_by(alone("status")) ==
        Lines{"n1: 3.0 old 2 device 254", "n1: 3.0 old 1 device 254", "n1: 3.0 written elsewhere False"});
  CHECK(printed_by(R"({"n1": "echo x > {cwd}/of-a-node; cat {cwd}/of-a-node; exec sleep 99"})") == Lines{"n1: x"});
  CHECK(access("of-a-node", F_OK) != 0);
}

TEST_CASE("an unknown system call fails and is reported with its program") {
  NEEDS(need::seccomp());
  const Logged ran = logged(alone("unknown"), R"({"check": ["programs", "suspicion.unsupported_call"]})");
  CHECK(ran.status == 1);
  CHECK(has(ran.out, "python3 on n1 made the unsupported system call perf_event_open"));
  CHECK(printed_by(alone("unknown"), R"({"check": ["programs", "!programs.calls_known"]})") == Lines{"n1: 0.0 -1"});
}

TEST_CASE("a panic is a finding, though the process lives on") {
  NEEDS(need::seccomp());
  const Logged ran = logged(R"({"n1": "echo '==1==ERROR: AddressSanitizer: heap-use-after-free'; exec sleep 99"})",
                            R"({"check": ["programs", "suspicion.crash_report"]})");
  CHECK(ran.status == 1);
  CHECK(has(ran.out, "programs.no_report"));
}

TEST_CASE("peers notice a killed program immediately, but get no notice of a power failure") {
  NEEDS(need::seccomp());
  const std::string nodes = Json{{"n1", doing("listen")}, {"n2", doing("watch n1")}}.dump();
  CHECK(printed_by(nodes, R"({"faults": [{"at": "2s", "crash": "n1", "lose": "nothing"}]})") ==
        Lines{"n2: 2.0 reset", "n2: 2.0 ConnectionRefusedError"});
  CHECK(printed_by(nodes, R"({"faults": [{"at": "2s", "crash": "n1"}]})") ==
        Lines{"n2: 4.0 silent", "n2: 5.0 TimeoutError"});
}

TEST_CASE("the next thread is chosen at random, and under pct one may be delayed" * tier::slow()) {
  NEEDS(need::seccomp());
  const auto orders = [](const char* threads, int seeds) {
    std::set<std::string> seen;
    for (int seed = 1; seed <= seeds; ++seed)
      seen.insert(
          printed_by(alone("race"), Json{{"seed", seed}, {"duration", "3s"}, {"system", {{"threads", threads}}}}.dump())
              .at(0));
    return seen;
  };
  CHECK(orders("in_turn", 4) == std::set<std::string>{"n1: 0.3 a b"});
  CHECK(orders("random", 16) == std::set<std::string>{"n1: 0.3 a b", "n1: 0.3 b a"});
  const std::set<std::string> by_priorities = orders("pct", 24);
  CHECK(by_priorities.contains("n1: 0.3 b a"));
  CHECK(!by_priorities.rbegin()->starts_with("n1: 0.3"));
}

TEST_CASE("log lines that match a pattern become roles and facts for faults and properties") {
  NEEDS(need::seccomp());
  const std::string patterns =
      R"x("system": {"leader": "leads in (?<term>\\d+)", "facts": {"applied": "apply (?<index>\\d+) (?P<value>\\w+)"}})x";
  const auto with = [&](const char* second, const std::string& more = "") {
    return logged(Json{{"n1", "echo leads in 7; echo apply 3 x; exec sleep 99"},
                       {"n2", fmt::format("sleep 1; {}; exec sleep 99", second)}}
                      .dump(),
                  "{" + patterns + more + "}");
  };
  const Logged right =
      with("echo apply 3 x; echo leads in 8",
           R"(, "faults": [{"when": "fact Logged[what=='leader', number==8]", "pause": "leader & !n1", "for": "1s"}],
           "check": ["!unchecked.network"])");
  CHECK(right.status == 0);
  CHECK(has(right.log, "n2       * pause n2"));
  CHECK(has(with("echo leads in 7").out, "term 7 has two leaders: n1 and n2"));
  CHECK(has(with("echo apply 3 y").out, "applied 3: n1 reported x, but n2 now reports y"));
  const Logged bad = logged(R"({"n1": "sleep 1"})", R"({"system": {"leader": "(leads"}})");
  CHECK(bad.status == 2);
  CHECK(has(bad.err, "/system/leader: expected a regular expression"));
}

TEST_CASE("operations that a program prints are checked and drawn") {
  NEEDS(need::seccomp());
  const auto says = [](const char* name, int second) {
    return fmt::format(
        R"(sleep {1}; echo '{{"process": "{0}", "type": "invoke", "op": "lock", "key": "L"}}'; sleep 0.5; )"
        R"(echo '{{"process": "{0}", "type": "ok"}}'; exec sleep 99)",
        name, second);
  };
  const Folder folder;
  const std::string file =
      folder.write("x.json", scenario_with(Json{{"n1", says("ann", 1)}, {"n2", says("bob", 2)}}.dump(),
                                           R"({"system": {"history": "mutex"}, "draw": {"view": "timeline"}})"));
  const Ran ran = orrery({"run", file, "--diagram", folder.at("x.svg")});
  CHECK(has(ran.out, "by bob cannot be linearized: L could only have been held by ann"));
  std::ifstream drawn(folder.at("x.svg"));
  const std::string picture(std::istreambuf_iterator<char>(drawn), {});
  CHECK(has(picture, "holds L"));
  CHECK(has(picture, "succeeded"));
  CHECK_FALSE(has(picture, "null"));
}

TEST_CASE("a missing dependency is named with its package; a directory run skips all scenarios that need it") {
  const Folder folder;
  static_cast<void>(folder.write(
      "_base.json", scenario_with(R"({"n1": "sleep 99"})", R"({"system": {"needs": {"no-such-tool": "tools"}}})")));
  const std::string more = folder.write("more.json", R"({"orrery": 1, "extends": "_base.json"})");
  CHECK(has(orrery({"run", more}).err, "no-such-tool is not installed; on Debian, install the package tools"));
  CHECK(has(orrery({"run", folder.str()}).err, "more.json: skipped: no-such-tool is not installed"));
}

/// Checks that two nodes that run `command` print the same for one seed, and something else for another.
void check_gossip_is_deterministic(const std::string& command) {
  const std::string nodes = Json{{"n1, n2", "exec " + command + " n1 n2"}}.dump();
  const Lines first = printed_by(nodes, R"({"duration": "1s"})");
  CHECK(first.size() > 20);
  CHECK(printed_by(nodes, R"({"duration": "1s"})") == first);
  CHECK(printed_by(nodes, R"({"duration": "1s", "seed": 2})") != first);
}

TEST_CASE("a program in JavaScript does the same in every run" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  NEEDS(need::program("node"));
  check_gossip_is_deterministic("node {cwd}/tests/data/programs/gossip.js");
}

TEST_CASE("a program in Go does the same in every run" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  NEEDS(need::program("go"));
  const Folder folder;
  const std::string program = folder.at("gossip");
  const std::string build = fmt::format("go build -o '{}' tests/data/programs/gossip.go", program);
  REQUIRE(std::system(build.c_str()) == 0);  // NOLINT(bugprone-command-processor)
  check_gossip_is_deterministic(program);
}

TEST_CASE("a program in C++ does the same in every run" * tier::slow()) {
  NEEDS(need::seccomp());
  NEEDS(need::mounts());
  NEEDS(need::program("c++"));
  const Folder folder;
  const std::string program = folder.at("gossip");
  const std::string build = fmt::format("c++ -pthread -o '{}' tests/data/programs/gossip.cc", program);
  REQUIRE(std::system(build.c_str()) == 0);  // NOLINT(bugprone-command-processor)
  check_gossip_is_deterministic(program);
}

TEST_CASE("a port that nobody listens on is named, and so is a server that does not come back") {
  NEEDS(need::seccomp());
  CHECK(
      has(logged(alone("listen"), R"({"workload": [{"id": "load", "kind": "kv", "clients": 1, "rate": "10/s"}]})").out,
          "no server listens on port 6379, to which the clients connect (the option \"port\"); n1 listens on 9000"));
  const std::string crash = R"({"faults": [{"at": "1s", "crash": "n1", "lose": "nothing", "for": "1s"}],
    "check": ["!evidence.checks"]})";
  CHECK(logged(alone("listen"), crash).status == 0);
  const std::string once =
      Json{{"n1", "if [ -e pid ]; then echo is locked; exec sleep 99; fi; : > pid; " + doing("listen")}}.dump();
  CHECK(has(logged(once, crash).out, "n1 is not listening on port 9000 after its restart. Last output: is locked"));
}

TEST_CASE("a failure is minimized, names its programs, and is explained" * tier::slow()) {
  NEEDS(need::seccomp());
  const Folder folder;
  const std::string script = folder.write("once.sh", "if [ -e was ]; then exit 1; fi; : > was; sync; exec sleep 99\n");
  const std::string file = folder.write(
      "x.json", scenario_with(Json{{"n1, n2", "exec sh " + script}}.dump(), R"({"budget": "none", "faults": [
    {"id": "a", "every": "1s", "pause": "n2", "for": "100ms"}, {"id": "b", "at": "5s", "crash": "n1", "for": "1s"}]})"));
  REQUIRE(orrery({"shrink", file, "-o", folder.at("small.json")}).status == 0);
  const Json small = Json::parse(std::ifstream(folder.at("small.json")));
  CHECK(small.at("faults").size() == 1);
  CHECK(small.at("randomness") == "quiet");
  CHECK(small.at("system") == Json::parse(std::ifstream(file)).at("system"));
  CHECK(orrery({"run", folder.at("small.json")}).err.empty());

  const Json why = Json::parse(orrery({"why", folder.at("small.json"), "--json"}).out);
  CHECK(why.at("claim") == "programs.runs_on");
  CHECK(why.at("moments").at(0).at("failed") == why.at("futures"));

  std::ofstream(script, std::ios::app) << "# another version\n";
  CHECK(has(orrery({"run", folder.at("small.json")}).err,
            "it was recorded with different binaries and may behave differently: " + script));
}

TEST_CASE("nodes are named, one by one or in a row, each with its command") {
  const Folder folder;
  const auto trouble = [&](const std::string& nodes) {
    return orrery({"validate", folder.write("x.json", R"({"orrery": 1, "name": "x", "duration": "1s",
      "system": {"kind": "programs", "nodes": )" + nodes + "}}")})
        .err;
  };
  CHECK(trouble(R"({"n1..n3, web": "sleep 1"})").empty());
  CHECK(has(trouble(R"({"n1": "sleep 1", "n1..n2": "sleep 2"})"), "n1"));
  CHECK(has(trouble("{}"), "expected at least one node and its command"));
  CHECK(has(trouble("2"), "n1 has no command"));
  CHECK(has(trouble(R"({"n 1": "sleep 1"})"), "\"n 1\" is not a valid name"));
}

}  // namespace
}  // namespace orrery::tools::programs_test::programs_test
