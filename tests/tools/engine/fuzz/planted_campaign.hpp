// Helpers that run a fuzzing campaign inside a test, on the system with seeded bugs.
#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <doctest/doctest.h>
#include <nlohmann/json.hpp>

#include "algorithms/echo/echo.hpp"
#include "tests/support/sanitized.hpp"
#include "tests/tools/engine/fuzz/planted.hpp"
#include "tests/tools/program.hpp"

namespace orrery::planted {

using Json = nlohmann::json;

inline constexpr std::string_view scenario_text = R"({
  "name": "Planted", "duration": "200ms", "calm": "100ms", "budget": "none",
  "system": {"kind": "planted", "nodes": 2},
  "faults": [{"id": "nap", "every": "30ms", "pause": "n2", "for": "1ms"}],
  "check": ["planted"]
})";

struct PlantedFile {
  tools::Folder folder;
  std::string file = folder.write("planted.json", scenario_text);
};

/// The seeded bugs need no fault, so a campaign would often end with its run without faults.
[[nodiscard]] inline tools::Ran orrery(std::vector<std::string> arguments) {
  if (arguments.at(0) == "fuzz") arguments.emplace_back("--no-baseline");
  return tools::testbed({&echo::system(), &system()}, std::move(arguments));
}

/// Made small, a failure takes a sanitizer a quarter of a minute: for tests that are about something else.
inline const std::string quick_shrink = sanitized ? "--no-shrink" : "--no-shrink=false";

/// `orrery fuzz FILE --json MORE...`
[[nodiscard]] inline tools::Ran fuzz(const std::string& file, const std::vector<std::string>& more) {
  std::vector<std::string> arguments{"fuzz", file, "--json"};
  arguments.insert(arguments.end(), more.begin(), more.end());
  return orrery(std::move(arguments));
}

[[nodiscard]] inline Json report_of(const tools::Ran& ran) {
  CAPTURE(ran.err);
  return Json::parse(ran.out);
}

/// The report without what may differ.
[[nodiscard]] inline Json steady(Json report) {
  report.erase("timing");
  return report;
}

}  // namespace orrery::planted
