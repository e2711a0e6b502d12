// The reference model of a lease server: short, unoptimized, and sharing no code with the real one. Given a state and
// an event, it lists what the server must do; everything else is forbidden (followed.hpp). The client's model is in
// reference_client.hpp.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "algorithms/locking/protocol/lease/options.hpp"
#include "algorithms/locking/protocol/messages.hpp"
#include "algorithms/locking/reference/followed.hpp"

namespace orrery::locking::reference {

struct Lessor {
  static constexpr std::array<std::string_view, 3> timers{"expiry", "replicate", "open"};

  enum class Role : std::uint8_t { shut, replica, primary };
  /// A successful reply that must not be sent until its change is durable.
  struct Promise {
    NodeId client = no_node;  ///< no_node: no client is waiting
    std::uint64_t round = 0;
    Rule rule{};
    Lease lease;
    bool must_last = false;  ///< the reply becomes a refusal if the lease has expired by then
    std::uint64_t offset = 0;
    Lsn record{};
  };
  struct Replica {
    NodeId node = no_node;
    std::uint64_t offset = 0;  ///< the last change that it acknowledged
    std::uint64_t boot = 0;    ///< the boot in which it did so
  };

  Role role = Role::shut;
  std::uint64_t boot = 0;  ///< 0 for its first boot; otherwise the wall-clock time at which it started
  std::uint64_t epoch = 0;
  std::uint64_t offset = 0;  ///< changes in this epoch
  NodeId primary = no_node;
  std::vector<Lease> leases;  ///< by lock
  Token last{};
  Lsn durable{};
  std::vector<Replica> replicas;
  std::vector<Promise> promises;
};

void step(const LeaseConfig& config, Lessor& server, const Event& event, Duties& must);
void compare_fields(const Lessor& model, const Step& step, const FieldCheck& same);
/// Reports where the server's role, epoch or leases differ from the model's, under the rule that governs the step.
void compare(const Lessor& model, const Step& step, const Duties& must);

/// The allowance for clock drift during a lease.
[[nodiscard]] inline Duration allowance(const LeaseOptions& options) {
  return share_of(options.lease, options.drift_factor) + options.drift_margin;
}

}  // namespace orrery::locking::reference
