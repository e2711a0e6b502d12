// A file that the host kernel implements. The kernel transfers the data, and the simulator decides when, so that no
// thread blocks in the kernel. It watches the file through a duplicate of the program's descriptor.
#pragma once

#include <cstdint>
#include <string>

#include <sys/stat.h>

#include "tools/intercept/linux/io/descriptor.hpp"
#include "tools/intercept/linux/io/file.hpp"

namespace orrery::programs {

class HostFile : public File {
 public:
  HostFile(Descriptor duplicate, const struct stat& status);

  [[nodiscard]] std::uint32_t events(Kernel& kernel, Thread& thread) override;
  [[nodiscard]] Answer read(Kernel& kernel, Thread& thread, const Transfer& transfer) override;
  [[nodiscard]] Answer write(Kernel& kernel, Thread& thread, const Transfer& transfer) override;
  [[nodiscard]] bool suits_host_epoll(std::uint32_t events) const override;
  [[nodiscard]] std::string description() const override;

  /// Executes the thread's call. If that would block, waits for `wanted` first.
  [[nodiscard]] Answer execute_or_wait(Kernel& kernel, Thread& thread, std::uint32_t wanted);

  /// Whether the simulator supplies or takes the data, so that sendfile() and splice() must not bypass it.
  [[nodiscard]] virtual bool intercepts_data() const { return false; }
  [[nodiscard]] int descriptor() const { return duplicate_.get(); }
  /// S_IFREG, S_IFIFO and so on; 0 for an eventfd or a similar anonymous file.
  [[nodiscard]] mode_t type() const { return type_; }
  [[nodiscard]] bool is_nonblocking() const;
  [[nodiscard]] bool is_stream_socket() const;

 protected:
  /// After the simulator itself has changed the file's readiness.
  void forget_events() { polled_at_ = 0; }

 private:
  /// Continues a call until all of its bytes are transferred.
  Answer transfer_all(Kernel& kernel, Thread& thread, const Transfer& transfer, std::uint32_t wanted);
  [[nodiscard]] Duration timeout(std::uint32_t wanted) const;

  Descriptor duplicate_;
  mode_t type_;
  bool is_terminal_;
  std::uint32_t events_ = 0;
  std::uint64_t polled_at_ = 0;  // the value of Kernel::host_changes for which `events_` is valid
};

/// A signalfd. Whether it is readable depends on who asks, so the simulator cannot poll it.
class SignalFile final : public HostFile {
 public:
  SignalFile(Descriptor duplicate, const struct stat& status);

  [[nodiscard]] std::uint32_t events(Kernel& kernel, Thread& thread) override;
  [[nodiscard]] bool suits_host_epoll(std::uint32_t) const override { return false; }
  [[nodiscard]] std::string description() const override { return "a signalfd"; }
  void reload_mask();

 private:
  std::uint64_t mask_ = 0;
};

/// /dev/random and /dev/urandom.
class RandomDevice final : public HostFile {
 public:
  using HostFile::HostFile;

  [[nodiscard]] Answer read(Kernel& kernel, Thread& thread, const Transfer& transfer) override;
  [[nodiscard]] Answer write(Kernel& kernel, Thread& thread, const Transfer& transfer) override;
  [[nodiscard]] bool intercepts_data() const override { return true; }
};

}  // namespace orrery::programs
