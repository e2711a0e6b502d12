// Replaces regex.cpp where PCRE2 is not installed, so that a project that uses no line patterns builds without it.
#include "tools/intercept/nodes/regex.hpp"

namespace orrery::programs {
namespace {

constexpr const char* built_without_pcre2 = "this program was built without PCRE2; install libpcre2-dev and rebuild it";

}  // namespace

Regex::Regex(const std::string&) { throw RegexError(built_without_pcre2); }

// NOLINTNEXTLINE(readability-convert-member-functions-to-static): it is a member in regex.cpp
bool Regex::has_group(std::string_view) const { throw RegexError(built_without_pcre2); }

std::optional<std::vector<Regex::Group>> Regex::search(std::string_view) const {
  throw RegexError(built_without_pcre2);
}

}  // namespace orrery::programs
