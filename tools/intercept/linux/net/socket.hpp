// A simulated socket. Subclasses implement a protocol with operations that never block, and this class turns those into
// the blocking calls of the read() and write() families. Addresses are passed as the bytes of a sockaddr.
#pragma once

#include <cerrno>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "tools/intercept/linux/io/file.hpp"
#include "tools/intercept/linux/net/socket_options.hpp"

namespace orrery::programs {

class Socket : public SimulatedFile {
 public:
  struct Received {
    std::string bytes;
    std::size_t size = 0;  ///< of the whole datagram, or of `bytes`
    std::string sender;
    std::string control{};  ///< a sequence of control_message()s
  };
  /// What a call sends besides its bytes.
  struct Envelope {
    std::string to{};  ///< empty if the call has no address
    std::string control{};
    bool is_urgent = false;  ///< MSG_OOB
  };

  Socket(int family, int type, int protocol)
      : options_(family, type), family_(family), type_(type), protocol_(protocol) {}

  [[nodiscard]] Answer read(Kernel& kernel, Thread& thread, const Transfer& transfer) final;
  [[nodiscard]] Answer write(Kernel& kernel, Thread& thread, const Transfer& transfer) final;
  /// For a call that has failed with EAGAIN: blocks the thread unless the socket or the call is nonblocking.
  [[nodiscard]] Answer wait_until(Kernel& kernel, Thread& thread, std::uint32_t wanted, int message_flags = 0);
  /// Fails a send, with SIGPIPE if that is due.
  [[nodiscard]] Answer fail_send(Kernel& kernel, Thread& thread, int error, int message_flags) const;
  [[nodiscard]] bool has_outside_input() const override { return true; }

  // These return 0 or an errno.
  [[nodiscard]] virtual int bind(std::string_view address) = 0;
  /// Returns EINPROGRESS, and after that EALREADY, until the socket is writable.
  [[nodiscard]] virtual int connect(std::string_view address) = 0;
  [[nodiscard]] virtual int listen(int /*backlog*/) { return EOPNOTSUPP; }
  [[nodiscard]] virtual int shut_down(int /*how*/) { return EOPNOTSUPP; }
  [[nodiscard]] virtual int set_option(int level, int name, std::string_view value) {
    return options_.set(level, name, value);
  }
  /// A stream takes all bytes if they are at most send_capacity().
  [[nodiscard]] virtual int send(std::string_view bytes, const Envelope& envelope) = 0;
  [[nodiscard]] virtual int receive(std::size_t size_max, bool peeks, Received& received) = 0;
  /// For MSG_ERRQUEUE.
  [[nodiscard]] virtual int receive_error(std::size_t /*size_max*/, Received& /*received*/) { return EAGAIN; }
  /// For MSG_OOB on a stream.
  [[nodiscard]] virtual int receive_urgent(std::size_t /*size_max*/, bool /*peeks*/, Received& /*received*/) {
    return EINVAL;
  }
  /// Whether the next byte of a stream is the urgent one.
  [[nodiscard]] virtual bool is_at_mark() const { return false; }

  /// How many bytes send() needs to see: for a stream the free space, for datagrams one more than the largest.
  [[nodiscard]] virtual std::size_t send_capacity() const = 0;
  /// For the ioctls FIONREAD and SIOCOUTQ.
  [[nodiscard]] virtual std::size_t bytes_to_read() const = 0;
  [[nodiscard]] virtual std::size_t bytes_unsent() const { return 0; }
  [[nodiscard]] virtual std::string own_address() const = 0;
  [[nodiscard]] virtual std::optional<std::string> peer_address() const = 0;
  /// Nothing if there is no such option. Reading SO_ERROR clears it.
  [[nodiscard]] virtual std::optional<std::string> get_option(int level, int name);

  [[nodiscard]] virtual bool is_listening() const { return false; }
  [[nodiscard]] int family() const { return family_; }
  [[nodiscard]] int type() const { return type_; }
  [[nodiscard]] int protocol() const { return protocol_; }

 protected:
  [[nodiscard]] int take_error() { return std::exchange(error_, 0); }

  SocketOptions options_;
  int error_ = 0;                  ///< pending, for SO_ERROR or the next call
  std::size_t low_watermark_ = 1;  ///< SO_RCVLOWAT of a stream

 private:
  [[nodiscard]] bool may_block(int message_flags) const;
  /// Copies received bytes to the program until there are enough. Returns 0 or an errno.
  [[nodiscard]] int receive_into(Thread& thread, const Transfer& transfer, Received& received);

  int family_;
  int type_;
  int protocol_;
};

/// Reads a sockaddr from a program's memory. Returns 0 or an errno.
[[nodiscard]] int load_address(const Memory& memory, std::uint64_t at, std::uint64_t size, std::string& address);
/// Stores a sockaddr as far as the program's buffer allows, and its full size. Returns 0 or an errno.
[[nodiscard]] int store_address(const Memory& memory, std::uint64_t at, std::uint64_t size_at,
                                std::string_view address);

}  // namespace orrery::programs
