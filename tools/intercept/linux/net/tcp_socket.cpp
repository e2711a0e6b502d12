// The results follow Linux's tcp_poll(), tcp_recvmsg(), tcp_sendmsg(), tcp_reset() and __inet_stream_connect(). The
// differential tests compare them with the running kernel.
#include "tools/intercept/linux/net/tcp_socket.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>

#include "tools/intercept/linux/net/network.hpp"

namespace orrery::programs {
namespace {

// Unless a program sets the sizes, Linux grows the buffers with the traffic. These are typical results.
constexpr std::size_t tuned_send_buffer = 2'626'560;
constexpr std::size_t tuned_receive_buffer = 1 << 20;
constexpr std::size_t backlog_max = 4096;  // net.core.somaxconn

}  // namespace

TcpSocket::TcpSocket(Network& network, int family) : InetSocket(network, family, SOCK_STREAM, IPPROTO_TCP) {}

std::size_t TcpSocket::send_buffer() const {
  if (!options_.was_set(SOL_SOCKET, SO_SNDBUF)) return tuned_send_buffer;
  return static_cast<std::size_t>(options_.number(SOL_SOCKET, SO_SNDBUF));
}

TcpOptions TcpSocket::tcp_options() const {
  const auto number = [this](int level, int name) { return static_cast<std::uint32_t>(options_.number(level, name)); };
  return {options_.was_set(SOL_SOCKET, SO_RCVBUF) ? number(SOL_SOCKET, SO_RCVBUF) : tuned_receive_buffer,
          number(SOL_SOCKET, SO_KEEPALIVE) != 0,
          std::chrono::seconds(number(IPPROTO_TCP, TCP_KEEPIDLE)),
          std::chrono::seconds(number(IPPROTO_TCP, TCP_KEEPINTVL)),
          number(IPPROTO_TCP, TCP_KEEPCNT),
          std::chrono::milliseconds(number(IPPROTO_TCP, TCP_USER_TIMEOUT)),
          number(IPPROTO_TCP, TCP_SYNCNT)};
}

void TcpSocket::apply_options() {
  inbox_.is_urgent_inline = options_.was_enabled(SOL_SOCKET, SO_OOBINLINE);
  if (!options_.was_set(SOL_SOCKET, SO_RCVLOWAT)) return;
  const auto wanted = static_cast<unsigned>(options_.number(SOL_SOCKET, SO_RCVLOWAT));
  low_watermark_ = std::clamp<std::size_t>(wanted, 1, tcp_options().receive_buffer / 2);
}

std::size_t TcpSocket::bytes_unsent() const {
  return state_ == State::established ? outbox_.size() + network_.tcp().unacknowledged(connection_) : 0;
}

std::size_t TcpSocket::send_capacity() const { return send_buffer() - std::min(bytes_unsent(), send_buffer()); }

bool TcpSocket::is_writable() const { return send_capacity() >= bytes_unsent() / 2; }

std::uint32_t TcpSocket::events(Kernel&, Thread&) {
  constexpr std::uint32_t readable = POLLIN | POLLRDNORM;
  if (is_released_) return 0;
  if (state_ == State::listening) return accept_queue_.empty() ? 0 : readable;
  std::uint32_t found = error_ != 0 ? POLLERR : 0;
  if (state_ == State::closed || (is_receive_shut_down_ && is_send_shut_down_)) found |= POLLHUP;
  if (is_receive_shut_down_) found |= readable | POLLRDHUP;
  if (state_ == State::connecting) return found;
  if (inbox_.readable_size() >= low_watermark_) found |= readable;
  if (inbox_.urgent_byte()) found |= POLLPRI;
  if (is_send_shut_down_ || is_writable()) found |= POLLOUT | POLLWRNORM;
  return found;
}

bool TcpSocket::is_predictable() const {
  if (state_ != State::established || error_ != 0 || is_receive_shut_down_ || is_send_shut_down_ ||
      low_watermark_ != 1 || inbox_.has_mark())
    return false;
  // A read opens the window, so a socket of the same node would send what it has queued.
  return connection_.peer != network_.self() ||
         network_.tcp().unacknowledged({connection_.peer, connection_.number, !connection_.opened_here}) == 0;
}

std::uint8_t TcpSocket::linux_state() const {
  if (state_ == State::closed) return TCP_CLOSE;
  if (state_ == State::listening) return TCP_LISTEN;
  if (state_ == State::connecting) return TCP_SYN_SENT;
  if (has_sent_fin_) return has_received_fin_ ? TCP_LAST_ACK : TCP_FIN_WAIT2;
  return has_received_fin_ ? TCP_CLOSE_WAIT : TCP_ESTABLISHED;
}

int TcpSocket::connect(std::string_view address) {
  if (family_of(address) < 0) return EINVAL;
  if (family_of(address) == AF_UNSPEC) {
    disconnect();
    return 0;
  }
  if (reported_ == Reported::shut_down) return EINVAL;
  if (reported_ == Reported::in_progress) return finish_connect();
  if (reported_ == Reported::connected || state_ != State::closed) return EISCONN;
  Endpoint destination;
  IpAddress source;
  if (const int error = route(address, destination, source)) return error;
  const NodeId node = network_.owner_of(destination.address);
  if (node == no_node) return ENETUNREACH;
  if (!ensure_port()) return EADDRNOTAVAIL;
  local_.address = source;
  peer_ = destination;
  error_ = 0;
  state_ = State::connecting;
  reported_ = Reported::in_progress;
  connection_ = network_.tcp().connect(node, destination.port, local_.port, network_.now(), tcp_options());
  segmenter_ = network_.segmenter_for(node, destination.port);
  network_.attach(connection_, *this);
  network_.deliver_locally();
  return EINPROGRESS;
}

int TcpSocket::finish_connect() {
  if (state_ == State::connecting) return EALREADY;
  if (state_ == State::established) {
    reported_ = Reported::connected;
    return 0;
  }
  const int error = take_error();
  disconnect();
  return error != 0 ? error : ECONNABORTED;
}

void TcpSocket::disconnect() {
  if (state_ != State::closed) release_port();
  if (state_ == State::listening) stop_listening();
  if (state_ != State::closed) {
    error_ = ECONNRESET;
    network_.detach(connection_);
    network_.tcp().abort(connection_, network_.now());
    network_.deliver_locally();
  }
  state_ = State::closed;
  reported_ = Reported::nothing;
  inbox_.clear();
  outbox_.clear();
  is_receive_shut_down_ = is_send_shut_down_ = has_sent_fin_ = has_received_fin_ = false;
  forget_peer();
  signal_input();
}

int TcpSocket::listen(int backlog) {
  if (reported_ != Reported::nothing) return EINVAL;
  if (state_ != State::listening) {
    if (!ensure_port() || network_.is_in_use(binding(), *this)) return EADDRINUSE;
    state_ = State::listening;
    network_.add_listener(*this);
  }
  backlog_ = std::min<std::size_t>(static_cast<unsigned>(backlog), backlog_max);
  return 0;
}

void TcpSocket::stop_listening() {
  state_ = State::closed;
  network_.remove_listener(*this);
  for (const std::shared_ptr<TcpSocket>& waiting : std::exchange(accept_queue_, {})) waiting->disconnect();
}

void TcpSocket::on_request(NodeId from, const Segment& request, const Endpoint& source, const Endpoint& destination) {
  if (accept_queue_.size() > backlog_) return;
  TcpSocket& accepted = *accept_queue_.emplace_back(std::make_shared<TcpSocket>(network_, family()));
  accepted.inherit_from(*this);
  accepted.apply_options();
  accepted.local_ = destination;
  accepted.peer_ = source;
  accepted.state_ = State::established;
  accepted.reported_ = Reported::connected;
  accepted.connection_ = network_.tcp().accept(from, request, network_.now(), tcp_options());
  accepted.segmenter_ = network_.segmenter_for(from, destination.port);
  network_.attach(accepted.connection_, accepted);
  signal_input();
}

void TcpSocket::on_end(int error) {
  network_.detach(connection_);
  if (error == 0) network_.linger(binding(), *peer_, connection_);
  release_port();
  state_ = State::closed;
  error_ = error;
  is_receive_shut_down_ = is_send_shut_down_ = true;
  outbox_.clear();
  signal_input();
  signal_output();
}

void TcpSocket::on_event(const TcpEvent& event) {
  switch (event.kind) {
    case TcpEvent::Kind::connected:
      state_ = State::established;
      return signal_output();
    case TcpEvent::Kind::data:
      if (is_receive_shut_down_ && has_sent_fin_) {  // RFC 1122 section 4.2.2.13
        network_.tcp().abort(connection_, network_.now());
        return on_end(ECONNRESET);
      }
      if (const std::size_t dropped = inbox_.append(event.bytes, event.urgent_offset))
        network_.tcp().consume(connection_, dropped);
      if (inbox_.size() >= low_watermark_ || inbox_.urgent_byte()) signal_input();
      return;
    case TcpEvent::Kind::fin:
      has_received_fin_ = is_receive_shut_down_ = true;
      return signal_input();
    case TcpEvent::Kind::writable:
      if (!owes_wakeup_ || !is_writable()) return;
      owes_wakeup_ = false;
      return signal_output();
    case TcpEvent::Kind::closed:
      return on_end(0);
    case TcpEvent::Kind::refused:
      return on_end(ECONNREFUSED);
    case TcpEvent::Kind::reset:
      return on_end(linux_state() == TCP_CLOSE_WAIT ? EPIPE : ECONNRESET);
    case TcpEvent::Kind::timed_out:
      return on_end(ETIMEDOUT);
  }
}

int TcpSocket::send(std::string_view bytes, const Envelope& envelope) {
  if (error_ != 0) return take_error();
  if (state_ == State::connecting && !is_send_shut_down_) return EAGAIN;
  if (state_ != State::established || is_send_shut_down_) return EPIPE;
  if (envelope.is_urgent && !bytes.empty()) {
    network_.tcp().write(connection_, std::exchange(outbox_, {}).append(bytes), network_.now(), true);
    if (!is_writable()) owes_wakeup_ = true;
    network_.deliver_locally();
    return 0;
  }
  if (outbox_.empty()) write_sizes_.clear();
  if (outbox_.empty() && !bytes.empty()) network_.flush_later(connection_);
  if (!bytes.empty()) write_sizes_.push_back(bytes.size());
  outbox_ += bytes;
  if (!is_writable()) owes_wakeup_ = true;
  if (connection_.peer == network_.self()) flush();
  return 0;
}

void TcpSocket::flush() {
  if (outbox_.empty()) return;
  const std::string bytes = std::exchange(outbox_, {});
  const std::size_t cut = segmenter_.first_part(write_sizes_);
  network_.tcp().write(connection_, std::string_view(bytes).substr(0, cut), network_.now());
  if (cut < bytes.size()) network_.tcp().write(connection_, std::string_view(bytes).substr(cut), network_.now());
  network_.deliver_locally();
}

int TcpSocket::receive(std::size_t size_max, bool peeks, Received& received) {
  if (state_ == State::listening) return ENOTCONN;
  const bool is_empty = inbox_.readable_size() == 0;
  const std::size_t count = inbox_.peek(size_max, received.bytes);
  received.size = received.bytes.size();
  if (!peeks && count > 0) {
    inbox_.pop(count);
    network_.tcp().consume(connection_, count);
    network_.deliver_locally();
  }
  if (!is_empty || has_received_fin_) return 0;
  if (error_ != 0) return take_error();
  if (is_receive_shut_down_) return 0;
  return state_ == State::closed ? ENOTCONN : EAGAIN;
}

int TcpSocket::receive_urgent(std::size_t size_max, bool peeks, Received& received) {
  if (state_ == State::listening) return ENOTCONN;
  if (inbox_.is_urgent_inline || !inbox_.expects_urgent()) return EINVAL;
  if (state_ == State::closed && !has_received_fin_) return ENOTCONN;
  const std::optional<char> byte = inbox_.urgent_byte();
  if (!byte) return is_receive_shut_down_ ? 0 : EAGAIN;
  received.bytes.assign(std::min<std::size_t>(size_max, 1), *byte);
  received.size = 1;
  if (!peeks) inbox_.take_urgent();
  return 0;
}

int TcpSocket::shut_down(int how) {
  if (state_ == State::listening && how == SHUT_WR) {
    signal_input();
    return 0;
  }
  if (state_ == State::listening || state_ == State::connecting) {
    disconnect();
    return 0;
  }
  if (state_ == State::established) reported_ = Reported::connected;
  const bool was_closed = state_ == State::closed;
  if (was_closed && reported_ == Reported::in_progress) reported_ = Reported::shut_down;
  flush();
  is_receive_shut_down_ = is_receive_shut_down_ || how != SHUT_WR;
  is_send_shut_down_ = is_send_shut_down_ || how != SHUT_RD;
  signal_input();
  signal_output();
  if (was_closed) return ENOTCONN;
  has_sent_fin_ = has_sent_fin_ || how != SHUT_RD;
  if (how != SHUT_RD) network_.tcp().shut_down(connection_, network_.now());
  network_.deliver_locally();
  return 0;
}

void TcpSocket::release() {
  flush();
  if (state_ != State::established || inbox_.size() > 0 || options_.aborts_on_close()) {
    disconnect();
  } else {
    state_ = State::closed;
    network_.detach(connection_);
    network_.tcp().close(connection_, network_.now());
    network_.linger(binding(), *peer_, connection_);
    network_.deliver_locally();
  }
  is_released_ = true;
  network_.remove(*this);
}

std::optional<std::string> TcpSocket::peer_address() const {
  if (state_ != State::established) return std::nullopt;
  return sockaddr_of(*peer_, family());
}

int TcpSocket::set_option(int level, int name, std::string_view value) {
  if (level == IPPROTO_IPV6 && name == IPV6_V6ONLY && local_.port != 0) return EINVAL;
  if (const int error = options_.set(level, name, value)) return error;
  apply_options();
  if (level == SOL_SOCKET && name == SO_RCVLOWAT && inbox_.size() >= low_watermark_) signal_input();
  if (!is_writable()) owes_wakeup_ = true;
  if (state_ == State::connecting || state_ == State::established) network_.tcp().configure(connection_, tcp_options());
  return 0;
}

std::optional<std::string> TcpSocket::get_option(int level, int name) {
  if (level != IPPROTO_TCP || name != TCP_INFO) return InetSocket::get_option(level, name);
  constexpr std::size_t info_size = 232;  // as in Linux 6.1; the C library's struct is shorter
  tcp_info info{};
  info.tcpi_state = linux_state();
  info.tcpi_snd_mss = info.tcpi_rcv_mss = info.tcpi_advmss =
      static_cast<std::uint32_t>(options_.number(IPPROTO_TCP, TCP_MAXSEG));
  info.tcpi_snd_cwnd = 10;
  info.tcpi_unacked = static_cast<std::uint32_t>(accept_queue_.size());  // a listener's use of these two fields
  info.tcpi_sacked = static_cast<std::uint32_t>(backlog_);
  return bytes_of(info).append(info_size - sizeof info, '\0');
}

}  // namespace orrery::programs
