// What the report of a campaign reads from a saved failure.
#include "tools/report/results/saved_steps.hpp"

#include <doctest/doctest.h>

#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::saved_steps_test {
namespace {

using Lines = std::vector<std::string>;

TEST_CASE("a step that is a power failure says so") {
  const Folder folder;
  folder.write("small.json", R"({"steps": [{"crash": "n1"}, {"crash": "n2", "lose": "nothing"}]})");
  CHECK(saved_steps(folder.at("small.json")) == Lines{"crash n1 (power failure)", "crash n2, lose nothing"});
}

TEST_CASE("the file of an earlier version has no key events") {
  CHECK(saved_key_events(R"({"origin": {"key_events": ["1s n1 crashes"]}})") == Lines{"1s n1 crashes"});
  CHECK(saved_key_events(R"({"origin": {"format": 2}})").empty());
  CHECK(saved_key_events("not JSON").empty());
}

}  // namespace
}  // namespace orrery::tools::saved_steps_test
