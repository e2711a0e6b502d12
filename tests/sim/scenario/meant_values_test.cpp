// Tests targets and amounts of actions that are written in the notation of other tools.
#include "sim/scenario/meant_values.hpp"

#include <string>
#include <string_view>
#include <vector>

#include <doctest/doctest.h>

#include "tests/sim/scenario/files.hpp"

namespace orrery::scenario::meant_values_test {
namespace {

std::string whom(sim::FaultTarget kind, std::string_view verb, std::string_view json) {
  return meant_whom(kind, verb, read_json("x.json", json)).value_or("nothing");
}
std::string number(std::string_view json, bool share = false) { return meant_number(read_json("x.json", json), share); }

}  // namespace

TEST_CASE("the two sides of a network cut") {
  const std::string two = "\"cut\": \"[n1,n2]<->[n3,n4,n5]\"";
  for (const char* text : {R"("n1,n2 | n3,n4,n5")", R"("n1 n2 / n3 n4 n5")", R"("{n1,n2} vs {n3,n4,n5}")",
                           R"("(n1, n2) <=> {n3, n4, n5}")", R"("n1,n2 ; n3,n4,n5")", R"("n1 and n2 from n3,n4,n5")",
                           R"("[n1,n2],[n3,n4,n5]")", R"([["n1", "n2"], ["n3", "n4", "n5"]])"}) {
    CAPTURE(std::string(text));
    CHECK(whom(sim::FaultTarget::link, "cut", text) == two);
  }
  for (const char* text :
       {R"("n1,n2")", R"("n1 n2")", R"("n1-n2")", R"("n1:n2")", R"("n1 -- n2")", R"("n1↔n2")", R"(["n1", "n2"])"}) {
    CAPTURE(std::string(text));
    CHECK(whom(sim::FaultTarget::link, "cut", text) == "\"cut\": \"n1<->n2\"");
  }
  CHECK(whom(sim::FaultTarget::link, "cut", R"("n1 => n2,n3")") == "\"cut\": \"n1->[n2,n3]\"");
  CHECK(whom(sim::FaultTarget::link, "cut", R"("n1")") == "\"isolate\": \"n1\"");
  CHECK(whom(sim::FaultTarget::link, "cut", R"("n1 | n2 | n3,n4")") ==
        R"("partition": [["n1"], ["n2"], ["n3", "n4"]])");
  CHECK(whom(sim::FaultTarget::link, "degrade", R"("n1|n2")") == "\"degrade\": \"n1<->n2\"");
  for (const char* text : {R"("n1<->n2")", R"("1 of servers->n2")", R"("n1,n2 > 3")", R"("")", "7", "[7]"})
    CHECK(whom(sim::FaultTarget::link, "cut", text) == "nothing");
}

TEST_CASE("the groups of a partition") {
  for (const char* text : {R"("n1,n2 | n3")", R"("[n1,n2] [n3]")", R"("n1,n2 <-> n3")"})
    CHECK(whom(sim::FaultTarget::partition, "partition", text).starts_with(R"("partition": [["n1", "n2")"));
  CHECK(whom(sim::FaultTarget::partition, "partition", R"("n1,n2")") == R"("partition": [["n1", "n2"], ["rest"]])");
  for (const char* text : {R"("halves")", R"("overlapping-majorities")", R"("half")", R"([["n1"], ["rest"]])"})
    CHECK(whom(sim::FaultTarget::partition, "partition", text) == "nothing");
}

TEST_CASE("several nodes, and a fraction of them") {
  for (const char* text : {R"("n1,n2")", R"("n1, n2")", R"("n1 n2")", R"("n1|n2")", R"("n1 and n2")"})
    CHECK(whom(sim::FaultTarget::nodes, "crash", text) == R"("crash": ["n1", "n2"])");
  CHECK(whom(sim::FaultTarget::nodes, "crash", R"("50%")") == "\"crash\": \"0.5 of servers\"");
  CHECK(whom(sim::FaultTarget::nodes, "crash", R"("20 % of follower")") == "\"crash\": \"0.2 of follower\"");
  for (const char* text : {R"("[n1,n2]")", R"("n1 & !leader")", R"("1 off servers")", R"(["n1"])"})
    CHECK(whom(sim::FaultTarget::nodes, "crash", text) == "nothing");
}

TEST_CASE("a fraction of messages") {
  CHECK(whom(sim::FaultTarget::messages, "drop", R"("10%")") == R"("drop": "*->*", "probability": 0.1)");
  CHECK(whom(sim::FaultTarget::messages, "drop", R"("12.5 % of AppendEntries")") ==
        R"("drop": "AppendEntries", "probability": 0.125)");
  CHECK(whom(sim::FaultTarget::messages, "drop", R"("n1->n2 5%")") == R"("drop": "n1->n2", "probability": 0.05)");
  CHECK(whom(sim::FaultTarget::messages, "drop", R"("n1|n2 100%")") == R"("drop": "n1<->n2", "probability": 1)");
  CHECK(whom(sim::FaultTarget::messages, "drop", "0.1") == R"("drop": "*->*", "probability": 0.1)");
  CHECK(whom(sim::FaultTarget::messages, "drop", "true") == R"("drop": "*->*")");
  CHECK(whom(sim::FaultTarget::messages, "drop", R"("*")") == R"("drop": "*->*")");
  for (const char* text : {R"("Ping n1->n2")", R"("Ping[round>0")", "false", "[1]"})
    CHECK(whom(sim::FaultTarget::messages, "drop", text) == "nothing");
}

TEST_CASE("numbers in quotes and in percent") {
  CHECK(number(R"("3")") == "write 3 without quotes");
  CHECK(number(R"("10%")", true) == "write 10% as 0.1");
  CHECK(number(R"("0.5 %")", true) == "write 0.5 % as 0.005");
  CHECK(number("5", true) == "write 5% as 0.05");
  CHECK(number("12.5", true) == "write 12.5% as 0.125");
  for (const char* text : {R"("three")", "101", "-1", "[]", R"("3 of 5")"}) CHECK(number(text, true).empty());
  CHECK(number("5").empty());
}

TEST_CASE("a probability of one is accepted and reported") {
  const auto notes = [](const std::string& members) {
    std::string text;
    const std::vector<Scenario> loaded = load_lamp(members);
    for (const ScenarioError& warning : loaded.at(0).warnings) text += text_of(warning) + "\n";
    return text;
  };
  CHECK(notes(R"("network": {"loss": 1})") ==
        "x.json:1:82: /network/loss: \"loss\": 1 loses every message; for 1%, write 0.01\n");
  CHECK(notes(R"("network": {"duplicate": 1, "reorder": 0.99, "corrupt": 0})") ==
        "x.json:1:87: /network/duplicate: \"duplicate\": 1 duplicates every message; for 1%, write 0.01\n");
  CHECK(notes(R"("faults": [{"at": "1s", "crash": "n1", "chance": 1}])").empty());
}

}  // namespace orrery::scenario::meant_values_test
