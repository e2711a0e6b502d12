// A UDP socket. A datagram that does not fit into the receive buffer is dropped.
#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "tools/intercept/linux/net/inet_socket.hpp"

namespace orrery::programs {

class UdpSocket final : public InetSocket {
 public:
  UdpSocket(Network& network, int family);

  [[nodiscard]] std::uint32_t events(Kernel& kernel, Thread& thread) override;
  [[nodiscard]] std::string description() const override { return "a UDP socket"; }
  void release() override;

  [[nodiscard]] int connect(std::string_view address) override;
  [[nodiscard]] int shut_down(int how) override;
  [[nodiscard]] int send(std::string_view bytes, const Envelope& envelope) override;
  [[nodiscard]] int receive(std::size_t size_max, bool peeks, Received& received) override;
  [[nodiscard]] int receive_error(std::size_t size_max, Received& received) override;
  [[nodiscard]] std::size_t send_capacity() const override;
  [[nodiscard]] std::size_t bytes_to_read() const override { return queue_.empty() ? 0 : queue_.front().bytes.size(); }
  [[nodiscard]] std::optional<std::string> peer_address() const override;

  void on_datagram(const Endpoint& source, const IpAddress& destination, IpHeader header, std::string bytes);
  /// A datagram that it has sent found no socket.
  void on_unreachable(const Endpoint& target, std::string_view bytes);

 private:
  struct Queued {
    Endpoint remote;
    std::string bytes;
    std::string control;
  };

  /// Returns false if the receive buffer is full.
  bool enqueue(std::deque<Queued>& queue, Queued datagram);
  [[nodiscard]] Received dequeue(std::deque<Queued>& queue, std::size_t size_max, bool peeks);
  /// The control messages that the program has asked to receive with each datagram.
  [[nodiscard]] std::string control_for(const IpAddress& destination, IpHeader header) const;
  /// Applies the socket's options, and then the control messages of one call. Returns 0 or an errno.
  [[nodiscard]] int fill_header(bool is_v4, std::string_view control, IpHeader& header) const;

  std::deque<Queued> queue_;
  std::deque<Queued> errors_;  // with IP_RECVERR
  std::size_t buffer_used_ = 0;
};

}  // namespace orrery::programs
