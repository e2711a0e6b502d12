// What Redis Sentinel and Patroni do whatever their settings are. A preset turns this on, besides setting options.
#pragma once

#include <chrono>

#include "algorithms/process/types.hpp"

/// Source: Redis 7.0, src/sentinel.c.
namespace orrery::failover::sentinel {

/// A candidate asks for votes once per heartbeat, for at most this long (sentinelFailoverWaitStart).
inline constexpr Duration election_timeout = std::chrono::seconds(10);
/// After any vote, its own included, a Sentinel starts no failover for twice `failover-timeout` and a random time of up
/// to this (sentinelStartFailoverIfNeeded, SENTINEL_MAX_DESYNC).
inline constexpr Duration desync_max = std::chrono::seconds(1);
/// If its wall clock goes back, or its timer is late by more than `tilt_trigger`, a Sentinel is in TILT mode for
/// `tilt_period`, and reports no primary as down (sentinelCheckTiltCondition).
inline constexpr Duration tilt_trigger = std::chrono::seconds(2);
inline constexpr Duration tilt_period = std::chrono::seconds(30);

}  // namespace orrery::failover::sentinel

/// Source: Patroni 3.0, patroni/dcs/etcd.py.
namespace orrery::failover::patroni {

/// The longest pause before a primary repeats a failed renewal of its leader key (`max_delay`).
inline constexpr Duration renewal_retry = std::chrono::seconds(1);

}  // namespace orrery::failover::patroni
