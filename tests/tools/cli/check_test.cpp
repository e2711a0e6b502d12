// Tests `orrery check`: one line per file, the exit status, the machine-readable report and the diagram.
#include <array>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <utility>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/program.hpp"

namespace orrery::tools::check_test {

namespace {

const std::string good_log = "tests/data/histories/etcd_005.log";
const std::string bad_log = "tests/data/histories/etcd_010.log";

nlohmann::json first_result(const Ran& ran) { return nlohmann::json::parse(ran.out).at("results").at(0); }

/// A write that everybody could see, and a read that missed it.
constexpr const char* stale_read =
    "{\"process\": \"c1\", \"type\": \"invoke\", \"op\": \"put\", \"key\": \"x\", \"value\": \"1\", \"at\": 1000000}\n"
    "{\"process\": \"c1\", \"type\": \"ok\", \"at\": 2000000}\n"
    "{\"type\": \"fault\", \"id\": \"split\", \"text\": \"partition\", \"at\": 2500000}\n"
    "{\"process\": \"c1\", \"type\": \"invoke\", \"op\": \"put\", \"key\": \"x\", \"value\": \"2\", \"at\": 3000000}\n"
    "{\"process\": \"c1\", \"type\": \"ok\", \"at\": 4000000}\n"
    "{\"process\": \"c2\", \"type\": \"invoke\", \"op\": \"get\", \"key\": \"x\", \"at\": 5000000}\n"
    "{\"process\": \"c2\", \"type\": \"ok\", \"result\": \"1\", \"at\": 6000000}\n";

}  // namespace

TEST_CASE("one line per file, and exit status 1 if any is not linearizable") {
  const Ran right = orrery({"check", good_log});
  CHECK(right.status == 0);
  CHECK(right.out ==
        good_log + ": linearizable (cas-register, 79 operations, 18 clients)\npassed: 65 operations succeeded\n");
  const Ran both = orrery({"check", "--model", "cas-register", good_log, bad_log});
  CHECK(both.status == 1);
  CHECK(both.out.find(bad_log + ": not linearizable (cas-register") != std::string::npos);
  CHECK(both.out.find("2 histories: 1 linearizable, 1 not\n") != std::string::npos);
}

TEST_CASE("a violation is explained in words") {
  const Folder folder;
  const Ran ran = orrery({"check", folder.write("h.jsonl", stale_read)});
  CHECK(ran.status == 1);
  CHECK(ran.out.find(
            "`read x -> \"1\"` by c2 cannot be linearized: while it was in progress, x could only have been \"2\"") !=
        std::string::npos);
  CHECK(ran.out.find("> c2  read x -> \"1\"  (lines 6 to 7)") != std::string::npos);
}

TEST_CASE("weaker consistency models are checked on request") {
  const Folder folder;
  const Ran ran = orrery({"check", folder.write("h.jsonl", stale_read), "--weaker"});
  CHECK(ran.out.find("  sequential consistency: holds\n") != std::string::npos);
  CHECK(ran.out.find("  monotonic reads: holds\n") != std::string::npos);
}

TEST_CASE("the machine-readable report") {
  const Folder folder;
  const Ran ran = orrery({"check", "--json", "--weaker", folder.write("h.jsonl", stale_read)});
  CHECK(ran.status == 1);
  const auto report = nlohmann::json::parse(ran.out);
  CHECK(report["schema"] == "orrery.check/1");
  CHECK(report["summary"]["not_linearizable"] == 1);
  const auto& result = report["results"][0];
  CHECK(result["verdict"] == "not linearizable");
  CHECK(result["linearizable"] == false);
  CHECK(result["explanation"]["offending"]["line"] == 6);
  CHECK(result["explanation"]["operations"].size() >= 2);
  CHECK(result["weaker"]["read your writes"]["verdict"] == "holds");
}

TEST_CASE("the window is drawn, with the offending operation and the fault") {
  const Folder folder;
  const std::string picture = folder.at("w.dot");
  const Ran ran = orrery({"check", folder.write("h.jsonl", stale_read), "--diagram", picture});
  CHECK(ran.status == 1);
  std::ifstream in(picture);
  const std::string dot{std::istreambuf_iterator<char>(in), {}};
  CHECK(dot.find("read x -> \\\"1\\\"") != std::string::npos);
  CHECK(dot.find("partition") != std::string::npos);
  CHECK(dot.find("not linearizable") != std::string::npos);
  const Ran nothing = orrery({"check", good_log, "--diagram", folder.at("none.dot")});
  CHECK(nothing.status == 0);
  CHECK(nothing.err.find("nothing to draw") != std::string::npos);
  CHECK_FALSE(folder.has("none.dot"));
  CHECK(orrery({"check", good_log, bad_log, "--diagram", picture}).status == 2);
}

TEST_CASE("the diagram states that the value read was never written") {
  const Folder folder;
  std::string text(stale_read);
  const std::size_t result = text.rfind("\"result\": \"1\"");
  REQUIRE(result != std::string::npos);
  text.replace(result, std::string("\"result\": \"1\"").size(), "\"result\": \"7\"");
  const std::string picture = folder.at("w.dot");
  CHECK(orrery({"check", folder.write("h.jsonl", text), "--diagram", picture}).status == 1);
  std::ifstream in(picture);
  const std::string dot{std::istreambuf_iterator<char>(in), {}};
  CHECK(dot.find("no operation had written") != std::string::npos);
  CHECK(dot.find("Only this one of the ") != std::string::npos);
}

TEST_CASE("bad input is reported with file, line and column, and exit status 2") {
  const Folder folder;
  const std::string cut = folder.write("cut.log", "INFO  jepsen.util - 3\t:invoke\t:re");
  const Ran ran = orrery({"check", good_log, cut});
  CHECK(ran.status == 2);
  CHECK(ran.err == "orrery: " + cut + ":1:31: no model has an operation :re\n");
  CHECK(ran.out == good_log +
                       ": linearizable (cas-register, 79 operations, 18 clients)\n2 histories: 1 linearizable, 0 "
                       "not, 1 unreadable\n");
  CHECK(orrery({"check"}).status == 2);
  CHECK(orrery({"check", folder.at("nowhere.log")}).status == 2);
  const Ran model = orrery({"check", good_log, "--model", "cas-registr"});
  CHECK(model.status == 2);
  CHECK(model.err.find("did you mean \"cas-register\"?") != std::string::npos);
  const Ran other = orrery({"check", good_log, "--model", "queue"});
  CHECK(other.status == 2);
  CHECK(other.err.find(good_log + ":1:1: the model queue has no operation") != std::string::npos);
}

TEST_CASE("an undecided history is no success: status 4, unless another one is worse" * tier::slow()) {
  NEEDS(need::no_sanitizer());  // a minute of searching
  const Folder folder;
  // So many calls without an answer that no order of them can be looked for.
  std::string text = "{\"orrery\": \"history/1\", \"model\": \"queue\"}\n";
  const auto call = [&](int process, const std::string& rest) {
    text += "{\"process\": " + std::to_string(process) + ", " + rest + "}\n";
  };
  for (int i = 0; i < 26; ++i)
    call(i, "\"type\": \"invoke\", \"op\": \"enqueue\", \"value\": " + std::to_string(i % 13));
  for (int i = 0; i < 26; ++i) call(i, "\"type\": \"ok\"");
  for (int i = 0; i < 26; ++i) call(i, "\"type\": \"invoke\", \"op\": \"dequeue\"");
  for (int i = 0; i < 26; ++i) call(i, "\"type\": \"ok\", \"result\": " + std::to_string(i < 3 ? 0 : i % 13));
  const std::string hard = folder.write("hard.jsonl", text);
  const Ran ran = orrery({"check", hard, "--json"});
  CHECK(first_result(ran).at("verdict") == "unknown");
  CHECK(first_result(ran).at("model") == "queue");
  CHECK(ran.status == 4);
  CHECK(orrery({"check", hard, bad_log}).status == 1);
  CHECK(orrery({"check", hard, bad_log, folder.at("nowhere.log")}).status == 2);
}

TEST_CASE("--explain works as a flag or with a time, whatever argument follows") {
  const Folder folder;
  const std::string stale = folder.write("h.jsonl", stale_read);
  for (const std::vector<std::string>& words :
       std::vector<std::vector<std::string>>{{"check", good_log, stale, "--explain"},
                                             {"check", "--explain", stale, good_log},
                                             {"check", "--explain", "2s", stale, good_log}}) {
    const Ran ran = orrery(words);
    CHECK(ran.status == 1);
    CHECK(ran.out.find("cannot be linearized") != std::string::npos);
    CHECK(ran.out.find("2 histories: 1 linearizable, 1 not\n") != std::string::npos);
  }
  CHECK(orrery({"check", stale, good_log}).out.find("cannot be linearized") == std::string::npos);
}

TEST_CASE("initial values, nil reads and keys inside values can be configured") {
  const Folder folder;
  const std::string nil =
      folder.write("nil.edn",
                   "{:process 0 :type :invoke :f :write :value [1 2]}{:process 0 :type :ok :f :write}"
                   "{:process 0 :type :invoke :f :read}{:process 0 :type :ok :f :read :value nil}");
  const Ran ran = orrery({"check", nil});
  CHECK(ran.status == 1);
  CHECK(ran.out.find("--nil any") != std::string::npos);
  CHECK(orrery({"check", nil, "--nil", "any"}).status == 0);
  CHECK(orrery({"check", nil, "--keyed", "yes"}).status == 2);
  const std::string zero = "tests/data/histories/forms/register-from-zero.edn";
  CHECK(orrery({"check", zero}).out.find("with --initial 0 it is linearizable") != std::string::npos);
  CHECK(orrery({"check", zero, "--initial", "0"}).status == 0);
  CHECK(orrery({"check", zero, "--initial", "[1"}).status == 2);
}

TEST_CASE("a directory is searched for Jepsen histories, one per test") {
  const Ran none = orrery({"check", "tests/golden"});
  CHECK(none.status == 2);
  CHECK(none.err.find("this directory contains no history.edn") != std::string::npos);
  const Ran forms = orrery({"check", "tests/data/histories/forms", "--json"});
  CHECK(forms.status == 4);  // no cas succeeds
  CHECK(first_result(forms).at("file") == "tests/data/histories/forms/history.txt");
  CHECK(first_result(forms).at("linearizable") == true);
}

TEST_CASE("a history may come on standard input") {
  const Ran ran = orrery({"check", "-", "--json"}, stale_read);
  CHECK(ran.status == 1);
  CHECK(first_result(ran).at("file") == "standard input");
  CHECK(first_result(ran).at("linearizable") == false);
}

TEST_CASE("a history may come out of a pipe, as the shell's <(...) gives it") {
  std::array<int, 2> pipe_ends{};
  REQUIRE(pipe(pipe_ends.data()) == 0);
  const std::string text(stale_read);
  REQUIRE(write(pipe_ends[1], text.data(), text.size()) == static_cast<ssize_t>(text.size()));
  close(pipe_ends[1]);
  const std::string name = "/dev/fd/" + std::to_string(pipe_ends[0]);
  const Ran ran = orrery({"check", name, "--json"});
  close(pipe_ends[0]);
  CHECK(ran.status == 1);
  CHECK(first_result(ran).at("file") == name);
  CHECK(first_result(ran).at("linearizable") == false);
}

TEST_CASE("an ambiguity that affects the verdict is reported, and an option resolves it") {
  const Folder folder;
  const std::string file =
      folder.write("h.jsonl",
                   "{\"client\": 0, \"op\": \"write\", \"place\": \"x\", \"value\": 1, \"start\": 1, \"end\": 2}\n"
                   "{\"client\": 1, \"op\": \"read\", \"place\": \"y\", \"value\": null, \"start\": 3, \"end\": 4}\n");
  const Ran asked = orrery({"check", file});
  CHECK(asked.status == 2);
  CHECK(asked.out.empty());
  CHECK(asked.err ==
        "orrery: " + file +
            ": line 1: \"place\" may name the object, and the verdict depends on it: pass --member place=key if "
            "so, or --member place=nothing to ignore it\n");
  CHECK(orrery({"check", file, "--member", "place=key"}).status == 0);
  CHECK(orrery({"check", file, "--member", "place=nothing"}).status == 1);
  CHECK(orrery({"check", file, "--member", "place=kay"}).err.find("did you mean \"key\"?") != std::string::npos);
  CHECK(orrery({"check", file, "--member", "place"}).err.find("NAME=MEANING") != std::string::npos);
  const std::string times = "tests/data/histories/forms/times-run-backwards.jsonl";
  CHECK(orrery({"check", times}).status == 2);
  CHECK(orrery({"check", times, "--order", "lines"}).status == 0);
  CHECK(orrery({"check", times, "--order", "times"}).status == 1);
}

TEST_CASE("if a history does not fit in memory, the required amount is reported") {
  NEEDS(need::no_sanitizer());  // a sanitizer's own memory is beyond every limit
  const Folder folder;
  std::string text;
  for (int i = 0; text.size() < 40'000'000; ++i)
    text += "{\"process\": 0, \"type\": \"invoke\", \"op\": \"put\", \"key\": \"x\", \"value\": " + std::to_string(i) +
            "}\n{\"process\": 0, \"type\": \"ok\"}\n";
  const std::string file = folder.write("h.jsonl", std::exchange(text, {}));
  const pid_t child = fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    std::ifstream about("/proc/self/statm");
    rlim_t pages = 0;
    about >> pages;
    const rlim_t most = pages * static_cast<rlim_t>(sysconf(_SC_PAGESIZE)) + 100'000'000;
    const rlimit limit{most, most};
    setrlimit(RLIMIT_AS, &limit);
    const Ran ran = orrery({"check", file});
    const bool is_said = ran.err == "orrery: not enough memory for " + file + " (40 MB; about 170 MB are needed)\n";
    _exit(is_said ? ran.status : 99);
  }
  int status = 0;
  REQUIRE(waitpid(child, &status, 0) == child);
  CHECK(WIFEXITED(status));
  CHECK(WEXITSTATUS(status) == 2);
}

}  // namespace orrery::tools::check_test
