// An epoll instance. The host kernel's instance watches the host's files, and this class adds the simulated ones.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include <sys/epoll.h>

#include "tools/intercept/linux/io/host_file.hpp"

namespace orrery::programs {

class Epoll final : public HostFile {
 public:
  using HostFile::HostFile;

  [[nodiscard]] std::uint32_t events(Kernel& kernel, Thread& thread) override;
  [[nodiscard]] Answer read(Kernel&, Thread&, const Transfer&) override { return by_kernel(); }
  [[nodiscard]] bool suits_host_epoll(std::uint32_t) const override { return false; }
  [[nodiscard]] bool has_outside_input() const override { return true; }
  [[nodiscard]] std::string description() const override { return "an epoll instance"; }

  /// epoll_ctl() for a file that does not suit the host's epoll. Returns 0 or an errno.
  [[nodiscard]] int control(int operation, int number, File& file, const epoll_event& event);
  [[nodiscard]] bool watches(int number, const File& file) const;
  [[nodiscard]] bool has_simulated_members() const;
  [[nodiscard]] std::vector<File*> simulated_members() const;
  /// Whether it has no events, and only another intercepted system call can change that in this turn.
  [[nodiscard]] bool stays_without_events(Kernel& kernel, Thread& thread);
  /// epoll_wait() without waiting.
  [[nodiscard]] std::vector<epoll_event> take_events(Kernel& kernel, Thread& thread, std::size_t count_max);

 private:
  struct Member {
    std::weak_ptr<File> owner;  // closing a file removes it
    File* file = nullptr;
    const SimulatedFile* simulated = nullptr;
    int number = 0;
    std::uint32_t wanted = 0;
    std::uint64_t data = 0;
    bool is_armed = true;
    bool is_new = true;  // added or modified since it was last reported
    std::uint64_t input_edges = 0;
    std::uint64_t output_edges = 0;
  };

  /// What epoll_wait() would report for it.
  [[nodiscard]] static std::uint32_t reportable(Kernel& kernel, Thread& thread, const Member& member);
  [[nodiscard]] bool reaches(const File& file) const;
  /// The number of instances in the longest chain of nested ones that begins here, and in the longest that ends here.
  [[nodiscard]] int levels_below() const;
  [[nodiscard]] int levels_above() const;

  std::vector<std::weak_ptr<File>> watchers_;  // the instances of which this one is a member
  std::vector<Member> members_;                // a member that is reported moves to the back, so that none starves
};

}  // namespace orrery::programs
