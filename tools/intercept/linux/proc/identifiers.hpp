// The 128-bit identifiers that Linux draws at random, derived here from a seed.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <fmt/format.h>

#include "algorithms/process/choices.hpp"

namespace orrery::programs {

/// A version 4 UUID (RFC 4122).
[[nodiscard]] inline std::string uuid_from(std::uint64_t seed) {
  const std::uint64_t high = mix(seed, 1);
  const std::uint64_t low = mix(seed, 2);
  return fmt::format("{:08x}-{:04x}-4{:03x}-{:04x}-{:012x}", high >> 32U, (high >> 16U) & 0xffffU, high & 0xfffU,
                     0x8000U | (low >> 50U), low & 0xffff'ffff'ffffU);
}

/// As in machine-id(5). It differs between nodes, and survives reboots.
[[nodiscard]] inline std::string machine_id(std::string_view host_name) {
  std::uint64_t seed = 0;
  for (const char letter : host_name) seed = mix(seed, static_cast<unsigned char>(letter));
  std::string id = uuid_from(seed);
  std::erase(id, '-');
  return id;
}

}  // namespace orrery::programs
