// Tests `orrery check` on transactions: notations, output and rejected input.
#include <filesystem>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "sim/trace/json_value.hpp"
#include "tests/support/needs.hpp"
#include "tests/tools/check/public_histories.hpp"
#include "tests/tools/program.hpp"

namespace orrery::tools::transactions_test {
namespace {

using trace::Json;

constexpr std::string_view write_skew = R"({:type :invoke, :f :txn, :value [[:r 1 nil] [:append 2 1]], :process 0}
{:type :invoke, :f :txn, :value [[:r 2 nil] [:append 1 1]], :process 1}
{:type :info, :f :start-partition, :value :majority, :process :nemesis}
{:type :ok, :f :txn, :value [[:r 1 nil] [:append 2 1]], :process 0}
{:type :ok, :f :txn, :value [[:r 2 []] [:append 1 1]], :process 1}
)";

Ran checked(std::string_view text, std::vector<std::string> more = {}) {
  more.insert(more.begin(), {"check", "-"});
  return orrery(std::move(more), std::string(text));
}
Json result_of(const Ran& ran) { return Json::parse(ran.out).at("results").at(0); }
std::string types_in(const Json& result) {
  std::string types;
  for (const Json& anomaly : result.at("anomalies"))
    types += (types.empty() ? "" : " ") + anomaly.at("type").get<std::string>();
  return types;
}
std::string found_in(std::string_view text, std::vector<std::string> more = {}) {
  more.emplace_back("--json");
  const Ran ran = checked(text, std::move(more));
  return ran.status == 2 ? ran.err : types_in(result_of(ran));
}
bool says(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

TEST_CASE("a cycle is reported step by step, with the source lines of each step") {
  const Ran ran = checked(write_skew);
  CHECK(ran.status == 1);
  CHECK(ran.out == R"(standard input: not strict-serializable (list-append, 2 transactions, 2 clients, 2 keys)
  strongest models satisfied: strong-snapshot-isolation
  weakest models violated: repeatable-read
  G2-item: a dependency cycle with two consecutive read-write edges (a read that misses a write)
    T1 (lines 1 and 4, process 0): read 1 [], append 2 1
    T2 (lines 2 and 5, process 1): read 2 [], append 1 1
    T1 -rw-> T2: T1 read key 1 = [], and missed that T2 appended 1 to key 1; lines 4, 5
    T2 -rw-> T1: T2 read key 2 = [], and missed that T1 appended 1 to key 2; lines 5, 4
failed: a history violates its model
)");
}

TEST_CASE("the requested model determines the exit status") {
  const Ran ran = checked(write_skew, {"--isolation", "snapshot"});
  CHECK(ran.status == 0);
  CHECK(says(ran.out, "also found, but allowed by snapshot-isolation: G2-item"));
  const Ran machines = checked(write_skew, {"--isolation", "serializable", "--json"});
  CHECK(machines.status == 1);
  CHECK(Json::parse(machines.out).at("summary").at("not_valid") == 1);
  const Json result = result_of(machines);
  CHECK(result.at("valid") == false);
  CHECK(result.at("anomalies").at(0).at("cycles").at(0).at(1).at("lines") == Json{5, 4});
  CHECK(says(checked(write_skew, {"--isolation", "serialisable"}).err, "did you mean \"serializable\""));
  CHECK(checked(write_skew, {"--isolation", "snapshot", "--model", "register"}).status == 2);
}

TEST_CASE("a model is undecided if the history lacks the order that it requires") {
  constexpr std::string_view stale_read = R"({:type :ok :f :txn :value [[:append 1 1] [:append 2 1]]}
{:type :ok :f :txn :value [[:r 1 []] [:r 2 []]]}
{:type :ok :f :txn :value [[:r 1 [1]] [:r 2 [1]]]}
)";
  const Ran ran = checked(stale_read);
  CHECK(ran.status == 4);
  CHECK(says(ran.out, "the real-time order of strict-serializable was not checked"));
  CHECK(checked(stale_read, {"--isolation", "strong-session-serializable"}).status == 4);
  CHECK(checked(stale_read, {"--isolation", "serializable"}).status == 0);
  CHECK(checked(write_skew, {"--isolation", "strong-snapshot-isolation"}).status == 0);
}

TEST_CASE("a session model is undecided if only some transactions name their process") {
  constexpr std::string_view partly = R"({:type :ok :f :txn :process 0 :value [[:append 1 1] [:append 2 1]]}
{:type :ok :f :txn :value [[:r 1 []] [:r 2 []]]}
{:type :ok :f :txn :process 0 :value [[:r 1 [1]] [:r 2 [1]]]}
)";
  const Ran ran = checked(partly, {"--isolation", "strong-session-serializable"});
  CHECK(ran.status == 4);
  CHECK(says(ran.out, "was not checked for 1 of 3 transactions"));
  CHECK(says(ran.out, "strongest models satisfied: serializable\n"));
  CHECK(checked(partly, {"--isolation", "serializable"}).status == 0);
}

