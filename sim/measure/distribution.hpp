// The samples of one statistic, in a form that adds up in any order. A campaign rounds the samples of each seed, so its
// size depends on their range and not on the number of seeds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <tuple>
#include <utility>
#include <vector>

namespace orrery::sim {

/// Stands for a time that may never end.
inline constexpr std::int64_t unbounded = std::numeric_limits<std::int64_t>::max();

class Distribution {
 public:
  struct Bin {
    std::int64_t value = 0;
    std::uint64_t count = 0;
  };

  /// With fewer samples, the 99th percentile is just the maximum.
  static constexpr std::uint64_t samples_for_p99 = 100;

  Distribution() = default;
  /// The inverse of bins() and max().
  Distribution(std::vector<Bin> bins, std::int64_t max) : bins_(std::move(bins)), max_(max) {}

  void add(std::int64_t sample);
  /// Complexity: amortized, that of sorting the other's bins.
  void join(const Distribution& other);
  /// Keeps three significant digits, or two if there are more than 100 samples. The maximum stays exact, and a sample
  /// is below one of the `thresholds` afterward only if it was before. Returns whether any has changed.
  bool round(std::span<const std::int64_t> thresholds = {});

  [[nodiscard]] std::uint64_t size() const;
  /// The smallest sample that at least this percentage of all samples does not exceed.
  [[nodiscard]] std::optional<std::int64_t> percentile(std::uint64_t percent) const;
  [[nodiscard]] std::optional<std::int64_t> median() const { return percentile(50); }
  [[nodiscard]] std::optional<std::int64_t> p99() const {
    return size() >= samples_for_p99 ? percentile(99) : std::nullopt;
  }
  [[nodiscard]] std::optional<std::int64_t> max() const { return bins_.empty() ? std::nullopt : std::optional(max_); }
  /// In ascending order of their values, each of which occurs once.
  [[nodiscard]] const std::vector<Bin>& bins() const;
  /// Every sample, in ascending order.
  [[nodiscard]] std::vector<std::int64_t> values() const;
  /// For trace::ByteWriter and trace::ByteReader.
  [[nodiscard]] auto members() { return std::tie(bins_, compacted_, max_); }

 private:
  void compact() const;

  mutable std::vector<Bin> bins_;
  mutable std::size_t compacted_ = 0;  // so many bins at the front are in order and distinct
  std::int64_t max_ = 0;
};

}  // namespace orrery::sim
