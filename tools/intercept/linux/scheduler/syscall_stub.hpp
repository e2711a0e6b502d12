// The machine code that answers system calls inside a traced process, and the layout of the memory that it shares with
// the simulator. syscall_buffer.hpp explains the idea.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "tools/intercept/linux/sandbox/fresh_image.hpp"

namespace orrery::programs {

/// The program can overwrite all of this, so the simulator checks whatever it reads back.
struct StubMemory {
  /// What the stub may do with one descriptor.
  struct Offer {
    static constexpr std::uint32_t read_would_block = 1;  ///< once the input is used up
    static constexpr std::uint32_t has_no_events = 2;     ///< an epoll instance
    static constexpr std::uint32_t write_is_last = 4;     ///< it voids all offers, because it reaches another socket

    std::uint32_t flags;
    std::uint32_t input_at;  ///< an index into `input`
    std::uint32_t input_size;
    std::uint32_t send_capacity;
  };
  /// A call that the stub has answered.
  struct Record {
    std::uint32_t number;
    std::uint32_t descriptor;
    std::uint64_t count;  ///< the third argument
    std::int64_t result;
    std::uint64_t output_at;  ///< an index into `output`
  };

  VdsoClocks clocks;
  VdsoClocks next_clocks;     ///< replace `clocks` when `timed_calls_left` falls to `tick_at`
  std::uint32_t records_max;  ///< 0 switches the stub off
  std::uint32_t record_count;
  std::uint32_t timed_calls_left;  ///< every call but read() is timed; see Syscall::takes_time
  std::uint32_t tick_at;
  std::uint64_t output_size;
  std::array<std::uint64_t, 7> saved_registers;  ///< the stub leaves the thread's stack alone
  std::array<Offer, 128> offers;                 ///< by descriptor
  std::array<Record, 32> records;
  std::array<char, 16'384> input;
  std::array<char, 32'768> output;
};

/// Position-independent code. It is entered with the registers of a system call, the address of its `syscall`
/// instruction in RCX, and that of the StubMemory in R11. It jumps to that instruction or, with a result, behind it.
[[nodiscard]] std::string_view syscall_stub_code();
/// The offset in that code at which a thread goes on to the real call, if the stub has faulted on its buffer.
[[nodiscard]] std::uint64_t syscall_stub_fallback();

}  // namespace orrery::programs
