// Finds the settings of a file that can have no effect. Variants, sweeps and picks give one file many configurations,
// so a setting is reported only if it lacks the same thing in all of them.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/scenario/binding.hpp"
#include "sim/scenario/expand.hpp"

namespace orrery::scenario {

class SettingsReview {
 public:
  /// Adds one configuration of the file. REQUIRES: it was bound without errors.
  void add(const Binding& binding, const Document& document);
  /// Configurations that are added from now on can only show that a setting has an effect.
  void close() { is_closed_ = true; }
  /// One for each setting, in the order of the file. With a `variant`, only the settings that it has.
  [[nodiscard]] std::vector<ScenarioError> findings(const std::optional<std::string>& variant = {}) const;

 private:
  struct Requirement {
    std::string setting;
    ScenarioError finding;
    bool is_met = false;
    std::set<std::string> variants{};  // that have the setting
  };

  void require(const std::string& setting, const JsonValue& value, bool is_met, const std::string& message);
  void review_option(const Binding& binding, const Binding::OptionSetting& setting);
  void review_hardware(const Binding& binding);
  void review_workloads(const Binding& binding);
  void review_expectation(const Binding& binding, const JsonValue& expectation);

  std::vector<Requirement> requirements_;
  std::map<std::string, std::size_t> positions_;  // in requirements_, by setting and message
  std::string variant_;                           // of the configuration that is being added
  bool is_closed_ = false;
};

}  // namespace orrery::scenario
