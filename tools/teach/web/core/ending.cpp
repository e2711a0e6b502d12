// Property statuses have the same values as in reports: held, violated, not judged, reached, not reached.
#include "tools/teach/web/core/ending.hpp"

#include <algorithm>
#include <string>

#include "algorithms/process/enum_names.hpp"
#include "sim/driver/scenario_driver.hpp"
#include "sim/trace/reading.hpp"
#include "tools/teach/web/core/questions.hpp"

namespace orrery::web {
namespace {

using Json = nlohmann::ordered_json;

std::string status_of(const sim::ClaimReport& claim, const sim::Violation* violation) {
  if (claim.ignored) return "left out";
  sim::RunResult run;
  if (violation != nullptr) run.violation = *violation;
  std::string words(name_of(trace::status_of(run, claim)));
  std::replace(words.begin(), words.end(), '_', ' ');
  return words;
}

Json violation_json(const sim::Violation& violation, const std::vector<sim::ClaimReport>& claims) {
  Json json{{"claim", violation.claim},
            {"ns", violation.at.count()},
            {"event", violation.event},
            {"evidence", violation.evidence}};
  if (violation.node != no_node) json["node"] = violation.node.value;
  for (const sim::ClaimReport& claim : claims)
    if (claim.info.name == violation.claim) {
      json["title"] = title_of(claim.info);
      json["about"] = claim.info.about;
    }
  return json;
}

}  // namespace

Json ending_json(Timeline& timeline) {
  const auto last = static_cast<std::uint32_t>(timeline.stops().size()) - 1;
  const sim::World& world = timeline.at(last);
  const sim::Plan& plan = timeline.plan();
  std::vector<sim::ClaimReport> claims = world.claims();
  const auto& written = sim::driver_of(world).written();
  for (std::size_t i = 0; i < written.size(); ++i)
    claims.push_back({{plan.written_claims[i].id, plan.written_claims[i].claim_kind(), "defined in the scenario"},
                      written[i].checks,
                      false,
                      written[i].holds});
  Json json{{"outcome", name_of(timeline.ending()->outcome)},
            {"failure", timeline.ending()->failure},
            {"digest", to_string(world.digest())}};
  const std::vector<std::string>& expected = plan.expect.violates;
  const bool violates = plan.expect.kind == sim::Expectation::Kind::violates;
  json["expected"] = plan.expect.kind == sim::Expectation::Kind::any ||
                     (violates ? world.violation() != nullptr && std::find(expected.begin(), expected.end(),
                                                                           world.violation()->claim) != expected.end()
                               : timeline.ending()->outcome == sim::RunOutcome::pass);
  if (world.violation() != nullptr) json["violation"] = violation_json(*world.violation(), claims);
  json["claims"] = Json::array();
  for (const sim::ClaimReport& claim : claims)
    json["claims"].push_back({{"name", claim.info.name},
                              {"title", title_of(claim.info)},
                              {"about", claim.info.about},
                              {"kind", name_of(claim.info.kind)},
                              {"status", status_of(claim, world.violation())}});
  json["questions"] = questions_json(timeline);
  return json;
}

}  // namespace orrery::web
