// Geometry on a circle. Sine and cosine are computed here, because those of math libraries differ in their last bits,
// and diagrams must be the same on every machine. Angles are in turns, clockwise from the top.
#pragma once

#include <optional>
#include <vector>

#include "tools/render/diagrams/output/geometry.hpp"

namespace orrery::diagrams {

inline constexpr double radians_per_turn = 6.283185307179586;

struct Circular {
  double sine = 0, cosine = 0;
};

/// Of any angle. The error is below 1e-10.
[[nodiscard]] Circular circular(double turns);

[[nodiscard]] Point on_circle(Point center, double radius, double turns);

/// An arc as the 3k+1 points of a Bezier curve, off the circle by less than a 30,000th of the radius.
/// REQUIRES: 0 < turns <= 1.
[[nodiscard]] std::vector<Point> arc_points(Point center, double radius, double from, double turns);

/// The angles nearest to those wanted, in the same order, such that each is followed by a gap of at least `gaps[i]`.
/// Nullopt if the gaps exceed a turn. REQUIRES: `wanted` ascends within [0, 1), and has as many elements as `gaps`.
[[nodiscard]] std::optional<std::vector<double>> kept_apart(const std::vector<double>& wanted,
                                                            const std::vector<double>& gaps);

}  // namespace orrery::diagrams
