// Draft: what stands around the steps of a shrunk scenario: the system and what little else of the original file the
// failure needs. It makes the worlds in which steps are tried, and the file that is written in the end.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/scenario/load.hpp"
#include "sim/shrink/shrinker.hpp"
#include "sim/shrink/step_recorder.hpp"
#include "tools/engine/shrink/step_words.hpp"

namespace orrery::tools {

/// What the network of a scenario says of the order of messages, as a network that says nothing else; empty: nothing.
/// Whoever leaves it out lets messages overtake each other that never would.
[[nodiscard]] Json order_in(const Json& file);

class Draft {
 public:
  /// How much of the original's surroundings is kept.
  enum class Keep : std::uint8_t {
    system,      ///< the system with its options, the mutants and the claims, and that links are ordered
    everything,  ///< also what nodes, disks, clocks and links of the original are like; then all its nodes stay
  };

  /// `original`: the document of the run that failed, resolved for its `seed`. `plan`: its plan. `claim`: the one that
  /// fell; claims that the file wrote itself are kept for it alone. `operation`: any that the system has, to bring
  /// clients into being.
  Draft(const Json& original, const sim::Plan& plan, std::uint64_t seed, std::span<const sim::StepRecorder::Act> acts,
        std::string claim, std::string operation, Keep keep);

  /// The plan of a world of this cast, with nothing but what steps do to it; nothing: there can be none. With the luck
  /// of the recorded run messages and disks take no time, so that its times can be kept.
  [[nodiscard]] std::optional<sim::Plan> plan(const sim::ReplayCast& cast, sim::Shrinker::Luck luck) const;
  /// The world of that plan.
  [[nodiscard]] std::optional<sim::World> world(const sim::ReplayCast& cast, sim::Shrinker::Luck luck) const;
  /// With which worlds are made.
  [[nodiscard]] std::uint64_t seed() const { return seed_; }
  /// The whole file, with these members about it first and `steps`, `check` and `expect` at its end.
  [[nodiscard]] Json file(const sim::ReplayCast& cast, std::span<const sim::ReplayStep> steps,
                          const sim::StepReplayer& replayer, const Json& about) const;
  [[nodiscard]] StepNames names(const sim::ReplayCast& cast) const;
  /// Whether a file can express these steps. A merged step may fire timers that have different names.
  [[nodiscard]] bool can_write(const sim::ReplayCast& cast, std::span<const sim::ReplayStep> steps) const;

  /// Numbers among the system's options that are above their least, by name: with smaller batches and windows more is
  /// told by one step.
  [[nodiscard]] std::vector<std::string> counts() const;
  /// Puts one of them at its least.
  void lower(const std::string& count);

  /// The same with no known mistake on.
  [[nodiscard]] Draft without_mutants() const;

  /// What else could be left out: paths of members, such as `/system/heartbeat`.
  [[nodiscard]] std::vector<std::string> removable() const;
  /// Leaves one of them out.
  void remove(const std::string& path);

 private:
  void keep_surroundings(const Json& original, const sim::Plan& plan);
  void keep_claims(const Json& original, const sim::Plan& plan);
  [[nodiscard]] Json frame(const sim::ReplayCast& cast, const StepNames& names) const;

  const System* system_;
  std::string claim_;
  std::string operation_;
  std::vector<Json> acts_;                // by ReplayStep::action: verb and parameters, the verb first
  std::uint64_t seed_;                    // of the recorded run
  Json kept_ = Json::object();            // members of the file: system, mutants, check and so on
  Json order_;                            // order_in() the original
  std::vector<std::string> added_names_;  // of the nodes that the system adds itself
  std::vector<std::span<const std::string>> added_timers_;  // likewise
  std::vector<std::string> fixed_names_;                    // Keep::everything: of all nodes of the original
};

}  // namespace orrery::tools
