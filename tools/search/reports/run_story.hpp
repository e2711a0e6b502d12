// The summary of a run in its report: which node led, which faults occurred, which node took over, and how long there
// was no leader. It works for any algorithm: a leader is a node whose role the system declares as active.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/trace/recorder.hpp"
#include "sim/trace/turns.hpp"

namespace orrery::tools {

class RunStory final : public trace::Recorder {
 public:
  struct Line {
    Duration at{};
    std::string text;
  };
  /// `plan` outlives it.
  explicit RunStory(const sim::Plan& plan);

  /// In time order. Omits roles that change constantly, such as which node is busy.
  [[nodiscard]] std::vector<Line> lines() const;

  void on_face(const sim::World& world, NodeId node) override;
  void on_fact(const sim::World& world, NodeId node, const Message& fact) override;

 private:
  /// The part of a node's state that a summary can mention.
  struct RoleAndTerm {
    std::uint64_t boot = 0;
    const RoleSpec* role = nullptr;
    std::string term{};
    bool operator==(const RoleAndTerm&) const = default;
  };
  /// A membership change of a system that places keys on nodes.
  struct PlacementChange {
    std::uint64_t event = 0;
    Duration at{};
    std::string cause{};   ///< "leave C"; empty if the system does not report it
    std::string effect{};  ///< "156 keys move"; likewise
  };

  [[nodiscard]] std::vector<Line> fault_and_leader_lines() const;
  /// The entry of the world's current event, which is added if it is new.
  PlacementChange& current_change(const sim::World& world);
  void take(const trace::TraceRecord& record);

  const System& system_;
  trace::Turns turns_;
  std::vector<PlacementChange> changes_;
  std::vector<RoleAndTerm> roles_;  // by node
};

}  // namespace orrery::tools
