// The child's side of supervision, and the memory that it shares with its parent. Internal to the executor.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sim/world/crash_context.hpp"
#include "tools/engine/executor/captured_output.hpp"
#include "tools/engine/executor/supervision.hpp"

namespace orrery::tools {

/// A message on the socket is its kind, its length and its bytes.
inline constexpr std::size_t message_header_bytes = 1 + sizeof(std::uint64_t);
/// The kind of the last message of a child that ends with an exception.
inline constexpr char exception_message = 0;
/// The kind of the message that a child sends in wait_for_parent(). Any request ends the wait.
inline constexpr char waiting_message = 127;

[[nodiscard]] std::array<char, message_header_bytes> message_header(char kind, std::uint64_t length);
/// Blocks until all is sent. Returns false if the other side has closed the socket.
[[nodiscard]] bool send_fully(int socket, std::string_view bytes);

/// Written by the child, which may be killed between any two instructions.
struct ChildState {
  enum class End : std::uint8_t { none, finished, out_of_memory };
  static constexpr std::uint64_t not_reading = ~std::uint64_t{0};

  sim::CrashContext at;
  std::atomic<End> end = End::none;
  std::atomic<std::uint64_t> task = 0;  ///< changes with each task; 0: none is running
  std::atomic<std::int64_t> time_limit_ns = 0;
  std::atomic<std::uint64_t> output_read = not_reading;  ///< the offset up to which new_output() has read

  // Messages are queued here without a system call. Both numbers are offsets in the stream of all messages; `queue`
  // holds the bytes between them.
  std::atomic<std::uint64_t> flushed = 0;
  std::atomic<std::uint64_t> queued = 0;
  std::array<char, std::size_t{256} << 10U> queue;
};

class ChildChannel final : public Channel {
 public:
  /// Turns a freshly forked process into a supervised one: signals, limits, output capture.
  ChildChannel(ChildState& state, int socket, const CapturedOutput& output, const ProcessLimits& limits);

  void send(char kind, std::string_view bytes) override;
  void flush() override;
  void begin_task() override { set_task(++tasks_); }
  void end_task() override { set_task(0); }
  void wait_for_parent() override;

  [[nodiscard]] bool has_task() const { return state_.task != 0; }
  /// The time limit starts anew when the number changes, and does not apply while it is 0.
  void set_task(std::uint64_t number) { state_.task.store(number, std::memory_order_relaxed); }
  void set_time_limit(std::chrono::nanoseconds time) { state_.time_limit_ns = time.count(); }
  /// Blocks until the parent sends a request. Returns nothing when there will be no more.
  [[nodiscard]] std::optional<std::string> next_request() const;
  [[nodiscard]] std::string read_output();
  [[nodiscard]] std::string look_at_output();

  /// Ends the process: its work is done.
  [[noreturn]] void finish();
  /// Ends the process because of the exception being handled.
  [[noreturn]] void fail();

 private:
  void send_or_exit(std::string_view bytes) const;

  ChildState& state_;
  int socket_;
  const CapturedOutput& output_;
  std::uint64_t tasks_ = 0;
  std::uint64_t output_seen_ = 0;
};

}  // namespace orrery::tools
