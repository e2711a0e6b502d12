// A name has one record for each node that it stands for, with its IPv4 address. Any other name gets NXDOMAIN.
#include "tools/intercept/linux/net/name_server.hpp"

#include <algorithm>
#include <cstddef>

#include <fmt/format.h>
#include <strings.h>

namespace orrery::programs {
namespace {

constexpr std::size_t dns_header_size = 12;
constexpr std::size_t dns_records_max = 12;  // fit in 512 bytes with any name
// A type, followed by the class IN.
constexpr std::string_view dns_type_a("\0\1\0\1", 4);
constexpr std::string_view dns_type_ptr("\0\x0c\0\1", 4);

struct DnsQuery {
  std::string_view id;
  std::string_view question;  // as it was encoded
  std::string name;
  std::string_view type;
};

std::optional<DnsQuery> parse_dns_query(std::string_view query) {
  std::string name;
  std::size_t at = dns_header_size;
  for (std::size_t size = 0; at < query.size() && (size = static_cast<unsigned char>(query[at])) > 0; at += size + 1)
    name.append(name.empty() ? "" : ".").append(query.substr(at + 1, size));
  const std::size_t end = at + 1 + dns_type_a.size();
  if (end > query.size()) return std::nullopt;
  return DnsQuery{query.substr(0, 2), query.substr(dns_header_size, end - dns_header_size), name,
                  query.substr(at + 1, dns_type_a.size())};
}

std::string encode_dns_response(const DnsQuery& query, std::optional<DnsError> error,
                                const std::vector<std::string>& records, char ttl) {
  std::string bytes(query.id);
  bytes += !error ? "\x85\x80" : error == DnsError::nxdomain ? "\x85\x83" : "\x85\x82";  // authoritative
  bytes += {0, 1, 0, static_cast<char>(records.size()), 0, 0, 0, 0};
  bytes += query.question;
  for (const std::string& data : records) {
    bytes.append("\xc0\x0c").append(query.type);  // points to the queried name
    bytes += {0, 0, 0, ttl, 0, static_cast<char>(data.size())};
    bytes += data;
  }
  return bytes;
}

std::set<NodeId> nodes_with_reverse_name(const Hosts& hosts, const std::string& name) {
  for (std::uint32_t i = 0; i < hosts.names.size(); ++i) {
    const auto bytes = hosts.addresses->of({i}).bytes;
    if (name == fmt::format("{}.{}.{}.{}.in-addr.arpa", bytes[15], bytes[14], bytes[13], bytes[12])) return {NodeId{i}};
  }
  return {};
}

bool affects_name_of(const MachineFault& fault, const std::set<NodeId>& nodes) {
  return fault.names.empty() || std::ranges::any_of(fault.names, [&](NodeId each) { return nodes.contains(each); });
}

}  // namespace

std::set<NodeId> Hosts::named(const std::string& name) const {
  std::set<NodeId> nodes;
  for (std::uint32_t i = 0; i < names.size(); ++i)
    if (strcasecmp(names[i].c_str(), name.c_str()) == 0) nodes.insert({i});
  for (const HostAlias& alias : aliases)
    if (strcasecmp(alias.name.c_str(), name.c_str()) == 0) nodes.insert(alias.node);
  return nodes;
}

void DnsFaults::end(std::uint64_t key) {
  std::erase_if(active_, [key](const Active& each) { return each.fault.key == key; });
}

DnsFaults::Impact DnsFaults::next_impact(const std::set<NodeId>& nodes) {
  Impact impact;
  for (auto& [fault, addresses, lookups] : active_) {
    if (!affects_name_of(fault, nodes)) continue;
    applied_.insert(fault.key);
    if (fault.kind == MachineFault::Kind::dns_fail) impact.error = fault.error;
    if (fault.kind != MachineFault::Kind::dns_slow) continue;
    const auto choice = static_cast<std::uint32_t>(fault.seed == 0 ? 0 : mix(fault.seed, ++lookups));
    impact.delay += std::max(fault.delay.at(choice), Duration(0));
  }
  return impact;
}

std::optional<IpAddress> DnsFaults::stale_address(NodeId node) const {
  for (const Active& each : active_)
    if (each.fault.kind == MachineFault::Kind::dns_stale && affects_name_of(each.fault, {node}))
      return each.addresses.of(node);
  return std::nullopt;
}

std::optional<DnsResponse> answer_dns_query(std::string_view query, const Hosts& hosts, DnsFaults& faults) {
  const std::optional<DnsQuery> parsed = parse_dns_query(query);
  if (!parsed) return std::nullopt;
  const bool is_reverse = hosts.is_dynamic && parsed->type == dns_type_ptr;  // otherwise /etc/hosts answers those
  const std::set<NodeId> nodes = is_reverse ? nodes_with_reverse_name(hosts, parsed->name) : hosts.named(parsed->name);
  auto [delay, error] = faults.next_impact(nodes);
  if (error == DnsError::timeout) return std::nullopt;
  if (!error && nodes.empty()) error = DnsError::nxdomain;

  std::vector<std::string> records;
  for (const NodeId node : nodes) {
    if (error || records.size() == dns_records_max) break;
    if (is_reverse) {
      const std::string& name = hosts.names[node.value];
      records.push_back(fmt::format("{}{}{}", static_cast<char>(name.size()), name, '\0'));
    } else if (parsed->type == dns_type_a) {
      const IpAddress address = faults.stale_address(node).value_or(hosts.addresses->of(node));
      records.emplace_back(address.bytes.end() - 4, address.bytes.end());
    }
  }
  const char ttl_in_seconds = hosts.is_dynamic ? 1 : 60;  // a cache must not outlast the recovery period
  return DnsResponse{encode_dns_response(*parsed, error, records, ttl_in_seconds), delay};
}

}  // namespace orrery::programs
