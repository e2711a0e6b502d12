// Variable substitution, such as `${NAME:-default}`, in a Compose file and in its `.env` files.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tools/base/input/shell_words.hpp"

namespace orrery::tools {

/// A variable without a value is that of the environment, if it is set there.
using EnvVariables = std::vector<std::pair<std::string, std::optional<std::string>>>;

/// The variable name at the start of the text, or empty.
[[nodiscard]] std::string_view variable_name_in(std::string_view text);

class Variables {
 public:
  /// Returns what is written in place of the value of a variable that is set.
  using StandIn = std::function<std::string(const std::string& name)>;

  /// `sees_environment`: the process environment takes precedence over all other variables.
  explicit Variables(bool sees_environment = true) : sees_environment_(sees_environment) {}
  /// Adds the variables that have a value. A later definition replaces an earlier one.
  void add(const EnvVariables& variables);
  /// Gives the variables added so far precedence over all that are added later.
  void seal() { sealed_.merge(own_); }
  /// Returns nullopt if the variable is not set.
  [[nodiscard]] std::optional<std::string> find(const std::string& name) const;
  /// Expands `$NAME`, `${NAME}` (also with `-`, `:-`, `+`, `:+`, `?` or `:?` and nested references), and `$$` to `$`.
  /// Throws BadText.
  [[nodiscard]] std::string filled_in(std::string_view text, const StandIn& stand_in = {});

  /// The variables that were referenced but not set. They expand to the empty string.
  [[nodiscard]] const std::set<std::string>& unset() const { return unset_; }
  /// The variables whose values were substituted, rather than a stand-in.
  [[nodiscard]] const std::set<std::string>& used() const { return used_; }

 private:
  std::string value_of(std::string_view inside, const StandIn& stand_in);

  bool sees_environment_;
  std::map<std::string, std::string> sealed_;
  std::map<std::string, std::string> own_;
  std::set<std::string> unset_;
  std::set<std::string> used_;
};

/// Parses a `.env` file, with quotes, comments and references to `known` variables or to earlier lines. Throws
/// BadInput, which mentions `name`.
[[nodiscard]] EnvVariables read_env(const std::string& name, std::string_view text, Variables known);
/// Likewise for an `env_file` with `format: raw`, in which quotes and dollar signs mean nothing.
[[nodiscard]] EnvVariables read_raw_env(std::string_view text);

}  // namespace orrery::tools
