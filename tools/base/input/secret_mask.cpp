// Escaping only adds backslashes, however often it is repeated, and UTF-16 only adds NULs to ASCII. So the search skips
// both between the bytes of a secret.
#include "tools/base/input/secret_mask.hpp"

#include <algorithm>
#include <bit>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "sim/language/words.hpp"
#include "tools/base/console/encodings.hpp"

namespace orrery::tools {
namespace {

constexpr std::size_t byte_values = 256;

/// The bytes that escape sequences stand for. The sequences are in lower case, and none begins with another.
[[gnu::cold]] std::map<std::string, char> escaped_bytes() {
  std::map<std::string, char> bytes{{"+", ' '},       {"\\b", '\b'},   {"\\f", '\f'},   {"\\r", '\r'},   {"\\t", '\t'},
                                    {"&amp;", '&'},   {"&lt;", '<'},   {"&gt;", '>'},   {"&quot;", '"'}, {"&#34;", '"'},
                                    {"&apos;", '\''}, {"&#39;", '\''}, {"&#x27;", '\''}};
  for (std::size_t code = 0; code < byte_values; ++code)
    for (const char* const prefix : {"%", "\\x", "\\u00"})
      bytes.emplace(fmt::format("{}{:02x}", prefix, code), static_cast<char>(code));
  return bytes;
}

struct LeadingEscape {
  std::size_t size = 0;  ///< 0: the text does not begin with a whole one
  char byte = 0;
  bool is_cut = false;  ///< the text ends within one
};

/// REQUIRES: the text is not empty.
LeadingEscape leading_escape(std::string_view text) {
  constexpr std::size_t size_max = 6;
  if (text[0] != '%' && text[0] != '&' && text[0] != '+' && text[0] != '\\') return {};
  static const std::map<std::string, char> bytes = escaped_bytes();
  const std::string start = sim::lower_case(text.substr(0, size_max));
  const auto after = bytes.upper_bound(start);
  if (after != bytes.begin())
    if (const auto& [escape, byte] = *std::prev(after); start.starts_with(escape)) return {escape.size(), byte};
  return {.is_cut = after != bytes.end() && after->first.starts_with(start)};
}

/// Extends a match to the end of the form, or else of the text. Nothing if they differ before that.
std::optional<SecretMask::Match> extended_match(SecretMask::Match match, std::string_view text, std::string_view form) {
  constexpr std::size_t skipped_max = 16;
  const auto cut_here = [&] { return SecretMask::Match{match.begin, text.size(), match.form, match.matched, true}; };
  std::optional<SecretMask::Match> cut;
  for (std::size_t skipped = 0; match.matched < form.size(); ++match.end) {
    if (match.end == text.size()) return cut_here();
    const LeadingEscape escape = leading_escape(text.substr(match.end));
    if (escape.is_cut) cut = cut_here();
    if (escape.size > 0 && escape.byte == form[match.matched]) {
      cut = extended_match({match.begin, match.end + escape.size, match.form, match.matched + 1}, text, form);
      if (cut && !cut->is_cut) return cut;
    }
    const char byte = text[match.end];
    if (byte == form[match.matched]) {
      ++match.matched;
      skipped = 0;
    } else if ((byte != '\\' && byte != '\0') || match.matched == 0 || ++skipped > skipped_max) {
      return cut;
    }
  }
  return match;
}

/// REQUIRES: the text is UTF-8, or else the result is meaningless.
std::vector<std::uint32_t> utf16_units_of(std::string_view text) {
  std::vector<std::uint32_t> units;
  for (std::size_t at = 0; at < text.size();) {
    const auto first = static_cast<unsigned char>(text[at++]);
    std::uint32_t code = first & (0x7fU >> static_cast<unsigned>(std::countl_one(first)));
    for (; at < text.size() && !sim::begins_character(text[at]); ++at)
      code = code << 6U | (static_cast<unsigned char>(text[at]) & 0x3fU);
    if (code > 0xffff) units.push_back(0xd800 + ((code - 0x10000) >> 10U));
    units.push_back(code > 0xffff ? 0xdc00 + (code & 0x3ffU) : code);
  }
  return units;
}

std::set<std::string> encodings_of_secret(std::string_view secret) {
  std::set<std::string> forms{std::string(secret)};
  // Base64 depends on the position in the encoded text. Characters that also have bits of a neighbor are left out.
  for (std::size_t before = 0; before < 3; ++before) {
    std::string text = to_base64(std::string(before, ' ').append(secret));
    text = text.substr(0, (before + secret.size()) * 8 / 6).substr((before * 8 + 5) / 6);
    forms.insert({text, sim::replaced(sim::replaced(text, "+", "-"), "/", "_")});
  }
  const std::vector<std::uint32_t> units = utf16_units_of(secret);
  if (units.size() == secret.size()) return forms;
  std::string little_endian;
  std::string big_endian;
  std::string lower_json;
  std::string upper_json;
  for (const std::uint32_t unit : units) {
    const auto low = static_cast<char>(unit);
    const auto high = static_cast<char>(unit >> 8U);
    little_endian += {low, high};
    big_endian += {high, low};
    lower_json += unit < 0x80 ? std::string(1, low) : fmt::format("\\u{:04x}", unit);
    upper_json += unit < 0x80 ? std::string(1, low) : fmt::format("\\u{:04X}", unit);
  }
  forms.insert({little_endian, big_endian, lower_json, upper_json});
  return forms;
}

}  // namespace

void SecretMask::add(std::string_view value, const std::string& replacement) {
  constexpr std::size_t size_min = 8;
  for (std::string_view line : sim::parts_of(value, '\n')) {
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (line.size() < size_min) continue;
    forms_by_first_byte_.resize(byte_values);
    for (const std::string& bytes : encodings_of_secret(line)) {
      forms_by_first_byte_[static_cast<unsigned char>(bytes.front())].push_back(forms_.size());
      forms_.push_back({bytes, replacement, bytes == value});
    }
  }
}

std::vector<SecretMask::Match> SecretMask::find(std::string_view text) const {
  std::vector<Match> matches;
  const auto try_forms = [&](std::size_t at, char first) {
    for (const std::size_t form : forms_by_first_byte_[static_cast<unsigned char>(first)])
      if (const std::optional<Match> match = extended_match({at, at, form}, text, forms_[form].bytes))
        matches.push_back(*match);
  };
  for (std::size_t at = 0; !forms_.empty() && at < text.size(); ++at) {
    try_forms(at, text[at]);
    const LeadingEscape escape = leading_escape(text.substr(at));
    if (escape.size > 0 && escape.byte != text[at]) try_forms(at, escape.byte);
    if (escape.is_cut) matches.push_back({.begin = at, .end = text.size(), .is_cut = true});  // any may begin here
  }
  return matches;
}

bool SecretMask::occurs_in(std::string_view text) const { return !std::ranges::all_of(find(text), &Match::is_cut); }

std::string SecretMask::replaced(std::string_view text, bool is_distinct) const {
  std::vector<Match> longest;  // none is within another
  for (const Match& match : find(text)) {
    if (match.is_cut || (!longest.empty() && match.end <= longest.back().end)) continue;
    if (!longest.empty() && match.begin == longest.back().begin) longest.pop_back();
    longest.push_back(match);
  }
  std::string result;
  std::size_t done = 0;
  for (const Match& match : longest) {
    const Form& form = forms_[match.form];
    const std::size_t size = match.end - match.begin;
    result.append(text.substr(done, std::max(match.begin, done) - done)).append(form.replacement);
    if (is_distinct && (!form.is_value || size != form.bytes.size()))
      result += fmt::format("({}.{})", match.form, size);
    done = match.end;
  }
  return result.append(text.substr(done));
}

std::string StreamMask::blanked(const SecretMask& secrets, std::uint64_t stream, std::uint64_t offset,
                                const std::string& piece) {
  constexpr std::size_t visible_max = 3;  // many pieces end with so short a beginning of a secret by chance
  if (piece.empty()) return piece;
  const std::uint64_t end = offset + piece.size();
  // The piece by itself, and with each earlier match that it continues or repeats in part. The key is the offset.
  std::set<std::pair<std::uint64_t, std::string>> texts{{offset, piece}};
  const auto last = matches_.lower_bound({stream, end, {}});
  for (auto each = matches_.lower_bound({stream, offset - std::min<std::uint64_t>(offset, longest_match_), {}});
       each != last; ++each) {
    const auto& [number, at, bytes] = *each;
    if (at + bytes.size() < offset) continue;
    std::string text = bytes.substr(0, offset - std::min(at, offset)) + piece;
    if (end < at + bytes.size()) text += bytes.substr(end - at);
    texts.emplace(std::min(at, offset), std::move(text));
  }
  std::string shown = piece;
  for (const auto& [at, text] : texts)
    for (const SecretMask::Match& match : secrets.find(text)) {
      matches_.emplace(stream, at + match.begin, text.substr(match.begin, match.end - match.begin));
      longest_match_ = std::max(longest_match_, match.end - match.begin);
      if (match.matched <= visible_max) continue;
      for (std::uint64_t i = std::max(at + match.begin, offset); i < std::min(at + match.end, end); ++i)
        shown[i - offset] = '*';
    }
  return shown;
}

}  // namespace orrery::tools
