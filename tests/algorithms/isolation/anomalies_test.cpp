// Each anomaly in Elle's documentation and tests is found in a history that we wrote, and is reported under Elle's
// name.
#include <sstream>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/isolation/check.hpp"
#include "algorithms/isolation/words.hpp"

namespace orrery::isolation::anomalies_test {
namespace {

/// Transactions parted by `|`. `x+1` appends, `x<1` writes, `x=12` reads. `fail` and `info` are outcomes; `@2` is a
/// process; `then` waits until all before have returned.
History history_of(Datatype datatype, const std::string& text) {
  History history;
  history.datatype = datatype;
  std::istringstream words("| " + text);
  std::uint64_t now = 0;
  for (std::string word; words >> word;) {
    if (word == "|" || word == "then") {
      now += word == "then" ? 2U : 0U;
      history.begin(Outcome::ok, none, now, now + 1);
    } else if (word == "fail" || word == "info") {
      history.transactions.back().outcome = word == "fail" ? Outcome::fail : Outcome::unknown;
    } else if (word[0] == '@') {
      history.transactions.back().process = static_cast<std::uint32_t>(word[1] - '0');
    } else {
      const auto key = static_cast<Key>(word[0] - 'a');
      std::vector<Element> digits;
      for (const char digit : word.substr(2)) digits.push_back(static_cast<Element>(digit - '0'));
      if (word[1] != '=')
        history.write(key, digits.at(0));
      else if (datatype == Datatype::list)
        history.read(key, digits);
      else
        history.read(key, digits.empty() ? nothing : digits[0]);
    }
  }
  return history;
}

/// `G0 G1a / read-uncommitted`: the anomalies, and the weakest models that they break.
std::string judged(Datatype datatype, const std::string& text, const Assumptions& assumptions = {}) {
  const Checked checked = check(history_of(datatype, text), assumptions);
  std::string said;
  for (const Anomaly& anomaly : checked.anomalies) said += name_of(anomaly) + " ";
  said += "/";
  for (const Model model : checked.weakest_broken()) said.append(" ").append(name_of(model));
  return said;
}
std::string of_lists(const std::string& text) { return judged(Datatype::list, text); }
std::string of_registers(const std::string& text) { return judged(Datatype::register_, text); }

std::string told(Datatype datatype, const std::string& text) {
  const History history = history_of(datatype, text);
  const Names names{[](TransactionId id) { return "T" + std::to_string(id + 1); },
                    [](Key key) { return std::string(1, static_cast<char>('a' + key)); },
                    [](Element element) { return std::to_string(element); }};
  return Words(history, names).sentence(check(history).anomalies.at(0));
}

TEST_CASE("cycles of lists have Elle's names") {
  CHECK(of_lists("") == "/");
  CHECK(of_lists("a+1 b= then a=1 b+2 then a=1 b=2") == "/");
  CHECK(of_lists("a+1 b+4 | a+2 b+3 | a=12 b=34") == "G0 / read-uncommitted");
  CHECK(of_lists("a+1 b=2 | b+2 a=1") == "G1c / read-committed");
  CHECK(of_lists("a+1 b+2 | a=1 b=") == "G-single-item / snapshot-isolation");
  CHECK(of_lists("a+1 | b+2 | a=1 b= | a= b=2") == "G-nonadjacent-item / snapshot-isolation");
  CHECK(of_lists("a= b+1 | b= a+2") == "G2-item / repeatable-read");
  CHECK(of_lists("a=1 b= | b+2 c= | c+3 d+4 | d=4 e= | e+5 a+1") == "G2-item / repeatable-read");
}

TEST_CASE("a cycle that depends on process order or real-time order is reported as such") {
  CHECK(of_lists("@1 a+1 | @1 a+2 | a=21") == "G0-process / strong-session-read-uncommitted");
  CHECK(of_lists("a+1 then a+2 | a=21") == "G0-realtime / strong-read-uncommitted");
  CHECK(of_lists("@1 a=1 | @1 a+1") == "G1c-process / strong-session-read-committed");
  CHECK(of_lists("a=1 then a+1") == "G1c-realtime / strong-read-committed");
  CHECK(of_lists("@1 a+1 | @1 a=") == "G-single-item-process / strong-session-snapshot-isolation");
  CHECK(of_lists("a+1 then a=") == "G-single-item-realtime / strong-snapshot-isolation");
  CHECK(of_lists("@1 a+1 | @1 b= | @2 b+2 | @2 a=") ==
        "G-nonadjacent-item-process / strong-session-snapshot-isolation");
  CHECK(of_lists("@1 a+1 | @1 b= | b+2 a=") == "G2-item-process / strong-session-serializable");
}

TEST_CASE("list anomalies that are not cycles") {
  CHECK(of_lists("fail a+1 | a=1") == "G1a / read-committed");
  CHECK(of_lists("fail a+1 | info a+2 | a+3 | a=123") == "G1a dirty-update / read-committed");
  CHECK(of_lists("a+1 a+2 | a=1") == "G1b G-single-item / read-committed");
  CHECK(of_lists("a=1 a+1") == "future-read / read-committed");
  CHECK(of_lists("a+1 | a=11") == "duplicate-elements / read-uncommitted");
  CHECK(of_lists("a+1 | a+2 | a=1 | a=2") == "incompatible-order / read-uncommitted");
  CHECK(of_lists("a+1 a+2 | a=21").starts_with("incompatible-order"));
  CHECK(of_lists("a=7") == "garbage-read / read-uncommitted");
  CHECK(of_lists("a+1 a=") == "internal / snapshot-isolation");
  CHECK(of_lists("a= a+1 | a= a+2") == "lost-update G2-item / snapshot-isolation");
  CHECK(of_lists("a= a+1 a+2 | a=12") == "/");
}

TEST_CASE("an append that was never read is ordered after all that were read") {
  CHECK(of_lists("a+1 b+1 | a+2 b+2 | a=12 | b=2") == "G0 G-single-item / read-uncommitted");
  CHECK(of_lists("a+1 b+2 | a+3 | a+4 | a= b=2") == "G-single-item / snapshot-isolation");
}

TEST_CASE("a transaction of unknown outcome counts once its write is read, and its own reads are ignored") {
  CHECK(of_lists("info a+1 b+2 | a= b=") == "/");
  CHECK(of_lists("info a+1 b+2 | a=1 b=") == "G-single-item / snapshot-isolation");
  CHECK(of_lists("info b= a+1 | a= b+2 | a=1") == "/");
  CHECK(of_lists("info a+1 then a= then a=1") == "/");
}

TEST_CASE("anomalies of registers have Elle's names") {
  CHECK(of_registers("fail a<1 | a=1") == "G1a / read-committed");
  CHECK(of_registers("a<1 a<2 | a=1") == "G1b / read-committed");
  CHECK(of_registers("a<1 b=2 | b<2 a=1") == "G1c / read-committed");
  CHECK(of_registers("a<1 | a<2 a=1").starts_with("internal"));
  CHECK(of_registers("a<1 b<2 | a= b=2") == "G-single-item / snapshot-isolation");
  CHECK(of_registers("b<1 | b=1 a<1 b<2 | a=1 b=1") == "G-single-item / snapshot-isolation");
  CHECK(of_registers("a<1 b<1 | a=1 b<2 b=2 | b=1 a<2").ends_with("/ repeatable-read"));
  CHECK(of_registers("a<1 | a=1 a<2 | a=1 a<3").starts_with("lost-update"));
}

TEST_CASE("assumptions about keys determine their version order") {
  const Assumptions sequential{Assumptions::Keys::sequential};
  const Assumptions linearizable{Assumptions::Keys::linearizable};
  const std::string crossed = "@1 a<1 b<2 | @2 a<2 b<1 | @1 a=2 | @2 b=2";
  CHECK(judged(Datatype::register_, crossed, sequential).starts_with("G0 "));
  CHECK(judged(Datatype::register_, "@1 a<1 | @1 a<2 | @1 a=1", sequential).starts_with("cyclic-versions "));
  CHECK(judged(Datatype::register_, "a<1 then a<2 then a=1", linearizable).starts_with("cyclic-versions "));
  CHECK(judged(Datatype::register_, "a<1 | a=1 then a=", linearizable).starts_with("cyclic-versions "));
  CHECK(judged(Datatype::register_, "a<1 | a<2 then a=1 then a<3 then a=3", linearizable) == "/");
}

TEST_CASE("where no read shows the order of two writes, both are tried") {
  CHECK(of_registers("a<1 then a<2 then a=1") == "no-version-order-realtime / strong-snapshot-isolation");
  CHECK(of_lists("a= b+1 c+1 | b= a+2 c+2") == "G2-item no-version-order / snapshot-isolation");
  CHECK(
      told(Datatype::register_, "a<1 b<1 | a<2 b<2 | a=1 b=2") ==
      "no-version-order: if a got 1 before 2: T3 read a = 1, and missed that T2 wrote 2 to a; T2 wrote 2 to b, and T3 "
      "read b = 2; if b got 2 before 1: T3 read b = 2, and missed that T1 wrote 1 to b; T1 wrote 1 to a, and T3 read "
      "a = 1; if b got 1 before 2 and a got 2 before 1: T1 wrote 1 to b, and later T2 wrote 2 to b; T2 wrote 2 to a, "
      "and later T1 wrote 1 to a");
}

TEST_CASE("a history may begin in the middle") {
  const Assumptions partial{Assumptions::Keys::any, true};
  CHECK(judged(Datatype::list, "a=78 a+1 | a=781", partial) == "/");
  CHECK(judged(Datatype::register_, "a=7 b<1 | b=8 a<2", partial) == "G2-item / repeatable-read");
}

TEST_CASE("an element is written once, unless that was aborted") {
  CHECK_THROWS_AS(static_cast<void>(check(history_of(Datatype::list, "a+1 | info a+1"))), WrittenTwice);
  CHECK(of_lists("fail a+1 | a+1 | a=1") == "/");
}

TEST_CASE("the shortest cycle is reported, each edge with its two operations") {
  CHECK(told(Datatype::list, "a+1 | a=1 b+1 | b=1 c+1 | c=1 a= | d+1 e+1 | d=1 e=") ==
        "G-single-item: T5 appended 1 to d, and T6 read d = [1]; T6 read e = [], and missed that T5 appended 1 to e");
  CHECK(
      told(Datatype::list, "a+1 then b+1 then c+1 then a=") ==
      "G-single-item-realtime: T1 had returned before T4 was invoked; T4 read a = [], and missed that T1 appended 1 to "
      "a");
}

}  // namespace
}  // namespace orrery::isolation::anomalies_test
