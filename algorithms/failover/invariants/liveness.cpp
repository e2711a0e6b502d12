// A deadline allows for a failover that the last fault spoiled, for those that lose a message, and for one that works.
#include "algorithms/failover/invariants/liveness.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/failover/protocol/monitor.hpp"
#include "algorithms/failover/protocol/node.hpp"
#include "algorithms/failover/protocol/operators.hpp"
#include "algorithms/failover/protocol/products.hpp"
#include "algorithms/process/seen_by_claims.hpp"
#include "algorithms/process/visit.hpp"

namespace orrery::failover {
namespace {

/// Whether the faults leave a node that has all the data and may be primary.
bool has_candidate(const Config& config, const WorldView& world, Shard shard) {
  const ShardConfig* newest = nullptr;
  for_each_running<Monitor>(world, [&](NodeId, const Monitor& monitor) {
    const ShardConfig& known = monitor.state.shards[shard].config;
    if (newest == nullptr || is_newer(known, *newest)) newest = &known;
  });
  const bool any = newest == nullptr || config.options.replication == Replication::async;
  return std::ranges::any_of(any ? config.members[shard] : newest->in_sync, [&](NodeId node) {
    if (config.options_of(node).priority == 0 && newest != nullptr && node != newest->primary) return false;
    return !world.parted(node, node) && (!world.up(node) || world.process(node).as<Node>()->state.whole);
  });
}

DeadlineTerms coordinator_terms(const Config& config, const ScenarioDelays& delays, std::int64_t elections) {
  const std::vector<NodeId>& monitors = config.cast.monitors;
  if (config.log == nullptr)
    return {{2 * elections, "election_delay",
             config.longest(monitors, [](const Options& each) { return each.election_delay.max; })}};
  raft::Options slowest;
  slowest.election_timeout.max =
      config.longest(monitors, [](const Options& each) { return each.raft.election_timeout.max; });
  slowest.heartbeat = config.longest(monitors, [](const Options& each) { return each.raft.heartbeat; });
  DeadlineTerms terms = raft::election_terms(slowest, delays);
  for (DeadlineTerm& term : terms)
    if (term.what == "election_timeout" || term.what == "heartbeat") term.what = "raft." + term.what;
  return terms;
}

}  // namespace

bool may_serve(const Config& config, const WorldView& world) {
  const auto are_connected = [&](const std::vector<NodeId>& nodes, std::int64_t needed) {
    return std::ranges::any_of(nodes, [&](NodeId one) {
      return std::ranges::count_if(nodes, [&](NodeId other) { return !world.parted(one, other); }) >= needed;
    });
  };
  const std::uint32_t copies = config.options.replication == Replication::sync ? 1 + config.options.min_in_sync : 1;
  if (!are_connected(config.cast.monitors, config.votes_needed())) return false;
  for (Shard shard = 0; shard < config.members.size(); ++shard)
    if (!are_connected(config.members[shard], copies) || !has_candidate(config, world, shard)) return false;
  return true;
}

DeadlineTerms recovery_terms(Claim claim, const Config& config, const ScenarioDelays& delays) {
  const Cast& cast = config.cast;
  const DeadlineTerm timeout{1, "client timeout",
                             std::max(delays.request_timeout, config.longest(cast.clients, &Options::client_timeout))};
  if (claim == Claim::transfer_ends) return {timeout};

  const auto of_all = [&](Duration Options::*timer) {
    return std::max(config.longest(cast.nodes, timer), config.longest(cast.monitors, timer));
  };
  const std::int64_t failovers = 1 + delays.attempts(6);
  const std::int64_t split_votes = config.log == nullptr ? 6 : 0;
  // Monitors take turns to close an unfinished epoch.
  const std::int64_t turns = claim == Claim::primary_heeded ? std::ssize(cast.monitors) : 0;
  const bool is_sentinel = config.options.is_sentinel();
  const std::int64_t split_vote_timeouts = is_sentinel ? 2 * split_votes : split_votes / 2;
  DeadlineTerms terms{
      {3 * failovers + std::max(split_vote_timeouts, turns), "failover_timeout", of_all(&Options::failover_timeout)},
      {failovers + 1, "fencing", config.longest(cast.monitors, &Options::fencing_time)},
      {failovers + split_votes, "heartbeat", of_all(&Options::heartbeat)},
      {6 * failovers, "round trip", delays.round_trip}};
  std::ranges::copy(coordinator_terms(config, delays, failovers + split_votes), std::back_inserter(terms));
  if (is_sentinel) {
    terms.push_back({failovers + split_votes, "Sentinel's random delay", sentinel::desync_max});
    terms.push_back({1, "Sentinel's TILT mode", sentinel::tilt_period});
  }
  if (claim == Claim::primary_heeded) return terms;
  terms.push_back({failovers, "dead_after", config.longest(cast.monitors, &Options::dead_after)});
  terms.push_back(
      {failovers, "promotion", config.longest(cast.nodes, [](const Options& each) { return each.promotion.upper(); })});
  terms.push_back({1, "recovery_block", config.longest(cast.monitors, &Options::recovery_block)});
  if (claim == Claim::primary_again) return terms;
  if (config.options.replication == Replication::sync)
    terms.push_back({1, "drop_after", config.longest(cast.nodes, &Options::drop_after)});
  terms.push_back(timeout);
  terms.push_back({5, "request interval", delays.request_interval});  // half of the last ten must succeed
  return terms;
}

void PendingTransfers::check(const Step& step, const Config& config, Verdicts& verdicts) {
  if (step.kind == EventKind::start)
    std::erase_if(pending_, [&](const auto& each) { return each.second.client == step.node; });
  if (const Operation* begun = step.inputs.operation; begun != nullptr && begun->command.as<MakePrimary>() != nullptr) {
    pending_[begun->id] = {step.node, step.now + std::max(begun->timeout, config.options_of(step.node).client_timeout)};
    has_begun_ = true;
  }
  bool has_ended = false;
  for (const Effect& effect : step.effects)
    if (const auto* finish = std::get_if<Finish>(&effect)) has_ended |= pending_.erase(finish->operation) > 0;
  if (overdue(step.world, step.now)) return verdicts.hold(Claim::transfer_ends, false);
  if (has_ended || (has_begun_ && pending_.empty())) verdicts.hold(Claim::transfer_ends, true);
  verdicts.excuse(Claim::transfer_ends);  // so that each transfer gets its own deadline
}

std::optional<PendingTransfers::Transfer> PendingTransfers::overdue(const WorldView& world, Duration now) const {
  for (const auto& [operation, transfer] : pending_)
    if (now > transfer.timeout_at && !world.parted(transfer.client, transfer.client)) return transfer;
  return std::nullopt;
}

std::string PendingTransfers::evidence(const WorldView& world, Duration now) const {
  const std::optional<Transfer> transfer = overdue(world, now);
  if (!transfer) return {};
  return fmt::format("{} still waits for a transfer that should have timed out by {}", world.name(transfer->client),
                     print_duration(transfer->timeout_at));
}

}  // namespace orrery::failover
