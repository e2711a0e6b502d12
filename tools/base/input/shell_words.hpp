// Splits a command into words, and quotes words so that a shell splits them the same way again.
#pragma once

#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::tools {

/// A parse error. what() gives the reason; the caller adds the position.
class BadText : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Splits a command that is not run by a shell, as `docker compose` does: quotes and backslashes protect spaces. Throws
/// BadText for an unclosed quote or for shell syntax.
[[nodiscard]] std::vector<std::string> words_in(std::string_view text);

/// Whether the text has this name or path as a whole: `db` of `http://db:80`, and not of `mydb` or `/var/db`.
[[nodiscard]] bool has_name(std::string_view text, std::string_view name);

/// A substitution for a name or path in words, such as `"$PWD"/data` for `/data`.
struct Replacement {
  std::string from;
  std::string to;  ///< as a shell reads it
};

/// Quotes a word for a node's command so that the program receives it unchanged, even if it contains `{node}`. Only the
/// replacements are applied, longest first, where they match whole names or paths.
[[nodiscard]] std::string quoted_word(std::string_view word, std::span<const Replacement> replacements = {});

}  // namespace orrery::tools
