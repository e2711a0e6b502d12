// The calls that would take a test's code out of the simulation: starting a thread or a process, waiting, opening a
// socket and changing a file. Such a call is not made, and fails the run, unless the test allows its kind.
#pragma once

#include <array>
#include <atomic>
#include <cstdint>
#include <string>
#include <string_view>

#include "algorithms/node/user_code.hpp"
#include "sim/plan/doubts.hpp"
#include "tools/engine/executor/crash_stack.hpp"
#include "tools/engine/executor/shared_memory.hpp"

namespace orrery::detail {

enum class UnsimulatedCall : std::uint8_t { thread, sleep, socket, file };

/// By UnsimulatedCall. A test allows a kind of call by dismissing its doubt.
inline constexpr std::array unsimulated_doubts{
    DoubtSpec{"unsimulated.thread", DoubtKind::unfinished, "a node started a real thread or process",
              "do the work in a task or a callback of the node"},
    DoubtSpec{"unsimulated.sleep", DoubtKind::unfinished, "a node waited in real time",
              "use node.sleep() or node.after()"},
    DoubtSpec{"unsimulated.socket", DoubtKind::unfinished, "a node opened a real socket", "use node.send()"},
    DoubtSpec{"unsimulated.file", DoubtKind::unfinished, "a node changed a real file, or read a random device",
              "use node.append() for data, or getrandom() for randomness"}};

/// While this exists, it decides about such calls in this process and in those that are forked from it.
class UnsimulatedCalls {
 public:
  explicit UnsimulatedCalls(Stances stances);
  UnsimulatedCalls(const UnsimulatedCalls&) = delete;
  UnsimulatedCalls& operator=(const UnsimulatedCalls&) = delete;
  ~UnsimulatedCalls();

  /// The newest one, or null.
  [[nodiscard]] static UnsimulatedCalls* current();

  /// Whether the call may go ahead. If not, the run fails. `action` is a phrase such as "starts a thread".
  /// Code that keeps retrying a refused wait would never return, so its process is aborted.
  [[nodiscard]] bool admit(UserCode& code, UnsimulatedCall kind, std::string_view action);

  /// Raises a doubt for each kind of call that any run has made so far. A run cannot be asked by itself, because code
  /// may open its log file only the first time.
  void list_doubts(sim::ObligationWriter& list) const;
  /// For each kind that is not allowed, what was done and its stack. Empty if there was no such call.
  [[nodiscard]] std::string stacks() const;

 private:
  struct Seen {
    std::atomic<bool> is_set = false;
    std::array<char, 256> sentence{};
    tools::CrashStack stack;
  };

  Stances stances_;
  tools::SharedMemory<std::array<Seen, unsimulated_doubts.size()>> seen_;
  UnsimulatedCalls* outer_;
};

}  // namespace orrery::detail
