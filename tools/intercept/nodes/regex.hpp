// Regular expressions for log lines. They use PCRE2, configured to accept ECMAScript syntax as well as its own.
#pragma once

#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::programs {

class RegexError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

class Regex {
 public:
  struct Group {
    std::string_view name;  ///< empty if it has none
    std::string_view text;  ///< empty if it took no part in the match
  };

  /// Throws RegexError.
  explicit Regex(const std::string& pattern);

  [[nodiscard]] bool has_group(std::string_view name) const;
  /// The groups of the first match, in their order in the pattern. Throws RegexError if the search backtracks too much.
  [[nodiscard]] std::optional<std::vector<Group>> search(std::string_view text) const;

 private:
  struct Compiled;
  std::shared_ptr<const Compiled> compiled_;
};

}  // namespace orrery::programs
