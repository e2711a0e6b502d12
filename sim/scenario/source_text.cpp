// Source text: the ends of tokens, lines and columns, and the check of UTF-8.
#include "sim/scenario/source_text.hpp"

#include <algorithm>
#include <cstring>

#include "sim/language/identifiers.hpp"
#include "sim/language/words.hpp"

namespace orrery::scenario {
namespace {

bool is_between(char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r' || c == ',' || c == ':'; }

Place after(Place place, std::string_view text) {
  for (const char c : text) {
    if (c == '\n') {
      ++place.line;
      place.column = 1;
    } else if (sim::begins_character(c)) {
      ++place.column;
    }
  }
  return place;
}

/// The bytes of the token at the start of `text`.
std::size_t token_length(std::string_view text) {
  if (text.empty() || std::string_view("{}[]").find(text.front()) != std::string_view::npos)
    return text.empty() ? 0 : 1;
  std::size_t end = 1;
  if (text.front() == '"') {
    while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? std::size_t{2} : 1;
    return std::min(end + 1, text.size());
  }
  while (end < text.size() && !is_between(text[end]) && text[end] != ']' && text[end] != '}') ++end;
  return end;
}

}  // namespace

SourceCursor::SourceCursor(std::string_view text) : text_(text) {
  if (text_.starts_with(byte_order_mark)) at_ = byte_order_mark.size();
}

void SourceCursor::advance(std::size_t bytes) {
  place_ = after(place_, text_.substr(at_, bytes));
  at_ += bytes;
}

void SourceCursor::skip_between() {
  std::size_t end = at_;
  while (end < text_.size() && is_between(text_[end])) ++end;
  advance(end - at_);
}

bool SourceCursor::at_end() {
  std::size_t end = at_;
  while (end < text_.size() && is_between(text_[end]) && text_[end] != ',' && text_[end] != ':') ++end;
  return end == text_.size();
}

SourceToken SourceCursor::next() {
  skip_between();
  const std::string_view source = text_.substr(at_, token_length(text_.substr(at_)));
  const Place place = place_;
  advance(source.size());
  return {source, place};
}

Place SourceCursor::place_of_byte(std::size_t byte) const {
  const std::size_t begin = text_.starts_with(byte_order_mark) ? byte_order_mark.size() : 0;
  if (byte <= begin) return {1, 1};
  return after({1, 1}, text_.substr(begin, std::min(byte, text_.size()) - begin));
}

std::optional<std::size_t> first_invalid_utf8(std::string_view text) {
  constexpr std::uint64_t high_bits = 0x8080'8080'8080'8080;
  const char* const begin = text.data();
  const std::size_t size = text.size();
  for (std::size_t at = 0; at < size;) {
    // Histories have gigabytes, nearly all of them ASCII.
    for (std::uint64_t word = 0; at + sizeof word < size; at += sizeof word) {
      std::memcpy(&word, begin + at, sizeof word);
      if ((word & high_bits) != 0) break;
    }
    const sim::Utf8Character next = sim::first_character(text.substr(at));
    if (next.is_malformed()) return at;
    at += next.bytes.size();
  }
  return std::nullopt;
}

void append_utf8(std::string& text, std::uint32_t character) {
  const unsigned tails =
      (character >= 0x80 ? 1U : 0U) + (character >= 0x800 ? 1U : 0U) + (character >= 0x10000 ? 1U : 0U);
  const unsigned lead = tails == 0 ? 0 : 0xff80U >> tails;
  text.push_back(static_cast<char>(lead | character >> (6 * tails)));
  for (unsigned i = tails; i > 0; --i) text.push_back(static_cast<char>(0x80U | (character >> (6 * (i - 1)) & 0x3fU)));
}

}  // namespace orrery::scenario
