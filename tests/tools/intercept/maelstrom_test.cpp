// Tests Maelstrom's workloads: a correct node passes each, each typical bug violates the expected property, and the
// flags behave like Maelstrom's.
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

#include "algorithms/process/check_system.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"
#include "tools/intercept/maelstrom/options.hpp"
#include "tools/intercept/maelstrom/system.hpp"

namespace orrery::tools::maelstrom_test {
namespace {

using Words = std::vector<std::string>;

/// Two nodes, for two seconds.
Ran test(const Folder& folder, const std::string& workload, const std::string& mistake, const Words& more = {}) {
  const std::string node =
      folder.write("node", "#!/bin/sh\nexec /usr/bin/python3 tools/intercept/maelstrom/example/node.py \"$@\"\n");
  std::filesystem::permissions(node, std::filesystem::perms::owner_all);
  Words words{"maelstrom",      "test",  "-w",           workload, "--bin",       node,
              "--node-count",   "2",     "--time-limit", "2",      "--rate",      "60",
              "--concurrency",  "2n",    "--latency",    "10",     "--no-shrink", "--out",
              folder.at("out"), workload};
  if (!mistake.empty()) words.push_back(mistake);
  words.insert(words.end(), more.begin(), more.end());
  return orrery(words);
}

bool says(const Ran& ran, const std::string& words) { return (ran.out + ran.err).find(words) != std::string::npos; }

TEST_CASE("maelstrom: the system is declared as any other") {
  CHECK(fmt::format("{}", fmt::join(check_system(maelstrom::system()), "\n")) == "");
}

TEST_CASE("maelstrom: a correct node passes every workload" * tier::slow()) {
  NEEDS(need::seccomp());
  for (const std::string_view workload : maelstrom::workload_names) {
    const Folder folder;
    const Ran ran = test(folder, std::string(workload), "", {"--json"});
    REQUIRE_MESSAGE(ran.status == 0, workload, ran.out, ran.err);
    const auto summary = nlohmann::json::parse(ran.out);
    CHECK_MESSAGE(summary.at("stats").at("ok-count") > 10, workload);
    CHECK_MESSAGE(summary.at("net").at("all").at("msgs-per-op") >= 2, workload);
  }
}

TEST_CASE("maelstrom: each typical bug violates the expected property" * tier::slow()) {
  NEEDS(need::seccomp());
  struct Mistake {
    std::string workload;
    std::string name;
    std::string told;
    Words more{};
  };
  const Words parted{"--nemesis", "partition"};
  for (const Mistake& each : std::vector<Mistake>{
           {"echo", "logs-to-stdout", "maelstrom.well_formed: n0 printed `I am n0`, which is not JSON"},
           {"echo", "shouts", "maelstrom.echoes: expected the echo"},
           {"echo", "says-more", "unexpected field \"mood\""},
           {"unique-ids", "counts-alone", "maelstrom.unique_ids"},
           {"broadcast", "tells-once", "maelstrom.nothing_lost", parted},
           {"g-set", "tells-once", "maelstrom.nothing_lost", parted},
           {"g-counter", "overwrites", "maelstrom.counter_in_bounds"},
           {"lin-kv", "reads-stale", "linearizable"},
           {"kafka", "overwrites", "maelstrom.offsets_agree: inconsistent-offsets"},
           {"kafka", "repeats-last", "maelstrom.offsets_in_order: nonmonotonic-poll"},
           {"kafka", "keeps-first", "maelstrom.records_kept"},
           {"txn-list-append", "overwrites", "maelstrom.isolation: not strict-serializable"},
           {"txn-rw-register", "overwrites", "maelstrom.isolation: not strict-serializable"},
           {"lin-kv", "", "maelstrom.available", {"--availability", "total"}}}) {
    const Folder folder;
    const Ran ran = test(folder, each.workload, each.name, each.more);
    CHECK_MESSAGE(ran.status == 1, each.workload, " ", each.name);
    CHECK_MESSAGE(says(ran, each.told), each.told, " in ", ran.out, ran.err);
  }
}

TEST_CASE("maelstrom: a storm of messages ends the test, undecided" * tier::slow()) {
  NEEDS(need::seccomp());
  const Ran ran = test(Folder(), "broadcast", "tells-again");
  CHECK(ran.status == 4);
  CHECK_MESSAGE(says(ran, "maelstrom.no_storm: more than 20000 messages between nodes"), ran.out, ran.err);
  CHECK(says(ran, "the last is `gossip"));
}

TEST_CASE("maelstrom: a diagram shows only the services that are used") {
  NEEDS(need::seccomp());
  const Folder folder;
  REQUIRE(test(folder, "g-counter", "overwrites").status == 1);
  REQUIRE(
      orrery({"draw", folder.at("out/scenario.json"), "--view", "space-time", "--to", "2s", "-o", folder.at("x.svg")})
          .status == 0);
  const std::string picture = read_file(folder.at("x.svg")).value_or("");
  CHECK(picture.find(">lin_kv<") != std::string::npos);
  for (const char* unused : {">seq_kv<", ">lww_kv<", ">lin_tso<"})
    CHECK_MESSAGE(picture.find(unused) == std::string::npos, unused);
}

TEST_CASE("maelstrom: unlike in Maelstrom, a register that reads 0 before its first write is invalid") {
  NEEDS(need::seccomp());
  const Folder folder;
  const Ran ran = test(folder, "txn-rw-register", "reads-zero");
  CHECK(ran.status == 1);
  CHECK_MESSAGE(says(ran, "maelstrom.values_written"), ran.out);
  CHECK(orrery({"run", folder.at("out/scenario.json"), "--set", R"(check=["!maelstrom.values_written"])"}).status == 0);
}

TEST_CASE("maelstrom: the same seed gives the same summary, under Maelstrom's names, and its scenario the same run" *
          tier::slow()) {
  NEEDS(need::seccomp());
  const Folder folder;
  const Ran first = test(folder, "broadcast", "", {"--nemesis", "partition"});
  REQUIRE_MESSAGE(first.status == 0, first.out, first.err);
  for (const char* words : {":valid? true", ":stable-latencies {0 ", ":msgs-per-op ", "Everything looks good!"})
    CHECK_MESSAGE(says(first, words), words);
  CHECK(read_file(folder.at("out/node-logs/n1.log")) == "I am n1\n");
  CHECK(orrery({"run", folder.at("out/scenario.json"), "--verify-determinism"}).status == 0);
  CHECK(test(folder, "broadcast", "", {"--nemesis", "partition"}).out == first.out);
  CHECK(test(folder, "broadcast", "", {"--nemesis", "partition", "--seed", "2"}).out != first.out);
}

TEST_CASE("maelstrom: a silent node gets a hint about what is missing") {
  NEEDS(need::seccomp());
  const Folder folder;
  const Ran ran = orrery(
      {"maelstrom", "test", "-w", "broadcast", "--bin", "/bin/sleep", "1000", "--no-shrink", "--out", folder.str()});
  CHECK(ran.status == 1);
  CHECK_MESSAGE(says(ran, "did not reply to init with init_ok within 10s"), ran.out, ran.err);
}

/// Runs broadcast on nodes that execute the Python statement `change` before they print each `reply`.
Ran test_replies(const Folder& folder, const std::string& change, const Words& more = {}) {
  const std::string node = folder.write("node", fmt::format(R"(#!/usr/bin/python3
import json, sys
for line in sys.stdin:
    request = json.loads(line)
    kind = request["body"]["type"]
    body = dict(type=kind + "_ok", in_reply_to=request["body"]["msg_id"])
    if kind == "read": body["messages"] = []
    reply = dict(src=request["dest"], dest=request["src"], body=body)
    {}
    print(json.dumps(reply), flush=True)
)",
                                                            change));
  std::filesystem::permissions(node, std::filesystem::perms::owner_all);
  Words words{"maelstrom",    "test", "-w",          "broadcast", "--bin",
              node,           "-n",   "a",           "--rate",    "0",
              "--time-limit", "1",    "--no-shrink", "--out",     folder.at("store/orrery")};
  words.insert(words.end(), more.begin(), more.end());
  return orrery(words);
}

TEST_CASE("maelstrom: a message that Maelstrom's schemas reject fails the test, and no other does") {
  NEEDS(need::seccomp());
  for (const auto& each : std::vector<std::pair<std::string, std::string>>{
           {"reply['note'] = 1", "has the unexpected field \"note\""},
           {"reply['id'] = None", "has an \"id\" that is not an integer"},
           {"reply['src'] = 'nobody'", "sent a message from \"nobody\""},
           {"if kind == 'topology': body['topology'] = 1", "unexpected field \"topology\""}}) {
    const Ran ran = test_replies(Folder(), each.first);
    CHECK_MESSAGE(ran.status == 1, each.first);
    CHECK_MESSAGE(says(ran, each.second), ran.out, ran.err);
  }
  for (const char* allowed : {"reply['id'] = 7", "if kind == 'init': body['note'] = 1"}) {
    const Ran ran = test_replies(Folder(), allowed);
    CHECK_MESSAGE(ran.status != 1, ran.out, ran.err);
    CHECK_FALSE(says(ran, "maelstrom.well_formed"));
  }
}

TEST_CASE("maelstrom: unlike in Maelstrom, an element that nobody added is invalid") {
  NEEDS(need::seccomp());
  const Ran ran = test_replies(Folder(), "if kind == 'read': body['messages'] = [7]");
  CHECK(ran.status == 1);
  CHECK_MESSAGE(says(ran, "contains 7, which no client had added"), ran.out, ran.err);
}

TEST_CASE("maelstrom: nodes that had no time to converge are undecided") {
  NEEDS(need::seccomp());
  const Ran ran = orrery({"run", "tools/intercept/maelstrom/example/broadcast.json#asks-again", "--set",
                          "recovery=1001ms", "--set", "faults.cut.for=9499ms"});
  CHECK(ran.status == 4);
  CHECK_MESSAGE(says(ran, "maelstrom.converges was never evaluated"), ran.out, ran.err);
}

TEST_CASE("maelstrom: -n names nodes, and store/latest leads to their logs") {
  NEEDS(need::seccomp());
  const Folder folder;
  static_cast<void>(test_replies(folder, "print('here', file=sys.stderr)", {"-n", "b", "--nodes", "c"}));
  for (const std::string node : {"a", "b", "c"}) CHECK(folder.has("store/latest/node-logs/" + node + ".log"));
}

TEST_CASE("maelstrom: the bundled scenario gives its expected result") {
  NEEDS(need::seccomp());
  CHECK(orrery({"run", "tools/intercept/maelstrom/example"}).status == 0);
}

TEST_CASE("maelstrom: a wrong flag is refused with the nearest right one, and nothing is written") {
  const Folder folder;
  const std::vector<std::pair<Words, std::string>> wrongs{
      {{"-w", "brodcast"}, "did you mean broadcast?"},
      {{"--nemesis", "partitions"}, "did you mean partition?"},
      {{"--time-limt", "5"}, "--time-limit"},
      {{"--rate", "fast"}, "--rate: expected a number"},
      {{"--concurrency", "0n"}, "--concurrency: expected a number"},
      {{"--consistency-models", "serializable,linear"}, "--consistency-models: expected one of"},
      {{"--consistency-models", "read-comitted"}, "did you mean read-committed?"}};
  for (const auto& wrong : wrongs) {
    Words words{"maelstrom", "test", "--bin", "/bin/cat", "--out", folder.at("out")};
    words.insert(words.end(), wrong.first.begin(), wrong.first.end());
    const Ran ran = orrery(words);
    CHECK(ran.status == 2);
    CHECK_MESSAGE(says(ran, wrong.second), ran.err);
  }
  CHECK_FALSE(folder.has("out"));
}

TEST_CASE("maelstrom: neighbors match Maelstrom's topologies") {
  using maelstrom::neighbours_in, maelstrom::Topology;
  using All = std::vector<std::vector<std::uint32_t>>;
  CHECK(neighbours_in(Topology::grid, 5) == All{{3, 1}, {4, 2, 0}, {1}, {0, 4}, {1, 3}});
  CHECK(neighbours_in(Topology::line, 3) == All{{1}, {0, 2}, {1}});
  CHECK(neighbours_in(Topology::tree3, 5) == All{{1, 2, 3}, {0, 4}, {0}, {0}, {1}});
  CHECK(neighbours_in(Topology::total, 3) == All{{1, 2}, {0, 2}, {0, 1}});
}

}  // namespace
}  // namespace orrery::tools::maelstrom_test
