// Feeds the record of service from the operations that the nodes of a C++ test report.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "algorithms/node/operations.hpp"
#include "algorithms/process/service.hpp"
#include "algorithms/spec/record_checker.hpp"

namespace orrery::detail {

class ReportedRequests {
 public:
  void follow(const Step& step) {
    if (step.kind == EventKind::start)
      std::erase_if(open_, [&](const auto& each) { return each.first.first == step.node; });
    for (const Effect& effect : step.effects) {
      if (const auto* const invoked = spec::record_in<OperationInvoked>(effect))
        open_[{step.node, invoked->task}] = {invoked->call, step.now};
      if (const auto* const ended = spec::record_in<OperationEnded>(effect))
        if (const auto begun = open_.extract({step.node, ended->task}))
          record_.add(source_of(step.world, step.node, ended->call), begun.mapped().asked, step.now,
                      result_of(ended->outcome));
    }
  }

  /// The test declares no deadline for its operations, so this service has no property.
  [[nodiscard]] Service service(const WorldView& world, Duration now) const {
    Service service{.record = record_};
    for (const auto& [task, operation] : open_)
      if (world.up(task.first) && operation.call != Call::acquire &&
          operation.call != Call::dequeue)  // these may block
        service.record.add(source_of(world, task.first, operation.call), operation.asked, now, RequestResult::waiting);
    for (NodeId node{0}; node.value < world.node_count(); ++node.value)
      if (!world.up(node)) service.promise = Service::Promise::none;
    return service;
  }

 private:
  struct Open {
    Call call{};
    Duration asked{};
  };

  static RequestSource source_of(const WorldView& world, NodeId node, Call call) {
    return {node, std::string(world.name(node)), std::string(name_of(call))};
  }
  static RequestResult result_of(Outcome outcome) {
    if (outcome == Outcome::ok) return RequestResult::served;
    return outcome == Outcome::fail ? RequestResult::refused : RequestResult::failed;
  }

  ServiceRecord record_;
  std::map<std::pair<NodeId, std::uint32_t>, Open> open_;  // by node and task
};

}  // namespace orrery::detail
