// The client side of failover, as a value that any process can hold: it knows who is primary of each shard, asks, asks
// again, follows redirections and learns from announcements. Each call under way has a lane, and each lane is a session
// of the store with its own serials: many calls at once, and each takes effect once, whatever fails over. A process
// that calls for others gives their sessions and serials instead. Giving up means "unknown": a copy may still arrive.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/failover/protocol/facts.hpp"
#include "algorithms/failover/protocol/messages.hpp"
#include "algorithms/failover/protocol/options.hpp"
#include "algorithms/process/context.hpp"
#include "algorithms/process/operation.hpp"

namespace orrery::failover {

/// The key that a command of the store is about; empty: none.
[[nodiscard]] std::string_view called_key(const Message& command);

/// How a call ends.
struct Ended {
  std::uint64_t call = 0;  ///< the caller's own number for it
  Outcome outcome = Outcome::unknown;
  Message result;  ///< ok: of the command
};

/// Whose request a call is, where a process calls for somebody else: all calls that repeat it have the same.
struct Identity {
  kv::SessionId session{};
  kv::Serial serial{};
};

/// What is asked, and how patiently.
struct CallRequest {
  std::uint64_t call = 0;  ///< given back in Ended; unique among those under way
  Message command;         ///< of the store: Get, Put ...
  Duration timeout{};      ///< 0: the option client_timeout
  NodeId only = no_node;   ///< asks no other node
  Retry retry{};
  std::optional<Identity> identity{};  ///< nothing: the caller's own
};

/// A call under way, or a free lane.
struct Lane {
  std::uint64_t call = 0;
  bool busy = false;
  kv::Serial own{};  ///< the last serial of the lane's own session
  kv::SessionId session{};
  kv::Serial serial{};
  Message request;
  bool reads = false;
  Shard shard = 0;
  NodeId asked = no_node;
  NodeId only = no_node;
  Monotonic deadline{};
  Monotonic due{};  ///< asks again, or gives up
  bool backing_off = false;
  std::uint32_t redirections = 0;
  std::uint32_t attempts = 1;
  std::uint32_t attempts_max = 0;
  Duration backoff{};
  std::optional<Ratio> budget;
  ORRERY_DESCRIBE_AS("CallerLane", Lane, call, busy, own, session, serial, request, reads, shard, asked, only, deadline,
                     due, backing_off, redirections, attempts, attempts_max, backoff, budget);
};

/// Who a shard's primary is, as the caller knows.
struct Route {
  NodeId primary = no_node;
  Epoch epoch{};
  std::optional<Monotonic> troubled;  ///< since when no answer came from it
  ORRERY_DESCRIBE_AS("CallerRoute", Route, primary, epoch, troubled);
};

struct Caller {
  std::uint64_t boot = 0;
  std::uint64_t calls = 0;
  std::uint64_t retries = 0;
  std::vector<Lane> lanes;
  std::vector<Route> routes;  ///< by shard
  ORRERY_DESCRIBE(Caller, boot, calls, retries, lanes, routes);

  /// To be called once, at the start of its process.
  void start(Context& context, const Config& config);
  void begin(Context& context, const Config& config, const CallRequest& call);
  /// Returns the call that has ended by this, if one has.
  [[nodiscard]] std::optional<Ended> take(Context& context, const Config& config, NodeId from, const Answer& answer);
  void take(Context& context, const Announce& announce);
  /// To be called when due() has come. Returns the calls that have ended. `asked_again` gets those that were asked
  /// again.
  [[nodiscard]] std::vector<Ended> wake(Context& context, const Config& config,
                                        std::vector<std::uint64_t>& asked_again);
  /// When something has to be done; max: nothing.
  [[nodiscard]] Monotonic due() const;
  [[nodiscard]] std::uint32_t pending() const;

 private:
  void ask(Context& context, const Config& config, Lane& lane);
  void learn(Context& context, Shard shard, NodeId primary, Epoch epoch);
};

}  // namespace orrery::failover
