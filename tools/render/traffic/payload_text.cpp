// UTF-8 is validated as in RFC 3629: no overlong forms, no surrogates, nothing above U+10FFFF.
#include "tools/render/traffic/payload_text.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/language/identifiers.hpp"
#include "sim/language/words.hpp"

namespace orrery::traffic {
namespace {

bool is_whitespace(char byte) { return byte == ' ' || byte == '\t' || byte == '\r' || byte == '\n'; }

/// Excludes what XML forbids, and what reorders or breaks the surrounding text.
bool is_visible_code_point(std::uint32_t code) {
  const auto in = [code](std::uint32_t first, std::uint32_t last) { return code >= first && code <= last; };
  return code <= 0x10FFFF && !in(0, 0x1F) && !in(0x7F, 0x9F) && !in(0x200B, 0x200F) && !in(0x2028, 0x202E) &&
         !in(0x2060, 0x206F) && !in(0xD800, 0xDFFF) && !in(0xFDD0, 0xFDEF) && code != 0xFEFF &&
         (code & 0xFFFEU) != 0xFFFEU;
}

/// The length of the printable character at the start of `bytes`, or 0. REQUIRES: `bytes` is not empty.
std::size_t printable_length(std::string_view bytes) {
  const sim::Utf8Character next = sim::first_character(bytes);
  return !next.is_malformed() && is_visible_code_point(next.code) ? next.bytes.size() : 0;
}

bool is_mostly_text(std::string_view bytes) {
  constexpr std::size_t bytes_per_odd_byte = 8;
  bytes = bytes.substr(0, text_size_max);
  std::size_t odd = 0;
  for (std::size_t at = 0; at < bytes.size();) {
    const std::size_t length = printable_length(bytes.substr(at));
    if (length == 0 && !is_whitespace(bytes[at])) ++odd;
    at += std::max<std::size_t>(length, 1);
  }
  return odd * bytes_per_odd_byte <= bytes.size();
}

}  // namespace

std::string escaped(std::string_view bytes) {
  std::string text;
  while (!bytes.empty() && text.size() < text_size_max) {
    const std::size_t length = printable_length(bytes);
    if (length > 0)
      text += bytes.substr(0, length);
    else if (const std::size_t known = std::string_view("\n\r\t").find(bytes.front()); known != std::string_view::npos)
      text += {'\\', std::string_view("nrt")[known]};
    else
      text += fmt::format("\\x{:02x}", static_cast<unsigned char>(bytes.front()));
    bytes.remove_prefix(std::max<std::size_t>(length, 1));
  }
  if (!bytes.empty()) text += ellipsis;
  return text;
}

std::string text_or_size(std::string_view bytes) {
  if (!is_mostly_text(bytes)) return fmt::format("{} byte{}", bytes.size(), bytes.size() == 1 ? "" : "s");
  while (!bytes.empty() && is_whitespace(bytes.back())) bytes.remove_suffix(1);
  return escaped(bytes);
}

std::string strings_in(std::string_view bytes) {
  constexpr std::size_t length_min = 2;
  const auto is_printable = [](char byte) { return byte >= ' ' && byte <= '~' && byte != '"'; };
  std::string text;
  for (std::string_view rest = bytes.substr(0, text_size_max); !rest.empty();) {
    const auto length = static_cast<std::size_t>(std::ranges::find_if_not(rest, is_printable) - rest.begin());
    if (length >= length_min) append_part(text, " ", fmt::format("\"{}\"", rest.substr(0, length)));
    rest = after(rest, length + 1);
  }
  return text;
}

std::string on_one_line(std::string_view text) {
  std::string line;
  for (const char byte : text) {
    if (!is_whitespace(byte))
      line += byte;
    else if (!line.empty() && line.back() != ' ')
      line += ' ';
  }
  if (line.ends_with(' ')) line.pop_back();
  return line;
}

std::string truncated(std::string_view text, std::size_t size) {
  if (text.size() <= size) return std::string(text);
  while (size > 0 && !sim::begins_character(text[size])) --size;
  return fmt::format("{}{}", text.substr(0, size), ellipsis);
}

void append_part(std::string& text, std::string_view separator, std::string_view part) {
  if (part.empty() || text.size() >= text_size_max) return;
  if (!text.empty()) text += separator;
  text += part;
  if (text.size() > text_size_max) text = truncated(text, text_size_max);
}

std::uint32_t big_endian(std::string_view bytes, std::size_t offset, std::size_t size) {
  std::uint32_t number = 0;
  for (std::size_t at = offset; at < offset + size; ++at)
    number = number << 8U | (at < bytes.size() ? static_cast<unsigned char>(bytes[at]) : 0U);
  return number;
}

}  // namespace orrery::traffic
