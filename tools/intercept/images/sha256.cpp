// Nettle computes the digests, with the processor's SHA instructions where it has them.
#include "tools/intercept/images/sha256.hpp"

#include <array>
#include <cstdint>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace orrery::programs::image_store {

Sha256::Sha256() { sha256_init(&state_); }

void Sha256::add(std::string_view bytes) {
  if (!bytes.empty()) sha256_update(&state_, bytes.size(), reinterpret_cast<const std::uint8_t*>(bytes.data()));
}

std::string Sha256::digest() const {
  sha256_ctx state = state_;
  std::array<std::uint8_t, SHA256_DIGEST_SIZE> bytes{};
  sha256_digest(&state, bytes.size(), bytes.data());
  return fmt::format("{}{:02x}", digest_prefix, fmt::join(bytes, ""));
}

std::string digest_of(std::string_view bytes) {
  Sha256 hash;
  hash.add(bytes);
  return hash.digest();
}

bool is_digest(std::string_view text) {
  return text.starts_with(digest_prefix) && text.size() - digest_prefix.size() == std::size_t{2} * SHA256_DIGEST_SIZE &&
         text.find_first_not_of("0123456789abcdef", digest_prefix.size()) == std::string_view::npos;
}

std::string digits_of(std::string_view digest) { return std::string(digest.substr(digest_prefix.size())); }

}  // namespace orrery::programs::image_store
