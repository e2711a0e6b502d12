// The values that a Compose project takes from the environment and from .env files. They may be secrets, so the
// generated scenario gets references to them; see scenario_variables.hpp.
#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/input/scenario_variables.hpp"
#include "tools/base/input/variables.hpp"

namespace orrery::tools {

/// A .env file, and the variables that its values can refer to.
struct EnvFile {
  std::filesystem::path path;
  std::string text;
  bool is_raw = false;
  Variables known;
  /// The value of a known variable, with references.
  std::function<std::string(const std::string& name)> written_value;

  /// Throws BadInput.
  [[nodiscard]] EnvVariables variables() const;
};

class VariableReferences {
 public:
  /// Returns the reference to a variable, which gets another name if this one is taken. An empty value stays empty.
  std::string declare(std::string name, const std::string& source, const std::string& value);
  /// Likewise for the content of a file.
  void declare_file(const std::filesystem::path& path, const std::string& content);
  /// The source of each variable that has a value in the file. Throws BadInput.
  [[nodiscard]] EnvVariables sources_in(const EnvFile& file) const;

  [[nodiscard]] const ScenarioVariables& variables() const { return variables_; }
  [[nodiscard]] std::vector<std::string> resolved(const std::vector<std::string>& words) const;
  /// The option `variables` for a scenario with this text.
  [[nodiscard]] ScenarioVariables::ByName sources_for(std::string_view scenario) const;

 private:
  ScenarioVariables variables_;
  ScenarioVariables::ByName sources_;
};

}  // namespace orrery::tools
