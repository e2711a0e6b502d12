// The page shows one run at a time, so `runs` is always 1.
#include "tools/teach/web/core/library.hpp"

#include <optional>

namespace orrery::web {

scenario::ReadFile Library::reader() const {
  return [this](const std::string& path) -> scenario::FileText {
    const auto file = files_.find(path);
    return file == files_.end() ? std::nullopt : std::optional(file->second);
  };
}

std::vector<scenario::Scenario> Library::load(const Json& recipe) const {
  scenario::LoadOptions options;
  options.set.emplace_back("runs", "1");
  if (recipe.contains("seed")) options.set.emplace_back("seed", recipe["seed"].dump());
  options.mutants = recipe.value("mutants", std::vector<std::string>());
  return scenario::load_scenarios(recipe.value("file", std::string("scenario.json")),
                                  recipe.at("text").get_ref<const std::string&>(), systems_, reader(), options);
}

}  // namespace orrery::web
