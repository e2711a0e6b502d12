// Names the invariants, and passes each step to the checker of its node.
#include "algorithms/store/invariants/steps/step_claims.hpp"

#include <array>
#include <variant>
#include <vector>

#include "algorithms/process/exploring.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/store/invariants/steps/clients.hpp"
#include "algorithms/store/invariants/steps/decisions.hpp"
#include "algorithms/store/invariants/steps/replicas.hpp"
#include "algorithms/store/invariants/steps/routers.hpp"

namespace orrery::store {

std::span<const ClaimInfo> step_claim_infos() {
  static constexpr std::array infos{
      rule_claim("store.answers_follow_quorums", "Every answer rests on majorities",
                 "A router writes or returns a value only after a majority of each active configuration has reported "
                 "nothing newer, and answers only once a majority of the newest has it (Attiya, Bar-Noy and Dolev)."),
      rule_claim("store.rounds_unique", "No request can be mistaken for an earlier one",
                 "A router never reuses or revives a round, and a client never reuses a session, even after a "
                 "restart."),
      rule_claim("store.put_executed_once", "A put is executed once",
                 "Of all routers, at most one executes a put, once, and with one version that no other put has."),
      rule_claim("store.retries_served", "A lost message does not stall an operation",
                 "While a client waits, its router resends to the replicas that have not replied. It repeats its "
                 "answer if the client asks again."),
      rule_claim("store.outcome_is_known", "A client reports only answers",
                 "An operation succeeds or fails only with an answer to that very request. Otherwise its outcome is "
                 "unknown."),
      rule_claim("store.promises_are_durable", "What a node reports survives its crash",
                 "A reply, a handoff batch, a heartbeat or a new ring leaves a node only once what it reports is on "
                 "disk."),
      rule_claim("store.old_epochs_sealed", "No request of another epoch is served",
                 "A storage node serves no request of another epoch, and no read of a configuration that it has "
                 "retired (Lamport, Malkhi and Zhou, 2009)."),
      rule_claim("store.versions_grow", "A replica never goes back to an older version",
                 "A storage node never stores or reports an older version of a key than it has stored or "
                 "acknowledged."),
      rule_claim("store.handoff_complete", "A handoff leaves no key behind",
                 "A new replica reports that it has its data only after a majority of the old ones has sent every key. "
                 "Old replicas keep their keys until a majority of the new ones has reported that."),
      rule_claim("store.members_follow_heartbeats", "The ring changes when it must, and only then",
                 "A node leaves the ring only if it is silent for `suspect_after` or an operator removes it, and then "
                 "it does if enough others are alive. Each live member is in the ring, with its disk and weight."),
  };
  static_assert(infos.size() == static_cast<std::size_t>(StepClaim::members_follow_heartbeats) + 1);
  return infos;
}

namespace {

class StepChecker final : public Judge {
 public:
  explicit StepChecker(std::shared_ptr<const Config> config)
      : config_(std::move(config)), nodes_(config_->names.size(), Cow<Node>()) {
    nodes_[config_->coordinator.value].write() = DecisionChecker();
    for (const NodeId router : config_->routers) nodes_[router.value].write() = RouterChecker();
    for (const NodeId replica : config_->storage()) nodes_[replica.value].write() = ReplicaChecker();
  }

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return step_claim_infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.kind != EventKind::fault && step.kind != EventKind::durable;
  }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<StepChecker>(*this); }
  bool recall(Remembered& memory) const override {
    memory.note_steps();
    return true;
  }

  void judge(const Step& seen, Verdicts& verdicts) override {
    const StoreStep step{seen, *config_, verdicts};
    std::visit([&](auto& checker) { checker.on_step(step); }, nodes_[step.node.value].write());
  }

 private:
  using Node = std::variant<ClientChecker, RouterChecker, ReplicaChecker, DecisionChecker>;

  std::shared_ptr<const Config> config_;
  std::vector<Cow<Node>> nodes_;  // by NodeId
};

}  // namespace

std::unique_ptr<Judge> make_step_checker(std::shared_ptr<const Config> config) {
  return std::make_unique<StepChecker>(std::move(config));
}

}  // namespace orrery::store
