// The decisions that the correctness of leases and of Redlock depends on, each with its reason. "Redis" is Redis's
// guide "Distributed Locks with Redis", and "Gray and Cheriton" is their paper "Leases" (1989). Rules are virtual only
// so that a test can replace one with a bug.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "algorithms/locking/protocol/lease/lease_client.hpp"
#include "algorithms/locking/protocol/lease/lease_server.hpp"
#include "algorithms/locking/protocol/storage_rules.hpp"

namespace orrery::locking {

class LeaseServerRules {
 public:
  virtual ~LeaseServerRules() = default;

  /// Redis: a lease ends by itself, so a holder that has crashed cannot block the lock forever.
  [[nodiscard]] virtual std::vector<Lease> remove_expired(LeaseTable& table, Duration now) const {
    return table.expire(now);
  }
  /// Leases also end on time when no request arrives.
  virtual void schedule_expiry(Context& context, const LeaseTable& table, Duration now) const {
    if (const auto end = table.next_end())
      context.set_timer(LeaseServer::expiry_timer, std::max(*end - now, Duration(0)));
    else
      context.cancel_timer(LeaseServer::expiry_timer);
  }
  /// Redis: only a lease that still exists is extended. After its end, another client may have held the lock.
  /// REQUIRES: expired leases have been removed.
  [[nodiscard]] virtual std::optional<Lease> lease_to_extend(const LeaseTable& table, const Extend& request) const {
    const Lease* held = table.find(request.lock);
    if (held == nullptr || held->owner != request.owner) return std::nullopt;
    return *held;
  }
  /// Redis's compare-and-delete: a late release must not free the lock of the next holder.
  [[nodiscard]] virtual bool may_release(const Lease& held, const Owner& asker) const { return held.owner == asker; }
  /// A reply waits for the disk, or a restart could forget a lease that a client relies on.
  [[nodiscard]] virtual bool is_on_disk(Lsn record, Lsn durable) const { return record <= durable; }
  /// Redis's delayed restart: a server that has forgotten its leases grants nothing until they must have expired.
  [[nodiscard]] virtual bool must_delay_restart(const LeaseOptions& options, bool restarted) const {
    return restarted && options.persistence == Persistence::none && options.delayed_restart;
  }

  /// The token that a new primary counts on from. Unless its own disk has every token that was issued, it skips to the
  /// range of its epoch, so that the storage cannot mistake a later holder for an earlier one.
  [[nodiscard]] virtual Token last_token_at_takeover(const LeaseOptions& options, std::uint64_t epoch, Token last,
                                                     bool has_replicas) const {
    constexpr std::uint64_t tokens_per_epoch = 1'000'000;
    if (!has_replicas && options.persistence == Persistence::always) return last;
    return std::max(last, Token{options.first_token} - 1 + (epoch - 1) * tokens_per_epoch);
  }
  /// A primary of an older epoch has been replaced, and its table lacks the leases that its successor granted.
  [[nodiscard]] virtual bool is_stale_epoch(std::uint64_t own, std::uint64_t received) const { return received < own; }
  /// Acknowledging an offset vouches for all earlier changes, so a replica applies them without gaps.
  [[nodiscard]] virtual bool is_next_change(std::uint64_t own, std::uint64_t received) const {
    return received == own + 1;
  }
};

class LeaseClientRules {
 public:
  virtual ~LeaseClientRules() = default;

  /// Redis, Redlock's step 3: any two majorities share a server, which grants the lock to one client at a time.
  [[nodiscard]] virtual std::uint32_t quorum(const LeaseConfig& config) const {
    if (!config.independent) return 1;
    if (config.options.quorum != 0) return config.options.quorum;
    return static_cast<std::uint32_t>(config.servers.size()) / 2 + 1;
  }
  /// Requests are numbered on from the time of the boot, or a reply from before a crash could answer one after it.
  [[nodiscard]] virtual std::uint64_t rounds_at_boot(std::uint64_t boot) const { return boot; }
  /// Redis: a client waits before it tries again, and not as long as its rivals, so that they do not flood the servers.
  [[nodiscard]] virtual Duration time_to_retry(const LeaseOptions& options, Duration jitter) const {
    return options.retry_delay + jitter;
  }
  /// A late reply belongs to an earlier request.
  [[nodiscard]] virtual bool is_reply_to(const Round& round, const LeaseReply& reply) const {
    return reply.round == round.number;
  }
  /// Majorities intersect only if they consist of different servers.
  [[nodiscard]] virtual bool counts_reply(const Round& round, NodeId server) const {
    return std::ranges::find(round.answered, server) == round.answered.end();
  }
  /// A silent primary may have been replaced, so the client tries each server in turn.
  [[nodiscard]] virtual NodeId next_server(std::span<const NodeId> servers, NodeId silent) const {
    const auto at = std::find(servers.begin(), servers.end(), silent);
    return at == servers.end() || at + 1 == servers.end() ? servers.front() : *(at + 1);
  }
  /// Redlock's step 5: a failed attempt is undone at every server that was asked, because a grant may have been lost
  /// on its way back.
  [[nodiscard]] virtual std::span<const NodeId> servers_to_unlock(std::span<const NodeId> asked) const { return asked; }

  /// Gray and Cheriton; Redlock's step 4: the client times a lease from its request. No server can have started the
  /// lease earlier, so it ends at the client first, however long the reply takes.
  [[nodiscard]] virtual Monotonic lease_start(Monotonic requested, Monotonic /*replied*/) const { return requested; }
  /// Gray and Cheriton: the client stops relying on a lease by its own clock, since no message may reach it.
  /// Returns nothing if it does not rely on the lease.
  [[nodiscard]] virtual std::optional<Monotonic> deadline(const Held& held) const {
    return held.believes ? std::optional(held.until) : std::nullopt;
  }
  [[nodiscard]] bool has_lapsed(const Held& held, Monotonic now) const {
    const auto end = deadline(held);
    return end && now >= *end;
  }
  /// One timer renews all locks, so only the first starts it. Restarting it would postpone the renewal of the others.
  [[nodiscard]] virtual bool starts_renewal_timer(std::uint64_t locks_held) const { return locks_held == 1; }

  /// A lock that is lost is left to expire, or it would block other clients while nobody uses it.
  [[nodiscard]] virtual bool must_renew(const Held& held) const { return held.believes; }
  /// A renewal that a quorum has confirmed moves the end of the lease, and never moves it back.
  [[nodiscard]] virtual Monotonic end_after_renewal(const Held& held, Monotonic renewed) const {
    return std::max(held.until, renewed);
  }
  /// A missing reply does not shorten the lease that was already granted, and the next renewal may succeed.
  [[nodiscard]] virtual bool outlasts_missed_renewal(const Held& held, Monotonic now) const {
    return !has_lapsed(held, now);
  }
  /// This check only narrows the window for a late write. Closing it takes fencing (Kleppmann, 2016).
  [[nodiscard]] virtual bool may_write(const LeaseOptions& options, const Held& held) const {
    return held.believes || !options.check_before_write;
  }
};

struct LeaseRules : LeaseServerRules, LeaseClientRules, StorageRules {};

}  // namespace orrery::locking
