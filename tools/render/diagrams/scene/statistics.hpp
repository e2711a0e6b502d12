// What the charts of a sweep share: the text of values and of sweep points, and round numbers for their axes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tools/render/diagrams/scene/scene.hpp"
#include "tools/render/diagrams/scene/sweep.hpp"

namespace orrery::diagrams {

/// To three significant digits: "1.25 ms", "0.125".
[[nodiscard]] std::string figure_text(const SweepStatistic& statistic, std::int64_t figure);

/// One value of a swept setting: "nodes 3".
[[nodiscard]] std::string value_words(const std::string& path, const std::string& value);

/// Indices into `results.paths`: first those of `leading`, then the others. Throws std::invalid_argument if one of
/// `leading` is not swept.
[[nodiscard]] std::vector<std::size_t> path_order(const SweepResults& results, const std::vector<std::string>& leading);

/// The values of these paths at a point: "nodes 3, loss 0.1".
[[nodiscard]] std::string point_name(const SweepResults& results, std::size_t point,
                                     const std::vector<std::size_t>& paths);

/// Round numbers at equal distances, from at most `from` to at least `to`. At least two.
[[nodiscard]] std::vector<std::int64_t> even_ticks(std::int64_t from, std::int64_t to);

/// The smallest sample that this fraction of the samples does not exceed. REQUIRES: they are sorted and not empty.
[[nodiscard]] std::int64_t quantile(const std::vector<std::int64_t>& samples, double fraction);

/// An axis for the samples of a statistic. Both ends are ticks. It is logarithmic if the medians of the sweep's points
/// are far apart, and otherwise omits the rarest outliers.
struct SampleScale {
  explicit SampleScale(const SweepStatistic& statistic);

  /// A fraction of the axis. A sample beyond an end is placed there.
  [[nodiscard]] double at(std::int64_t sample) const;

  bool is_logarithmic = false;
  std::vector<std::int64_t> ticks;
};

/// A scene with the scenario's name, and a footer that identifies the runs.
[[nodiscard]] Scene scene_for(const SweepResults& results);

}  // namespace orrery::diagrams
