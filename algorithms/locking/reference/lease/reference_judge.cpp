// Runs a reference model for each node. The model gets the node's inputs, but not its state, `Face` or facts. A
// server's state is only compared with the model's afterwards.
#include "algorithms/locking/reference/lease/reference_judge.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "algorithms/locking/protocol/lease/lease_server.hpp"
#include "algorithms/locking/reference/followed.hpp"
#include "algorithms/locking/reference/lease/reference.hpp"
#include "algorithms/locking/reference/lease/reference_client.hpp"
#include "algorithms/locking/reference/reference_storage.hpp"
#include "algorithms/process/exploring.hpp"

namespace orrery::locking {

std::span<const Rule> lease_rules(bool independent) {
  using enum Rule;
  // Redlock has neither replicas nor tokens, so the last two rules do not apply to it.
  static constexpr std::array all{
      grants_what_is_free,   frees_what_is_owned,   expires_on_time,      extends_what_is_held, answers_when_safe,
      restarts_from_disk,    follows_newest_epoch,  writes_kept,          answer_fits_question, asks_again,
      taken_by_quorum,       failed_attempt_undone, renews_what_it_holds, belief_ends_on_time,  release_seen_through,
      writes_under_own_lock, stale_answer,          late_renewal,         replicates_in_order,  fences_older_tokens};
  return std::span<const Rule>(all).first(all.size() - (independent ? 2 : 0));
}

void reference::compare(const Lessor& model, const Step& step, const Duties& must) {
  const auto* server = step.process.as<LeaseServer>();
  if (server == nullptr) return;
  const LeaseServerState& state = server->state;
  const ServerRole role = model.role == Lessor::Role::primary   ? ServerRole::primary
                          : model.role == Lessor::Role::replica ? ServerRole::replica
                                                                : ServerRole::shut;
  const FieldCheck same(step, must.rules, must.verdicts);
  same(must.governing(), "role", state.role, role);
  same(must.governing(), "epoch", state.epoch, model.epoch);
  same(must.governing(), "table.leases", state.table.leases, model.leases);
}

namespace {

class LeaseReferenceJudge final : public Judge {
 public:
  explicit LeaseReferenceJudge(std::shared_ptr<const NodeConfigs<LeaseConfig>> configs)
      : configs_(std::move(configs)),
        rules_(std::make_shared<const Rules>(rule_infos(), lease_rules(configs_->front()->independent))) {}
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return rules_->infos(); }
  [[nodiscard]] bool concerns(const Step& step) const override { return step.kind != EventKind::fault; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<LeaseReferenceJudge>(*this); }
  bool recall(Remembered& memory) const override {
    memory.note_steps();
    return true;
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    const LeaseConfig& config = *configs_->at(step.node.value);
    if (step.node == config.storage)
      storage_.judge(step, *rules_, verdicts, !config.independent && config.options.fencing);
    else if (std::ranges::find(config.servers, step.node) != config.servers.end())
      servers_.judge(step, *rules_, verdicts, config);
    else
      clients_.judge(step, *rules_, verdicts, config);
  }

 private:
  std::shared_ptr<const NodeConfigs<LeaseConfig>> configs_;
  std::shared_ptr<const Rules> rules_;
  Followed<reference::Lessor> servers_;
  Followed<reference::Lessee> clients_;
  Followed<reference::Store> storage_;
};

}  // namespace

std::unique_ptr<Judge> make_lease_reference_judge(std::shared_ptr<const NodeConfigs<LeaseConfig>> configs) {
  return std::make_unique<LeaseReferenceJudge>(std::move(configs));
}

}  // namespace orrery::locking
