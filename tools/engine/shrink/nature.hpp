// Nature: the features that distinguish two violations of the same property. During minimization a run violates its
// property in many ways, and some are unrelated to the original failure: they are a different bug, or no bug at all.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sim/plan/plan.hpp"
#include "sim/world/observer.hpp"
#include "tools/engine/signature/failure_signature.hpp"

namespace orrery::tools {

struct Nature {
  std::vector<std::string> signature;  ///< the failure signature, as in campaigns
  std::string reason{};            ///< that the violation cites
  bool under_fault = false;        ///< a fault was active
  std::string output{};            ///< how an unmodified binary failed, as in Remarks
  bool over_budget = false;        ///< more servers were faulty at once than the fault budget allows
  bool left_down = false;          ///< a crashed binary had not been restarted
  std::set<std::string> faults{};  ///< the kinds that have fired, as in FailureCause
  std::optional<std::set<std::string>> needed_faults{};  ///< those of them that a campaign has found it to need
};

/// Whether both are probably caused by the same bug. `found` is the original failure.
[[nodiscard]] bool is_alike(std::string_view claim, const Nature& found, const Nature& other);

/// Observes a run that violates a property.
class NatureObserver final : public sim::Observer {
 public:
  explicit NatureObserver(const sim::Plan& plan) : plan_(plan), signature_(plan) {}

  void on_event(const sim::World& world, const sim::Event& event) override;
  void on_send(const sim::World& world, sim::SendId send, sim::Link link, const Message& message,
               sim::SendId copy_of) override {
    signature_.on_send(world, send, link, message, copy_of);
  }
  void on_face(const sim::World& world, NodeId node) override { signature_.on_face(world, node); }
  void on_fault(const sim::World& world, const FaultNote& note) override;
  void on_violation(const sim::World& world, const sim::Violation& violation) override;

  /// `output` is the signature in the run's Remarks.
  [[nodiscard]] Nature nature(std::string_view output = {}) const;

 private:
  const sim::Plan& plan_;
  campaign::SignatureObserver signature_;
  int in_force_ = 0;
  bool has_new_fault_ = false;  // its effect shows only after its event
  Nature nature_;
};

}  // namespace orrery::tools
