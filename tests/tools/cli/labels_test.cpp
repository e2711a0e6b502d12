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
#include "tools/base/input/files.hpp"
#include "tools/render/diagrams/view.hpp"
#include "tools/render/diagrams/views/all_views.hpp"
#include "tools/search/runs/tracing.hpp"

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
  return diagrams::find_view("space-time")
      ->draw(recorded_run(plan, spec_of(plan, plan.seed, limits_until("5s"))).recording, {})
      .front();
}

/// Whether a break in the axis lies between the label and the time that it refers to.
bool is_beyond_a_break(const diagrams::PlacedLabel& label, const diagrams::Figure& figure) {
  return label.moment && std::any_of(figure.breaks.begin(), figure.breaks.end(), [&](const auto& gap) {
           return (label.rect.center().y < gap.first) != (*label.moment <= gap.first);
         });
}

}  // namespace

TEST_CASE("each label is within its time range, on the page, and overlaps no other" * tier::slow()) {
  std::size_t with_breaks = 0;
  for (const char* folder : {"scenarios/raft", "scenarios/locking"}) {
    const std::vector<std::string> files = files_in(folder);
    for (std::size_t i = 0; i < files.size(); i += need::is_met(need::no_sanitizer()) ? 1U : 8U) {
      CAPTURE(files[i]);
      const diagrams::Figure figure = picture_of(files[i]);
      with_breaks += figure.breaks.empty() ? 0U : 1U;
      for (std::size_t a = 0; a < figure.labels.size(); ++a) {
        CAPTURE(figure.labels[a].text);
        CHECK_FALSE(is_beyond_a_break(figure.labels[a], figure));
        CHECK(contains({0, 0, figure.width, figure.height}, figure.labels[a].rect));
        for (std::size_t b = a + 1; b < figure.labels.size(); ++b)
          CHECK_FALSE(overlap(figure.labels[a].rect, figure.labels[b].rect));
      }
    }
  }
  CHECK(with_breaks >= 5);
}

}  // namespace orrery::tools::labels_test
