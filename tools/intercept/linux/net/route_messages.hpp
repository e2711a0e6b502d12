// The kernel's side of rtnetlink(7): the messages that describe a node's links, addresses and routes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "tools/intercept/linux/net/interfaces.hpp"

namespace orrery::programs {

struct RouteReply {
  int error = 0;
  std::uint16_t type = 0;               ///< of all messages
  std::vector<std::string> payloads{};  ///< one for each message, without the nlmsghdr
};

/// `is_dump`: the request has NLM_F_DUMP. Requests for changes fail with EPERM.
[[nodiscard]] RouteReply answer_route_request(const Interfaces& interfaces, std::uint16_t type, bool is_dump,
                                              std::string_view payload);

}  // namespace orrery::programs
