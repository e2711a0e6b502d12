// Replies, cancellations and the messages of the store cost nothing here. Each hop earns its own messages when a
// request arrives, so a network that duplicates requests raises the budget too.
#include "algorithms/cluster/balancing/invariants/budget.hpp"

#include <algorithm>

#include "algorithms/process/message_budget.hpp"

namespace orrery::balancing {
namespace {

std::uint64_t message_cost(const Message& message) {
  const bool counts = message.as<Request>() != nullptr || message.as<Serve>() != nullptr ||
                      message.as<Check>() != nullptr || message.as<monitoring::Report>() != nullptr ||
                      message.as<monitoring::Standing>() != nullptr || message.as<monitoring::Recycle>() != nullptr;
  return counts ? 1 : 0;
}

std::uint64_t earned_messages(const Config& config, const Step& step) {
  const std::uint64_t backends = config.backends.size();
  if (step.kind == EventKind::arrival) return std::max(step.inputs.operation->retry.attempts, 1U);
  if (step.kind == EventKind::start)  // a balancer begins with a round of health checks
    return config.balancer_of[step.node.value] != Config::no_slot ? backends : 0;
  if (step.kind != EventKind::deliver) return 0;
  if (step.message->as<Request>() != nullptr) return config.options_of(step.node).retry.most_attempts(backends);
  return step.message->as<monitoring::Report>() != nullptr ? config.balancers.size() : 0;
}

std::uint64_t periodic_messages(const Config& config, const Activity& activity) {
  std::uint64_t per_backend = 0;
  for (const NodeId balancer : config.balancers)
    if (const HealthOptions& health = config.options_of(balancer).health; health.checks)
      per_backend += activity.ticks(health.interval);
  // A report, an order to restart, and a verdict for each balancer.
  const monitoring::Config& monitoring = *config.monitoring;
  per_backend +=
      monitoring.monitors.size() * (2 + config.balancers.size()) * activity.ticks(monitoring.options.monitor.interval);
  return per_backend * config.backends.size();
}

}  // namespace

std::unique_ptr<Judge> make_message_budget_checker(const std::shared_ptr<const Config>& config) {
  return make_budget_checker(std::make_shared<const MessageBudget>(MessageBudget{
      .property = budget_claim,
      .allowed = [config](const Activity& activity) { return activity.earned + periodic_messages(*config, activity); },
      .earned = [config](const Step& step) { return earned_messages(*config, step); },
      .cost = message_cost}));
}

}  // namespace orrery::balancing
