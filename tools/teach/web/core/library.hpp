// The systems and scenario files that the page has, and how a request's scenario is loaded with them.
#pragma once

#include <map>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "algorithms/process/system.hpp"
#include "sim/scenario/load.hpp"

namespace orrery::web {

using Json = nlohmann::ordered_json;

class Library {
 public:
  /// REQUIRES: the systems outlive it.
  explicit Library(std::span<const System* const> systems) : systems_(systems) {}

  void add(const std::string& path, std::string text) { files_[path] = std::move(text); }
  /// Their contents, by path.
  [[nodiscard]] const std::map<std::string, std::string>& files() const { return files_; }
  /// Valid for as long as the library.
  [[nodiscard]] scenario::ReadFile reader() const;

  /// Every variant and sweep point of a recipe: its `text`, and optionally `file`, `seed` and `mutants`. Throws
  /// BadScenario.
  [[nodiscard]] std::vector<scenario::Scenario> load(const Json& recipe) const;

 private:
  std::span<const System* const> systems_;
  std::map<std::string, std::string> files_;
};

}  // namespace orrery::web
