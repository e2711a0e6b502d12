// orrery bench: comparing with an earlier report.
#include "tools/dev/bench/bench.hpp"

#include <doctest/doctest.h>

#include "tests/tools/program.hpp"

namespace orrery::tools::bench_test {

TEST_CASE("a benchmark beside an earlier report") {
  const auto earlier = bench::read_report(
      R"({"schema": "orrery.bench/1", "build": "b", "figures": [{"benchmark": "loop", "name": "x", "value": 2.5}]})");
  REQUIRE(earlier);
  CHECK(earlier->build == "b");
  CHECK(earlier->values.at("x") == 2.5);
  CHECK(bench::compared(5, 2.5) == "was 2.5, now 2.00 times that");
  for (const char* bad : {"", "[]", R"({"schema": "other"})", R"({"schema": "orrery.bench/1", "figures": [1]})"})
    CHECK_FALSE(bench::read_report(bad));
  const Folder folder;
  const Ran ran = orrery({"bench", "loop", "--compare", folder.write("old.json", "{}")});
  CHECK(ran.status == 2);
  CHECK(ran.err.contains("expected a report of `orrery bench --json`"));
}

}  // namespace orrery::tools::bench_test
