// Lists where a reader knows the order, so that thousands of lines stay small.
#include "tools/engine/verdict/record_json.hpp"

#include <algorithm>

#include "tools/engine/verdict/migration/levels.hpp"
#include "tools/engine/verdict/packed_numbers.hpp"

namespace orrery::campaign {

void add_rare(const SeedRecord& record, Json& json) {
  if (!record.coverage_points.empty()) json["did"] = record.coverage_points;
  if (record.failure) json["failure"] = json_of(*record.failure);
  if (record.shown) json["shown"] = *record.shown;
  if (record.choices) json["pct"] = Json::array({record.choices->chains, record.choices->steps});
  if (!record.mutations.empty()) json["mutations"] = json_of(record.mutations);
  if (!record.features.empty()) json["features"] = record.features;
  if (record.explored) json["explored"] = Json::array({record.explored->moments, record.explored->states});
  if (!record.found.empty()) json["found"] = record.found;
  if (!record.warnings.empty()) json["warnings"] = record.warnings;
  for (const SeedRecord::Claim& each : record.claims)
    if (each.violated) json["violated"].push_back(each.name);
  if (record.measurements.has_samples() || !record.measurements.limits.empty())
    json["samples"] = packed(record.measurements);
  if (const auto& all = record.evidence)
    json["met"] = Json::array({all->faults_fired, all->operations_succeeded, all->checks_after_fault});
}

void read_rare(const Json& json, SeedRecord& record) {
  if (json.contains("did")) record.coverage_points = json.at("did").get<std::string>();
  if (json.contains("failure")) record.failure = read_failure(json.at("failure"));
  if (json.contains("shown")) record.shown = json.at("shown").get<std::string>();
  if (json.contains("pct"))
    record.choices = {json.at("pct").at(0).get<std::uint64_t>(), json.at("pct").at(1).get<std::uint64_t>()};
  if (json.contains("mutations")) record.mutations = read_mutations(json.at("mutations"));
  if (json.contains("features")) record.features = json.at("features").get<std::vector<std::uint64_t>>();
  if (json.contains("explored"))
    record.explored = {json.at("explored").at(0).get<std::uint64_t>(), json.at("explored").at(1).get<std::uint64_t>()};
  if (json.contains("found")) record.found = json.at("found").get<std::string>();
  if (json.contains("warnings")) record.warnings = json.at("warnings").get<std::vector<std::string>>();
  if (const auto violated = json.find("violated"); violated != json.end())
    for (SeedRecord::Claim& each : record.claims) each.violated = std::ranges::count(*violated, Json(each.name)) > 0;
  if (json.contains("samples")) record.measurements = unpacked_measurements(json.at("samples").get<std::string>());
  if (const auto met = json.find("met"); met != json.end()) record.evidence = {met->at(0), met->at(1), met->at(2)};
}

std::string_view json_reason(const Json::exception& error) {
  const std::string_view text = error.what();
  const std::size_t behind = text.starts_with("[json.exception.") ? text.find("] ") : std::string_view::npos;
  return behind == std::string_view::npos ? text : text.substr(behind + 2);
}

Json json_of(const Obligation& obligation) {
  if (obligation.met > 0) return obligation.id;
  const Doubt& doubt = obligation.doubt;
  Json json = Json::array({obligation.id, name_of(obligation.level), doubt.name, doubt.kind, doubt.reason, doubt.remedy,
                           obligation.can_dismiss, obligation.cause});
  if (obligation.needs_batch) json.push_back(true);
  return json;
}

Obligation read_obligation(const Json& json, std::uint64_t met) {
  if (json.is_string()) return {json, met, ObligationLevel::waived};
  return {json.at(0),
          met,
          stored_level(json.at(1)),
          {json.at(2), enum_numbered<DoubtKind>(json.at(3)), json.at(4), json.at(5)},
          json.at(6),
          json.at(7),
          json.size() > 8 && json.at(8).get<bool>()};
}

Json json_of(const std::vector<Remarks::Output>& outputs) {
  Json json = Json::object();
  for (const Remarks::Output& each : outputs) json[each.node] = each.lines;
  return json;
}

Json json_of(const Failure& failure) {
  Json json{{"claim", failure.claim}, {"trail", failure.signature}, {"events", failure.events},
            {"at_ns", failure.at_ns}, {"node", failure.node},       {"evidence", failure.evidence}};
  if (!failure.last_lines.empty()) json["last_lines"] = json_of(failure.last_lines);
  for (const Remarks::FailedTest& test : failure.failed_tests)
    json["failed_tests"].push_back({{"job", test.job}, {"name", test.name}, {"message", test.message}});
  return json;
}

Failure read_failure(const Json& json) {
  Failure failure{json.at("claim").get<std::string>(),    json.at("trail").get<std::vector<std::string>>(),
                  json.at("events").get<std::uint64_t>(), json.at("at_ns").get<std::int64_t>(),
                  json.at("node").get<std::string>(),     json.at("evidence").get<std::string>()};
  if (json.contains("last_lines"))
    for (const auto& [node, lines] : json.at("last_lines").items())
      failure.last_lines.push_back({node, lines.get<std::vector<std::string>>()});
  for (const Json& test : json.value("failed_tests", Json::array()))
    failure.failed_tests.push_back(
        {test.at("job").get<std::string>(), test.at("name").get<std::string>(), test.at("message").get<std::string>()});
  return failure;
}

Json json_of(const std::vector<sim::Mutation>& mutations) {
  Json json = Json::array();
  for (const sim::Mutation& each : mutations) json.push_back(Json::array({each.which, each.when, each.seed}));
  return json;
}

std::vector<sim::Mutation> read_mutations(const Json& json) {
  std::vector<sim::Mutation> mutations;
  for (const Json& each : json)
    mutations.push_back(
        {each.at(0).get<std::uint32_t>(), each.at(1).get<std::uint32_t>(), each.at(2).get<std::uint64_t>()});
  return mutations;
}

}  // namespace orrery::campaign
