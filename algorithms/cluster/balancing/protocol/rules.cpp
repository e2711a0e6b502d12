// The rules that read the options or the state of a node.
#include "algorithms/cluster/balancing/protocol/rules.hpp"

#include <algorithm>

#include "algorithms/cluster/balancing/protocol/balancer.hpp"
#include "algorithms/failover/protocol/caller.hpp"
#include "algorithms/kv/commands.hpp"

namespace orrery::balancing {

std::vector<Slot> Rules::pool(const BalancerState& state) const {
  std::vector<Slot> slots;
  for (Slot slot = 0; slot < state.watched.size(); ++slot)
    if (state.watched[slot].pooled) slots.push_back(slot);
  return slots;
}

std::uint32_t Rules::checks_to_change(bool is_up, const HealthOptions& options) const {
  return is_up ? options.unhealthy : options.healthy;
}

void Rules::readmit(OutlierHost& host) const {
  host.ejected = false;
  host.in_a_row = 0;
}

bool Rules::is_failure(Status status, const RetryOptions& options) const {
  return is_error_reply(status) ? options.errors : status != Status::ok && status != Status::canceled;
}

std::span<const Slot> Rules::avoided(std::span<const Slot> failed, const RetryOptions& options) const {
  return options.once_per_backend ? failed : failed.last(1);
}

bool Rules::budget_admits(std::uint64_t retries, std::uint64_t requests, const RetryOptions& options) const {
  const std::uint64_t budget = requests * static_cast<std::uint64_t>(options.budget.parts_per_billion) / 1'000'000'000;
  return retries < std::max<std::uint64_t>(budget, options.min);
}

std::optional<AttemptId> Rules::attempt_answered(const BalancerState& state, Slot from, const Served& response) const {
  if (response.attempt < state.first || response.attempt - state.first >= state.attempts.size()) return std::nullopt;
  const Attempt& attempt = state.attempts[response.attempt - state.first];
  return attempt.live && attempt.slot == from ? std::optional(response.attempt) : std::nullopt;
}

void Rules::confirm_command(Context& context, NodeId client, Serial serial, bool) const {
  context.send(client, Response{serial, Status::ok, 0, Message::of(kv::Done{})});
}

void Rules::identify(failover::CallRequest& call, NodeId client, Serial operation) const {
  call.identity = failover::Identity{{client, operation.value >> 32U}, {operation.value & 0xffff'ffffU}};
}

}  // namespace orrery::balancing
