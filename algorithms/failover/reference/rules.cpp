// The per-step checker. It passes each step to the audit of its process, and tracks the reachability properties.
#include "algorithms/failover/reference/rules.hpp"

#include <chrono>
#include <utility>
#include <vector>

#include "algorithms/failover/protocol/client.hpp"
#include "algorithms/failover/reference/audit_client.hpp"
#include "algorithms/failover/reference/audit_controller.hpp"
#include "algorithms/failover/reference/audit_monitor.hpp"
#include "algorithms/failover/reference/audit_node.hpp"
#include "algorithms/failover/scenario/initial.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::failover {

namespace {

class RuleJudge final : public Judge {
 public:
  explicit RuleJudge(std::shared_ptr<const Config> config);
  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return rule_infos(); }
  [[nodiscard]] bool concerns(const Step&) const override { return true; }
  void judge(const Step& step, Verdicts& verdicts) override;
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<RuleJudge>(*this); }
  bool recall(Remembered& memory) const override {
    memory.note_steps();
    memory.note_values("last fault", faulted_);
    return monitors_.size() <= 1;  // the check of a monitor reads those of the others
  }

 private:
  enum class Part : std::uint8_t { none, node, monitor, controller, client };
  struct Seat {
    Part part = Part::none;
    std::uint32_t rank = 0;
    Cow<AuditState> audit_state;
  };
  /// The last primaries of a shard.
  struct Succession {
    NodeId primary = no_node;
    Epoch epoch{};
    std::vector<Duration> times;
  };
  void note_service(Audit& audit, const NodeBeat& beat);

  std::shared_ptr<const Config> config_;
  std::uint64_t event_ = 0;             ///< of the last step
  Duration faulted_ = Duration::min();  ///< upper bound on the time of the last fault
  std::vector<Seat> seats_;             ///< by node id
  std::vector<Cow<NodeAudit>> nodes_;
  std::vector<Cow<MonitorAudit>> monitors_;
  std::vector<Cow<ControllerAudit>> controllers_;
  std::vector<Cow<ClientAudit>> clients_;
  Cow<std::vector<Succession>> successions_;  ///< by shard
};

RuleJudge::RuleJudge(std::shared_ptr<const Config> config)
    : config_(std::move(config)),
      seats_(config_->shard_of.size()),
      successions_(std::vector<Succession>(config_->members.size())) {
  const auto seat = [&](const std::vector<NodeId>& nodes, Part part, auto& audits) {
    for (const NodeId node : nodes) {
      Seat& own = seats_[node.value];
      own.part = part;
      own.rank = static_cast<std::uint32_t>(audits.size());
      audits.emplace_back();
      for (Message& record : founding_records(*config_, node))
        own.audit_state.write().journal.push_back(std::move(record));
    }
  };
  seat(config_->cast.nodes, Part::node, nodes_);
  seat(config_->cast.monitors, Part::monitor, monitors_);
  seat(config_->cast.controllers, Part::controller, controllers_);
  seat(config_->cast.clients, Part::client, clients_);
}

void RuleJudge::judge(const Step& step, Verdicts& verdicts) {
  // An event that is not a step of any process is a fault.
  if (step.kind != EventKind::fault && std::exchange(event_, step.event) + 1 != step.event) faulted_ = step.now;
  Seat& seat = seats_[step.node.value];
  if (seat.part == Part::none) return;
  AuditState& audit_state = seat.audit_state.write();
  if (step.kind == EventKind::fault) {
    audit_state.disturbed = step.now;
    return;
  }
  if (step.kind == EventKind::start) {
    for (auto rule = static_cast<std::size_t>(Rule::promotion_repeated); rule < rule_count; ++rule)
      verdicts.reach(rule, false);
    // A process that calls the store on behalf of others has its own protocol and properties.
    if (seat.part == Part::client && !touched<Client>(step)) seat.part = Part::none;
    if (seat.part == Part::none) return;
  }
  Audit audit(*config_, step, audit_state, verdicts);
  if (seat.part == Part::client) {
    audit_state.followed = audit_state.followed || step.kind == EventKind::start;
    return clients_[seat.rank].write().judge(audit);
  }
  audit.follow_journal(seat.part != Part::monitor || config_->log == nullptr);
  if (seat.part == Part::node) return nodes_[seat.rank].write().judge(audit);
  if (seat.part == Part::controller) return controllers_[seat.rank].write().judge(audit);
  if (step.kind == EventKind::timer) audit_state.clock.beware(step.now, faulted_, audit.options.heartbeat);
  monitors_[seat.rank].write().judge(audit, monitors_);
  if (const auto* beat = delivered<NodeBeat>(step); beat != nullptr && beat->serving) note_service(audit, *beat);
}

void RuleJudge::note_service(Audit& audit, const NodeBeat& beat) {
  const Step& step = audit.step;
  const Shard shard = config_->shard_of[step.from.value];
  for (const NodeId node : config_->members[shard]) {
    const Duration since = seats_[node.value].audit_state->disturbed;
    if (since != Duration::min() && step.now - since >= std::chrono::seconds(20))
      audit.reach(Rule::served_without_one, !step.world.up(node));
  }
  if (beat.epoch <= (*successions_)[shard].epoch) return;
  Succession& succession = successions_.write()[shard];
  succession.epoch = beat.epoch;
  if (std::exchange(succession.primary, step.from) == step.from) return;
  std::erase_if(succession.times, [&](Duration at) { return step.now - at > std::chrono::seconds(5); });
  succession.times.push_back(step.now);
  audit.reach(Rule::primaries_fall, succession.times.size() >= 4);
}

}  // namespace

std::unique_ptr<Judge> make_rule_judge(std::shared_ptr<const Config> config) {
  return std::make_unique<RuleJudge>(std::move(config));
}

}  // namespace orrery::failover
