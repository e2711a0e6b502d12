// A backslash escapes any punctuation (CommonMark, "Backslash escapes"). Code spans have no escapes, so their fence is
// longer than any run of backticks inside them.
#include "tools/report/results/markdown.hpp"

#include <algorithm>
#include <cstddef>

#include "sim/language/words.hpp"

namespace orrery::tools {
namespace {

bool is_word_letter(char c) { return sim::is_letter(c) || sim::is_digit(c); }

}  // namespace

std::string markdown_text(std::string_view text) {
  const std::string line = sim::one_line(text);
  std::string out;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const bool within_word = i > 0 && i + 1 < line.size() && is_word_letter(line[i - 1]) && is_word_letter(line[i + 1]);
    const bool is_mark = std::string_view("\\`*[]<>&#|~$").contains(line[i]);
    if (is_mark || (line[i] == '_' && !within_word)) out += '\\';
    out += line[i];
  }
  return out;
}

std::string markdown_code(std::string_view text) {
  const std::string line = sim::one_line(text);
  std::size_t longest = 0;
  std::size_t run = 0;
  for (const char c : line) longest = std::max(longest, run = c == '`' ? run + 1 : 0);
  const std::string fence(longest + 1, '`');
  const std::string_view blank = longest > 0 ? " " : "";
  return fence + std::string(blank) + line + std::string(blank) + fence;
}

}  // namespace orrery::tools
