// `origin.format` is not consulted: each conversion depends only on which keys are missing.
#include "tools/engine/replay/migration/saved_failures.hpp"

#include <cstdint>
#include <string>
#include <system_error>
#include <utility>

#include "sim/plan/backend.hpp"
#include "sim/scenario/migration/old_keys.hpp"
#include "tools/base/input/shipped.hpp"
#include "tools/base/input/targets.hpp"
#include "tools/engine/replay/origin.hpp"

namespace orrery::tools {
namespace {

/// A label is `FILE#variant [sweep point]`, in which any name may contain those marks. So
/// this takes the longest beginning that is a file, and all of its variants unless the rest can only be one's name.
Target target_of_label(const std::string& label) {
  if (generated_system(label)) return {label.substr(0, label.find(" [")), {}};
  for (std::size_t end = label.size(); end > 0; --end) {
    const std::string file = label.substr(0, end);
    const std::string rest = label.substr(end);
    if (!rest.empty() && !rest.starts_with('#') && !rest.starts_with(" [")) continue;
    if (std::error_code failed; is_regular_file(located(file), failed))
      return {file, rest.empty() || rest.contains(" [") ? "" : rest.substr(1)};
  }
  return {};
}

bool origin_has(const scenario::Scenario& saved, const char* key) {
  const scenario::JsonValue* const origin = saved.document.root.find("origin");
  return origin != nullptr && origin->find(key) != nullptr;
}

}  // namespace

void migrate_origin(trace::Json& origin) {
  if (!origin.contains("original")) {
    trace::Json made{{"scenario", origin.value("scenario", origin.value("campaign", ""))},
                     {"seed", origin.value("seed", std::uint64_t{1})}};
    origin["original"] = std::move(made);
  }
  trace::Json& original = origin.at("original");
  const std::string label = original.value("scenario", "");
  original["scenario"] = scenario::migrated_label(label);
  if (original.contains("file")) return;
  const Target target = target_of_label(label);
  original["file"] = target.file;
  original["variant"] = target.variant;
}

bool is_own_original(const scenario::Scenario& saved) {
  return !origin_has(saved, "original") && origin_has(saved, "campaign");
}

void restore_overrides(const scenario::Scenario& saved, trace::Json& original) {
  if (origin_has(saved, "original") || !sim::backend_of(*saved.system).runs_binaries) return;
  const trace::Json own = scenario_json(saved);
  for (const auto& [key, value] : own.at("system").items())
    if (key == "environment" || !original["system"].contains(key)) original["system"][key] = value;
}

}  // namespace orrery::tools
