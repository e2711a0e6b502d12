// Ports are shut one order after another; each takes the device's time.
#include "algorithms/failover/protocol/controller.hpp"

#include <algorithm>

#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/records.hpp"

namespace orrery::failover {

namespace {
constexpr Site site_fence("failover.fence_time");
}

Port& Controller::port_of(NodeId node) {
  const auto at = std::find_if(state.ports.begin(), state.ports.end(), [&](const Port& p) { return p.node == node; });
  return at != state.ports.end() ? *at : state.ports.emplace_back(Port{node, {}});
}

void Controller::on_start(Context& context, const Durable& durable) {
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) return context.halt(cut.broken);
  for (std::uint64_t i = 0; i < cut.usable; ++i)
    if (const auto* closed = durable.records[i].content.as<PortClosed>()) port_of(closed->of).least = closed->epoch;
}

void Controller::on(Context& context, NodeId from, const FenceOrder& order) {
  if (order.epoch <= port_of(order.of).least) return report(context, {from, order});
  // One that is repeated, or of an epoch that is over, would only keep the next waiting.
  const Work wanted{from, order};
  if (std::find(state.works.begin(), state.works.end(), wanted) != state.works.end()) return;
  for (std::size_t i = state.works.size(); i > 1; --i)
    if (state.works[i - 1].order.of == order.of && state.works[i - 1].order.epoch < order.epoch)
      state.works.erase(state.works.begin() + static_cast<std::ptrdiff_t>(i - 1));
  state.works.push_back({from, order});
  if (state.works.size() == 1)
    context.work(work_timer, context.pick(site_fence, config_->options_of(context.self()).fence_time));
}

void Controller::on_timer(Context& context, TimerId) {
  const Work work = state.works.front();
  state.works.erase(state.works.begin());
  if (!state.works.empty())
    context.work(work_timer, context.pick(site_fence, config_->options_of(context.self()).fence_time));
  Port& port = port_of(work.order.of);
  if (work.order.epoch > port.least) {
    port.least = work.order.epoch;
    context.append(Message::of(PortClosed{port.node, port.least}));
    context.observe(PortFenced{port.node, port.least});
    context.send(port.node, Message::of(PowerOff{port.least}));
  }
  report(context, work);
}

void Controller::report(Context& context, const Work& work) {
  context.send(work.coordinator, Message::of(FenceReport{work.order.of, work.order.epoch}));
}

void Controller::on(Context& context, NodeId from, const Outgoing& outgoing) {
  const Epoch least = port_of(from).least;
  if (outgoing.epoch < least) {
    // It may not have heard: the first time may be lost.
    context.send_now(from, Message::of(PowerOff{least}));
    return context.observe(Blocked{from, outgoing.epoch});
  }
  if (outgoing.index != Index{}) context.observe(Acknowledged{outgoing.shard, outgoing.epoch, outgoing.index, from});
  context.send_now(outgoing.to, outgoing.answer);
}

ControllerFace Controller::face() const {
  ControllerFace face;
  for (const Port& port : state.ports) face.epoch = std::max(face.epoch, port.least);
  return face;
}

}  // namespace orrery::failover
