// Parses image references such as postgres:16 or ghcr.io/team/app@sha256:..., with Docker's defaults.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace orrery::programs::image_store {

struct Reference {
  std::string written{};     ///< never begins with "-", so it is safe as an argument
  std::string registry{};    ///< HOST or HOST:PORT
  std::string repository{};  ///< such as library/postgres
  std::string version{};     ///< ":TAG", or "@DIGEST" if it has a digest

  /// The same for all spellings of one reference.
  [[nodiscard]] std::string full() const { return registry + "/" + repository + version; }
  /// Whether the registry is on this machine, where Docker too allows plain HTTP.
  [[nodiscard]] bool is_loopback() const;
};

/// Nothing if the text is not a valid reference.
[[nodiscard]] std::optional<Reference> parse_reference(std::string_view text);

}  // namespace orrery::programs::image_store
