// An open file description of a node. Pipes, Unix sockets and files on disk are the host kernel's (HostFile). Internet
// sockets and timers exist only in the simulator (SimulatedFile), and the program holds a placeholder for them.
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "tools/intercept/linux/io/transfer.hpp"
#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

struct Kernel;

class File : public std::enable_shared_from_this<File> {
 public:
  File() = default;
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  virtual ~File() = default;

  /// What poll(2) would report to this thread now.
  [[nodiscard]] virtual std::uint32_t events(Kernel& kernel, Thread& thread) = 0;
  /// These handle all calls of the read() and write() families, including recv() and send().
  [[nodiscard]] virtual Answer read(Kernel& kernel, Thread& thread, const Transfer& transfer) = 0;
  [[nodiscard]] virtual Answer write(Kernel& kernel, Thread& thread, const Transfer& transfer) = 0;

  /// Whether the host's epoll can watch it. Otherwise Epoll does.
  [[nodiscard]] virtual bool suits_host_epoll(std::uint32_t /*events*/) const { return false; }
  /// Whether anything outside the node can make it ready.
  [[nodiscard]] virtual bool has_outside_input() const { return false; }
  /// For messages: "a pipe".
  [[nodiscard]] virtual std::string description() const = 0;

  template <class Kind>
  [[nodiscard]] Kind* as() {
    return dynamic_cast<Kind*>(this);
  }

 protected:
  /// Blocks the thread until the file reports one of `wanted`. Fails with EAGAIN after `timeout`, as a socket does.
  [[nodiscard]] Answer wait_for(Kernel& kernel, Thread& thread, std::uint32_t wanted, Duration timeout = forever);
};

class SimulatedFile : public File {
 public:
  /// The last descriptor has been closed.
  virtual void release() = 0;

  bool is_nonblocking = false;
  /// These count the occasions on which it has become readable or writable, for edge-triggered epoll.
  std::uint64_t input_edges = 0;
  std::uint64_t output_edges = 0;
  std::uint64_t placeholder_inode = 0;  ///< as the host numbers it
};

}  // namespace orrery::programs
