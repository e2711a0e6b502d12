// An operator's request goes to one monitor after another. A monitor that cannot act on it does not reply.
#include "algorithms/failover/protocol/operators.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/failover/protocol/rules.hpp"

namespace orrery::failover {

namespace {

constexpr Site site_node("failover.transfer");

Message parse_transfer(std::span<const std::string_view> arguments) {
  if (arguments.size() != 1)
    throw OperationError(fmt::format("expected the name of one node, got {} argument(s)", arguments.size()));
  return Message::of(MakePrimary{std::string(arguments.front())});
}

Message generate(Picker& picker, const WorkloadShape& shape, NodeId, std::uint64_t) {
  ENSURE(shape.servers != nullptr && !shape.servers->empty());
  const std::vector<std::string>& nodes = *shape.servers;
  return Message::of(MakePrimary{nodes[picker.pick(site_node, static_cast<std::uint32_t>(nodes.size()))]});
}

void ask(Context& context, const Config& config, OrderUnderWay& order) {
  const std::vector<NodeId>& monitors = config.cast.monitors;
  context.send_now(monitors[order.asked++ % monitors.size()], Message::of(TransferOrder{order.number, order.to}));
  order.due = std::min(order.deadline, context.now() + config.options_of(context.self()).client_retry);
}

}  // namespace

void Orders::begin(Context& context, const Config& config, const Operation& operation) {
  const NodeId to = config.node_called(operation.command.as<MakePrimary>()->node);
  if (to == no_node) return context.finish(operation.id, Outcome::fail);
  const Monotonic deadline =
      config.rules->transfer_deadline(operation, config.options_of(context.self()), context.now());
  under_way.push_back({operation.id, ++given, to, 0, deadline, {}});
  ask(context, config, under_way.back());
}

void Orders::take(Context& context, const TransferDone& done) {
  const auto order = std::find_if(under_way.begin(), under_way.end(),
                                  [&](const OrderUnderWay& each) { return each.number == done.number; });
  if (order == under_way.end()) return;
  context.finish(order->operation, Outcome::ok);
  under_way.erase(order);
}

void Orders::wake(Context& context, const Config& config) {
  std::erase_if(under_way, [&](const OrderUnderWay& order) {
    if (context.now() < order.deadline) return false;
    context.finish(order.operation, Outcome::unknown);
    return true;
  });
  for (OrderUnderWay& order : under_way) {
    if (context.now() < order.due) continue;
    context.ask_again(order.operation);
    ask(context, config, order);
  }
}

Monotonic Orders::due() const {
  Monotonic next = Monotonic::max();
  for (const OrderUnderWay& order : under_way) next = std::min(next, order.due);
  return next;
}

std::vector<OperationSpec> operators_operations() {
  return {change_operation<MakePrimary>(
      {"transfer", "transfer NODE", "makes the node the primary of its shard, by a handover from the current primary",
       parse_transfer})};
}

WorkloadSpec operators_workload() {
  WorkloadSpec spec;
  spec.kind = "operators";
  spec.about = "simulated administrators who ask primaries to hand their role over to other nodes";
  spec.operations = {"transfer"};
  spec.generate = generate;
  spec.ignores = "keys skew";
  return spec;
}

}  // namespace orrery::failover
