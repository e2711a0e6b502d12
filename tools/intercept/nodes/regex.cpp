// This uses PCRE2's interpreter rather than its JIT, because the interpreter's match limit counts steps and is
// therefore the same on every machine.
#include "tools/intercept/nodes/regex.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <new>

#include <fmt/format.h>
#define PCRE2_CODE_UNIT_WIDTH 8
#include <pcre2.h>

namespace orrery::programs {
namespace {

template <class T>
using Pcre2Owned = std::unique_ptr<T, void (*)(T*)>;

std::string pcre2_message(int error) {
  std::array<PCRE2_UCHAR, 256> text{};
  pcre2_get_error_message(error, text.data(), text.size());
  return reinterpret_cast<const char*>(text.data());
}

PCRE2_SPTR pcre2_text(std::string_view text) { return reinterpret_cast<PCRE2_SPTR>(text.empty() ? "" : text.data()); }

Pcre2Owned<pcre2_code> compile_like_ecmascript(const std::string& pattern) {
  constexpr std::uint32_t options =
      PCRE2_ALLOW_EMPTY_CLASS | PCRE2_ALT_BSUX | PCRE2_DOLLAR_ENDONLY | PCRE2_DUPNAMES | PCRE2_MATCH_UNSET_BACKREF;
  const Pcre2Owned<pcre2_compile_context> context(pcre2_compile_context_create(nullptr), pcre2_compile_context_free);
  if (!context) throw std::bad_alloc();
  pcre2_set_newline(context.get(), PCRE2_NEWLINE_ANYCRLF);  // `.` matches neither \r nor \n
  pcre2_set_compile_extra_options(context.get(), PCRE2_EXTRA_BAD_ESCAPE_IS_LITERAL);
  int error = 0;
  PCRE2_SIZE offset = 0;
  Pcre2Owned<pcre2_code> code(
      pcre2_compile(pcre2_text(pattern), pattern.size(), options, &error, &offset, context.get()), pcre2_code_free);
  if (!code) throw RegexError(fmt::format("{} at offset {}", pcre2_message(error), offset));
  return code;
}

/// The names of the capture groups, indexed by group number. Group 0 is the whole match.
std::vector<std::string> group_names(const pcre2_code& code) {
  std::uint32_t groups = 0;
  std::uint32_t entries = 0;
  std::uint32_t entry_size = 0;
  PCRE2_SPTR entry = nullptr;
  pcre2_pattern_info(&code, PCRE2_INFO_CAPTURECOUNT, &groups);
  pcre2_pattern_info(&code, PCRE2_INFO_NAMECOUNT, &entries);
  pcre2_pattern_info(&code, PCRE2_INFO_NAMEENTRYSIZE, &entry_size);
  pcre2_pattern_info(&code, PCRE2_INFO_NAMETABLE, static_cast<void*>(&entry));
  std::vector<std::string> names(groups + 1);
  for (; entries > 0; --entries, entry += entry_size)  // two bytes of group number, then the name
    names.at(std::size_t{entry[0]} << 8U | entry[1]) = reinterpret_cast<const char*>(entry + 2);
  return names;
}

}  // namespace

struct Regex::Compiled {
  explicit Compiled(const std::string& pattern) : code(compile_like_ecmascript(pattern)), names(group_names(*code)) {}

  Pcre2Owned<pcre2_code> code;
  std::vector<std::string> names;
};

Regex::Regex(const std::string& pattern) : compiled_(std::make_shared<const Compiled>(pattern)) {}

bool Regex::has_group(std::string_view name) const { return std::ranges::count(compiled_->names, name) > 0; }

std::optional<std::vector<Regex::Group>> Regex::search(std::string_view text) const {
  const pcre2_code* const code = compiled_->code.get();
  const Pcre2Owned<pcre2_match_data> data(pcre2_match_data_create_from_pattern(code, nullptr), pcre2_match_data_free);
  if (!data) throw std::bad_alloc();
  const int result = pcre2_match(code, pcre2_text(text), text.size(), 0, 0, data.get(), nullptr);
  if (result == PCRE2_ERROR_NOMATCH) return std::nullopt;
  if (result < 0) throw RegexError(pcre2_message(result));
  const PCRE2_SIZE* const offsets = pcre2_get_ovector_pointer(data.get());
  std::vector<Group> groups;
  for (std::size_t i = 1; i < compiled_->names.size(); ++i) {
    const PCRE2_SIZE begin = offsets[2 * i];
    groups.push_back({compiled_->names[i], begin == PCRE2_UNSET ? "" : text.substr(begin, offsets[2 * i + 1] - begin)});
  }
  return groups;
}

}  // namespace orrery::programs
