// What TCP and UDP sockets have in common: a local address with the rules of bind(2), and a peer.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "tools/intercept/linux/net/addresses.hpp"
#include "tools/intercept/linux/net/socket.hpp"

namespace orrery::programs {

class Network;

/// A claim on a port.
struct Binding {
  Endpoint endpoint{};
  bool is_v6_only = false;
  bool reuses_address = false;
  bool reuses_port = false;

  [[nodiscard]] bool covers(const IpAddress& address) const;
  [[nodiscard]] bool overlaps(const Binding& other) const;
};

class InetSocket : public Socket {
 public:
  /// `network` must outlive it.
  InetSocket(Network& network, int family, int type, int protocol);
  ~InetSocket() override;

  [[nodiscard]] int bind(std::string_view address) override;
  [[nodiscard]] std::string own_address() const override;

  [[nodiscard]] Binding binding() const;
  [[nodiscard]] const Endpoint& local() const { return local_; }
  [[nodiscard]] const std::optional<Endpoint>& peer() const { return peer_; }

 protected:
  /// Parses the address to which the socket connects or sends, and chooses the source address. Returns 0 or an errno.
  [[nodiscard]] int route(std::string_view address, Endpoint& destination, IpAddress& source) const;
  /// Picks an ephemeral port unless the socket has one. Returns false if none is free.
  [[nodiscard]] bool ensure_port();
  /// Gives up the port unless bind() has named it. For TCP, getsockname() still reports it.
  void release_port();
  /// Returns to the IP address that bind() has set.
  void forget_peer();
  /// Of a connection that `listener` has accepted.
  void inherit_from(const InetSocket& listener);
  /// Wakes the threads that wait for the socket.
  void signal_input();
  void signal_output();

  Network& network_;
  Endpoint local_;
  std::optional<Endpoint> peer_;
  bool is_receive_shut_down_ = false;
  bool is_send_shut_down_ = false;
  bool is_released_ = false;

 private:
  Endpoint requested_;  // by bind(); the wildcard and port 0 where the kernel chooses
  std::uint16_t released_port_ = 0;
};

}  // namespace orrery::programs
