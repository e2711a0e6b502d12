// Resolves the names of nodes over DNS (RFC 1035). Each node is its own name server, so a DNS fault affects the lookups
// of the nodes that it selects.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/node_machine.hpp"
#include "tools/intercept/linux/net/addresses.hpp"

namespace orrery::programs {

inline constexpr std::uint16_t name_server_port = 53;

/// A further host name of a node. Several nodes may have the same.
struct HostAlias {
  std::string name;
  NodeId node;
};

/// The names and addresses of all nodes.
struct Hosts {
  std::vector<std::string> names{};
  std::vector<HostAlias> aliases{};
  std::shared_ptr<const AddressBook> addresses = std::make_shared<AddressBook>();
  /// Faults may change what a lookup returns, so /etc/hosts must not list other nodes.
  bool is_dynamic = false;

  [[nodiscard]] std::set<NodeId> named(const std::string& name) const;
};

[[nodiscard]] inline bool is_dns_fault(const MachineFault& fault) {
  using Kind = MachineFault::Kind;
  return fault.kind == Kind::dns_slow || fault.kind == Kind::dns_fail || fault.kind == Kind::dns_stale;
}

/// The DNS faults that are active on one node.
class DnsFaults {
 public:
  /// What they do to one lookup.
  struct Impact {
    Duration delay{};
    std::optional<DnsError> error{};
  };

  /// `addresses`: the nodes' current addresses.
  void begin(const MachineFault& fault, const AddressBook& addresses) { active_.push_back({fault, addresses}); }
  void end(std::uint64_t key);

  /// `nodes`: those that the name stands for.
  [[nodiscard]] Impact next_impact(const std::set<NodeId>& nodes);
  [[nodiscard]] std::optional<IpAddress> stale_address(NodeId node) const;
  /// Whether the fault with this key has met a lookup.
  [[nodiscard]] bool has_applied(std::uint64_t key) const { return applied_.contains(key); }

 private:
  struct Active {
    MachineFault fault;
    AddressBook addresses;
    std::uint64_t lookups = 0;
  };
  std::vector<Active> active_;  // the oldest first
  std::set<std::uint64_t> applied_;
};

struct DnsResponse {
  std::string bytes;
  Duration delay{};
};

/// Returns nothing if the query is malformed or a fault drops it.
[[nodiscard]] std::optional<DnsResponse> answer_dns_query(std::string_view query, const Hosts& hosts,
                                                          DnsFaults& faults);

}  // namespace orrery::programs
