// A view is one kind of diagram: a pure function that lists the marks for a run. It knows neither positions nor colors.
// To add one, define it in a file under views/, and list it in views/all_views.cpp.
#pragma once

#include <string_view>
#include <vector>

#include "tools/render/diagrams/scene/options.hpp"
#include "tools/render/diagrams/scene/sweep.hpp"
#include "tools/render/events/run_model.hpp"

namespace orrery::diagrams {

struct Scene;
struct ViewInput;

/// Exactly one function is set. It returns at least one scene, or throws std::invalid_argument, worded for users, if
/// the run has nothing for it to show.
struct View {
  std::string_view name;   ///< as `--view` takes it
  std::string_view help;   ///< one line
  std::string_view takes;  ///< the options that it accepts besides those of all views, between spaces
  std::vector<Scene> (*scenes)(const ViewInput& input) = nullptr;
  std::vector<Scene> (*compare)(const ViewInput& a, const ViewInput& b) = nullptr;
  std::vector<Scene> (*plot)(const SweepResults& results, const ViewOptions& options) = nullptr;
  bool of_samples = false;          ///< plot: uses all samples of the statistic `x`, not summaries of `y`
  bool shows_consequences = false;  ///< the run should continue after a violation
  bool needs_clocks = false;        ///< it reads the vector clocks of records
  bool draws_only_state = false;    ///< besides key events: roles, statuses, intervals and operations
  bool decodes_packets = false;     ///< it gets the requests of unmodified binaries as their messages
};

}  // namespace orrery::diagrams
