// The command line as a whole: what is no command, what is no file, and the status that says so.
#include <array>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "algorithms/echo/echo.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"
#include "tools/base/console/version.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::cli_test {
namespace {

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

constexpr std::array<const char*, 17> commands{"catalogue", "figures", "hash", "run",      "fuzz",     "merge",
                                               "mutants",   "show",    "list", "describe", "validate", "fmt",
                                               "new",       "draw",    "diff", "bench",    "doctor"};

TEST_CASE("a scenario is refused if its own system has an invalid declaration") {
  System invalid = echo::system();
  invalid.name = "invalid";
  invalid.bind = nullptr;
  const Folder folder;
  const auto run = [&](const std::string& kind) {
    const std::string text = R"({"name": "Idle", "duration": "1s", "system": {"kind": ")" + kind + R"("}})";
    return testbed({&echo::system(), &invalid}, {"run", folder.write("idle.json", text)});
  };
  const Ran refused = run("invalid");
  CHECK(refused.status == 2);
  CHECK(has(refused.err, "invalid: bind() is missing"));
  CHECK(run("echo").status == 0);
}

TEST_CASE("without arguments it says what it can do") {
  const Ran ran = orrery({});
  CHECK(ran.status == 0);
  for (const char* verb : commands) CHECK(has(ran.out, verb));
  CHECK(ran.err.empty());
}

TEST_CASE("every command has a help with two examples" * tier::components()) {
  for (const char* verb : commands) {
    CAPTURE(verb);
    const Ran ran = orrery({verb, "--help"});
    CHECK(ran.status == 0);
    CHECK(has(ran.out, std::string("Usage: orrery ") + verb));
    const std::size_t first = ran.out.find(std::string("\n  orrery ") + verb);
    REQUIRE(first != std::string::npos);
    CHECK(ran.out.find(std::string("\n  orrery ") + verb, first + 1) != std::string::npos);
  }
}

TEST_CASE("the version names commit, compiler and formats") {
  const Ran ran = orrery({"--version"});
  CHECK(ran.status == 0);
  for (const char* word : {"orrery ", "commit ", "compiler ", "format ", "trace 1", "orrery.run/1"})
    CHECK(has(ran.out, word));
}

TEST_CASE("bad arguments: status 2, nothing on stdout, and what was probably meant" * tier::components()) {
  struct Case {
    std::vector<std::string> arguments;
    std::string says;
  };
  const std::vector<Case> cases{
      {{"rum", "x.json"}, "unknown command \"rum\"; did you mean \"run\"?"},
      {{"--color", "never", "describ", "raft"}, "did you mean \"describe\"?"},
      {{"zzzzzz"}, "expected one of run, fuzz"},
      {{"run", "--sed", "3"}, "did you mean \"--seed\"?"},
      {{"run"}, "nothing selected"},
      {{"run", "--seed", "many", "x.json"}, "--seed many: expected a whole number from 0 to 9223372036854775807"},
      {{"run", "--seed", "-1", "x.json"}, "--seed -1: expected a whole number from 0 to"},
      {{"run", "--seed", "1180591620717411303424", "x.json"}, "expected a whole number from 0 to"},
      {{"run", "--seed", "", "x.json"}, "expected a whole number from 0 to"},
      {{"fuzz", "--jobs", "-1", "x.json"}, "--jobs -1: expected a whole number from 0 to"},
      {{"fuzz", "--base", "-1", "x.json"}, "--base -1: expected a whole number from 0 to"},
      {{"run", "no-such-file.json"}, "no-such-file.json: no such file or directory"},
      {{"run", "x.json", "--until", "soon"}, "expected an event number or a time"},
      {{"draw", "t.jsonl"}, "--output is required"},
      {{"draw", "t.jsonl", "-o", "x.svg", "--theme", "drak"},
       "expected one of light, dark, print, found \"drak\"; did you mean \"dark\"?"},
      {{"draw", "t.jsonl", "-o", "x.txt", "--as", "shiviz", "--theme", "dark"},
       "--theme does not apply to --as shiviz"},
      {{"draw", "scenarios/raft/leader-crash.json", "-o", "x.svg", "--view", "lock", "--pages", "2"},
       "--pages does not apply to the view lock"},
      {{"draw", "scenarios/raft/leader-crash.json", "-o", "x.svg", "--from", "99s"}, "expected a time from 0 to 5 s"},
      {{"draw", "scenarios/raft/leader-crash.json", "-o", "/no-such/x.svg"}, "/no-such/x.svg: cannot be written"},
      {{"list", "--color", "blue"}, "--color: expected one of auto, always, never"},
      {{"draw", "no-such-trace.jsonl", "-o", "x.svg"}, "no-such-trace.jsonl"},
      {{"list", "clams"}, "did you mean \"claims\"?"},
      {{"list", "claims", "--system", "ecko"}, "did you mean \"echo\"?"},
      {{"describe", "echo.rememberz"}, "did you mean \"echo.remembers\"?"},
      {{"describe"}, "NAME is required"},
  };
  for (const Case& each : cases) {
    CAPTURE(each.arguments.front());
    CAPTURE(each.says);
    const Ran ran = orrery(each.arguments);
    CHECK(ran.status == 2);
    CHECK(ran.out.empty());
    CHECK_MESSAGE(has(ran.err, each.says), ran.err);
  }
}

TEST_CASE("scenarios are listed in spite of some that can't be used, which are named" * tier::slow()) {
  const Folder folder;
  folder.write("good.json", echo_scenario);
  const std::string bad = folder.write("bad.json", R"({"name": "Bad", "duration": "1s", "system": {"kind": "ecko"}})");
  const Ran ran = orrery({"list", "scenarios", folder.str()});
  CHECK(ran.status == 0);
  CHECK(has(ran.out, "good.json"));
  CHECK(has(ran.err, "bad.json:1:"));
  CHECK(orrery({"list", "scenarios", bad}).status == 2);
  const Ran root = orrery({"list", "scenarios", "."});
  CHECK(root.status == 0);
  CHECK(has(root.out, "scenarios/raft/leader-crash.json"));
}

TEST_CASE("a system is described with its options: type, default and unit") {
  const Ran raft = orrery({"describe", "raft"});
  CHECK(raft.status == 0);
  CHECK(has(raft.out, "options (type, default)\n"));
  CHECK_MESSAGE(has(raft.out, "\n  election_timeout        range, 150ms..300ms"), raft.out);
  CHECK(has(raft.out, "max_entries_per_append  count ("));
}

TEST_CASE("a limitation of nodes with different options is described as such") {
  CHECK(has(orrery({"describe", "raft"}).out, "if `reads` is lease on some nodes but not on others:"));
}

TEST_CASE("a system's mutants have their sources, and its messages say who tells whom what" * tier::components()) {
  const std::string raft = orrery({"describe", "raft"}).out;
  CHECK(has(
      raft,
      "a leader or candidate grants a vote to another candidate in the same term [based on daos-stack/raft PR#70]"));
  CHECK(has(raft, "a candidate requests a vote for its term\n"));
  const std::string shared = orrery({"describe", "raft.election_safety"}).out;
  CHECK(shared.find("Election Safety") == shared.rfind("Election Safety"));
  for (const char* part : {"Election Safety", "keyspace, ", "transactions"}) CHECK_MESSAGE(has(shared, part), shared);
  CHECK(has(orrery({"describe", "raft.leader_grants"}).out, "SandTable found this bug in 5 s, depth 8: Tang et al."));
  for (const System* system : catalog())
    for (const MessageSpec& message : system->messages)
      CHECK_MESSAGE(!message.about.empty(), system->name, ": ", message.type->name);
}

TEST_CASE("--help lists the everyday commands first") {
  const std::string help = orrery({"--help"}).out;
  const std::size_t first = help.find("Everyday commands:\n");
  REQUIRE(first != std::string::npos);
  CHECK_FALSE(has(help.substr(0, first), " commands:\n"));
  const std::string group = help.substr(first, help.find("\n\n", first) - first);
  for (const std::string name : {"run", "fuzz", "shrink", "why", "draw", "new", "list", "describe"})
    CHECK_MESSAGE(has(group, "\n  " + name + " "), name);
  CHECK_FALSE(has(group, "\n  bench "));
}

TEST_CASE("describe defines the standard terms and their synonyms") {
  for (const std::string term : {"invariant", "liveness", "model checking", "swarm testing"}) {
    const Ran ran = orrery({"describe", term});
    CHECK(ran.status == 0);
    CHECK_MESSAGE(has(ran.out, term + " (term)\n"), ran.out);
  }
  CHECK(has(orrery({"describe", "safety property"}).out, "invariant (term)\n"));
  CHECK(has(orrery({"describe", "invariant"}).out, "orrery list invariants\n"));
}

TEST_CASE("list invariants omits liveness and reachability properties") {
  const Ran ran = orrery({"list", "invariants", "--system", "raft"});
  CHECK(ran.status == 0);
  CHECK(has(ran.out, "raft.election_safety "));
  CHECK_FALSE(has(ran.out, "raft.leader_elected "));
  CHECK_FALSE(has(ran.out, "raft.two_leaders "));
}

TEST_CASE("run and fuzz print the verdict first, and list what was not exercised only with -v") {
  const std::string file = "scenarios/raft/leader-crash.json";
  const std::string run = orrery({"run", file}).out;
  CHECK(run.starts_with("passed\n  scenario   Leader crash and re-election"));
  CHECK_FALSE(has(run, "not exercised"));
  CHECK_FALSE(has(run, "raft.vote_not_withheld"));
  CHECK(has(orrery({"run", file, "-v"}).out, "not exercised by this run: raft."));
  const std::string fuzz = orrery({"fuzz", file, "--seeds", "2", "--jobs", "1"}).out;
  CHECK(fuzz.starts_with("passed: 2 seeds\n"));
  CHECK_FALSE(has(fuzz, "not exercised"));
  CHECK_FALSE(has(fuzz, "raft.config_safety"));
  CHECK(has(orrery({"fuzz", file, "--seeds", "2", "--jobs", "1", "-v"}).out,
            "NOT CHECKED raft.commands_end, raft.config_safety"));
}

TEST_CASE("list and describe speak of what the systems declare" * tier::components()) {
  CHECK(has(orrery({"list"}).out, "systems"));
  CHECK(has(orrery({"list", "systems"}).out, "echo"));
  const Ran claims = orrery({"list", "claims", "--system", "echo", "--json"});
  CHECK(claims.status == 0);
  CHECK(has(claims.out, "\"name\": \"echo.remembers\""));
  CHECK_FALSE(has(claims.out, "raft."));
  const Ran claim = orrery({"describe", "echo.remembers"});
  CHECK(has(claim.out, "(property of echo)"));
  CHECK(has(claim.out, "echo.answer_before_durable"));
  const Ran option = orrery({"describe", "echo.retry"});
  CHECK(has(option.out, "200ms"));
  CHECK(has(orrery({"describe", "crash"}).out, "(verb)"));
  CHECK(has(orrery({"describe", "duration"}).out, "(key)"));
  CHECK(has(orrery({"describe", "echo"}).out, "say"));
  CHECK(has(orrery({"list", "fields", "--system", "echo"}).out, "a server's observable state: quiet, busy"));
  CHECK(has(orrery({"list", "stats"}).out, "WORKLOAD.ops.ok"));
  CHECK(has(orrery({"describe", "lose"}).out, "faults.lose (key)"));
  CHECK(has(orrery({"describe", "lose"}).out, "nothing, unsynced (writes"));
  CHECK(has(orrery({"describe", "every"}).out, "faults.every (key)"));
  CHECK(has(orrery({"describe", "network.loss"}).out, "a probability"));
  CHECK(has(orrery({"describe", "Heard"}).out, ".count"));
  for (const char* grammar : {"duration", "spread", "selector", "condition", "messages"}) {
    CAPTURE(grammar);
    CHECK(has(orrery({"describe", grammar}).out, "(value)"));
    CHECK(has(orrery({"describe", grammar}).out, "example"));
  }
}

TEST_CASE("a testbed has its own name, version and systems") {
  name_program("mine", "1.2");
  const auto mine = [](std::vector<std::string> arguments) { return testbed({&echo::system()}, std::move(arguments)); };
  CHECK(mine({"--version"}).out.starts_with("mine 1.2\norrery "));
  const std::string help = mine({"--help"}).out;
  CHECK(has(help, "Usage: mine "));
  CHECK_FALSE(has(help, "describe raft"));
  CHECK_FALSE(has(help, "  orrery "));
  CHECK(has(mine({"describe"}).err, "see: mine describe --help"));
  CHECK(has(mine({"new", "x", "-o", "-"}).out, "\"kind\": \"echo\""));
  CHECK(has(mine({"run", "leader-crash"}).err, "raft"));
  const Folder folder;
  CHECK(has(mine({"run", folder.write("broken.json", broken_scenario), "--json"}).out, "\"reproduce\": \"mine run "));
  name_program("orrery", "");
  CHECK(orrery({"--version"}).out.starts_with("orrery "));
}

TEST_CASE("scenarios/scenario.schema.json is what `orrery schema` prints" * tier::components()) {
  const bool same = read_file("scenarios/scenario.schema.json") == orrery({"schema"}).out;
  CHECK_MESSAGE(same, "write it anew: build/tools/orrery schema > scenarios/scenario.schema.json");
}

}  // namespace
}  // namespace orrery::tools::cli_test
