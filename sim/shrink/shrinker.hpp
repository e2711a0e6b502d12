// Shrinker reduces a failing list of steps to a short one that fails in the same way. It removes steps in chunks (delta
// debugging), then nodes. It then merges several steps into one (a settle, or a delivery on several links) or replaces
// them with others. In the result, no single step or node can be removed. Steps that are no longer possible are
// skipped, so any sublist can be run. Forking the World allows 100,000 attempts per second.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

#include "sim/shrink/step_replayer.hpp"
#include "sim/shrink/trials.hpp"

namespace orrery::sim {

/// A scenario with this many steps can be read at a glance.
inline constexpr std::uint64_t few_steps = 12;
/// Loading a scenario and booting its world take about as long as this many events.
inline constexpr std::uint64_t events_per_load = 300;

/// The nodes of a run. Servers are numbered below `servers`, followed by the nodes that the system adds, then the
/// clients.
struct ReplayCast {
  std::uint32_t servers = 0;
  std::uint32_t added = 0;  ///< System::added; these are never removed
  std::uint32_t clients = 0;
  std::vector<NodeSet> acts;  ///< by ReplayStep::action: the nodes that the action affects
  [[nodiscard]] std::uint32_t first_client() const { return servers + added; }
  [[nodiscard]] std::uint32_t nodes() const { return servers + added + clients; }
  bool operator==(const ReplayCast&) const = default;
};

class Shrinker {
 public:
  /// Which random choices a world uses: those of the recorded run, which reproduce its timing, or the defaults.
  enum class Luck : std::uint8_t { recorded, quiet };
  /// Callbacks provided by the code that writes the steps as a scenario.
  struct Surroundings {
    /// A booted world with these nodes, driven only by steps. Returns nullopt if no such world is possible.
    std::function<std::optional<World>(const ReplayCast& cast, Luck luck)> make_world;
    /// Whether steps that give the expected violation or crash do so for the original reason.
    std::function<bool(const ReplayCast& cast, Luck luck, std::span<const ReplayStep> steps)> is_meant;
  };
  /// `out_of_time` is polled between attempts. `luck`: the random choices under which the steps fail.
  Shrinker(const StepReplayer& replayer, Trials& trials, Surroundings surroundings, ReplayCast cast,
           std::vector<ReplayStep> steps, Failure failure, std::function<bool()> out_of_time,
           Luck luck = Luck::recorded);

  /// Runs all steps once. Returns false if they do not reproduce the failure, in which case nothing can be minimized.
  [[nodiscard]] bool reproduces();
  /// Minimizes until done or out of time. `backwards`: tries the last steps first. REQUIRES: reproduces() was true.
  void shorten(bool backwards);
  /// Searches at random for another short list that fails, made of the same timers, operations and faults. The steps
  /// need not reproduce the failure; on success they do, and can be shortened. Each `round` tries other lists.
  [[nodiscard]] bool search(std::uint64_t round);
  /// Replaces the command of step `index` with `command`, if the failure still occurs.
  bool try_command(std::size_t index, const Message& command);
  /// Whether the last shorten() finished, so that nothing more can be removed.
  [[nodiscard]] bool minimal() const { return minimal_; }

  [[nodiscard]] const std::vector<ReplayStep>& steps() const { return steps_; }
  [[nodiscard]] const ReplayCast& cast() const { return cast_; }
  [[nodiscard]] Luck luck() const { return luck_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }
  /// Lower is simpler. Combines the number of events with the length of the steps' text.
  [[nodiscard]] std::uint64_t score() const { return score_of(steps_, events_); }
  /// Whether a step waits for a time.
  [[nodiscard]] bool has_times() const;

 private:
  [[nodiscard]] std::uint64_t score_of(std::span<const ReplayStep> steps, std::uint64_t events) const;
  [[nodiscard]] std::optional<World> world_of(const ReplayCast& cast, Luck luck);
  [[nodiscard]] Replay replay(const World& world, std::span<const ReplayStep> steps);
  /// Makes these the current steps, if they fail for the right reason.
  [[nodiscard]] bool adopt(std::vector<ReplayStep> steps, std::uint64_t events);
  [[nodiscard]] bool adopt(std::optional<World> root, ReplayCast cast, Luck luck, Replay replay);
  /// Saves the world before each step, if the list is small.
  void remember_prefixes();
  /// Replaces all steps from `from` on with `tail`, if the failure still occurs and the result is shorter, or equally
  /// long and simpler.
  bool try_tail(std::size_t from, std::span<const ReplayStep> tail);
  /// Replaces step `index` with `step` if the failure still occurs, whether or not the result is simpler.
  bool try_other(std::size_t index, const ReplayStep& step);
  bool try_without(std::span<const std::size_t> left_out);

  /// Removes chunks of steps, or replaces each by a `run` step, until at most `enough` steps are left.
  void replace_chunks(bool by_runs, std::size_t enough);
  bool merge_into_runs();
  bool remove_singles(bool backwards);
  bool remove_groups();  // pairs and triples
  bool remove_nodes();
  bool remove_node(NodeSet gone);
  static void renumber(ReplayCast& cast, std::span<ReplayStep> steps, std::span<const std::uint32_t> place_of);
  bool rename(std::span<const std::uint32_t> place_of);
  bool try_default_choices(std::span<const ReplayStep> steps);
  void forget_times();
  bool keep_needed_times();
  void normalise();
  /// Replaces steps that complete one sync with steps that complete all pending syncs.
  bool settle_disks();
  bool simplify();
  // shrinker_merge.cpp: merging several steps into one
  bool merge_windows();
  bool merge_pairs();
  bool insert_settles();
  // shrinker_invent.cpp: replacing several steps with new ones
  [[nodiscard]] std::vector<ReplayStep> inventions(bool few) const;
  [[nodiscard]] std::optional<World> after(const World& world, ReplayStep& step);
  bool try_instead(std::size_t from, const World& world, std::span<const ReplayStep> instead);
  bool replace_by_one();
  bool replace_by_two();

  const StepReplayer& replayer_;
  Trials& trials_;
  Surroundings surroundings_;
  ReplayCast cast_;
  std::vector<ReplayStep> steps_;
  Failure failure_;
  std::function<bool()> out_of_time_;
  Luck luck_;
  std::optional<World> root_;
  std::vector<World> prefixes_;
  std::uint64_t events_ = 0;
  bool minimal_ = false;
};

}  // namespace orrery::sim
