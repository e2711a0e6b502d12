// All of this is lexical: it knows no protocol and no application.
#include "tools/render/diagrams/requests/identifiers.hpp"

#include <algorithm>
#include <utility>

#include "tools/render/traffic/payload_text.hpp"

namespace orrery::diagrams::requests {
namespace {

bool is_decimal_digit(char byte) { return byte >= '0' && byte <= '9'; }

bool is_ascii_letter(char byte) { return (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z'); }

bool is_word_byte(char byte) { return is_decimal_digit(byte) || is_ascii_letter(byte) || byte == '_'; }

/// A hyphen, or the dot of a version, an address or a fraction. REQUIRES: there is a byte on each side of `at`.
bool joins_neighbors(std::string_view text, std::size_t at) {
  return text[at] == '-' || (text[at] == '.' && is_decimal_digit(text[at - 1]) && is_decimal_digit(text[at + 1]));
}

std::size_t offset_in(std::string_view text, std::string_view word) {
  return static_cast<std::size_t>(word.data() - text.data());
}

/// `audit.py:12`, with or without directories and punctuation around it.
bool is_source_location(std::string_view field) {
  if (field.ends_with(':')) field.remove_suffix(1);
  const std::size_t colon = field.rfind(':');
  const std::size_t dot = field.rfind('.', colon);
  return colon != std::string_view::npos && dot != std::string_view::npos && colon + 1 < field.size() &&
         is_decimal_digit(field[colon + 1]) && dot + 1 < colon &&
         std::ranges::all_of(field.substr(dot + 1, colon - dot - 1), is_ascii_letter);
}

std::string without_locations(std::string_view text) {
  std::string kept;
  while (!text.empty()) {
    const std::string_view field = text.substr(0, text.find_first_of(" \n"));
    if (!is_source_location(field)) kept.append(field).append(" ");
    text = traffic::after(text, field.size() + 1);
  }
  return kept;
}

/// A place to cut the text at or shortly before `offset`: after a separator, or at least between two characters.
std::size_t cut_before(std::string_view text, std::size_t offset) {
  constexpr std::size_t distance_max = 14;
  if (offset >= text.size()) return text.size();
  const std::size_t separator = text.find_last_of(" ,", offset);
  if (separator != std::string_view::npos && offset - separator < distance_max && offset > 0) return separator + 1;
  while (offset > 0 && (static_cast<unsigned char>(text[offset]) & 0xC0U) == 0x80U) --offset;
  return offset;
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
  return std::ranges::any_of(word, is_decimal_digit) && std::ranges::any_of(word, is_ascii_letter);
}

std::string without_digits(std::string_view text) {
  std::string shape;
  for (const char byte : text) {
    if (!is_decimal_digit(byte))
      shape += byte;
    else if (!shape.ends_with('#'))
      shape += '#';
  }
  return shape;
}

std::vector<Words> identifier_candidates(std::string_view evidence) {
  const std::string text = without_locations(evidence);
  std::vector<Words> classes(3);
  for (const std::string_view word : words_in(text)) {
    const std::size_t begin = offset_in(text, word);
    const std::string_view rest = traffic::after(text, begin + word.size());
    const bool is_quoted = begin > 0 && (text[begin - 1] == '"' || text[begin - 1] == '\'');
    const bool is_json_key = rest.starts_with("\":");
    if (looks_like_identifier(word))
      classes[0].emplace(word);
    else if (is_quoted && !is_json_key && rest.starts_with(text[begin - 1]))
      classes[1].emplace(word);
    else if (word.size() > 1 && word.find_first_not_of("0123456789.") == std::string_view::npos)
      classes[2].emplace(word);
  }
  return classes;
}

bool mentions_any(std::string_view text, const Words& identifiers) {
  return !identifiers.empty() &&
         std::ranges::any_of(words_in(text), [&](std::string_view word) { return identifiers.contains(word); });
}

std::string excerpt(std::string_view text, const Words& identifiers, std::size_t size) {
  constexpr std::size_t context = 16;
  constexpr std::size_t mentions_max = 5;
  if (text.size() <= size || !mentions_any(text, identifiers)) return traffic::truncated(text, size);
  std::vector<std::pair<std::size_t, std::size_t>> parts{{0, size / 3}};
  std::size_t count = 0;
  for (const std::string_view word : words_in(text)) {
    if (!identifiers.contains(word) || ++count > mentions_max) continue;
    const std::size_t begin = offset_in(text, word) - std::min(offset_in(text, word), context);
    const std::size_t end = offset_in(text, word) + word.size() + context;
    if (begin <= parts.back().second)
      parts.back().second = std::max(parts.back().second, end);
    else
      parts.emplace_back(begin, end);
  }
  std::string shown;
  for (const auto& [begin, end] : parts) {
    const std::size_t first = cut_before(text, begin);
    shown += text.substr(first, std::max(cut_before(text, end), first) - first);
    if (end < text.size()) shown.append(shown.ends_with(' ') ? "" : " ").append(traffic::ellipsis).append(" ");
  }
  return shown.substr(0, shown.find_last_not_of(' ') + 1);
}

}  // namespace orrery::diagrams::requests
