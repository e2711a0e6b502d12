// Outlier ejection: whoever answers with errors is left out for a while, whatever its health checks say; the longer the
// more often it happened. Never more than a share of all, so that a fault that hits everybody ejects nobody
// (Envoy's outlier detection; its defaults where they are not ours).
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "algorithms/cluster/balancing/protocol/rules.hpp"
#include "algorithms/process/fields.hpp"
#include "algorithms/process/types.hpp"

namespace orrery::balancing {

struct OutlierOptions {
  std::uint32_t consecutive = 5;                 ///< errors in a row that eject; 0: none do
  Duration interval = std::chrono::seconds(10);  ///< ejections end, and success rates are compared, this often; 0:
                                                 ///< nobody is ejected
  Duration base = std::chrono::seconds(30);      ///< an ejection lasts this, times how often there was one
  Duration longest = std::chrono::seconds(300);  ///< but no longer than this, or `base` if that is more
  Ratio share{100'000'000};                      ///< of all may be ejected
  bool always_one = true;                        ///< whatever the share, one may be; in Envoy not since 1.28
  std::uint32_t hosts = 5;                       ///< success rates are compared of at least so many backends
  std::uint32_t volume = 100;                    ///< with at least so many attempts each since the last time
  std::uint32_t deviations = 1900;               ///< thousandths of standard deviations below the mean; 0: not compared
  bool check_ends = true;                        ///< a good health check ends an ejection
};

enum class EjectionCause : std::uint8_t { errors, success_rate };

/// How many of `count` backends may be ejected at once.
// source: Envoy 1.28, changelogs/1.28.0.yaml, and later outlier_detection_impl.cc, ejectHost: (ejected + 1) / hosts is
// at most the share, but with always_eject_one_host for the first
[[nodiscard]] constexpr std::uint64_t most_ejected(std::uint64_t count, Ratio share, bool always_one) {
  const std::uint64_t part = count * static_cast<std::uint64_t>(share.parts_per_billion) / 1'000'000'000;
  return part == 0 && always_one ? 1 : part;
}

/// How long the ejection lasts that is the `times`th of its backend.
[[nodiscard]] Duration ejection_lasts(const OutlierOptions& options, std::uint32_t times);

/// Whether one more ejection, after `times`, counts: not once the longest is reached, so that a backend that was bad
/// for an hour is not treated as bad for hours once it is well.
// source: Envoy, source/common/upstream/outlier_detection_impl.cc, ejectHost: backoff * base < longest + base
[[nodiscard]] bool ejections_add_up(const OutlierOptions& options, std::uint32_t times);

/// Those whose rate is below mean - deviations / 1000 standard deviations of all rates. Rates are in parts per million;
/// the standard deviation is that of the whole population, rounded down to one part per million.
[[nodiscard]] std::vector<std::size_t> outliers_of(std::span<const std::int64_t> rates, std::uint32_t deviations);

struct OutlierHost {
  bool ejected = false;
  std::uint32_t in_a_row = 0;  ///< errors
  std::uint32_t times = 0;     ///< ejections that count; one less after each interval in which it was not ejected
  Monotonic since{};           ///< the ejection began
  std::uint32_t good = 0;      ///< since the last comparison
  std::uint32_t all = 0;
  ORRERY_DESCRIBE(OutlierHost, ejected, in_a_row, times, since, good, all);
};

/// A change of who is ejected.
struct Ejection {
  std::uint32_t slot = 0;
  bool ejected = false;  ///< or back
  EjectionCause cause{};
};

/// The detector of one balancer.
struct Outliers {
  std::vector<OutlierHost> hosts;
  ORRERY_DESCRIBE(Outliers, hosts);

  [[nodiscard]] std::uint64_t ejected() const;
  /// An attempt has ended. Returns whether that ejects the backend.
  bool note(std::uint32_t slot, bool good, Monotonic now, const OutlierOptions& options, const Rules& rules = {});
  /// An interval is over: ejections end, and success rates are compared of those that were not ejected.
  [[nodiscard]] std::vector<Ejection> sweep(Monotonic now, const OutlierOptions& options, const Rules& rules = {});
  /// A good health check. Returns whether it ends an ejection.
  bool note_check(std::uint32_t slot, const OutlierOptions& options, const Rules& rules = {});

 private:
  bool eject(std::uint32_t slot, Monotonic now, const OutlierOptions& options, const Rules& rules);
};

}  // namespace orrery::balancing
