// Attempt: one approach to minimizing a recorded run, from a list of acts to a scenario file that fails in the same
// way.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "sim/shrink/best_run.hpp"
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

/// Steps, nodes, the score of steps and events, and characters. The file with the lower rank is better.
using Rank = std::array<std::uint64_t, 4>;

/// The violated property, the ENSURE that failed, `crash` or `hang`.
[[nodiscard]] std::string what_broke(const sim::Failure& failure);
/// The metadata at the top of a minimized file.
[[nodiscard]] Json about_file(const ShrinkRequest& request, const sim::Failure& failure);
/// Names the failure in the file's "origin", and removes any expectation, so that the file fails while its bug is
/// there.
void record_failure(Json& file, const sim::Failure& failure);

class Attempt {
 public:
  /// Whether the kind of failure is verified after each change or only at the end. Few attempts drift to another
  /// failure.
  enum class Care : std::uint8_t { at_the_end, at_each_step };

  Attempt(const Task& task, Draft draft, Care care = Care::at_the_end);
  Attempt(const Attempt&) = delete;
  Attempt& operator=(const Attempt&) = delete;

  /// Returns false if the acts do not reproduce the failure.
  [[nodiscard]] bool start_from(const sim::Counterexample& start);
  /// Starts from a list that sim::search_causes() finds, if it finds one.
  [[nodiscard]] bool start_near(const sim::Counterexample& near, std::uint64_t round);
  /// See sim::minimize_steps(). Returns false if the result shows a different failure, or is far too long for a file.
  /// REQUIRES: it has started.
  [[nodiscard]] bool shorten(bool backwards);

  [[nodiscard]] const sim::Counterexample& run() const { return best_.run(); }
  /// REQUIRES: shorten() was true.
  [[nodiscard]] Rank rank() const;
  /// The file, or nullopt if an ordinary run of it does not show the failure. REQUIRES: shorten() was true.
  [[nodiscard]] std::optional<Candidate> candidate() const;

 private:
  /// The plans used to verify that a list of acts shows the wanted failure.
  struct Plans {
    sim::ReplaySetup setup;
    std::optional<sim::Plan> plan;
    std::optional<sim::Plan> fixed;  ///< without the mutants; nullopt if not needed
  };

  [[nodiscard]] std::optional<sim::ActReplay> boot(const sim::ReplaySetup& setup,
                                                   std::span<const explore::Act> boots) const;
  [[nodiscard]] bool is_original_failure(const sim::Counterexample& run);
  [[nodiscard]] Json written() const;
  [[nodiscard]] std::optional<Candidate> accepted(const Json& file) const {
    return task_.acceptance.accept(file, 1, {});
  }
  void shorten_operations();
  void leave_out_members();
  void leave_out_steps();

  const Task& task_;
  Draft draft_;
  Plans plans_;  // for the setup that was verified last
  sim::BestRun best_;
  Json written_;  // the file, without the final metadata; it may have fewer steps than the best run
  bool is_minimal_ = false;
};

}  // namespace orrery::tools
