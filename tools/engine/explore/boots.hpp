// The random choices that nodes make while they boot. A search starts after the boots, so each combination of these
// choices gives it another initial state.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/explore/branching_picks.hpp"
#include "sim/explore/move.hpp"
#include "tools/engine/explore/start.hpp"

namespace orrery::tools {

struct InitialState {
  std::optional<sim::World> world;  ///< nullopt: booting fails
  std::vector<explore::Act> boots;  ///< of the nodes that made a choice
};

class Boots {
 public:
  /// `start` must outlive it. A search from a later point in a run has only that state.
  explicit Boots(const SearchStart& start);

  /// The next combination of the choices that have few values, or nullopt after the last.
  [[nodiscard]] std::optional<InitialState> next();
  /// A random combination of all choices.
  [[nodiscard]] InitialState sample(std::uint64_t seed);

  // Of the boots so far:
  [[nodiscard]] bool have_choices() const { return have_choices_; }
  [[nodiscard]] const explore::Sampled& sampled() const { return picks_->sampled(); }
  /// Counts the choices of the last combination as sampled, because the others will not be searched.
  void skip_the_rest();

 private:
  [[nodiscard]] InitialState boot();

  const SearchStart& start_;
  std::shared_ptr<explore::BranchingPicks> picks_;
  bool has_next_ = true;
  bool is_first_ = true;
  bool have_choices_ = false;
};

}  // namespace orrery::tools
