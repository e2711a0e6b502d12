// One node's program without a simulation around it: the test lets its time pass.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "tools/intercept/linux/scheduler/program.hpp"

namespace orrery::programs {

class DrivenProgram final : private Picker {
 public:
  explicit DrivenProgram(const std::string& line, std::uint64_t seed = 1)
      : disk_(FileSystemKind::ext4, folders_.of("n1")),
        sandbox_({line, disk_.files.places(), {"PATH=/usr/bin:/bin", "GREETING=hello"}}),
        program_({"n1", {0}, {.names = {"n1"}}, seed}, std::chrono::milliseconds(10), sandbox_, disk_) {}

  Program* operator->() { return &program_; }
  NodeDisk& disk() { return disk_; }

  void run_for(Duration time) {
    const Monotonic end = now_ + time;
    while (program_.next_time() <= end) {
      now_ = std::max(now_, program_.next_time());
      program_.run(now_, Wall(first_day + now_.time_since_epoch()), *this);
    }
    now_ = end;
  }

 private:
  std::uint32_t pick(const Site&, std::uint32_t) override { return 0; }

  Folders folders_;
  NodeDisk disk_;
  Sandbox sandbox_;
  Program program_;
  Monotonic now_{};
};

}  // namespace orrery::programs
