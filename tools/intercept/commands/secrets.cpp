// Libraries mention passwords everywhere, so their contents are not searched.
#include "tools/intercept/commands/secrets.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "sim/language/words.hpp"

namespace orrery::tools {
namespace {

bool has_secret_name(const std::filesystem::path& path) {
  constexpr auto parts =
      std::to_array<std::string_view>({".aws", ".docker", ".env", ".git-credentials", ".gnupg", ".kube", ".my.cnf",
                                       ".netrc", ".npmrc", ".pgpass", ".pypirc", ".ssh", "gshadow", "shadow"});
  constexpr auto extensions = std::to_array<std::string_view>({".env", ".jks", ".key", ".keystore", ".p12", ".pfx"});
  return std::ranges::any_of(path, [&](const auto& part) { return sim::contains(parts, part.native()); }) ||
         sim::contains(extensions, path.extension().native()) || path.filename().native().starts_with(".env.");
}

bool is_library_file(const std::string& path) {
  return path.ends_with("/ssl/openssl.cnf") || path.starts_with("/usr/lib") || path.starts_with("/usr/share/") ||
         path.contains("/node_modules/") || path.contains("/lib/python");
}

constexpr auto secret_words = std::to_array<std::string_view>(
    {"password", "requirepass", "secret", "token", "api_key", "apikey", "access_key", "secret_key", "credentials"});

/// Whether the line is like `DB_PASSWORD=hunter22` or `"token": "abc123"`. REQUIRES: it is in lower case.
bool assigns_secret(std::string_view line) {
  constexpr std::size_t value_length_min = 6;
  return std::ranges::any_of(secret_words, [&](std::string_view word) {
    if (!line.contains(word)) return false;
    const std::string_view rest = line.substr(line.find(word) + word.size());
    const std::string_view between = rest.substr(0, rest.find_first_not_of(" \"':="));
    const std::string_view value =
        rest.substr(between.size(), rest.find_first_of(" \"'", between.size()) - between.size());
    const bool is_assignment =
        between.find_first_of(":=") != std::string_view::npos || (line.starts_with(word) && between == " ");
    return is_assignment && value.size() >= value_length_min && value.find_first_of("()[{$") == std::string_view::npos;
  });
}

/// Such as postgres://user:password@host.
bool has_url_with_password(std::string_view line) {
  const std::size_t scheme_end = line.find("://");
  if (scheme_end == std::string_view::npos) return false;
  line.remove_prefix(scheme_end + 3);
  const std::string_view authority = line.substr(0, line.find_first_of("/ \"'"));
  return authority.contains('@') && referenced_variables(authority).empty() &&
         authority.find(':') < authority.find('@');
}

}  // namespace

std::string sign_of_secret(const std::filesystem::path& path, std::string_view text,
                           const ScenarioVariables& variables) {
  if (text.empty() || is_library_file(path)) return {};
  const bool is_text = !text.contains('\0');
  if (is_text && text.contains("PRIVATE KEY-----")) return "it contains a private key";
  if (is_text && variables.secrets().occurs_in(text)) return "it contains the value of a variable";
  if (has_secret_name(path) || path.stem() == "secrets" || sim::contains(secret_words, path.stem().native()))
    return "files of this name often hold credentials";
  std::string lower(is_text ? text : "");
  for (char& letter : lower) letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
  for (const std::string_view line : sim::parts_of(lower, '\n'))
    if (!line.starts_with('#') && (assigns_secret(line) || has_url_with_password(line)))
      return "it seems to contain a password or token";
  return {};
}

}  // namespace orrery::tools
