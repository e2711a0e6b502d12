// A netlink(7) socket, whose only peer is the kernel. NETLINK_ROUTE describes the node's interfaces; they never change,
// so subscribers receive nothing. NETLINK_SOCK_DIAG behaves as in a kernel without the diag modules, which makes `ss`
// read /proc/net.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "tools/intercept/linux/net/socket.hpp"

struct nlmsghdr;

namespace orrery::programs {

class Network;

class NetlinkSocket final : public Socket {
 public:
  /// `network` must outlive it. `process`: the creator's PID, which is the default port ID.
  NetlinkSocket(Network& network, int type, int protocol, pid_t process);

  [[nodiscard]] std::uint32_t events(Kernel& kernel, Thread& thread) override;
  [[nodiscard]] std::string description() const override { return "a netlink socket"; }
  [[nodiscard]] bool has_outside_input() const override { return false; }
  void release() override { is_released_ = true; }

  [[nodiscard]] int bind(std::string_view address) override;
  [[nodiscard]] int connect(std::string_view address) override;
  [[nodiscard]] int set_option(int level, int name, std::string_view value) override;
  [[nodiscard]] int send(std::string_view bytes, const Envelope& envelope) override;
  [[nodiscard]] int receive(std::size_t size_max, bool peeks, Received& received) override;
  [[nodiscard]] std::size_t send_capacity() const override;
  [[nodiscard]] std::size_t bytes_to_read() const override { return queue_.empty() ? 0 : queue_.front().size(); }
  [[nodiscard]] std::string own_address() const override;
  [[nodiscard]] std::optional<std::string> peer_address() const override;

 private:
  void ensure_port();
  void answer(const nlmsghdr& request, std::string_view payload);

  Network& network_;
  std::uint32_t default_port_;
  std::uint32_t port_ = 0;
  std::uint32_t groups_ = 0;
  std::deque<std::string> queue_;
  bool is_released_ = false;
};

}  // namespace orrery::programs
