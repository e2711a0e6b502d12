// Reads the kernel's structures from bytes that a program has supplied, which may be too few or misaligned.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <string_view>

namespace orrery::programs {

/// The inverse of bytes_of(). Missing bytes are taken as 0.
template <class Value>
[[nodiscard]] Value value_from(std::string_view bytes) {
  Value value{};
  if (!bytes.empty()) std::memcpy(&value, bytes.data(), std::min(bytes.size(), sizeof value));
  return value;
}

/// Netlink pads messages and attributes to multiples of four bytes.
[[nodiscard]] constexpr std::size_t netlink_aligned(std::size_t size) { return (size + 3) / 4 * 4; }

}  // namespace orrery::programs
