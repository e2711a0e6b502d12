// Follows Linux's put_cmsg() and for_each_cmsghdr(). The last message need not have its padding.
#include "tools/intercept/linux/net/control_messages.hpp"

#include <algorithm>

#include <sys/socket.h>

#include "tools/intercept/linux/net/wire.hpp"
#include "tools/intercept/linux/scheduler/memory.hpp"

namespace orrery::programs {

std::string control_message(int level, int type, std::string_view data) {
  std::string bytes = (bytes_of(CMSG_LEN(data.size())) + bytes_of(level) + bytes_of(type)).append(data);
  bytes.resize(CMSG_SPACE(data.size()));
  return bytes;
}

std::optional<std::vector<ControlMessage>> parse_control(std::string_view control) {
  std::vector<ControlMessage> messages;
  while (control.size() >= sizeof(cmsghdr)) {
    const auto header = value_from<cmsghdr>(control);
    if (header.cmsg_len < sizeof header || header.cmsg_len > control.size()) return std::nullopt;
    messages.push_back(
        {header.cmsg_level, header.cmsg_type, control.substr(sizeof header, header.cmsg_len - sizeof header)});
    control.remove_prefix(std::min(CMSG_ALIGN(header.cmsg_len), control.size()));
  }
  return messages;
}

bool truncate_control(std::string& control, std::size_t capacity) {
  for (std::size_t start = 0; start < control.size();) {
    const std::size_t length = value_from<cmsghdr>(std::string_view(control).substr(start)).cmsg_len;
    if (start + sizeof(cmsghdr) > capacity) {
      control.resize(std::min(start, capacity));
      return true;
    }
    if (start + length > capacity) {
      control.replace(start, sizeof length, bytes_of(capacity - start));
      control.resize(capacity);
      return true;
    }
    start += CMSG_ALIGN(length);
  }
  control.resize(std::min(control.size(), capacity));
  return false;
}

}  // namespace orrery::programs
