// Plates is a test system for crash handling: servers pass numbered plates around a ring using a fragile library.
// Options select how and when it crashes: a late plate aborts the process, a property dereferences a null pointer on a
// duplicate, or a restarted server throws an unexpected exception. With these off, a late plate violates a property.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <variant>

#include "algorithms/process/process.hpp"
#include "algorithms/process/system.hpp"

namespace orrery::plates {

/// `kind: "plates"` of a scenario.
[[nodiscard]] const System& system();

struct Options {
  std::uint32_t ways = 0;      ///< to die, of the three
  std::uint32_t patience = 1;  ///< how many of one kind it takes
  /// A plate that follows a gap of this size also aborts the process. That happens when steps are removed from a run,
  /// and hardly ever otherwise. 0 disables it.
  std::uint32_t gap = 0;
};

struct Plate {
  std::uint64_t number = 0;
  ORRERY_DESCRIBE(Plate, number);
};

struct WaiterFace {
  std::uint64_t late = 0;
  std::uint64_t twice = 0;
  ORRERY_DESCRIBE_AS("Waiter", WaiterFace, late, twice);
};

class Waiter final : public ProcessOf<Waiter, std::variant<Plate>> {
 public:
  struct State {
    std::uint64_t sent = 0;  ///< since the boot, like all of this
    std::uint64_t last = 0;  ///< that came
    std::uint64_t late = 0;
    std::uint64_t twice = 0;
    bool is_back = false;  ///< it was here before, and has sent nothing since
    ORRERY_DESCRIBE_AS("WaiterState", State, sent, last, late, twice, is_back);
  };

  Waiter(NodeId next, const Options& options) : next_(next), options_(options) {}
  void on_start(Context& context, const Durable& durable) override;
  void on(Context& context, NodeId from, const Plate& plate);
  void on_timer(Context& context, TimerId timer) override;
  void on_durable(Context&, Lsn) override {}
  [[nodiscard]] WaiterFace face() const { return {state.late, state.twice}; }

  State state;

 private:
  NodeId next_;
  Options options_;
};

}  // namespace orrery::plates
