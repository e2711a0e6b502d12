// Follows Linux's netlink_rcv_skb(). Replies are queued during the call that sends the request.
#include "tools/intercept/linux/net/netlink_socket.hpp"

#include <algorithm>
#include <utility>

#include <linux/netlink.h>
#include <poll.h>
#include <sys/socket.h>

#include "tools/intercept/linux/net/network.hpp"
#include "tools/intercept/linux/net/route_messages.hpp"
#include "tools/intercept/linux/net/wire.hpp"

namespace orrery::programs {
namespace {

std::string netlink_address(std::uint32_t port, std::uint32_t groups) {
  return bytes_of(sockaddr_nl{AF_NETLINK, 0, port, groups});
}

bool is_netlink_address(std::string_view address) {
  return address.size() >= sizeof(sockaddr_nl) && family_of(address) == AF_NETLINK;
}

/// Returns 0 if it is the kernel's address, and otherwise an errno.
int check_netlink_peer(std::string_view address) {
  if (!is_netlink_address(address)) return EINVAL;
  return value_from<sockaddr_nl>(address).nl_pid == 0 ? 0 : EPERM;
}

}  // namespace

NetlinkSocket::NetlinkSocket(Network& network, int type, int protocol, pid_t process)
    : Socket(AF_NETLINK, type, protocol), network_(network), default_port_(static_cast<std::uint32_t>(process)) {}

std::uint32_t NetlinkSocket::events(Kernel&, Thread&) {
  if (is_released_) return 0;
  return POLLOUT | POLLWRNORM | POLLWRBAND | (queue_.empty() ? 0 : POLLIN | POLLRDNORM);
}

void NetlinkSocket::ensure_port() {
  if (port_ == 0) port_ = default_port_;
}

int NetlinkSocket::bind(std::string_view address) {
  if (!is_netlink_address(address)) return EINVAL;
  const auto wanted = value_from<sockaddr_nl>(address);
  if (port_ != 0 && wanted.nl_pid != port_) return EINVAL;
  port_ = wanted.nl_pid;
  groups_ = wanted.nl_groups;
  ensure_port();
  return 0;
}

int NetlinkSocket::connect(std::string_view address) {
  if (family_of(address) == AF_UNSPEC) return 0;
  ensure_port();
  return check_netlink_peer(address);
}

int NetlinkSocket::set_option(int level, int name, std::string_view value) {
  return level == SOL_NETLINK ? 0 : Socket::set_option(level, name, value);
}

std::size_t NetlinkSocket::send_capacity() const {
  return static_cast<std::size_t>(options_.number(SOL_SOCKET, SO_SNDBUF));
}

int NetlinkSocket::send(std::string_view bytes, const Envelope& envelope) {
  if (const int error = envelope.to.empty() ? 0 : check_netlink_peer(envelope.to)) return error;
  if (bytes.size() >= send_capacity()) return EMSGSIZE;
  ensure_port();
  while (!bytes.empty()) {
    const auto request = value_from<nlmsghdr>(bytes);
    if (request.nlmsg_len < sizeof request || request.nlmsg_len > bytes.size()) break;
    answer(request, bytes.substr(sizeof request, request.nlmsg_len - sizeof request));
    bytes.remove_prefix(std::min(netlink_aligned(request.nlmsg_len), bytes.size()));
  }
  if (!queue_.empty()) ++input_edges;
  network_.note_activity();
  return 0;
}

void NetlinkSocket::answer(const nlmsghdr& request, std::string_view payload) {
  const auto message = [&](std::uint16_t type, std::uint16_t flags, const std::string& body) {
    const auto size = static_cast<std::uint32_t>(sizeof(nlmsghdr) + body.size());
    std::string bytes = bytes_of(nlmsghdr{size, type, flags, request.nlmsg_seq, port_}) + body;
    bytes.resize(netlink_aligned(size));
    return bytes;
  };
  const bool is_request = (request.nlmsg_flags & NLM_F_REQUEST) != 0 && request.nlmsg_type >= NLMSG_MIN_TYPE;
  const bool is_dump = is_request && (request.nlmsg_flags & NLM_F_DUMP) != 0;
  RouteReply reply;
  if (is_request)
    reply = protocol() == NETLINK_ROUTE
                ? answer_route_request(interfaces_of(network_.address()), request.nlmsg_type, is_dump, payload)
                : RouteReply{ENOENT};

  std::string messages;
  for (const std::string& each : reply.payloads) messages += message(reply.type, is_dump ? NLM_F_MULTI : 0, each);
  if (!messages.empty()) queue_.push_back(std::move(messages));
  if (reply.error != 0)
    queue_.push_back(message(NLMSG_ERROR, 0, bytes_of(nlmsgerr{-reply.error, request}).append(payload)));
  else if (is_dump)
    queue_.push_back(message(NLMSG_DONE, NLM_F_MULTI, bytes_of(0)));
  else if ((request.nlmsg_flags & NLM_F_ACK) != 0)
    queue_.push_back(message(NLMSG_ERROR, NLM_F_CAPPED, bytes_of(nlmsgerr{0, request})));
}

int NetlinkSocket::receive(std::size_t size_max, bool peeks, Received& received) {
  if (queue_.empty()) return EAGAIN;
  received = {queue_.front().substr(0, size_max), queue_.front().size(), netlink_address(0, 0)};
  if (!peeks) queue_.pop_front();
  return 0;
}

std::string NetlinkSocket::own_address() const { return netlink_address(port_, groups_); }

std::optional<std::string> NetlinkSocket::peer_address() const { return netlink_address(0, 0); }

}  // namespace orrery::programs
