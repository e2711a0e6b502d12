// Diverts system calls of a process through the stub (syscall_stub.hpp).
//
// A patch replaces the instructions before a `syscall` instruction with a jump, and leaves that instruction in place. A
// thread that really makes the call is therefore where it would be without the patch, for restarts, signal handlers,
// stack unwinding and debuggers. Only known sequences of glibc and the Go runtime are patched.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "tools/intercept/linux/scheduler/thread.hpp"

namespace orrery::programs {

class CallSitePatches {
 public:
  /// Whether the thread's current system call is made by code that can be patched.
  [[nodiscard]] static bool suits(const Thread& thread);
  /// Patches that code, if there is room for the stub nearby. `memory_at`: the address of the StubMemory; the page
  /// before it must be free. REQUIRES: suits(thread).
  void add(Thread& thread, std::uint64_t memory_at);
  /// Restores the original instructions.
  void remove_all(const Memory& memory);
  /// If the address is in a copy of the stub, the address of that copy's fallback.
  [[nodiscard]] std::optional<std::uint64_t> fallback_for(std::uint64_t address) const;

 private:
  /// Begins with a copy of the stub, followed by one trampoline for each patch.
  struct Page {
    std::uint64_t at = 0;
    std::uint64_t used = 0;
  };
  struct Patch {
    std::uint64_t at = 0;
    std::string original;
    std::string jump;
  };

  [[nodiscard]] Page* page_near(Thread& thread, std::uint64_t site, std::uint64_t memory_at);

  std::vector<Page> pages_;
  std::vector<Patch> patches_;
};

/// Has the thread map memory exactly at `at`, unless something is there. `file`: -1 for private anonymous memory.
[[nodiscard]] bool map_in_thread(Thread& thread, std::uint64_t at, std::uint64_t size, int protection, int file);

}  // namespace orrery::programs
