// Time is counted in the observer's own rounds, from the arrival of the last message that the backend sent while it
// could serve. Pauses, clock faults and delayed messages therefore cause no false alarm.
#include "algorithms/cluster/balancing/invariants/outages.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "algorithms/cluster/balancing/protocol/backend.hpp"
#include "algorithms/cluster/balancing/protocol/balancer.hpp"
#include "algorithms/cluster/monitoring/protocol/facts.hpp"
#include "algorithms/process/cited_evidence.hpp"

namespace orrery::balancing {
namespace {

bool is_sign_of_life(const Message& message) {
  return message.as<Healthy>() != nullptr || message.as<monitoring::Report>() != nullptr;
}

class OutageChecker final : public Judge {
 public:
  explicit OutageChecker(std::shared_ptr<const Config> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return {&outage_claim, 1}; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<OutageChecker>(*this); }

  [[nodiscard]] bool concerns(const Step& step) const override {
    if (is_backend(step.node)) return config_->metered && step.process.as<Backend>()->state.away;
    if (step.kind == EventKind::deliver) return is_sign_of_life(*step.message);
    return (step.kind == EventKind::start || step.kind == EventKind::timer) &&
           (config_->balancer_of[step.node.value] != Config::no_slot ||
            config_->monitoring->monitor_of[step.node.value] != Config::no_slot);
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    if (is_backend(step.node)) return note_misleading_messages(step);
    std::vector<std::uint32_t>& rounds = silent_rounds_[step.node];
    if (step.kind == EventKind::start) return rounds.assign(config_->backends.size(), 0);
    if (step.kind == EventKind::deliver) {
      if (!misleading_.contains({step.from, step.message->hash()})) rounds[slot_of(step.from)] = 0;
      return;
    }
    const auto count_round = [&](NodeId backend, bool is_called_healthy, std::uint32_t limit) {
      const std::uint32_t count = ++rounds[slot_of(backend)];
      const bool is_up = step.world.up(backend);
      if (is_up && !step.world.process(backend).as<Backend>()->state.away) return;
      verdicts.check(0, !is_called_healthy || count <= limit + 2, step.node, [&] {
        return cited(step.world, "{} is {}, but is still considered healthy after {} intervals", backend,
                     is_up ? "restarting" : "down", count);
      });
    };
    for (const Effect& effect : step.effects) {
      const auto* send = std::get_if<Send>(&effect);
      if (send == nullptr) continue;
      if (send->message.as<Check>() != nullptr)
        count_round(send->to, step.process.as<Balancer>()->state.watched[slot_of(send->to)].health.up,
                    config_->options_of(step.node).health.unhealthy);
      else if (const auto* status = send->message.as<monitoring::Standing>();
               status != nullptr && send->to == config_->balancers.front())
        count_round(status->node, !is_out(status->state), config_->monitoring->options.monitor.stale);
    }
  }

 private:
  [[nodiscard]] Slot slot_of(NodeId node) const { return config_->slot_of[node.value]; }
  [[nodiscard]] bool is_backend(NodeId node) const { return slot_of(node) != Config::no_slot; }

  void note_misleading_messages(const Step& step) {
    const auto begins_restart = [](const Effect& effect) {
      const auto* observe = std::get_if<Observe>(&effect);
      return observe != nullptr && observe->fact.as<monitoring::Restarted>() != nullptr;
    };
    if (std::ranges::any_of(step.effects, begins_restart)) return;
    for (const Effect& effect : step.effects)
      if (const auto* send = std::get_if<Send>(&effect); send != nullptr && is_sign_of_life(send->message))
        misleading_.emplace(step.node, send->message.hash());
  }

  std::shared_ptr<const Config> config_;
  std::map<NodeId, std::vector<std::uint32_t>> silent_rounds_;  // by observer and slot
  std::set<std::pair<NodeId, std::uint64_t>> misleading_;       // hashes of what backends sent while they restarted
};

}  // namespace

std::unique_ptr<Judge> make_outage_checker(std::shared_ptr<const Config> config) {
  return std::make_unique<OutageChecker>(std::move(config));
}

}  // namespace orrery::balancing
