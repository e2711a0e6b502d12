// The store's seeded bugs. Each overrides the rule that it breaks.
#include "algorithms/store/mutants/mutants.hpp"
#include "algorithms/store/protocol/rules.hpp"

namespace orrery::store {
namespace {

class MutatedRules final : public Rules {
 public:
  explicit MutatedRules(Mutants<Mutant> mutants) : mutants_(mutants) {}

  std::string name_on_ring(const Config& config, Identity member) const override {
    const std::string name = Rules::name_on_ring(config, member);
    return on(Mutant::points_follow_disk) ? name + '#' + std::to_string(member.incarnation.value) : name;
  }

  Incarnation new_incarnation(Wall now) const override {
    return on(Mutant::wiped_keeps_identity) ? Incarnation{1} : Rules::new_incarnation(now);
  }
  void persist_view(Context& context, const View& view) const override {
    if (!on(Mutant::epoch_not_durable)) Rules::persist_view(context, view);
  }
  bool serves(Stamp own, Stamp request) const override {
    return on(Mutant::stale_router_accepted) ? request.epoch <= own.epoch : Rules::serves(own, request);
  }
  bool write_replaces(Version stored, Version written) const override {
    return on(Mutant::last_write_wins) ? written != stored : Rules::write_replaces(stored, written);
  }
  void acknowledge(Context& context, NodeId router, const WriteReply& reply) const override {
    if (on(Mutant::ack_before_durable)) return context.send_now(router, reply);
    Rules::acknowledge(context, router, reply);
  }
  bool keeps(const Layout& layout, Segment segment, Identity self) const override {
    return on(Mutant::forgets_at_once) ? layout.holds(layout.newest(), segment, self)
                                       : Rules::keeps(layout, segment, self);
  }
  bool hands_off(const Layout& layout, Segment segment, Identity self, Identity taker) const override {
    return on(Mutant::streams_everything) || Rules::hands_off(layout, segment, self, taker);
  }
  void schedule_pull_retry(Context& context, const Options& options) const override {
    if (!on(Mutant::pull_not_retried)) Rules::schedule_pull_retry(context, options);
  }
  bool is_next_batch(const Giver& giver, const HandOff& batch) const override {
    return on(Mutant::any_part_counts) || Rules::is_next_batch(giver, batch);
  }
  bool handoff_replaces(Version stored, Version handed) const override {
    return on(Mutant::handoff_overwrites_newer) ? handed != stored : Rules::handoff_replaces(stored, handed);
  }
  Epoch epoch_to_report(const StorageState& state) const override {
    return on(Mutant::synced_when_told) ? state.view.stamp().epoch : Rules::epoch_to_report(state);
  }

  void restart(Routed& operation) const override {
    if (on(Mutant::put_begun_anew)) operation.versioned = false;
    Rules::restart(operation);
  }
  std::uint64_t number_round(RouterState& state, const Routed& operation) const override {
    return on(Mutant::answers_of_any_round) ? operation.number : Rules::number_round(state, operation);
  }
  std::uint32_t first_configuration_to_read(const Layout& layout) const override {
    return on(Mutant::newest_majority_only) ? layout.newest() : Rules::first_configuration_to_read(layout);
  }
  bool counts_reply(const Routed& operation, NodeId replica) const override {
    return (on(Mutant::answer_counts_twice) && operation.round == Round::write) ||
           Rules::counts_reply(operation, replica);
  }
  bool must_write_back(bool is_on_majority) const override {
    return !on(Mutant::no_read_repair) && Rules::must_write_back(is_on_majority);
  }
  void resend_to_replicas(Router& router, Context& context) const override {
    if (!on(Mutant::replicas_asked_once)) Rules::resend_to_replicas(router, context);
  }
  bool repeats_reply(const Asked& request) const override {
    return !on(Mutant::answer_not_kept) && Rules::repeats_reply(request);
  }

  void presume_alive(Watched& node, const MemberOf& member) const override {
    if (!on(Mutant::restart_suspects_all)) Rules::presume_alive(node, member);
  }
  void persist_command(Context& context, const Wanted& wanted) const override {
    if (!on(Mutant::order_not_written)) Rules::persist_command(context, wanted);
  }
  bool needs_new_epoch(const std::vector<MemberOf>& ring, const std::vector<MemberOf>& desired) const override {
    if (!on(Mutant::weight_change_ignored)) return Rules::needs_new_epoch(ring, desired);
    return !std::ranges::equal(ring, desired, {}, &MemberOf::identity, &MemberOf::identity);
  }
  void announce(Context& context, NodeId to, const Message& update) const override {
    if (on(Mutant::same_epoch_twice)) return context.send_now(to, update);
    Rules::announce(context, to, update);
  }
  std::vector<NodeId> nodes_to_update(const Config& config, NodeId sender, bool is_outdated) const override {
    return on(Mutant::heartbeat_updates_all) ? config.storage() : Rules::nodes_to_update(config, sender, is_outdated);
  }
  bool is_handoff_complete(const CoordinatorState& state, const Config& config) const override {
    return on(Mutant::owner_before_data) || Rules::is_handoff_complete(state, config);
  }
  void persist_end_of_handoff(Context& context, const View& view) const override {
    if (!on(Mutant::end_not_written)) Rules::persist_end_of_handoff(context, view);
  }

  bool is_reply_to(kv::Serial request, const Answer& reply) const override {
    return on(Mutant::any_serial_counts) || Rules::is_reply_to(request, reply);
  }
  bool may_change_router(const Message& command) const override {
    return on(Mutant::put_to_next_router) || Rules::may_change_router(command);
  }
  Outcome outcome_of_timeout() const override {
    return on(Mutant::timeout_is_failure) ? Outcome::fail : Rules::outcome_of_timeout();
  }

 private:
  [[nodiscard]] bool on(Mutant mutant) const { return mutants_.on(mutant); }

  Mutants<Mutant> mutants_;
};

}  // namespace

std::shared_ptr<const Rules> rules_with(std::uint64_t mutants) {
  if (mutants == 0) return std::make_shared<const Rules>();
  return std::make_shared<const MutatedRules>(Mutants<Mutant>(mutants));
}

}  // namespace orrery::store
