// A manifest names the digest of its run, so one that belongs to an older file of the same name is ignored.
#include "tools/engine/replay/origin.hpp"

#include <filesystem>

#include <fmt/format.h>

#include "sim/plan/backend.hpp"
#include "sim/scenario/guarded_json.hpp"
#include "sim/scenario/migration/old_keys.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/input/formatting.hpp"
#include "tools/base/input/host.hpp"
#include "tools/base/input/plain_text.hpp"
#include "tools/base/input/strategy_words.hpp"
#include "tools/engine/replay/migration/saved_failures.hpp"
#include "tools/engine/verdict/record.hpp"
#include "tools/engine/verdict/record_json.hpp"

namespace orrery::tools {
namespace {

constexpr const char* manifest_schema = "orrery.manifest/1";
constexpr std::size_t files_in_origin_max = 50;

template <class Lists, class Visit>
void for_each_kept_override(Lists& overrides, const Visit& visit) {
  visit("set", overrides.set);
  visit("sweep", overrides.sweep);
  visit("faults", overrides.faults);
}

trace::Json original_json(const OriginalScenario& original) {
  trace::Json json{{"scenario", original.label}, {"seed", original.seed}};
  if (!original.target.file.empty()) json["file"] = original.target.file;
  if (!original.target.variant.empty()) json["variant"] = original.target.variant;
  for_each_kept_override(original.overrides, [&](const char* key, const auto& list) {
    if (!list.empty()) json[key] = list;
  });
  if (original.strategy.kind != sim::StrategyKind::random) json["strategy"] = strategy_text(original.strategy);
  if (original.rate.seeds > 0) json.update({{"failed", original.rate.failed}, {"of_seeds", original.rate.seeds}});
  if (original.rate.checked_in_passes) json["checked_in_passes"] = true;
  if (original.system.is_object()) json["system"] = original.system;
  return json;
}

OriginalScenario read_original(const trace::Json& json) {
  OriginalScenario original{.label = json.value("scenario", ""),
                            .target = {json.value("file", ""), json.value("variant", "")},
                            .seed = json.value("seed", std::uint64_t{1}),
                            .rate = {json.value("failed", std::uint64_t{0}), json.value("of_seeds", std::uint64_t{0}),
                                     json.value("checked_in_passes", false)}};
  if (original.rate.failed > original.rate.seeds) throw BadInput(R"(expected "failed" to be at most "of_seeds")");
  for_each_kept_override(original.overrides, [&](const char* key, auto& list) { list = json.value(key, list); });
  original.system = json.value("system", trace::Json());
  if (json.contains("strategy")) original.strategy = strategy_of(read_strategy(json.at("strategy").get<std::string>()));
  return original;
}

void read_manifest(const std::string& text, SavedOrigin& origin) {
  const trace::Json json = scenario::parse_json(text);
  if (json.at("schema") != manifest_schema) throw BadInput(fmt::format("expected the schema {}", manifest_schema));
  if (json.at("digest") != origin.digest) return;
  scenario::ErrorList ignored;
  scenario::JsonValue copy =
      scenario::migrated(scenario::read_json("original", trace::line_of(json.at("original"))), ignored);
  scenario::drop_removed_settings(copy);
  origin.original.copy = scenario::parse_json(formatted(copy));
  json.at("files").get_to(origin.files);
  json.at("machine").get_to(origin.machine);
  for (const trace::Json& each : json.at("checkpoints")) origin.checkpoints.push_back({each.at(0), each.at(1)});
}

template <class Read>
void read_or_report(const std::string& place, const Read& read) try {
  read();
} catch (const trace::Json::exception& error) {
  throw BadInput(fmt::format("{}: {}; restore or remove it", place, campaign::json_reason(error)));
} catch (const BadInput& error) {
  throw BadInput(fmt::format("{}: {}", place, error.what()));
}

/// The project's own sources, which are what usually changes.
InputStates project_sources(InputStates files) {
  std::erase_if(files, [](const auto& each) {
    const auto is_in = [&](const char* directory) { return each.first.contains(directory); };
    return !each.first.starts_with("{cwd}/") || !each.second.starts_with("file ") || is_in("/node_modules/") ||
           is_in("/lib/python") || is_in("/__pycache__/");
  });
  while (files.size() > files_in_origin_max) files.erase(std::prev(files.end()));
  return files;
}

}  // namespace

trace::Json scenario_json(const scenario::Scenario& scenario) {
  return scenario::parse_json(formatted(scenario.document.root));
}

scenario::Scenario scenario_from(const trace::Json& json, const scenario::Scenario& like,
                                 const scenario::LoadOptions& options) {
  return scenario::load_scenarios(like.file, trace::line_of(json), std::span(&like.system, 1), {}, options).at(0);
}

SavedOrigin read_origin(const scenario::Scenario& saved) {
  SavedOrigin origin;
  const scenario::JsonValue* const value = saved.document.root.find("origin");
  if (value == nullptr || value->find("build") == nullptr) return origin;
  read_or_report(saved.file + R"(: "origin")", [&] {
    trace::Json json = scenario::parse_json(scenario::canonical_text(*value));
    migrate_origin(json);
    origin = {.original = read_original(json.at("original")),
              .claim = json.value("claim", ""),
              .signature = json.value("signature", ""),
              .build = json.at("build"),
              .digest = json.value("digest", ""),
              .files = json.value("files", InputStates())};
  });
  const std::filesystem::path path = manifest_path(saved.file);
  const std::optional<PackedHost>& packed = packed_host();
  if (std::error_code failed; packed || is_regular_file(path, failed))
    read_or_report(path, [&] { read_manifest(packed ? packed->manifest : read_plain(path).text, origin); });
  return origin;
}

SavedTexts with_origin(const std::string& text, const SavedOrigin& origin) {
  trace::Json file = scenario::parse_json(text);
  trace::Json& json = file["origin"];
  json.update(
      {{"format", scenario::origin_format}, {"build", origin.build}, {"original", original_json(origin.original)}});
  if (!origin.claim.empty()) json["claim"] = origin.claim;
  if (!origin.signature.empty()) json["signature"] = origin.signature;
  if (!origin.digest.empty()) json["digest"] = origin.digest;
  if (const InputStates sources = project_sources(origin.files); !sources.empty()) json["files"] = sources;
  trace::Json manifest{{"schema", manifest_schema}, {"digest", origin.digest}, {"original", origin.original.copy},
                       {"machine", origin.machine}, {"files", origin.files},   {"checkpoints", trace::Json::array()}};
  for (const RunCheckpoint& each : origin.checkpoints) manifest["checkpoints"].push_back({each.at_ns, each.digest});
  return {formatted("saved failure", trace::line_of(file)), formatted("manifest", trace::line_of(manifest))};
}

std::string with_original(const std::string& text, const OriginalScenario& original) {
  trace::Json file = scenario::parse_json(text);
  file["origin"]["original"] = original_json(original);
  return formatted("saved failure", trace::line_of(file));
}

OriginalScenario original_of(const scenario::Scenario& scenario, const RunSpec& found, FailureRate rate) {
  if (OriginalScenario earlier = read_origin(scenario).original; !earlier.label.empty()) return earlier;
  const std::string project = project_directory() + "/";
  const std::size_t skipped = scenario.plan.file.starts_with(project) ? project.size() : 0;
  const trace::Json copy = scenario_json(scenario);
  return {label_of(scenario.plan).substr(skipped),
          {scenario.plan.file.substr(skipped), scenario.plan.variant},
          found.source.overrides,
          found.strategy,
          found.seed,
          rate,
          copy,
          sim::backend_of(*scenario.system).runs_binaries ? trace::Json() : copy.at("system")};
}

}  // namespace orrery::tools
