// Finds the File behind a descriptor of a program, and creates descriptors for simulated files.
//
// Such a descriptor refers to a placeholder: a real Unix socket that never carries data. The host kernel therefore
// picks its number and implements dup(), fork(), close-on-exec and descriptor passing. The simulator holds the other
// end of the socket, which hangs up when the last descriptor for the placeholder is closed.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <sys/un.h>

#include "tools/intercept/linux/io/epoll.hpp"
#include "tools/intercept/linux/io/file.hpp"

namespace orrery::programs {

class FileRegistry {
 public:
  /// `directory`: private to the simulator; a listening socket is created in it.
  explicit FileRegistry(const std::string& directory);

  /// Null if the process has no such descriptor.
  [[nodiscard]] std::shared_ptr<File> find(Kernel& kernel, const Thread& thread, int number);
  /// Gives the thread a new descriptor. `flags`: O_NONBLOCK and O_CLOEXEC. Returns its number or a negated errno.
  [[nodiscard]] std::int64_t install(Thread& thread, const std::shared_ptr<SimulatedFile>& file, int flags);
  /// Gives the thread a descriptor for a private copy of `content`. Returns as install() does.
  [[nodiscard]] static std::int64_t install_copy(Thread& thread, const std::string& name, std::string_view content,
                                                 int flags);

  /// A descriptor is about to be closed that may be the last one for a simulated file.
  void expect_close() { expects_close_ = true; }
  /// Releases the simulated files that no descriptor refers to any more.
  void release_closed() {
    if (expects_close_) collect_hangups();
  }

 private:
  struct Placeholder {
    Descriptor other_end;
    std::shared_ptr<SimulatedFile> file;
    std::uint64_t order = 0;
  };

  std::shared_ptr<File> identify(Kernel& kernel, Descriptor duplicate);
  std::shared_ptr<File> identify_epoll(Descriptor duplicate, const struct stat& status);
  void collect_hangups();

  Descriptor directory_;
  sockaddr_un address_{};
  Descriptor listener_;
  Descriptor hangups_;                                 // an epoll instance
  std::map<std::uint64_t, Placeholder> placeholders_;  // by inode
  std::vector<std::shared_ptr<Epoll>> epolls_;
  std::uint64_t installed_ = 0;
  bool expects_close_ = false;
};

}  // namespace orrery::programs
