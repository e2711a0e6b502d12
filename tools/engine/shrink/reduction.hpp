// A Reduction is the state that the passes work on: the current candidate, and the best result so far. A pass proposes
// changed files. One that shows the wanted failure becomes the current candidate.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <utility>

#include "sim/shrink/halving.hpp"
#include "tools/engine/shrink/attempt.hpp"
#include "tools/engine/shrink/candidate.hpp"

namespace orrery::tools {

/// What a proposed file has to gain. Whether it keeps the bug is for Acceptance to say.
struct Demands {
  /// How many seeds it may try, starting with the current one. If a change shifts the random choices, another seed may
  /// restore the failure. Unmodified binaries get a sixth as many.
  std::uint64_t seeds = 6;
  bool fewer_events = false;         ///< its run must be shorter than the current one
  bool fewer_actions = false;        ///< its run must have fewer faults and operations
  std::uint64_t events_percent = 0;  ///< of the current run's events, that it may have at most; 0: no limit
};

class Reduction {
 public:
  /// No result is larger than `input`.
  Reduction(const Recorded& recorded, const ShrinkRequest& request, const Acceptance& acceptance,
            const Shrunk::Size& input);
  Reduction(const Reduction&) = delete;
  Reduction& operator=(const Reduction&) = delete;

  [[nodiscard]] const Task& task() const { return task_; }
  [[nodiscard]] const Recorded& recorded() const { return task_.recorded; }
  [[nodiscard]] Budget& budget() const { return task_.acceptance.budget(); }
  [[nodiscard]] bool runs_are_slow() const { return !task_.recorded.backend().reruns_are_cheap(); }
  /// Whether the current run is so long that the budget pays for few attempts. Each then gets only one seed.
  [[nodiscard]] bool runs_are_costly() const { return !runs_are_slow() && budget().is_costly(current_.events()); }
  [[nodiscard]] const Shrunk::Size& input() const { return input_; }
  /// Whether the current pass has used up its part of the budget.
  [[nodiscard]] bool is_over() const { return is_over_(); }
  void stop_when(std::function<bool()> is_over) { is_over_ = std::move(is_over); }

  /// Whether the current candidate has been run. Until then it is the original scenario, which a search strategy may
  /// have driven.
  [[nodiscard]] bool has_begun() const { return has_begun_; }
  /// Makes the first candidate, with the faults that fired in place of the random schedule if possible. Returns false
  /// if there is none. This may exceed the current part of the budget, since no result could follow otherwise.
  bool begin();
  [[nodiscard]] const Candidate& current() const { return current_; }
  [[nodiscard]] const Json& file() const { return current_.file; }
  void set_current(Candidate candidate);
  void set_minimal(bool minimal) { current_.minimal = minimal; }
  /// If the current candidate is larger than the input, returns to the last one that was not, which may be the original
  /// scenario. Returns whether it did so. From now on no larger candidate is accepted.
  bool return_within_input();

  /// From now on no run with more events is accepted.
  void limit_events(std::uint64_t events) { events_max_ = events; }

  /// Of the candidates that were larger than the input, the first with the fewest actions.
  [[nodiscard]] const std::optional<Candidate>& too_large() const { return too_large_; }

  /// The file as a candidate, if it is acceptable. Changes nothing.
  [[nodiscard]] std::optional<Candidate> attempt(const Json& file, const Demands& demands) const;
  /// The limits beyond which a variation of the current candidate counts as passing.
  [[nodiscard]] sim::RunLimits limits() const { return task_.acceptance.limits_near(current_.fell); }
  /// Makes the first acceptable file the current candidate, and returns its index. A null file is skipped.
  std::optional<std::size_t> take_first(std::size_t count, const std::function<Json(std::size_t)>& file_at,
                                        const Demands& demands = {});
  bool take_first(std::span<const Json> files, const Demands& demands = {});
  bool take(const Json& file, const Demands& demands = {}) { return take_first(std::span(&file, 1), demands); }
  /// Delta debugging on one of the file's lists.
  void remove_from(const char* list, const sim::Halving::Order& order);

  /// Keeps a finished candidate if it is the best so far and not larger than the input.
  void offer(Candidate candidate);
  /// Runs the current candidate with other seeds, and offers it.
  void offer_current();
  [[nodiscard]] const std::optional<Candidate>& best() const { return best_; }
  /// The shortest list of steps that has been offered, unless it was already returned.
  [[nodiscard]] std::optional<Candidate> take_new_steps() { return std::exchange(new_steps_, std::nullopt); }
  [[nodiscard]] bool has_good_result() const { return best_ && best_->is_good(); }

  /// The last file that was recorded as steps, so that it is not tried twice.
  Json tried_as_steps;

 private:
  /// The current file without these items of a list; null if a liveness failure needs the list.
  [[nodiscard]] Json without(const char* list, sim::Halving::Chunk chunk) const;
  /// The longest run that a candidate may have on the way. A longer one would use up the budget before it had shrunk
  /// back to the size of the input.
  [[nodiscard]] std::uint64_t affordable_events() const;
  void try_other_seeds();
  [[nodiscard]] std::uint64_t key_of(const Json& file, const Demands& demands) const;

  std::function<bool()> is_over_;
  Task task_;
  Shrunk::Size input_;
  bool may_grow_ = true;  // fewer faults often mean more events, until the load is cut too
  std::uint64_t events_max_ = ~std::uint64_t{0};
  bool has_begun_ = false;
  Candidate current_;
  std::optional<Candidate> last_within_input_;
  bool last_has_begun_ = false;  // has_begun_ of that candidate
  std::optional<Candidate> too_large_;
  std::optional<Candidate> best_;
  std::optional<Candidate> new_steps_;
  std::uint64_t fewest_steps_ = ~std::uint64_t{0};
  std::set<std::uint64_t> rejected_;  // by key_of()
};

}  // namespace orrery::tools
