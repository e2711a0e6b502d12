// Tracks which leases a server may hold, from the requests that it received, the messages from other servers, and its
// replies. The server's own reports of expiry are not trusted. In case of doubt, a lease is assumed to be valid.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::locking {

/// A lease that a server may have.
struct Lasting {
  Duration length{};
  Duration until{};  ///< the latest true time that the server's clock drift allows
  Duration taken{};  ///< when the server was last asked for it
};
/// An extension that has reached a server.
struct Extension {
  NodeId at = no_node;
  NodeId from = no_node;
  std::uint64_t round = 0;
  std::string lock;
  bool in_time = false;  ///< a copy arrived before the lease expired
};
/// A release that has reached a server.
struct Returned {
  NodeId at = no_node;
  NodeId from = no_node;
  std::uint64_t round = 0;
  std::string lock;
  Owner owner;
  Duration when{};
};

class LastingLeases {
 public:
  /// `drift`: how far a server's clock may lag by the end of a lease.
  explicit LastingLeases(Duration drift) : drift_(drift) {}

  /// The server has restarted.
  void begin(const Step& step);
  /// A message has reached the server.
  void arrive(const Step& step);
  /// The server replies. Returns the extension that the reply grants, or null. Valid until the next call.
  const Extension* answer(const Step& step, NodeId to, const LeaseReply& reply);

 private:
  static constexpr std::size_t arrivals_kept = 64;
  /// A server and a lock.
  using Key = std::pair<NodeId, std::string>;
  /// A server, a client and the client's round.
  using Request = std::tuple<NodeId, NodeId, std::uint64_t>;

  Lasting& lengthen(const Step& step, const std::string& lock, const Owner& owner, Duration length, Duration left);
  void extend(const Step& step, const Extend& request);
  /// The client has released the lock and has not requested it since.
  void end(const Returned& returned);

  Duration drift_;
  std::map<Key, std::map<Owner, Lasting>> leases_;
  std::multimap<Request, std::string> takes_;  ///< the lock of each SetNx that may still be granted
  std::deque<Extension> extensions_;           ///< the last few
  std::deque<Returned> returned_;              ///< likewise
};

}  // namespace orrery::locking
