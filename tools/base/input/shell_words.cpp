// A word is quoted in pieces; the shell joins adjacent pieces into one word.
#include "tools/base/input/shell_words.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include <fmt/format.h>

namespace orrery::tools {
namespace {

constexpr std::string_view word_separators = " \t\r\n";
constexpr std::string_view name_letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";

bool is_in(char letter, std::string_view letters) { return letters.contains(letter); }

/// Whether the text at this position is a whole name or path, or the leading directories of a path.
bool stands_alone(std::string_view word, std::size_t at, std::size_t size) {
  const bool is_begun = at > 0 && is_in(word[at - 1], name_letters);
  const bool is_below = at > 0 && word[at - 1] == '/' && (at == 1 || word[at - 2] != '/');  // a/name, but not ://name
  const bool goes_on = at + size < word.size() && is_in(word[at + size], name_letters);
  return !is_begun && !is_below && !goes_on;
}

bool begins_with(std::string_view text, std::size_t at, std::string_view name) {
  return text.substr(at).starts_with(name) && stands_alone(text, at, name.size());
}

/// The longest replacement that matches at this position, or null.
const Replacement* fitting(std::string_view word, std::size_t at, std::span<const Replacement> replacements) {
  const Replacement* best = nullptr;
  for (const Replacement& each : replacements)
    if (begins_with(word, at, each.from) && (best == nullptr || best->from.size() < each.from.size())) best = &each;
  return best;
}

/// Whether a brace starts one of the placeholders of a node's command.
bool is_filled_in(std::string_view text) {
  constexpr std::array<std::string_view, 5> begins{"{node}", "{ip}", "{ip:", "{cwd}", "{drivers}"};
  return std::any_of(begins.begin(), begins.end(), [&](std::string_view begin) { return text.starts_with(begin); });
}

std::string quoted_piece(std::string_view text) {
  constexpr std::string_view plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./=:,+@%";
  if (text.find_first_not_of(plain) == std::string_view::npos) return std::string(text);
  std::string quoted = "'";
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\'')
      quoted += "'\\''";
    else
      quoted += text[at];
    if (is_filled_in(text.substr(at))) quoted += "''";
  }
  return quoted + "'";
}

}  // namespace

std::vector<std::string> words_in(std::string_view text) {
  std::vector<std::string> words;
  std::string word;
  bool is_word = false;
  char quote = '\0';
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char letter = text[at];
    if (letter == '\\' && quote != '\'') {
      if (++at == text.size()) throw BadText("the text ends with a backslash");
      word += text[at] == 'n' ? '\n' : text[at] == 't' ? '\t' : text[at];
      is_word = true;
    } else if (quote != '\0') {
      if (letter == quote)
        quote = '\0';
      else
        word += letter;
    } else if (letter == '"' || letter == '\'') {
      quote = letter;
      is_word = true;
    } else if (is_in(letter, word_separators)) {
      if (is_word) words.push_back(std::exchange(word, ""));
      is_word = false;
    } else if (is_in(letter, ";&|<>")) {
      throw BadText(fmt::format("{} is shell syntax, but this command is not run by a shell", letter));
    } else {
      word += letter;
      is_word = true;
    }
  }
  if (quote != '\0') throw BadText(fmt::format("the quote {} is not closed", quote));
  if (is_word) words.push_back(std::move(word));
  return words;
}

bool has_name(std::string_view text, std::string_view name) {
  for (std::size_t at = text.find(name); at != std::string_view::npos; at = text.find(name, at + 1))
    if (begins_with(text, at, name)) return true;
  return false;
}

std::string quoted_word(std::string_view word, std::span<const Replacement> replacements) {
  if (word.empty()) return "''";
  std::string quoted;
  std::size_t begin = 0;
  for (std::size_t at = 0; at < word.size();) {
    const Replacement* const replacement = fitting(word, at, replacements);
    if (replacement == nullptr) {
      ++at;
      continue;
    }
    quoted += quoted_piece(word.substr(begin, at - begin)) + replacement->to;
    at += replacement->from.size();
    begin = at;
  }
  return quoted + quoted_piece(word.substr(begin));
}

}  // namespace orrery::tools
