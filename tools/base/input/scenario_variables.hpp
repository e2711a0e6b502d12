// Values that a scenario refers to but does not contain, so that it can be shared without its secrets. The option
// `variables` gives each a source, and `{var:NAME}` stands for the value. In a command, `{words:NAME}` stands for the
// words of the value. A reference to any other name is ordinary text.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "tools/base/input/secret_mask.hpp"

namespace orrery::tools {

/// `{var:NAME}`.
[[nodiscard]] std::string reference_to_variable(std::string_view name);
/// The names in all references of the text, declared or not.
[[nodiscard]] std::vector<std::string> referenced_variables(std::string_view text);

class ScenarioVariables {
 public:
  using ByName = std::map<std::string, std::string>;

  /// Reads the value of each variable. Throws BadText, also if one has no value.
  [[nodiscard]] static ScenarioVariables read(const ByName& sources);

  /// A source is a list of words, and the first that has a value counts:
  ///
  ///   $NAME          an environment variable
  ///   PATH#NAME      a variable in a .env file; after `raw:`, quotes and $ in the file mean nothing
  ///   file:PATH      the content of a file, without the white space around it
  ///   NAME=TEXT      no value, but what $NAME means in the .env files that follow; it may refer to these variables
  ///
  /// Throws BadText.
  [[nodiscard]] std::optional<std::string> value_from(std::string_view source) const;

  void set(const std::string& name, std::string value);
  [[nodiscard]] const ByName& values() const { return values_; }

  [[nodiscard]] std::string in_text(std::string_view text) const;
  /// Quotes each value as its place in the command line requires, so that no shell interprets it. Throws BadText.
  [[nodiscard]] std::string in_command(std::string_view line) const;
  /// Turns the references outside quotes into `{words:NAME}`, where splitting the value makes a difference.
  [[nodiscard]] std::string with_word_splitting(std::string_view line) const;

  /// Every value counts as a secret, and is replaced by its reference.
  [[nodiscard]] const SecretMask& secrets() const { return secrets_; }
  [[nodiscard]] std::string masked(std::string_view text) const { return secrets_.masked(text); }

 private:
  struct Reference {
    std::string_view name;
    const std::string& value;
    bool is_split = false;
    char quote = '\0';  ///< the one that a shell would have open there
  };

  [[nodiscard]] std::string replace_references(std::string_view text,
                                               const std::function<std::string(const Reference&)>& replacement) const;
  void read_variable(const ByName& sources, const std::string& name, std::size_t depth);

  ByName values_;
  SecretMask secrets_;
};

}  // namespace orrery::tools
