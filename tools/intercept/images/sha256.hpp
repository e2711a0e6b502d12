// SHA-256 digests, which identify the parts of an image and the entries of the cache.
#pragma once

#include <string>
#include <string_view>

#include <nettle/sha2.h>

namespace orrery::programs::image_store {

inline constexpr std::string_view digest_prefix = "sha256:";

class Sha256 {
 public:
  Sha256();
  void add(std::string_view bytes);
  /// "sha256:" and 64 hexadecimal digits, for all bytes added so far.
  [[nodiscard]] std::string digest() const;

 private:
  sha256_ctx state_{};
};

[[nodiscard]] std::string digest_of(std::string_view bytes);
/// Whether the text has the form that Sha256::digest() returns. Only such a text may become part of a path.
[[nodiscard]] bool is_digest(std::string_view text);
/// The digest without its prefix. REQUIRES: is_digest(digest).
[[nodiscard]] std::string digits_of(std::string_view digest);

}  // namespace orrery::programs::image_store
