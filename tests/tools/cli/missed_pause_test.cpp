// Summaries, logs and diagrams are made from the same notes about faults as the trace.
#include <string>

#include <doctest/doctest.h>

#include "tests/tools/program.hpp"
#include "tools/base/input/files.hpp"

namespace orrery::tools::missed_pause_test {
namespace {

TEST_CASE("a pause of a node that is down is reported nowhere") {
  const Folder folder;
  const std::string file = folder.write("pause.json", R"({"name": "x", "duration": "1s",
      "system": {"kind": "echo", "nodes": 2}, "budget": {"nodes": 2},
      "faults": [{"at": "100ms", "crash": "n1", "for": "200ms"}, {"at": "200ms", "pause": "n1", "for": "500ms"},
                 {"at": "250ms", "pause": "[n1, n2]", "for": "150ms"}]})");
  const Ran ran = orrery({"run", file, "--trace", folder.at("trace.jsonl")});
  const doctest::String all = (ran.err + ran.out + read_file(folder.at("trace.jsonl")).value_or("")).c_str();
  CHECK(all == doctest::Contains("n2 is paused, until 400ms"));
  CHECK(all != doctest::Contains("n1 is paused"));
  CHECK(all != doctest::Contains("pause n1"));
}

}  // namespace
}  // namespace orrery::tools::missed_pause_test
