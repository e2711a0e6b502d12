// Words: what the texts that people write are taken apart into. Letters are those of ASCII, whatever the locale.
#pragma once

#include <algorithm>
#include <charconv>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace orrery::sim {

[[nodiscard]] constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
[[nodiscard]] constexpr bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
/// In UTF-8, where each character has one such byte.
[[nodiscard]] constexpr bool begins_character(char byte) { return (static_cast<unsigned char>(byte) & 0xc0u) != 0x80u; }

[[nodiscard]] std::string lower_case(std::string_view text);
/// The text without the blanks around it.
[[nodiscard]] std::string_view trimmed(std::string_view text, std::string_view blanks = " ");
/// What stands before, between and behind the separators; one at the very end has nothing behind it.
[[nodiscard]] std::vector<std::string_view> parts_of(std::string_view text, char separator);
/// What stands between the blanks.
[[nodiscard]] std::vector<std::string_view> words_in(std::string_view text, std::string_view blanks = " ");

/// With `to` wherever `from` stood.
[[nodiscard]] std::string replaced(std::string text, std::string_view from, std::string_view to);
/// With a blank for each newline and other control character.
[[nodiscard]] std::string one_line(std::string_view text);
/// Of a text of more than `most` bytes the whole characters within them, and `...`.
[[nodiscard]] std::string cut_to(std::string text, std::size_t most);

/// Whether this is one of the words of a list, which stand with one separator between them.
[[nodiscard]] bool has_word(std::string_view list, std::string_view word, char separator = ' ');

/// The number that the whole text is.
template <class Number>
[[nodiscard]] std::optional<Number> number_in(std::string_view text, auto... base) {
  Number number{};
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data(), end, number, base...);
  return read.ec == std::errc() && read.ptr == end ? std::optional(number) : std::nullopt;
}

template <class List, class Value>
[[nodiscard]] constexpr bool contains(const List& list, const Value& value) {
  return std::ranges::find(list, value) != std::ranges::end(list);
}

}  // namespace orrery::sim
