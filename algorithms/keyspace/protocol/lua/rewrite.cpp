// Only needs to tell code from comments and string literals (Lua 5.1 Reference Manual, §2.1). In code, square brackets
// always enclose exactly one expression.
#include "algorithms/keyspace/protocol/lua/rewrite.hpp"

#include <algorithm>

namespace orrery::keyspace::lua {
namespace {

/// The size of the long string, such as `[==[text]==]`, that `text` starts with; 0 if it starts with none.
std::size_t long_string_size(std::string_view text) {
  if (!text.starts_with('[')) return 0;
  const std::size_t second = text.find_first_not_of('=', 1);
  if (second == std::string_view::npos || text[second] != '[') return 0;
  std::string closing(second + 1, '=');
  closing.front() = closing.back() = ']';
  const std::size_t end = text.find(closing, second);
  return end == std::string_view::npos ? text.size() : end + closing.size();
}

/// The same for a string literal of any form.
std::size_t literal_size(std::string_view text) {
  if (text.front() != '"' && text.front() != '\'') return long_string_size(text);
  std::size_t at = 1;
  while (at < text.size() && text[at] != text.front()) at += text[at] == '\\' ? 2U : 1U;
  return std::min(at + 1, text.size());
}

/// The same for a comment.
std::size_t comment_size(std::string_view text) {
  if (!text.starts_with("--")) return 0;
  const std::size_t block = long_string_size(text.substr(2));
  return block > 0 ? block + 2 : std::min(text.find_first_of("\r\n"), text.size());
}

}  // namespace

Rewritten rewrite(std::string_view source) {
  Rewritten result;
  while (!source.empty()) {
    const std::size_t literal = literal_size(source);
    const std::size_t verbatim = std::max(literal, comment_size(source));
    result.longest_literal = std::max<std::uint64_t>(result.longest_literal, literal);
    result.uses_reserved_name = result.uses_reserved_name || source.starts_with(reserved_prefix);
    if (verbatim > 0)
      result.source += source.substr(0, verbatim);
    else if (source.front() == '[')
      result.source.append("[").append(key_check_name).append("(");
    else if (source.front() == ']')
      result.source += ")]";
    else if (source.front() == '^')
      result.source.append("^").append(power_name).append("^");
    else
      result.source += source.front();
    source.remove_prefix(std::max<std::size_t>(verbatim, 1));
  }
  return result;
}

}  // namespace orrery::keyspace::lua
