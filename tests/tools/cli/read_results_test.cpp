// Tests scenario conditions that refer to the result of an operation.
#include <string>

#include <doctest/doctest.h>

#include "sim/language/condition.hpp"
#include "tests/tools/program.hpp"

namespace orrery::tools::read_results_test {
namespace {

/// x is 7 and w is a word; y is never written, and the last read finds no server.
Ran at_the_end(const std::string& condition) {
  return orrery({"run", "-"}, R"({"name": "Reads", "duration": "3s", "system": {"kind": "raft", "nodes": 3},
    "budget": "none", "faults": [{"at": "2s", "crash": "servers"}],
    "workload": [{"id": "story", "clients": "c1", "ops": [{"at": "1s", "op": "put x 7"}, {"op": "put w old"},
      {"id": "x", "op": "get x"}, {"id": "again", "op": "get x"}, {"id": "w", "op": "get w"}, {"id": "y", "op": "get y"},
      {"id": "late", "at": "2100ms", "op": "get x", "timeout": "100ms", "expect": "unknown"}]}],
    "check": ["!defaults", "!evidence.checks", {"id": "so", "sometimes": ")" +
                                  condition + R"("}], "expect": {"sometimes": ["so"]}})");
}

TEST_CASE("a read is compared with a number, a word, nil or another read") {
  for (const char* holds : {"op x == 7", "op x == '7'", "7 == op x", "op x != 8", "op x > 6", "op x != nil",
                            "op w == old", "op w != 7", "op y == nil", "op y != 7", "op x == op again", "op x != op y"})
    CHECK_MESSAGE(at_the_end(holds).status == 0, holds);
  for (const char* never : {"op x == 8", "op x == nil", "op x != 7", "op y != nil", "op y < 7", "op w == new"})
    CHECK_MESSAGE(at_the_end(never).status == 1, never);
}

TEST_CASE("a read without an answer has returned nothing, not even nil") {
  CHECK(at_the_end("op late unknown").status == 0);
  CHECK(at_the_end("op late == nil").status == 1);
  CHECK(at_the_end("op late != 7").status == 1);
}

TEST_CASE("a condition on a read is validated when the file is loaded") {
  const Ran unknown = at_the_end("op agian == 7");
  CHECK(unknown.status == 2);
  CHECK(unknown.err.find("no operation has the id \"agian\"; did you mean \"again\"?") != std::string::npos);
  const Ran null = at_the_end("op y == null");
  CHECK(null.status == 2);
  CHECK(null.err.find("returns nil, not null") != std::string::npos);
  CHECK(at_the_end("op y = 7").status == 2);
}

TEST_CASE("a condition on a read can be printed and parsed again") {
  for (const char* text : {"op read == nil", "not op read != 1 and op a < op b", "n1.voted_for == op and healed"})
    CHECK(sim::text_of(sim::parse_condition(text)) == text);
}

}  // namespace
}  // namespace orrery::tools::read_results_test
