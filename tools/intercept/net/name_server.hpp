// Resolves the names of nodes over DNS (RFC 1035), for programs that do not read /etc/hosts. Each node is its own name
// server.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/process/types.hpp"

namespace orrery::programs {

inline constexpr std::uint16_t name_server_port = 53;

/// A further host name of a node. Several nodes may have the same.
struct HostAlias {
  std::string name;
  NodeId node;
};

/// `names`: of all nodes. Returns an empty string if the query is malformed.
[[nodiscard]] std::string answer_of_name_server(std::string_view question, const std::vector<std::string>& names,
                                                const std::vector<HostAlias>& aliases);

}  // namespace orrery::programs
