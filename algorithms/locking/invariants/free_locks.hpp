// The service behind lock.free_lock_acquired: clients that keep trying get a lock that nobody uses. Unlike
// lock.progress, it is not satisfied when clients give up.
#pragma once

#include <algorithm>
#include <optional>
#include <string>

#include "algorithms/locking/invariants/beliefs.hpp"
#include "algorithms/locking/invariants/claims.hpp"
#include "algorithms/locking/protocol/facts.hpp"
#include "algorithms/locking/protocol/service/lock_facts.hpp"
#include "algorithms/spec/lock_attempts.hpp"

namespace orrery::locking {

class FreeLockChecker {
 public:
  void on_start(NodeId node) { attempts_.forget(node); }
  /// Call after `beliefs` has seen the fact.
  void on_fact(const Step& step, const Message& fact, const BeliefChecker& beliefs) {
    const auto client = [&](const std::string& lock) {
      return RequestSource{step.node, std::string(step.world.name(step.node)), lock};
    };
    const auto give_up = [&](const std::string& lock, bool has_timed_out) {
      attempts_.give_up(client(lock), step.now, has_timed_out);
      if (beliefs.user_of(lock, step.world) != no_node) attempts_.note_use(lock, step.now);
    };
    if (const auto* wanted = fact.as<Wanted>()) attempts_.begin(client(wanted->lock), step.now);
    if (const auto* began = fact.as<HoldBegan>()) attempts_.acquire(client(began->lock), step.now);
    if (const auto* failed = fact.as<AttemptFailed>();
        failed != nullptr && attempts_.is_waiting(client(failed->lock))) {
      give_up(failed->lock, false);
      attempts_.begin(client(failed->lock), step.now);
    }
    if (const auto* forgone = fact.as<Forgone>()) {
      const bool has_timed_out = forgone->why == "timeout";
      if (has_timed_out || forgone->why == "held") give_up(forgone->lock, has_timed_out);
      attempts_.forget(step.node);
    }
    if (const std::string* const lock = lock_in_use(fact)) attempts_.note_use(*lock, step.now);
  }

  [[nodiscard]] Service service(const WorldView& world, Duration now, const BeliefChecker& beliefs,
                                const JudgeConfig& config) const {
    Service service = attempts_.service(world, now, [&](const std::string& lock) -> std::optional<RequestSource> {
      const NodeId user = beliefs.user_of(lock, world);
      if (user == no_node) return std::nullopt;
      return RequestSource{user, std::string(world.name(user)), lock};
    });
    service.property = "lock.free_lock_acquired";
    service.excused = sum_of(config.recovery_terms({}));
    const auto is_served = [&](const auto& source) { return has_enough_servers(world, source.first.node, config); };
    if (!std::ranges::all_of(service.record.sources(), is_served)) service.promise = Service::Promise::none;
    return service;
  }

 private:
  /// The lock that, by this fact, was not free until now. May be null.
  static const std::string* lock_in_use(const Message& fact) {
    if (const auto* extended = fact.as<Extended>()) return &extended->lock;
    if (const auto* expired = fact.as<Expired>()) return &expired->lock;
    if (const auto* ended = fact.as<HoldEnded>()) return &ended->lock;
    if (const auto* lost = fact.as<HoldLost>()) return &lost->lock;
    const auto* freed = fact.as<LockFreed>();
    return freed != nullptr && freed->expired ? &freed->lock : nullptr;
  }

  /// A running server that the client cannot reach may be the primary.
  static bool has_enough_servers(const WorldView& world, NodeId client, const JudgeConfig& config) {
    const auto is_down = [&](NodeId node) { return !world.up(node); };
    const auto is_partitioned = [&](NodeId server) {
      return !is_down(client) && !is_down(server) && world.parted(client, server);
    };
    return std::ranges::count_if(config.servers, is_down) <= config.servers_down_max &&
           std::ranges::none_of(config.servers, is_partitioned) && std::ranges::none_of(config.indispensable, is_down);
  }

  spec::LockAttempts attempts_;
};

}  // namespace orrery::locking
