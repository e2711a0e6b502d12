// All of this is lexical: it knows no protocol and no application.
#include "tools/render/events/identifier_words.hpp"

#include <algorithm>
#include <cstddef>

#include "sim/language/words.hpp"

namespace orrery::diagrams {
namespace {

bool is_word_byte(char byte) { return sim::is_digit(byte) || sim::is_letter(byte) || byte == '_'; }

/// A hyphen, or the dot of a version, an address or a fraction. REQUIRES: there is a byte on each side of `at`.
bool joins_neighbors(std::string_view text, std::size_t at) {
  return text[at] == '-' || (text[at] == '.' && sim::is_digit(text[at - 1]) && sim::is_digit(text[at + 1]));
}

}  // namespace

std::vector<std::string_view> words_in(std::string_view text) {
  std::vector<std::string_view> words;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\\')
      at += text.substr(at).starts_with("\\x") ? 3U : 1U;  // an escape is not part of a word
    else if (is_word_byte(text[at])) {
      const std::size_t begin = at;
      const auto continues = [&](std::size_t next) { return next < text.size() && is_word_byte(text[next]); };
      while (continues(at + 1) || (continues(at + 2) && joins_neighbors(text, at + 1))) ++at;
      words.push_back(text.substr(begin, at + 1 - begin));
    }
  }
  return words;
}

bool looks_like_identifier(std::string_view word) {
  return std::ranges::any_of(word, sim::is_digit) && std::ranges::any_of(word, sim::is_letter);
}

bool looks_like_number(std::string_view word) {
  return word.find_first_not_of("0123456789.") == std::string_view::npos;
}

}  // namespace orrery::diagrams
