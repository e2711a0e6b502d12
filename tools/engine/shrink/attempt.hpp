// Attempt: one approach to minimizing a recorded run, from a list of steps to a scenario file that fails in the same
// way.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/shrink/shrinker.hpp"
#include "tools/engine/shrink/acceptance.hpp"
#include "tools/engine/shrink/draft.hpp"
#include "tools/engine/shrink/recorded.hpp"
#include "tools/engine/shrink/shrink.hpp"

namespace orrery::tools {

/// The inputs shared by all attempts on a run. Everything it refers to must outlive them.
struct Task {
  const Recorded& recorded;
  const ShrinkRequest& request;
  const Acceptance& acceptance;
  const std::function<bool()>& out_of_time;  ///< true once their part of the budget is used up
};

/// A list of steps, with the setup under which they reproduce the failure.
struct Start {
  Draft::Keep keep = Draft::Keep::system;
  std::vector<sim::ReplayStep> steps;
  sim::ReplayCast cast;
  sim::Shrinker::Luck luck = sim::Shrinker::Luck::recorded;
};

/// Steps, nodes, the score of steps and events, and characters. The file with the lower rank is better.
using Rank = std::array<std::uint64_t, 4>;

/// The violated property, the ENSURE that failed, `crash` or `hang`.
[[nodiscard]] std::string what_broke(const sim::Failure& failure);
/// The metadata at the top of a minimized file.
[[nodiscard]] Json about_file(const ShrinkRequest& request, const sim::Failure& failure);
/// Makes the file expect the failure. The death of a process cannot be expected, so running such a file shows the crash
/// itself.
void expect_failure(Json& file, const sim::Failure& failure);

class Attempt {
 public:
  /// Whether the kind of failure is verified after each change or only at the end. Few attempts drift to another
  /// failure.
  enum class Care : std::uint8_t { at_the_end, at_each_step };

  Attempt(const Task& task, const Start& start, Draft draft, Care care = Care::at_the_end);
  Attempt(const Attempt&) = delete;
  Attempt& operator=(const Attempt&) = delete;

  [[nodiscard]] bool reproduces() { return shrinker_.reproduces() && is_meant(); }
  /// As Shrinker::search().
  [[nodiscard]] bool search(std::uint64_t round) { return shrinker_.search(round); }
  /// As Shrinker::shorten(). Returns false if the result shows a different failure. REQUIRES: reproduces() was true.
  [[nodiscard]] bool shorten(bool backwards);

  /// The current steps, from which another attempt can start.
  [[nodiscard]] Start progress(Draft::Keep keep) const {
    return {keep, shrinker_.steps(), shrinker_.cast(), shrinker_.luck()};
  }
  /// REQUIRES: shorten() was called.
  [[nodiscard]] Rank rank() const;
  /// The file, or nullopt if an ordinary run of it does not show the failure. REQUIRES: shorten() was called.
  [[nodiscard]] std::optional<Candidate> candidate() const;

 private:
  /// The plans used to verify that a list of steps shows the wanted failure.
  struct Stage {
    sim::ReplayCast cast;
    sim::Shrinker::Luck luck{};
    std::optional<sim::Plan> plan;
    std::optional<sim::Plan> right;  ///< without the mutants; nullopt if not needed
  };

  [[nodiscard]] bool is_meant(const sim::ReplayCast& cast, sim::Shrinker::Luck luck,
                              std::span<const sim::ReplayStep> steps);
  [[nodiscard]] bool is_meant() { return is_meant(shrinker_.cast(), shrinker_.luck(), shrinker_.steps()); }
  [[nodiscard]] Json written() const;
  [[nodiscard]] std::optional<Candidate> accepted(const Json& file) const {
    return task_.acceptance.accept(file, 1, {});
  }
  void shorten_operations();
  void leave_out_members();
  void leave_out_steps();

  const Task& task_;
  sim::StepReplayer replayer_;
  Draft draft_;
  std::optional<Stage> stage_;  // cached for the most recent cast
  sim::Shrinker shrinker_;
  std::vector<sim::ReplayStep> steps_;  // of the file: those of the shrinker, or fewer
  Json written_;                        // the file, without the final metadata
  bool minimal_ = false;
};

}  // namespace orrery::tools
