// Names the invariants, and passes each step to the checker of its node.
#include "algorithms/locking/invariants/steps/step_claims.hpp"

#include <array>
#include <utility>
#include <variant>

#include "algorithms/locking/invariants/steps/clients.hpp"
#include "algorithms/locking/invariants/steps/lease_servers.hpp"
#include "algorithms/locking/invariants/steps/storages.hpp"
#include "algorithms/locking/invariants/work.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::locking {

std::span<const ClaimInfo> step_claim_infos() {
  static constexpr std::array infos{
      rule_claim("lock.confirmed_by_quorum", "A client relies only on what was confirmed",
                 "A client holds a lock only while a request that enough servers have confirmed covers it, timed from "
                 "when the request was sent (Gray and Cheriton, 1989). A write or the release of a lease succeeds "
                 "only if it was confirmed."),
      rule_claim("lock.used_while_held", "A client uses only a lock that it holds",
                 "A client renews a lock, finishes work under it, or with `check_before_write` writes under it, only "
                 "while it holds it. A write carries the token of that hold."),
      rule_claim("lock.requests_distinct", "No request can be mistaken for an earlier one",
                 "A client never reuses the identity of an attempt that has ended, or the request numbers and sessions "
                 "that it had before a restart."),
      rule_claim("lock.acknowledged_is_kept", "What is acknowledged is kept",
                 "A lease server, a replica or the storage acknowledges a change only once it and all before it are "
                 "stored as the options require, and never goes back behind it."),
      rule_claim("lock.stored_is_answered", "A stored write is acknowledged",
                 "The storage acknowledges a write as soon as the disk reports it durable."),
      rule_claim("lock.lease_kept", "A lease lasts exactly as long as it was granted",
                 "Until a lease is released or has run out on the server's clock, only its holder can extend or "
                 "release it. From then on, any client can acquire the lock.",
                 "!expiry_clock=wall"),
      rule_claim("lock.fenced_only_if_stale", "The latest holder can write",
                 "The storage rejects a write only if it has received one with a higher fencing token."),
  };
  static_assert(infos.size() == static_cast<std::size_t>(StepClaim::fenced_only_if_stale) + 1);
  return infos;
}

BundleSpec add_step_claims(System& system, std::span<const StepClaim> claims) {
  BundleSpec own{"protocol", {}};
  for (const StepClaim claim : claims)
    own.claims.emplace_back(step_claim_infos()[static_cast<std::size_t>(claim)].name);
  for (BundleSpec& bundle : system.bundles) {
    bundle.claims.append_range(own.claims);
    bundle.claims.emplace_back(work_claim.name);
  }
  return own;
}

namespace {

class StepChecker final : public Judge {
 public:
  StepChecker(std::span<const StepClaim> claims, std::shared_ptr<const std::vector<StepSettings>> settings)
      : claims_(std::make_shared<const ClaimChoice<StepClaim>>(step_claim_infos(), claims)),
        settings_(std::move(settings)),
        nodes_(settings_->size(), Cow<Node>()) {
    for (std::size_t i = 0; i < nodes_.size(); ++i) {
      if ((*settings_)[i].role == StepSettings::Role::lease_server) nodes_[i].write() = LeaseServerChecker();
      if ((*settings_)[i].role == StepSettings::Role::storage) nodes_[i].write() = StorageChecker();
    }
  }

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return claims_->infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.kind != EventKind::fault && (*settings_)[step.node.value].role != StepSettings::Role::unchecked;
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<StepChecker>(*this); }
  bool recall(Remembered& memory) const override {
    memory.note_steps();
    return true;
  }

  void judge(const Step& seen, Verdicts& verdicts) override {
    const NodeStep step{seen, *claims_, verdicts};
    std::visit([&](auto& checker) { checker.on_step(step, (*settings_)[step.node.value]); },
               nodes_[step.node.value].write());
  }

 private:
  using Node = std::variant<ClientChecker, LeaseServerChecker, StorageChecker>;

  std::shared_ptr<const ClaimChoice<StepClaim>> claims_;
  std::shared_ptr<const std::vector<StepSettings>> settings_;
  std::vector<Cow<Node>> nodes_;  // by NodeId
};

}  // namespace

std::unique_ptr<Judge> make_step_checker(std::span<const StepClaim> claims,
                                         std::shared_ptr<const std::vector<StepSettings>> nodes) {
  return std::make_unique<StepChecker>(claims, std::move(nodes));
}

}  // namespace orrery::locking
