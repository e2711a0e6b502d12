// Tests the short, dot-free titles that diagrams and exercise sheets use for properties and statistics.
#include <algorithm>
#include <string>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "algorithms/process/check_system.hpp"
#include "sim/measure/statistic_names.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::scenario::titles_test {

TEST_CASE("every property and measurement has a title that fits on an axis or in a heading" * tier::components()) {
  for (const System* system : catalog()) {
    for (const ClaimInfo& claim : claims_of(*system)) {
      CAPTURE(claim.name);
      const std::string title(title_of(claim));
      CHECK(title.size() >= 8);
      CHECK(title.size() <= 64);
      CHECK(title.find('.') == std::string::npos);
    }
    for (const MeasureSpec& measure : system->measures) {
      CAPTURE(measure.name);
      CHECK(measure.title.size() >= 3);
      CHECK(measure.title.size() <= 44);
    }
  }
}

TEST_CASE("a property without a title uses its description, without the citation") {
  CHECK(title_of(ClaimInfo{"x.y", ClaimKind::step, "A server's term never goes back (§5.1)."}) ==
        "A server's term never goes back");
  CHECK(title_of(titled("Terms grow", {"x.y", ClaimKind::step, "A server's term never goes back."})) == "Terms grow");
}

TEST_CASE("the values of a statistic are described in words") {
  const System& raft =
      **std::find_if(catalog().begin(), catalog().end(), [](const System* each) { return each->name == "raft"; });
  const std::vector<sim::StatisticSpec> known =
      sim::known_statistics(raft, std::vector<sim::MeasuredWorkload>{{"web"}});
  CHECK(sim::statistic_title(known, "web.latency.p99") == "latency of web, 99th percentile");
  CHECK(sim::statistic_title(known, "raft.leaderless.after(kill)") == "time without a leader after kill");
  CHECK(sim::statistic_title(known, "messages.sent") == "sent messages");
  CHECK(sim::statistic_title(known, "web.ops.ok.mean") == "successful operations of web, mean");
  CHECK(sim::statistic_title(known, "nobody.knows") == "nobody.knows");
}

}  // namespace orrery::scenario::titles_test
