// One function for each object, and beside it the one that reads it.
#include "tools/engine/fuzz/report_json.hpp"

#include <algorithm>
#include <stdexcept>

#include <fmt/format.h>

#include "sim/plan/doubts.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/scenario/json_trouble.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/engine/fuzz/baseline.hpp"
#include "tools/engine/fuzz/migration/reports.hpp"
#include "tools/engine/verdict/packed_numbers.hpp"
#include "tools/engine/verdict/record_json.hpp"
#include "tools/engine/verdict/tally_json.hpp"

namespace orrery::campaign {
namespace {

using tools::word_of;

template <class Enum>
Enum enum_of(const std::string& word) {
  if (const std::optional<Enum> value = value_named<Enum>(word)) return *value;
  throw std::out_of_range(fmt::format("\"{}\" is unknown", word));
}

template <class T>
T get(const Json& json, const char* key) {
  return json.at(key).template get<T>();
}

/// Of a key that may be absent or null.
template <class T>
T get_or(const Json& json, const char* key, T otherwise) {
  return json.contains(key) && !json.at(key).is_null() ? json.at(key).template get<T>() : otherwise;
}

using Number = std::uint64_t;
using Text = std::string;
using Texts = std::vector<std::string>;

Json json_of(const std::string& name, const ClaimTally& claim, tools::ClaimStatus status) {
  return {{"name", name},
          {"kind", word_of(claim.kind)},
          {"status", word_of(status)},
          {"checks", claim.checks},
          {"judged", claim.judged},
          {"reached", claim.reached},
          {"violated", claim.violated},
          {"ignored", claim.ignored},
          {"first_reached", claim.first_reached ? Json(*claim.first_reached) : Json()}};
}

ClaimTally read_claim(const Json& json) {
  ClaimTally claim{enum_of<ClaimKind>(get<Text>(json, "kind")),
                   get<Number>(json, "checks"),
                   get<Number>(json, "judged"),
                   get<Number>(json, "reached"),
                   get<Number>(json, "violated"),
                   get<Number>(json, "ignored")};
  if (!json.at("first_reached").is_null()) claim.first_reached = get<Number>(json, "first_reached");
  return claim;
}

Json json_of(const ScenarioTally& scenario, const tools::Tally& tally, std::uint32_t depth) {
  Json outcomes = Json::object();
  for (std::size_t i = 0; i < scenario.outcomes.size(); ++i)
    outcomes[std::string(enum_names<sim::RunOutcome>[i])] = scenario.outcomes[i];
  Json claims = Json::array();
  for (const auto& [name, claim] : scenario.claims) {
    claims.push_back(json_of(name, claim, scenario.status_of(claim)));
    if (const auto way = scenario.reached_by.find(name); way != scenario.reached_by.end())
      claims.back()["reached_by"] = way->second;
  }
  Json faults = Json::array();
  for (const auto& [id, fault] : scenario.faults)
    faults.push_back(
        {{"id", id}, {"fired", fault.fired}, {"skipped", fault.skipped}, {"seeds", fault.seeds}, {"owed", fault.owed}});
  Json json{{"file", scenario.file},
            {"scenario", scenario.name},
            {"variant", scenario.variant},
            {"sweep", scenario.sweep},
            {"system", scenario.system},
            {"mutants", scenario.mutants},
            {"seeds_run", scenario.runs},
            {"failed", scenario.failed},
            {"outcomes", std::move(outcomes)},
            {"expects", scenario.expects},
            {"not_judged", Json::array()},
            {"claims", std::move(claims)},
            {"faults", std::move(faults)},
            {"events", scenario.events},
            {"simulated_ns", scenario.simulated_ns},
            {"digest", to_string(scenario.digest)}};
  if (scenario.runs_once) json["runs_once"] = true;
  if (!scenario.skipped.empty()) json["skipped"] = scenario.skipped;
  tools::add_tally_json(tally, json);
  for (const tools::Limit& limit : scenario.measurements.limits)
    if (sim::depends_on_run_count(limit) && limit.state == sim::LimitState::unchecked)
      json["not_judged"].push_back(limit.name);
  if (!scenario.measurements.main.empty() || !scenario.measurements.limits.empty()) {
    tools::add_measurements_json(scenario.measurements, tally.is_partial, json);
    json["samples"] = packed(scenario.measurements);
  }
  for (const tools::ListedObligation& each : tally.listed())
    if (each.runs_unmet > 0 && each.level != ObligationLevel::expected)
      json["doubts_of_seeds"].push_back(tools::doubt_json(each));
  if (!scenario.coverage_points.empty()) json["deeds"] = scenario.coverage_points;
  if (const auto warnings = tools::warnings_and_doubts(tally); !warnings.empty()) json["warnings"] = warnings;
  if (!scenario.violates.empty()) {
    json["violates"] = scenario.violates;
    const auto& telling = scenario.shown.telling;
    json["shown"] = {{"seeds", scenario.shown.seeds},
                     {"seed", telling ? Json(telling->seed) : Json()},
                     {"events", telling ? Json(telling->events) : Json()}};
  }
  if (scenario.explored)
    json["explored"] = {{"moments", scenario.explored->moments}, {"states", scenario.explored->states}};
  if (scenario.choices)
    json["pct"] = {{"chains", scenario.choices->chains},
                   {"steps", scenario.choices->steps},
                   {"bound", pct_bound(*scenario.choices, depth)}};
  return json;
}

Digest read_digest(const std::string& text) {
  if (text.size() != 32 || text.find_first_not_of("0123456789abcdef") != std::string::npos)
    throw std::out_of_range("expected a digest of 32 hexadecimal digits");
  return {std::stoull(text.substr(16), nullptr, 16), std::stoull(text.substr(0, 16), nullptr, 16)};
}

ScenarioTally read_scenario(const Json& json) {
  ScenarioTally scenario;
  tools::read_tally_json(json, scenario);
  scenario.measurements = tools::read_measurement_names(json);
  if (json.contains("samples")) scenario.measurements.join(unpacked_measurements(get<Text>(json, "samples")));
  scenario.file = get<Text>(json, "file");
  scenario.name = get<Text>(json, "scenario");
  scenario.variant = get<Text>(json, "variant");
  scenario.sweep = get<Text>(json, "sweep");
  scenario.system = get<Text>(json, "system");
  scenario.mutants = get<Texts>(json, "mutants");
  scenario.runs_once = get_or(json, "runs_once", false);
  scenario.skipped = get_or<Text>(json, "skipped", "");
  scenario.expects = get<Texts>(json, "expects");
  scenario.runs = get<Number>(json, "seeds_run");
  scenario.failed = get<Number>(json, "failed");
  for (std::size_t i = 0; i < scenario.outcomes.size(); ++i)
    scenario.outcomes[i] = get<Number>(json.at("outcomes"), enum_names<sim::RunOutcome>[i].data());
  for (const Json& each : json.at("claims")) {
    scenario.claims[get<Text>(each, "name")] = read_claim(each);
    if (each.contains("reached_by")) scenario.reached_by[get<Text>(each, "name")] = get<Text>(each, "reached_by");
  }
  if (json.contains("deeds")) scenario.coverage_points = get<std::map<Text, Number>>(json, "deeds");
  if (json.contains("violates")) {
    const Json& shown = json.at("shown");
    scenario.violates = get<Texts>(json, "violates");
    scenario.shown.seeds = get<Number>(shown, "seeds");
    if (!shown.at("seed").is_null())
      scenario.shown.telling = {get<Number>(shown, "seed"), get<Number>(shown, "events")};
  }
  for (const Json& each : json.at("faults"))
    scenario.faults[get<Text>(each, "id")] = {get<Number>(each, "fired"), get<Number>(each, "skipped"),
                                              get<Number>(each, "seeds"), get<bool>(each, "owed")};
  scenario.events = get<Number>(json, "events");
  scenario.simulated_ns = get<std::int64_t>(json, "simulated_ns");
  scenario.digest = read_digest(get<Text>(json, "digest"));
  if (json.contains("explored"))
    scenario.explored = {get<Number>(json.at("explored"), "moments"), get<Number>(json.at("explored"), "states")};
  if (json.contains("pct"))
    scenario.choices = {get<Number>(json.at("pct"), "chains"), get<Number>(json.at("pct"), "steps")};
  return scenario;
}

Json json_of(const Report& report, const Group& group) {
  const ScenarioTally& scenario = report.scenarios[group.scenario];
  Json json{{"id", group.id},
            {"known", group.known},
            {"seeds", group.seeds},
            {"scenario", group.scenario},
            {"label", scenario.label()},
            {"seed", group.seed},
            {"outcome", word_of(group.outcome)},
            {"failure", campaign::json_of(group.failure)}};
  const std::uint64_t run = seeds_run_beside(report, group);
  json["trails"] = Json::array();
  for (const auto& [id, signature] : group.signatures)
    json["trails"].push_back({{"id", id}, {"trail", signature.parts}, {"seeds", signature.seeds}});
  json["findability"] = {
      {"failed", group.seeds}, {"seeds_run", run}, {"clean_seeds_for_95", clean_seeds_needed(report, group)}};
  json["file"] = group.reproduction.file;
  json["diagram"] = group.reproduction.diagram;
  json["picks"] = group.reproduction.picks;
  json["mutations"] = campaign::json_of(group.mutations);
  json["shrunk"] = group.reproduction.shrunk;
  json["shrinking"] = group.reproduction.shrinking;
  json["page"] = group.reproduction.page;
  json["decided"] = group.reproduction.decided;
  if (!group.reproduction.log.empty()) json["log"] = group.reproduction.log;
  if (!group.found.empty()) json["found"] = group.found;
  if (group.reproduction.cut_short) json["cut_short"] = true;
  return json;
}

Group read_group(const Json& json) {
  Group group;
  group.id = get<Text>(json, "id");
  group.known = get<bool>(json, "known");
  group.seeds = get<Number>(json, "seeds");
  group.scenario = get<Number>(json, "scenario");
  group.seed = get<Number>(json, "seed");
  group.outcome = enum_of<sim::RunOutcome>(get<Text>(json, "outcome"));
  group.failure = read_failure(json.at("failure"));
  for (const Json& each : json.at("trails"))
    group.signatures[get<Text>(each, "id")] = {get<Texts>(each, "trail"), get<Number>(each, "seeds")};
  group.mutations = read_mutations(json.at("mutations"));
  group.found = get_or<Text>(json, "found", "");
  group.reproduction = {get<Text>(json, "file"),      get<Text>(json, "diagram"),
                        get<Text>(json, "picks"),     get<bool>(json, "shrunk"),
                        get<Text>(json, "shrinking"), get<Text>(json, "page"),
                        get<Text>(json, "decided"),   get_or<bool>(json, "cut_short", false)};
  group.reproduction.log = get_or<Text>(json, "log", "");
  return group;
}

Json failures_json(const Report& report) {
  Json list = Json::array();
  for (const FailedSeed& each : report.failures) {
    const Group& group = report.groups.at(each.group);
    list.push_back({{"seed", each.seed},
                    {"scenario", each.scenario},
                    {"claim", group.failure.claim},
                    {"group", each.group},
                    {"events", each.events},
                    {"file", group.reproduction.file},
                    {"shrunk", group.reproduction.shrunk}});
  }
  return list;
}

/// The sometimes claims by name, over all scenarios.
Json sometimes_json(const Report& report) {
  std::map<std::string, Number> seeds;
  for (const ScenarioTally& scenario : report.scenarios)
    for (const auto& [name, claim] : scenario.claims)
      if (claim.kind == ClaimKind::sometimes && claim.ignored < scenario.runs) seeds[name] += claim.reached;
  Json list = Json::array();
  for (const auto& [name, count] : seeds) list.push_back({{"name", name}, {"seeds", count}});
  return list;
}

/// The obligations that make the campaign fail, by their released names.
Json shortfalls_json(const std::vector<tools::Tally>& tallies) {
  Json list = Json::array();
  for (std::size_t i = 0; i < tallies.size(); ++i)
    for (const tools::ListedObligation& each : tallies[i].listed(tools::ObligationState::failed)) {
      const Text name(sim::subject_of(each.id));
      std::string_view kind = sim::topic_of(each.id);
      if (kind == sim::topics::property)
        kind = tallies[i].claims.at(name).kind == ClaimKind::sometimes ? "sometimes" : "assertion";
      list.push_back({{"scenario", i}, {"kind", kind}, {"name", name}});
      if (kind == sim::topics::limit) list.back()["seed"] = each.seed ? Json(*each.seed) : Json();
    }
  return list;
}

Report report_of(const Json& json) {
  Report report;
  report.build = get<Text>(json, "build");
  report.strategy.kind = enum_of<sim::StrategyKind>(get<Text>(json, "strategy"));
  report.strategy.depth = get_or<std::uint32_t>(json, "depth", report.strategy.depth);
  report.contents = get_or<Text>(json, "contents", "");
  report.seeds = get<Text>(json, "seeds");
  report.overrides = get<Texts>(json, "overrides");
  report.limits = get<Texts>(json, "limits");
  if (const Json& shard = json.at("shard"); !shard.is_null())
    report.shard = {get<Number>(shard, "index"), get<Number>(shard, "of")};
  report.interrupted = get<bool>(json, "interrupted");
  report.cut_short = get<bool>(json, "cut_short");
  report.require_sometimes = get<bool>(json, "require_sometimes");
  for (const Json& each : json.at("results")) report.scenarios.push_back(read_scenario(each));
  for (const Json& each : json.at("groups")) {
    Group group = read_group(each);
    static_cast<void>(report.scenarios.at(group.scenario));
    report.groups.emplace(group.id, std::move(group));
  }
  for (const Json& each : json.at("failures")) {
    report.failures.push_back({get<Number>(each, "scenario"), get<Number>(each, "seed"), get<Text>(each, "group"),
                               get<Number>(each, "events")});
    static_cast<void>(report.groups.at(report.failures.back().group));
  }
  report.known_files = get_or(json, "known_files", report.known_files);
  report.wall_ns = get<Number>(json.at("timing"), "wall_ns");
  report.jobs = get<Number>(json.at("timing"), "jobs");
  report.second_chances = get<Number>(json.at("timing"), "second_chances");
  return report;
}

/// Sets `lacks_obligations` if the caller has to derive them, and otherwise leaves it unchanged.
Report parse_report(const std::string& file, std::string_view text, bool& lacks_obligations) {
  Json json = scenario::guarded_json(text);
  if (json.is_discarded()) throw tools::BadInput(fmt::format("{}: {}", file, scenario::why_no_json(text)));
  const auto bad = [&](std::string_view why) {
    throw tools::BadInput(
        fmt::format("{}: expected a report from orrery fuzz with schema \"{}\": {}", file, fuzz_schema, why));
  };
  try {
    if (get<Text>(json, "schema") != fuzz_schema) bad(fmt::format("its schema is \"{}\"", get<Text>(json, "schema")));
    add_missing_report_keys(json);
    Report report = report_of(json);
    if (migrate_doubts(json, report)) lacks_obligations = true;
    return report;
  } catch (const Json::exception& error) {
    bad(json_reason(error));
  } catch (const std::out_of_range& error) {
    bad(error.what());
  }
  return {};
}

/// Such a shard has run none of its seeds with faults, so its report cannot be added to the others.
bool failed_without_faults(const Report& shard) {
  return shard.seeds_run() == 1 && std::ranges::count(shard.overrides, tools::without_faults_setting) > 0 &&
         std::ranges::any_of(shard.groups, [](const auto& each) { return !each.second.known; });
}

}  // namespace

Json json_of(const Report& report) {
  Json json{{"schema", fuzz_schema}, {"build", report.build},         {"strategy", word_of(report.strategy.kind)},
            {"seeds", report.seeds}, {"overrides", report.overrides}, {"limits", report.limits}};
  if (!report.contents.empty()) json["contents"] = report.contents;
  json["depth"] = report.strategy.kind == sim::StrategyKind::pct ? Json(report.strategy.depth) : Json();
  json["shard"] = report.shard.of > 1 ? Json{{"index", report.shard.index}, {"of", report.shard.of}} : Json();
  json["interrupted"] = report.interrupted;
  json["cut_short"] = report.cut_short;
  json["require_sometimes"] = report.require_sometimes;
  json["by_likeness"] = true;
  json["seeds_run"] = report.seeds_run();
  json["events"] = report.events();
  const std::vector<tools::Tally> tallies = tallies_of(report);
  json["verdict"] = word_of(tools::worst_verdict(tallies));
  json["as_expected"] = tools::exit_status_of(tallies) == tools::as_expected;
  json["sometimes"] = sometimes_json(report);
  json["shortfalls"] = shortfalls_json(tallies);
  json["results"] = Json::array();
  for (std::size_t i = 0; i < tallies.size(); ++i)
    json["results"].push_back(json_of(report.scenarios[i], tallies[i], report.strategy.depth));
  json["groups"] = Json::array();
  for (const auto& [id, group] : report.groups) json["groups"].push_back(json_of(report, group));
  json["failures"] = failures_json(report);
  if (!report.known_files.empty()) json["known_files"] = report.known_files;
  const double seconds = static_cast<double>(report.wall_ns) / 1e9;
  const auto rate = [&](std::uint64_t count) {
    return seconds > 0 ? static_cast<std::uint64_t>(static_cast<double>(count) / seconds) : 0;
  };
  json["timing"] = {{"wall_ns", report.wall_ns},
                    {"jobs", report.jobs},
                    {"second_chances", report.second_chances},
                    {"seeds_per_hour", rate(report.seeds_run() * 3600)},
                    {"events_per_s", rate(report.events())}};
  return json;
}

std::string text_of(const Report& report) {
  return json_of(report).dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

Report read_report(const std::string& file, std::string_view text) {
  bool lacks_obligations = false;
  Report report = parse_report(file, text, lacks_obligations);
  if (lacks_obligations) derive_obligations(report);
  return report;
}

Report read_merged_reports(const std::vector<std::pair<std::string, std::string>>& texts) {
  bool lacks_obligations = false;
  std::vector<std::pair<std::string, Report>> shards;
  shards.reserve(texts.size());
  for (const auto& [file, text] : texts) shards.emplace_back(file, parse_report(file, text, lacks_obligations));
  // As in a campaign without shards, that run replaces the campaign.
  const Report* baseline = nullptr;
  for (const auto& [file, each] : shards)
    if (failed_without_faults(each) && (baseline == nullptr || each.shard.index < baseline->shard.index))
      baseline = &each;
  Report whole = baseline != nullptr ? *baseline : merged(shards);
  whole.shard = {};
  if (lacks_obligations) derive_obligations(whole);
  return whole;
}

}  // namespace orrery::campaign
