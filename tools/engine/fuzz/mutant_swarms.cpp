// Swarm tests are recognized by their file names. Only their `system.kind` is read, which is much quicker than loading.
#include "tools/engine/fuzz/mutant_swarms.hpp"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "sim/plan/needs.hpp"
#include "sim/scenario/guarded_json.hpp"

namespace orrery::tools {
namespace {

/// The `system.kind` that a scenario sets, or inherits through up to `depth` levels of `extends`; empty if none.
std::string system_kind_in(const std::filesystem::path& file, const scenario::ReadFile& read, int depth = 8) {
  const auto root = scenario::guarded_json(read(file.lexically_normal().string()).text.value_or(""));
  if (!root.is_object()) return {};
  if (const auto system = root.find("system"); system != root.end() && system->is_object())
    if (const auto own = system->find("kind"); own != system->end() && own->is_string()) return own->get<std::string>();
  std::string kind;
  for (const auto& base : root.value("extends", nlohmann::ordered_json())) {
    if (!base.is_string() || depth == 0) continue;
    std::string inherited = system_kind_in(file.parent_path() / base.get<std::string>(), read, depth - 1);
    if (!inherited.empty()) kind = std::move(inherited);
  }
  return kind;
}

}  // namespace

std::map<std::string, std::vector<std::string>> swarm_files(std::vector<std::string> files,
                                                            const scenario::ReadFile& read) {
  std::ranges::sort(files);
  std::vector<std::string> parts;
  std::vector<std::string> wholes;
  for (const std::string& file : files) {
    const std::filesystem::path path = file;
    const std::string name = path.filename().string();
    const bool has_full = std::ranges::binary_search(files, (path.parent_path() / "chaos-full.json").string());
    if (name == (has_full ? "chaos-full.json" : "chaos.json"))
      wholes.push_back(file);
    else if (name.ends_with("-chaos.json") ||
             (name.starts_with("chaos-") && name == fmt::format("chaos-{}.json", system_kind_in(path, read))))
      parts.push_back(file);
  }
  // A scenario that inherits its system is a special case of its base, so it comes later.
  std::ranges::stable_partition(parts, [&](const std::string& file) { return !system_kind_in(file, read, 0).empty(); });
  std::map<std::string, std::vector<std::string>> by_system;
  for (const auto& all : {parts, wholes})
    for (const std::string& file : all)
      if (const std::string kind = system_kind_in(file, read); !kind.empty()) by_system[kind].push_back(file);
  return by_system;
}

bool can_detect(std::span<const scenario::Scenario> scenarios, const MutantSpec& mutant) {
  return std::ranges::any_of(scenarios, [&](const scenario::Scenario& each) {
    if (!sim::has_what_it_needs(each.plan, mutant.needs)) return false;
    if (mutant.breaks == linearizable_claim.name) return each.plan.linearizable;
    return std::ranges::none_of(
        each.plan.claims, [&](const sim::ClaimSetup& setup) { return setup.name == mutant.breaks && setup.ignored; });
  });
}

}  // namespace orrery::tools
