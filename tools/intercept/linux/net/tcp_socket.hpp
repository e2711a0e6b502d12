// A TCP socket: the states, errors and poll events that a program sees of a connection or a listener.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "tools/intercept/linux/net/inet_socket.hpp"
#include "tools/intercept/linux/net/receive_queue.hpp"
#include "tools/intercept/linux/net/segmenter.hpp"
#include "tools/intercept/linux/net/tcp.hpp"

namespace orrery::programs {

class TcpSocket final : public InetSocket {
 public:
  TcpSocket(Network& network, int family);

  [[nodiscard]] std::uint32_t events(Kernel& kernel, Thread& thread) override;
  [[nodiscard]] std::string description() const override { return "a TCP socket"; }
  void release() override;

  [[nodiscard]] int connect(std::string_view address) override;
  [[nodiscard]] int listen(int backlog) override;
  [[nodiscard]] int shut_down(int how) override;
  [[nodiscard]] int set_option(int level, int name, std::string_view value) override;
  [[nodiscard]] int send(std::string_view bytes, const Envelope& envelope) override;
  [[nodiscard]] int receive(std::size_t size_max, bool peeks, Received& received) override;
  [[nodiscard]] int receive_urgent(std::size_t size_max, bool peeks, Received& received) override;
  [[nodiscard]] bool is_at_mark() const override { return inbox_.is_at_mark(); }
  [[nodiscard]] std::size_t send_capacity() const override;
  [[nodiscard]] std::size_t bytes_to_read() const override { return inbox_.size_before_gap(); }
  [[nodiscard]] std::size_t bytes_unsent() const override;
  [[nodiscard]] std::optional<std::string> peer_address() const override;
  [[nodiscard]] std::optional<std::string> get_option(int level, int name) override;
  [[nodiscard]] bool is_listening() const override { return state_ == State::listening; }
  /// Nothing unless it is established.
  [[nodiscard]] std::optional<ConnectionId> connection() const {
    return state_ == State::established ? std::optional(connection_) : std::nullopt;
  }

  /// Whether reads just take unread_bytes() and writes just use up send_capacity(). A read then affects no other
  /// socket.
  [[nodiscard]] bool is_predictable() const;
  [[nodiscard]] std::string_view unread_bytes() const { return inbox_.unread(); }

  /// TCP_ESTABLISHED, TCP_LISTEN and so on.
  [[nodiscard]] std::uint8_t linux_state() const;

  /// Of a listener: the connections that accept() has yet to return, the oldest first.
  [[nodiscard]] std::deque<std::shared_ptr<TcpSocket>>& accept_queue() { return accept_queue_; }
  [[nodiscard]] std::size_t backlog() const { return backlog_; }
  /// Of a listener: accepts a SYN, or ignores it if the queue is full.
  void on_request(NodeId from, const Segment& request, const Endpoint& source, const Endpoint& destination);
  void on_event(const TcpEvent& event);
  /// Hands what was written to TCP, in one part or two.
  void flush();

 private:
  enum class State : std::uint8_t { closed, listening, connecting, established };
  /// What connect() has reported so far. `shut_down`: shutdown() came first, after the connection had ended.
  enum class Reported : std::uint8_t { nothing, in_progress, connected, shut_down };

  [[nodiscard]] int finish_connect();
  /// Drops the connection with a RST, and makes the socket as new.
  void disconnect();
  void stop_listening();
  /// The connection is over. `error`: 0 if it has ended in order.
  void on_end(int error);
  /// Updates the members that mirror options.
  void apply_options();
  [[nodiscard]] TcpOptions tcp_options() const;
  [[nodiscard]] std::size_t send_buffer() const;
  [[nodiscard]] bool is_writable() const;

  State state_ = State::closed;
  Reported reported_ = Reported::nothing;
  ConnectionId connection_;  // valid while connecting or established
  ReceiveQueue inbox_;
  std::string outbox_;
  std::vector<std::size_t> write_sizes_;  // of the writes in `outbox_`, unless that is empty
  Segmenter segmenter_;
  bool has_sent_fin_ = false;  // a shutdown() before connect() stays in force, but sends none
  bool has_received_fin_ = false;
  bool owes_wakeup_ = false;  // to writers, because it has ceased to be writable
  std::deque<std::shared_ptr<TcpSocket>> accept_queue_;
  std::size_t backlog_ = 0;
};

}  // namespace orrery::programs
