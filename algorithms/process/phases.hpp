// Phases divides a run into a setup without faults, the test itself, and final checks after the faults have healed. The
// system decides when each phase is over, because only it knows its jobs. The fault injector tells it how far the run
// has come, and does what it asks for.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/claim.hpp"

namespace orrery {

class Phases {
 public:
  struct Progress {
    Duration now{};
    bool faults_healed = false;  ///< no temporary fault is active, and none can still start
    bool time_is_up = false;     ///< the scenario's "duration" has passed
    Duration recovery_end{};     ///< once the faults have healed: when the scenario's "recovery" has passed since
    bool faults_started = false;
  };
  /// Something that had to happen by now, and has not.
  struct Overdue {
    std::string_view property;
    NodeId node = no_node;
    std::string evidence;
  };
  struct Requests {
    std::vector<NodeId> wake{};  ///< these get the timer NodeMachine::disk_answers at once
    std::optional<Overdue> overdue{};
  };

  virtual ~Phases() = default;
  /// Whether the run has jobs or readiness checks. If not, only finish() and the functions after it are called.
  [[nodiscard]] virtual bool is_active() const = 0;
  /// Called after every event, and at next_time().
  [[nodiscard]] virtual Requests advance(const WorldView& world, const Progress& progress) = 0;
  /// When advance() has to be called even if nothing else happens; Duration::max() for never.
  [[nodiscard]] virtual Duration next_time() const = 0;
  /// While it is true, faults that are due are postponed.
  [[nodiscard]] virtual bool is_setting_up() const = 0;
  /// Whether the final checks have ended, which ends the run.
  [[nodiscard]] virtual bool is_over() const = 0;
  /// Called once, when the run has reached its end without a violation.
  [[nodiscard]] virtual std::optional<Overdue> finish(const WorldView& world, Duration now) = 0;
  /// Called last, also if the scenario's "stop" ends the run, unless there is a violation.
  [[nodiscard]] virtual std::optional<Overdue> check_whole_run(const WorldView& world) = 0;
};

}  // namespace orrery
