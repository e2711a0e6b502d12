// Property statuses have the same values as in reports: held, violated, not judged, reached, not reached.
#include "tools/teach/web/core/ending.hpp"

#include <algorithm>
#include <string>

#include "algorithms/process/enum_names.hpp"
#include "sim/trace/reading.hpp"
#include "tools/engine/verdict/record.hpp"
#include "tools/teach/web/core/questions.hpp"

namespace orrery::web {
namespace {

using Json = nlohmann::ordered_json;

std::string status_of(const sim::ClaimReport& claim, const sim::RunResult& run) {
  if (claim.ignored) return "left out";
  std::string words(name_of(trace::status_of(run, claim)));
  std::ranges::replace(words, '_', ' ');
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
  const sim::RunResult& run = timeline.ending().value();
  Json json{{"outcome", name_of(run.outcome)},
            {"failure", run.failure},
            {"digest", to_string(run.digest)},
            {"expected", !campaign::record_of(timeline.plan(), 0, run).failure}};
  if (run.violation) json["violation"] = violation_json(*run.violation, run.claims);
  json["claims"] = Json::array();
  for (const sim::ClaimReport& claim : run.claims)
    json["claims"].push_back({{"name", claim.info.name},
                              {"title", title_of(claim.info)},
                              {"about", claim.info.about},
                              {"kind", name_of(claim.info.kind)},
                              {"status", status_of(claim, run)}});
  json["questions"] = questions_json(timeline);
  return json;
}

}  // namespace orrery::web