TEST_CASE("transactions are read in every notation of histories") {
  CHECK(found_in(R"([{"process": 0, "type": "invoke", "f": "txn", "value": [["r", 1, null], ["append", 2, 1]]},
    {"process": 1, "type": "invoke", "f": "txn", "value": [["r","two",null],["append",1,1]]},
    {"process": 0, "type": "ok", "f": "txn", "value": [["r", 1, null], ["append", 2, 1]]},
    {"process": 1, "type": "ok", "f": "txn", "value": [
       ["r", 2, []],
       ["append", 1, 1]]}])") == "G2-item");
  CHECK(
      found_in(
          R"({"client": "a", "op": "txn", "value": [["w", "x", 1], ["w", "y", 1]], "start": 1, "end": 9, "status": "ok"}
    {"client": "b", "op": "txn", "value": [["r", "x", 1], ["r", "y", null]], "start": 2, "end": 8, "status": "ok"})") ==
      "G-single-item");
  CHECK(found_in("0\t:invoke\t:txn\t[[:append :x 1] [:append :y 1]]\n0\t:fail\t:txn\t[[:append :x 1] [:append :y 1]]\n"
                 "1\t:invoke\t:txn\t[[:r :x nil]]\n1\t:ok\t:txn\t[[:r :x [1]]]\n") == "G1a");
  CHECK(found_in("{:type :ok :value [[:append :x 1] [:r :y [1]]]} {:type :ok :value [[:append :y 1] [:r :x [1]]]}") ==
        "G1c");
}

TEST_CASE("initial values, and numbers that are returned as strings") {
  const std::string zeros = "{:type :ok :value [[:r 1 0] [:w 2 5]]}";
  CHECK(found_in(zeros) == "garbage-read");
  CHECK(says(checked(zeros).out, "--initial VALUE or --initial-unknown"));
  CHECK(found_in(zeros, {"--initial", "0"}).empty());
  CHECK(found_in(zeros, {"--initial-unknown"}).empty());
  CHECK(says(found_in(zeros, {"--initial", "5"}), "line 1 also writes 5"));
  const Ran texts = checked(R"({:type :ok :value [[:append 1 83] [:r 1 ["83"]]]})");
  CHECK(texts.status == 4);  // without invocations, its real-time order is unchecked
  CHECK(says(texts.out, "treated as equal: \"83\" for 83"));
}

TEST_CASE("input that cannot be checked is rejected with the location") {
  CHECK(says(found_in("{:type :ok :value [[:w 1 7] [:r 1 7]]}\n{:type :ok :value [[:w 1 7]]}"),
             "standard input:2:1: `write 1 7` also appears on line 1"));
  CHECK(says(found_in("{:type :ok :value [[:w 1 7] [:append 2 7]]}"), "either lists or registers"));
  CHECK(says(found_in("{:type :ok :value [[:append 1 7] [:r 1 7]]}"), "1:1: expected a list or nil"));
  CHECK(says(found_in("{:type :ok :value [[:cas 1 7] [:r 1 7]]}"), "expected a transaction such as"));
  CHECK(says(found_in("{:type :invoke :process 1 :value [[:r 1 nil] [:r 2 nil]]}\n{:type :ok :process 1}"),
             "2:1: the transaction completed with ok, but the results of its reads are missing"));
  CHECK(says(found_in("{:type :invoke :process 1 :value [[:r 1 nil] [:r 2 nil]]}\n{:type :ok :process 2}"),
             "process 2 completes a transaction that it did not invoke"));
}

TEST_CASE("the anomaly is drawn, and names from the file are escaped") {
  const Folder folder;
  const Ran ran =
      checked(R"({:type :ok :value [[:r "<b>\"" nil] [:w 2 1]]} {:type :ok :value [[:r 2 nil] [:w "<b>\"" 1]]})",
              {"--diagram", folder.at("cycle.svg")});
  CHECK(says(ran.err, "wrote"));
  std::ostringstream picture;
  picture << std::ifstream(folder.at("cycle.svg")).rdbuf();
  CHECK(says(picture.str(), "repeatable"));
  CHECK(says(picture.str(), "&lt;b&gt;"));
  CHECK(says(checked(write_skew, {"--isolation", "snapshot", "--diagram", folder.at("none.svg")}).err,
             "nothing to draw"));
}

TEST_CASE("Elle's own histories, if available, get the verdicts of its tests") {
  NEEDS(need::variable(public_histories_variable));
  const std::filesystem::path folder = public_histories("elle");
  const auto judged = [&](const char* name) {
    return result_of(orrery({"check", (folder / name).string(), "--json"}));
  };
  CHECK(types_in(judged("paper-example.edn")) == "G-single-item");
  CHECK(types_in(judged("si-without-g-single.edn")) == "G2-item G-single-item-realtime");
  const Json huge = judged("huge-scc.edn.gz");
  CHECK(huge.at("not") == Json{"strong-snapshot-isolation"});
  CHECK(types_in(huge) == "G-single-item-realtime G-nonadjacent-item-realtime G2-item-realtime");
}

}  // namespace
}  // namespace orrery::tools::transactions_test
