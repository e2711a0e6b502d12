// A reference is [REGISTRY/]REPOSITORY[:TAG][@DIGEST]. Its first component is a registry if it has a dot or a colon,
// or is localhost.
#include "tools/intercept/images/references.hpp"

#include <algorithm>

#include <arpa/inet.h>

#include "tools/intercept/images/sha256.hpp"

namespace orrery::programs::image_store {
namespace {

bool is_lower_or_digit(char letter) { return (letter >= 'a' && letter <= 'z') || (letter >= '0' && letter <= '9'); }

bool is_letter_or_digit(char letter) { return is_lower_or_digit(letter) || (letter >= 'A' && letter <= 'Z'); }

bool is_registry(std::string_view text) {
  return (text.starts_with('[') || is_letter_or_digit(text.front())) && std::ranges::all_of(text, [](char letter) {
           return is_letter_or_digit(letter) || std::string_view(".-:[]").contains(letter);
         });
}

bool is_tag(std::string_view text) {
  constexpr std::size_t length_max = 128;
  return !text.empty() && text.size() <= length_max && text.front() != '.' && text.front() != '-' &&
         std::ranges::all_of(text, [](char letter) {
           return is_letter_or_digit(letter) || letter == '_' || letter == '.' || letter == '-';
         });
}

bool is_repository(std::string_view text) {
  for (;;) {
    const std::string_view component = text.substr(0, text.find('/'));
    if (component.empty() || !is_lower_or_digit(component.front()) || !is_lower_or_digit(component.back()))
      return false;
    for (const char letter : component)
      if (!is_lower_or_digit(letter) && letter != '_' && letter != '.' && letter != '-') return false;
    if (component.size() == text.size()) return true;
    text.remove_prefix(component.size() + 1);
  }
}

}  // namespace

bool Reference::is_loopback() const {
  if (registry == "[::1]" || registry.starts_with("[::1]:")) return true;
  const std::string host = registry.substr(0, registry.find(':'));
  in_addr address{};
  return host == "localhost" || (host.starts_with("127.") && inet_pton(AF_INET, host.c_str(), &address) == 1);
}

std::optional<Reference> parse_reference(std::string_view text) {
  Reference reference{.written = std::string(text), .registry = "docker.io"};
  if (const std::size_t at = text.find('@'); at != std::string_view::npos) {
    if (!is_digest(text.substr(at + 1))) return std::nullopt;
    reference.version = text.substr(at);
    text = text.substr(0, at);
  }
  const std::string_view first = text.substr(0, text.find('/'));
  if (first.size() < text.size() && (first == "localhost" || first.find_first_of(".:") != std::string_view::npos)) {
    if (!is_registry(first)) return std::nullopt;
    if (first != "index.docker.io") reference.registry = first;
    text.remove_prefix(first.size() + 1);
  }
  if (const std::size_t colon = text.find(':'); colon != std::string_view::npos) {
    if (!is_tag(text.substr(colon + 1))) return std::nullopt;
    if (reference.version.empty()) reference.version = text.substr(colon);
    text = text.substr(0, colon);
  }
  if (!is_repository(text)) return std::nullopt;
  if (reference.registry == "docker.io" && !text.contains('/')) reference.repository = "library/";
  reference.repository += text;
  if (reference.version.empty()) reference.version = ":latest";
  return reference;
}

}  // namespace orrery::programs::image_store
