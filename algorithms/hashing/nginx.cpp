// Computes the points of nginx's ring, as a chain of CRC-32 checksums.
#include "algorithms/hashing/nginx.hpp"

#include <algorithm>
#include <array>
#include <string>

#include <fmt/format.h>

#include "algorithms/hashing/hash.hpp"
#include "algorithms/hashing/ring.hpp"

namespace orrery::hashing {
namespace {

using NginxPoint = Circle<std::uint32_t>::Point;

constexpr std::uint64_t nginx_points_each = 160;

/// Host, zero byte, port. nginx treats the text after the last colon as the port if it is all digits.
std::string hashed_name(std::string_view server) {
  const auto lower = [](char c) { return 'A' <= c && c <= 'Z' ? static_cast<char>(c + 'a' - 'A') : c; };
  constexpr std::string_view socket = "unix:";
  const bool is_socket =
      server.size() >= socket.size() && std::equal(socket.begin(), socket.end(), server.begin(),
                                                   [&](char expected, char c) { return expected == lower(c); });
  if (is_socket) return std::string(server.substr(socket.size())) + '\0';
  const std::size_t last = server.find_last_not_of("0123456789");
  if (last == std::string_view::npos || server[last] != ':') return std::string(server) + '\0';
  return std::string(server.substr(0, last)) + '\0' + std::string(server.substr(last + 1));
}

std::array<char, 4> little_endian(std::uint32_t value) {
  return {static_cast<char>(value), static_cast<char>(value >> 8), static_cast<char>(value >> 16),
          static_cast<char>(value >> 24)};
}

}  // namespace

std::vector<NginxPoint> NginxRules::points(const Members& members) const {
  members.require_whole_weights(algorithm);
  const double total = members.weight_sum() * static_cast<double>(nginx_points_each);
  if (total > static_cast<double>(Ring::points_max))
    throw PlacementError(fmt::format("weights of {:.6g} in all take {:.6g} points on nginx's ring: expected at most {}",
                                     members.weight_sum(), total, Ring::points_max));
  std::vector<NginxPoint> points;
  points.reserve(static_cast<std::size_t>(total));
  for (const Slot slot : members.live()) {
    const std::uint32_t base = crc32(0, hashed_name(members[slot].name));
    const std::uint64_t count = static_cast<std::uint64_t>(members[slot].weight) * nginx_points_each;
    std::uint32_t point = 0;
    for (std::uint64_t i = 0; i < count; ++i) {
      const std::array<char, 4> before = little_endian(point);
      point = crc32(base, {before.data(), before.size()});
      points.push_back({point, slot});
    }
  }
  // Of several equal points nginx keeps only the first server's, so the others are not fallbacks at that position.
  std::sort(points.begin(), points.end());
  const auto same_place = [](const NginxPoint& a, const NginxPoint& b) { return a.value == b.value; };
  points.erase(std::unique(points.begin(), points.end(), same_place), points.end());
  return points;
}

std::uint32_t NginxRules::place_of(std::string_view key) const { return crc32(0, key); }

}  // namespace orrery::hashing
