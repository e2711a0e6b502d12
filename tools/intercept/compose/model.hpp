// Combines Compose files into one document, as `docker compose config` does.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/scenario/json_document.hpp"
#include "tools/base/input/yaml.hpp"
#include "tools/intercept/compose/references.hpp"

namespace orrery::tools {

struct ComposeFile {
  std::string name;  ///< for messages
  std::string text;  ///< YAML or JSON
};

struct ComposeInput {
  std::vector<ComposeFile> files;        ///< at least one; later ones override earlier ones
  std::filesystem::path folder;          ///< the project directory, to which their paths are relative
  std::vector<std::string> env_files{};  ///< empty: `.env` in `folder`
};

/// A project has a directory and variables of its own, even if another project includes it.
struct ProjectScope {
  std::filesystem::path folder;
  Variables variables{true};
  Variables sources{false};  ///< for those that a .env file defines, in the syntax of scenario_variables.hpp
  /// Shared with the projects that it includes.
  std::shared_ptr<VariableReferences> references = std::make_shared<VariableReferences>();

  /// What a scenario has in place of a variable's value. Nothing if it is not set.
  [[nodiscard]] std::optional<std::string> reference_to(const std::string& name) const;
};

struct ComposeModel {
  std::string name;              ///< of the project
  scenario::JsonValue document;  ///< in the long syntax, without `extends` and `include`
  ProjectScope scope;
  std::map<std::string, ProjectScope> included;  ///< keyed by the services that come from other projects
  std::set<std::string> used_variables;          ///< those whose values are in the document; it refers to the others
  std::set<std::string> unset_variables;

  [[nodiscard]] const ProjectScope& scope_of(const std::string& service) const;
};

/// Throws BadInput and scenario::BadScenario.
[[nodiscard]] ComposeModel load_compose_model(const ComposeInput& input);

}  // namespace orrery::tools
