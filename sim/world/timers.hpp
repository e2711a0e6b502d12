// The timers of one boot of one node. Most timers are set again long before they fire, as a watchdog timer is by
// every heartbeat. So setting a timer for later leaves its entry in the event queue alone, and the entry is moved or
// dropped only when it reaches the front.
//
// Invariant: an armed timer has exactly one current entry, which is due no later than the timer.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/world/clock.hpp"
#include "sim/world/event.hpp"
#include "sim/world/part_context.hpp"

namespace orrery::sim {

/// One timer of a process.
struct TimerSlot {
  TimerId timer;
  bool armed = false;
  std::uint32_t stamp = 0;               ///< entries with another stamp are stale
  Duration local{};                      ///< when it fires, on the node's monotonic clock
  Duration due{};                        ///< the same in true time
  Duration queued_at = Duration::max();  ///< when its current entry is due; max(): it has none
  std::uint64_t set_in = 0;              ///< the number of the event that set it
};

/// An *entry* is a timer event in the queue. Its argument holds the index of a slot, and that slot's stamp.
class Timers {
 public:
  /// The timers that were set since reset(), armed or not.
  [[nodiscard]] auto begin() const { return slots_.begin(); }
  [[nodiscard]] auto end() const { return slots_.end(); }

  /// Forgets all timers, which makes their entries stale. REQUIRES: `boot` is greater than before.
  void reset(NodeId node, std::uint32_t boot);
  /// Sets the timer to fire once `clock` has advanced by `after`, instead of at any earlier setting.
  /// REQUIRES: after >= 0.
  void set(const PartContext& context, const NodeClock& clock, TimerId timer, Duration after);
  void cancel(TimerId timer);
  /// Call when the clock has jumped or changed its rate, which moves every timer in true time.
  void retime(const PartContext& context, const NodeClock& clock);

  /// False if the entry is stale: it is of an earlier boot, or its timer has been set for an earlier time since.
  [[nodiscard]] bool is_current(const Event& entry) const {
    return entry.boot == boot_ && slot_of(entry).stamp == static_cast<std::uint32_t>(entry.argument);
  }
  /// REQUIRES, as do all that follow: is_current(entry).
  [[nodiscard]] const TimerSlot& slot_of(const Event& entry) const { return slots_[entry.argument >> 32U]; }
  /// Fires the timer of an entry that has left the queue: disarms it, and returns it for the handler.
  TimerId fire(const Event& entry);
  /// The first event of the queue is an entry whose timer is not due. Moves it to the timer's time, or drops it if the
  /// timer has been canceled.
  void skip_first_entry(EventQueue& queue);
  /// The caller has moved the entry to `at`. With max(), it has dropped the entry and fires the timer by other means.
  void note_moved(const Event& entry, Duration at) { slot_for(entry).queued_at = at; }

 private:
  [[nodiscard]] TimerSlot& slot_for(const Event& entry) { return slots_[entry.argument >> 32U]; }
  /// Replaces the slot's entry by one at its due time.
  void enqueue(EventQueue& queue, TimerSlot& slot);

  std::vector<TimerSlot> slots_;
  NodeId node_{};
  std::uint32_t boot_ = 0;
};

}  // namespace orrery::sim
