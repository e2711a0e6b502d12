// Draws the bundled scenarios with another seed and checks from the geometry that each label is in the correct place.
#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "sim/scenario/load.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/tiers.hpp"
#include "tests/tools/render/diagrams/traces.hpp"
#include "tools/base/input/files.hpp"
#include "tools/render/diagrams/draw.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/report/diagrams/tracing.hpp"

namespace orrery::tools::labels_test {
namespace {

constexpr std::uint64_t some_seed = 7;

std::vector<std::string> files_in(const std::string& folder) {
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::directory_iterator(folder))
    if (entry.path().extension() == ".json" && entry.path().string().find("chaos") == std::string::npos)
      files.push_back(entry.path().string());
  std::sort(files.begin(), files.end());
  return files;
}

diagrams::Figure picture_of(const std::string& file) {
  const auto read = [](const std::string& path) { return read_file(path); };
  const auto scenarios = scenario::load_scenarios(file, read_file(file).value(), catalog(), read);
  const sim::Plan plan = scenario::plan_of(scenarios.front(), some_seed);
  const auto run = recorded_run(plan, spec_of(plan, plan.seed, limits_until("5s")));
  return diagrams::draw_view(*diagrams::find_view("space-time"), run.recording, {}).front();
}

}  // namespace

TEST_CASE("each label is on the page and overlaps no other" * tier::slow()) {
  for (const char* folder : {"scenarios/raft", "scenarios/locking"}) {
    const std::vector<std::string> files = files_in(folder);
    for (std::size_t i = 0; i < files.size(); i += need::is_met(need::no_sanitizer()) ? 1U : 8U) {
      CAPTURE(files[i]);
      CHECK(diagrams::tests::overlaps(picture_of(files[i])) == "");
    }
  }
}

}  // namespace orrery::tools::labels_test
