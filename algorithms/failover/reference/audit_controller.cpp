// Checks which responses a controller forwards, and when it fences a port and reports that.
#include "algorithms/failover/reference/audit_controller.hpp"

#include <algorithm>

#include "algorithms/process/seen_by_claims.hpp"

namespace orrery::failover {

void ControllerAudit::judge(Audit& audit) {
  if (!audit.follows()) return;
  if (audit.step.kind == EventKind::start) {
    *this = {};
    ports_.resize(audit.config.shard_of.size());
    for (std::size_t i = 0; i < audit.audit_state().survived.value; ++i)
      if (const auto* closed = audit.audit_state().journal[i].as<PortClosed>())
        ports_[closed->of.value] = closed->epoch;
  }
  if (const auto* outgoing = delivered<Outgoing>(audit.step))
    judge_passing(audit, *outgoing);
  else
    judge_fencing(audit);
}

/// A node is notified each time that its response is blocked, because an earlier notification may have been lost.
void ControllerAudit::judge_passing(Audit& audit, const Outgoing& outgoing) const {
  const NodeId node = audit.step.from;
  const Epoch port = ports_[node.value];
  const bool passes = reference::passes(port, outgoing);
  const Message due = passes ? outgoing.answer : Message::of(PowerOff{port});
  std::uint32_t right = 0;
  std::uint32_t wrong = 0;
  for (const Effect& effect : audit.step.effects)
    if (const auto* send = std::get_if<Send>(&effect))
      ++(send->to == (passes ? outgoing.to : node) && send->message == due ? right : wrong);
  audit.expect(
      Rule::port_kept, right == 1 && wrong == 0,
      "does not {} a response from {} in epoch {}, although it must block exactly the responses from epochs below {}",
      passes ? "forward" : "block, and notify the node about,", node, outgoing.epoch, port);
}

void ControllerAudit::judge_fencing(Audit& audit) {
  const Step& step = audit.step;
  const auto* ordered = delivered<FenceOrder>(step);
  const bool is_shut = ordered != nullptr && ordered->epoch <= ports_[ordered->of.value];
  const auto find = [&](NodeId by, const FenceOrder& order) {
    return std::ranges::find_if(orders_, [&](const Order& each) { return each.by == by && each.order == order; });
  };
  if (ordered != nullptr && !is_shut && find(step.from, *ordered) == orders_.end()) {
    for (Order& each : orders_)
      each.outdated = each.outdated || (each.order.of == ordered->of && each.order.epoch < ordered->epoch);
    orders_.push_back({step.from, *ordered});
  }
  if (step.kind == EventKind::timer) works_ = false;
  bool reported = false;
  NodeId untold = no_node;
  for (const Effect& effect : step.effects) {
    if (std::holds_alternative<SetTimer>(effect)) {
      audit.expect(Rule::timers_set, !works_,
                   "restarts the fencing operation in progress, with {} fence requests pending", orders_.size());
      works_ = true;
    } else if (const auto* append = std::get_if<Append>(&effect)) {
      const auto* closed = append->record.as<PortClosed>();
      if (closed == nullptr) continue;
      Epoch& port = ports_[closed->of.value];
      const bool wanted = std::ranges::any_of(orders_, [&](const Order& each) {
        return each.order == FenceOrder{closed->of, closed->epoch};
      });
      audit.expect(Rule::port_kept, wanted && closed->epoch > port,
                   "changes the fence on the port of {} from epoch {} to epoch {}{}", closed->of, port, closed->epoch,
                   wanted ? "" : ", which was not requested");
      port = closed->epoch;
      untold = closed->of;
    } else if (const auto* send = std::get_if<Send>(&effect)) {
      if (send->to == untold && send->message == Message::of(PowerOff{ports_[untold.value]})) untold = no_node;
      const auto* report = send->message.as<FenceReport>();
      if (report == nullptr) continue;
      const FenceOrder order{report->of, report->epoch};
      const auto waiting = find(send->to, order);
      const bool asked = is_shut ? send->to == step.from && order == *ordered : waiting != orders_.end();
      audit.expect(
          Rule::fence_reported, asked && report->epoch <= ports_[report->of.value],
          "reports to {} that {} is fenced for epoch {}{}; according to its log, the port is fenced below epoch {}",
          send->to, report->of, report->epoch, asked ? "" : ", which that monitor did not request",
          ports_[report->of.value]);
      if (asked && !is_shut) orders_.erase(waiting);
      reported = true;
    }
  }
  if (is_shut || step.kind == EventKind::timer)
    audit.expect(Rule::fence_reported, reported, "has completed a fence request, but does not report it");
  if (untold != no_node)
    audit.expect(Rule::fence_reported, false, "fences the port of {}, but does not notify that node", untold);
  audit.expect(Rule::timers_set, works_ || std::ranges::all_of(orders_, &Order::outdated),
               "has pending fence requests, but is not working on any");
}

}  // namespace orrery::failover
