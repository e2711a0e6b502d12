// Exposure notes how faults, load and checks overlap in a run, which is the evidence for a pass. It reads the world's
// counters only when a period with faults begins or ends. An operation that has changed the members or their roles
// counts like a fault.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "algorithms/process/doubt.hpp"
#include "sim/driver/written_claims.hpp"
#include "sim/faults/faults.hpp"

namespace orrery::sim {

/// The operations of workloads and scripts, and those of the system's own clients.
[[nodiscard]] LoadCounts load_so_far(const World& world);
/// How often properties that can be violated were evaluated, except those in System::generic_claims.
[[nodiscard]] std::uint64_t checks_so_far(const World& world, const WrittenClaims& written);

class Exposure {
 public:
  /// Call after every event in which a fault may have started or ended.
  void follow(const World& world, const Faults& faults, const WrittenClaims& written) {
    if (faults.tally() != seen_) note_change(world, faults, written);
  }
  /// Call instead of follow() for the faults that start before any node boots.
  void begin(const Faults& faults);

  /// Call after every event.
  void after(const World& world, const Director::Happening& happening, const WrittenClaims& written) {
    if (may_make_changes_) follow_changes(world, happening, written);
  }

  /// The operations that have succeeded in changing the members or their roles, in the order in which they began.
  [[nodiscard]] std::vector<const OperationRecord*> changes_made(const World& world) const;
  /// Whether a fault with an effect was in force at some time between the first operation and the last.
  [[nodiscard]] bool has_met_load(const World& world, const Faults& faults) const;
  /// The part of checks_so_far() that came after the start of the first fault with an effect.
  [[nodiscard]] std::uint64_t checks_after_fault(const World& world, const Faults& faults,
                                                 const WrittenClaims& written) const;

 private:
  /// Each fault has its own, because only the end of the run tells which had an effect.
  struct Readings {
    std::optional<std::uint64_t> checks_before;  ///< its first start
    std::optional<std::uint64_t>
        attempts_before;  ///< the operations that were over at its first start that the load met
  };

  void note_change(const World& world, const Faults& faults, const WrittenClaims& written);
  void follow_changes(const World& world, const Director::Happening& happening, const WrittenClaims& written);
  /// `open`: how many of the attempts are in progress. `checks` is called only when a fault has started for the first
  /// time.
  void note(const Faults& faults, std::uint64_t attempts, std::uint64_t open,
            const std::function<std::uint64_t()>& checks);
  [[nodiscard]] std::optional<std::uint64_t> earliest(std::optional<std::uint64_t> Readings::*reading,
                                                      const World& world, const Faults& faults) const;

  Faults::Tally seen_;
  bool may_make_changes_ = false;             // of the members or their roles
  std::size_t operations_seen_ = 0;           // of the world's history, which the next two index
  std::vector<std::size_t> awaited_changes_;  // operations that have begun, and have shown no effect yet
  std::vector<std::size_t> effective_changes_;
  std::optional<std::uint64_t> checks_before_change_;  // at the first effect of such an operation
  std::vector<Readings> readings_;                     // in the order of Plan::faults
  std::size_t starts_seen_ = 0;                        // of Faults::starts()
  std::vector<std::uint32_t> awaiting_load_;           // actions that meet the load only if they last until it begins
};

}  // namespace orrery::sim
