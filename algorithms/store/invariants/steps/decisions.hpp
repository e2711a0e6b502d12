// Invariants about the coordinator: each ring follows from heartbeats and operators' commands, a handoff ends only when
// the data has moved, and both are on disk before anybody learns of them.
#pragma once

#include <map>
#include <vector>

#include "algorithms/store/invariants/steps/step_claims.hpp"
#include "algorithms/store/protocol/messages.hpp"
#include "algorithms/store/protocol/records.hpp"

namespace orrery::store {

class DecisionChecker {
 public:
  void on_step(const StoreStep& step);

 private:
  /// What the coordinator can know of a storage node.
  struct Known {
    Wanted wanted{};
    Monotonic heard{};          ///< its last heartbeat, or the coordinator's start
    Incarnation incarnation{};  ///< by that heartbeat; 0: there was none
  };

  void on_start(const StoreStep& step);
  void apply(const Message& record);
  void check_new_ring(const StoreStep& step, const Configuration& ring) const;
  void check_ring_is_current(const StoreStep& step) const;
  void check_handoff_end(const StoreStep& step, const View& view) const;
  void check_durable(const StoreStep& step, const Send& send) const;
  [[nodiscard]] bool is_logged(const Config& config, const Message& command) const;
  /// Whether it should be a member, and has not been silent for too long.
  [[nodiscard]] bool may_stay(const StoreStep& step, NodeId node) const;

  View view_;                 ///< by the log
  std::vector<Known> nodes_;  ///< by NodeId
  std::map<Identity, Epoch> synced_;
  Lsn appended_{};
};

}  // namespace orrery::store
