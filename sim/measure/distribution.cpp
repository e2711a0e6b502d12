// New bins are appended, and merged with the others when they are as many, or when somebody reads them.
#include "sim/measure/distribution.hpp"

#include <algorithm>

namespace orrery::sim {
namespace {

/// The nearest number whose significant digits form a number up to `limit`.
std::int64_t with_digits_up_to(std::int64_t value, std::int64_t limit) {
  if (value < 0) return -with_digits_up_to(-value, limit);
  std::int64_t step = 1;
  while (value / step >= limit) step *= 10;
  return value > unbounded - step ? value : (value + step / 2) / step * step;
}

}  // namespace

void Distribution::add(std::int64_t sample) {
  max_ = bins_.empty() ? sample : std::max(max_, sample);
  bins_.push_back({sample, 1});
}

void Distribution::join(const Distribution& other) {
  if (other.bins_.empty()) return;
  max_ = bins_.empty() ? other.max_ : std::max(max_, other.max_);
  bins_.insert(bins_.end(), other.bins_.begin(), other.bins_.end());
  if (bins_.size() > 2 * compacted_) compact();
}

void Distribution::compact() const {
  if (compacted_ == bins_.size()) return;
  std::ranges::sort(bins_, {}, &Bin::value);
  std::size_t last = 0;
  for (std::size_t i = 1; i < bins_.size(); ++i)
    if (bins_[i].value == bins_[last].value)
      bins_[last].count += bins_[i].count;
    else
      bins_[++last] = bins_[i];
  compacted_ = last + 1;
  bins_.resize(compacted_);
}

bool Distribution::round(std::span<const std::int64_t> thresholds) {
  const std::int64_t limit = size() > 100 ? 100 : 1000;
  bool has_changed = false;
  for (Bin& bin : bins_) {
    std::int64_t rounded = with_digits_up_to(bin.value, limit);
    for (const std::int64_t threshold : thresholds)
      rounded = bin.value < threshold ? std::min(rounded, threshold - 1) : std::max(rounded, threshold);
    has_changed = has_changed || rounded != bin.value;
    bin.value = rounded;
  }
  compacted_ = 0;
  return has_changed;
}

std::uint64_t Distribution::size() const {
  std::uint64_t samples = 0;
  for (const Bin& bin : bins_) samples += bin.count;
  return samples;
}

std::optional<std::int64_t> Distribution::percentile(std::uint64_t percent) const {
  const std::uint64_t samples = size();
  const std::uint64_t rank = (samples * percent + 99) / 100;
  if (rank == samples) return max();
  std::uint64_t passed = 0;
  for (const Bin& bin : bins()) {
    passed += bin.count;
    if (passed >= rank) return std::min(bin.value, max_);
  }
  return std::nullopt;
}

const std::vector<Distribution::Bin>& Distribution::bins() const {
  compact();
  return bins_;
}

std::vector<std::int64_t> Distribution::values() const {
  std::vector<std::int64_t> all;
  for (const Bin& bin : bins()) all.insert(all.end(), static_cast<std::size_t>(bin.count), bin.value);
  return all;
}

}  // namespace orrery::sim
