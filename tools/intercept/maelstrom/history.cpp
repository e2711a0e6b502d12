// Operation IDs increase in the order of invocation.
#include "tools/intercept/maelstrom/history.hpp"

#include <algorithm>

#include "sim/world/world.hpp"
#include "tools/intercept/maelstrom/operations.hpp"

namespace orrery::maelstrom {

void History::invoke(const WorldView& world, Duration now, NodeId client, const Operation& operation) {
  bool in_trouble = false;
  if (operation.command.as<Final>() != nullptr) {
    ++finals_;
    open_finals_.push_back(operation.id);
    if (!has_final_reads(config_->workload)) return;
    const Duration faults_ended = dynamic_cast<const sim::World&>(world).quiet_since();
    in_trouble = faults_ended > std::max(now - time_to_agree, Duration(0));
    for (const NodeId one : config_->servers)
      for (const NodeId other : config_->servers) in_trouble = in_trouble || world.parted(one, other);
  }
  operations_.push_back({operation.id, client, operation.command, {++moments_, now}, in_trouble});
}

void History::finish(Duration now, const Finish& end) {
  std::erase(open_finals_, end.operation);
  const auto own = std::ranges::lower_bound(operations_, end.operation, {}, &Asked::id);
  if (own == operations_.end() || own->id != end.operation) return;
  own->ended = {++moments_, now};
  own->outcome = end.outcome;
  if (const auto* answered = end.result.as<Answered>()) own->answer = Value::parse(answered->value);
}

bool History::has_failed_final_read() const {
  return std::ranges::any_of(operations_, [](const Asked& each) {
    return each.command.as<Final>() != nullptr && each.has_ended() && !each.is_ok();
  });
}

}  // namespace orrery::maelstrom
