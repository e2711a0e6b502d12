// The ancillary data of sendmsg() and recvmsg(); see cmsg(3).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace orrery::programs {

struct ControlMessage {
  int level = 0;
  int type = 0;
  std::string_view data;
};

/// A cmsghdr with its data and padding.
[[nodiscard]] std::string control_message(int level, int type, std::string_view data);
/// Nothing if a length is invalid. The result refers to `control`.
[[nodiscard]] std::optional<std::vector<ControlMessage>> parse_control(std::string_view control);
/// Shortens a sequence of control_message()s to fit into a buffer. Returns whether data was lost, for MSG_CTRUNC.
[[nodiscard]] bool truncate_control(std::string& control, std::size_t capacity);

}  // namespace orrery::programs
