// The JSON schema has the same rule as a regular expression, in sim/scenario/values.cpp.
#include "sim/language/identifiers.hpp"

#include <algorithm>
#include <array>
#include <bit>

#include "sim/language/words.hpp"

namespace orrery::sim {
namespace {

struct CodeRange {
  char32_t first = 0, last = 0;
};

constexpr char32_t last_ascii_code = 0x7F;
constexpr char32_t last_unicode_code = 0x10FFFF;
constexpr CodeRange surrogate_codes{0xD800, 0xDFFF};

constexpr std::array non_letter_codes{
    CodeRange{0x0080, 0x00BF},  // Latin-1 controls and punctuation
    CodeRange{0x00D7, 0x00D7},  // multiplication sign
    CodeRange{0x00F7, 0x00F7},  // division sign
    CodeRange{0x2000, 0x200B},  // spaces; the two joiners after them occur in Persian and Indic words
    CodeRange{0x200E, 0x2BFF},  // punctuation, arrows, mathematical symbols
    CodeRange{0x3000, 0x3004},  // CJK space, comma and full stop
    CodeRange{0x3008, 0x3020},  // CJK brackets
    CodeRange{0xFE10, 0xFE6F},  // vertical and small punctuation
    CodeRange{0xFEFF, 0xFF65},  // byte order mark, fullwidth forms of ASCII
    CodeRange{0xFFE0, 0xFFFF},  // fullwidth symbols, replacement character
};

bool is_in_range(char32_t code, CodeRange range) { return range.first <= code && code <= range.last; }

}  // namespace

Utf8Character first_character(std::string_view text) {
  constexpr std::array<char32_t, 5> least_code_of_length{0, 0, 0x80, 0x800, 0x10000};
  const auto lead = static_cast<unsigned char>(text.front());
  if (lead <= last_ascii_code) return {lead, text.substr(0, 1)};
  const Utf8Character malformed{replacement_character, text.substr(0, 1)};
  const auto length = static_cast<std::size_t>(std::countl_one(lead));
  if (length == 1 || length >= least_code_of_length.size() || length > text.size()) return malformed;
  char32_t code = lead & (0x7FU >> length);
  for (const char byte : text.substr(1, length - 1)) {
    if (begins_character(byte)) return malformed;
    code = (code << 6U) | (static_cast<unsigned char>(byte) & 0x3FU);
  }
  if (!is_in_range(code, {least_code_of_length[length], last_unicode_code}) || is_in_range(code, surrogate_codes))
    return malformed;
  return {code, text.substr(0, length)};
}

bool is_identifier_character(char32_t code) {
  if (code > last_ascii_code)
    return std::ranges::none_of(non_letter_codes, [&](CodeRange range) { return is_in_range(code, range); });
  const auto ascii = static_cast<char>(code);
  return is_letter(ascii) || is_digit(ascii) || ascii == '_';
}

std::size_t identifier_length(std::string_view text) {
  std::size_t length = 0;
  while (length < text.size()) {
    const Utf8Character next = first_character(text.substr(length));
    if (!is_identifier_character(next.code)) break;
    length += next.bytes.size();
  }
  return length;
}

bool is_identifier(std::string_view text) {
  return !text.empty() && !is_digit(text.front()) && identifier_length(text) == text.size();
}

}  // namespace orrery::sim
