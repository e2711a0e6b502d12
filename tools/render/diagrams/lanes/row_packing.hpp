// Packs the steps of a sequence diagram into rows and pages, with space for each label.
#pragma once

#include <vector>

#include "tools/render/diagrams/lanes/places.hpp"
#include "tools/render/diagrams/lanes/steps.hpp"

namespace orrery::diagrams::lane_engine {

struct PackedStep {
  std::size_t page = 0;
  double at = 0;   ///< from the start of the page
  Range across{};  ///< of the label
  Range along{};   ///< of the label, from `at`
  TextBlock label{};
};

struct Packing {
  std::vector<PackedStep> steps{};
  std::vector<double> lengths{};  ///< of each page; there is at least one
};

struct PageLimits {
  double length = 0;
  std::size_t last_page = 0;  ///< from this one on, pages have `last_length`
  double last_length = 0;
  std::size_t pages = 0;  ///< packing stops when it needs more
};

/// No step lies before an earlier one. Labels overlap nothing but lifelines and slanted arrows, and this stays true if
/// all distances between steps are stretched.
[[nodiscard]] Packing pack_rows(const LanePanel& panel, const LanePlaces& places, const std::vector<Step>& steps,
                                const PageLimits& limits);

}  // namespace orrery::diagrams::lane_engine
