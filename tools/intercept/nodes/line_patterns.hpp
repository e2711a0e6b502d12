// Derives roles and facts from a program's output lines, using the scenario's regular expressions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/trace/json_value.hpp"
#include "tools/intercept/nodes/facts.hpp"
#include "tools/intercept/nodes/regex.hpp"

namespace orrery::programs {

/// A regular expression whose groups may have names: `(?<term>\d+)`.
class LinePattern {
 public:
  /// `what` names the facts that a match emits. Throws an OptionError for `option` if `text` is not a valid pattern.
  LinePattern(const std::string& option, std::string what, const std::string& text, std::optional<Role> role);

  [[nodiscard]] std::optional<Role> role() const { return role_; }
  [[nodiscard]] bool captures_index() const { return expression_.has_group("index"); }
  struct Match {  // NOLINT(bugprone-exception-escape): JSON moves without throwing
    Logged fact;
    trace::Json fields = trace::Json::object();  ///< the named groups that matched
    bool has_number = false;
    bool has_bad_term = false;  ///< the group `term` captured something other than a number
  };
  [[nodiscard]] std::optional<Match> match(const std::string& line) const;

 private:
  std::string what_;
  std::optional<Role> role_;
  Regex expression_;
};

/// The pattern in the option `name`; nothing if its text is empty. Throws OptionError.
[[nodiscard]] std::optional<LinePattern> optional_pattern(const std::string& name, const std::string& text);

}  // namespace orrery::programs
