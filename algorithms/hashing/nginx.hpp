// nginx's `hash KEY consistent`: a 32-bit ring with 160 points per unit of weight, hashed with CRC-32. Each point is
// the checksum of the server's host, a zero byte, its port, and the previous point, as in Perl's
// Cache::Memcached::Fast. Follows src/http/modules/ngx_http_upstream_hash_module.c. `hash` for streams works the same
// way.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "algorithms/hashing/circle_placement.hpp"

namespace orrery::hashing {

/// A member's name is the argument of `server` in the `upstream` block: `10.0.0.1:8080`, `backend`, `unix:/path`. A key
/// is what the variables of `hash` expand to.
struct NginxRules {
  using Value = std::uint32_t;
  static constexpr std::string_view algorithm = "nginx";

  /// Throws PlacementError if a weight is not an integer or there are more than Ring::points_max points.
  [[nodiscard]] std::vector<Circle<Value>::Point> points(const Members& members) const;
  [[nodiscard]] Value place_of(std::string_view key) const;
};

using Nginx = CirclePlacement<NginxRules>;
static_assert(Placement<Nginx>);

}  // namespace orrery::hashing
