// A simulated node: a process with its disk, clock and timers. A node is up, paused, or down (crashed or halted). It
// decides which events must wait, and when the syncs that its process requests complete. A fork copies a node when it
// first changes it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/ensure.hpp"
#include "algorithms/process/face.hpp"
#include "algorithms/process/node_machine.hpp"
#include "algorithms/process/process.hpp"
#include "sim/world/clock.hpp"
#include "sim/world/disk.hpp"
#include "sim/world/event.hpp"
#include "sim/world/network.hpp"
#include "sim/world/observer.hpp"
#include "sim/world/part_context.hpp"
#include "sim/world/timers.hpp"

namespace orrery::sim {

/// Owns a polymorphic value; a copy is a clone. REQUIRES for copying: clone() does not answer "cannot".
template <class T>
class Cloned {
 public:
  Cloned() = default;
  explicit Cloned(std::unique_ptr<T> value) : value_(std::move(value)) {}
  Cloned(const Cloned& other) : value_(other.value_ ? other.value_->clone() : nullptr) {
    const bool cloned = (value_ != nullptr) == (other.value_ != nullptr);
    ENSURE(cloned);
  }
  Cloned(Cloned&&) noexcept = default;
  Cloned& operator=(Cloned other) noexcept {
    value_ = std::move(other.value_);
    return *this;
  }
  ~Cloned() = default;
  T& operator*() const { return *value_; }
  T* operator->() const { return value_.get(); }
  explicit operator bool() const { return value_ != nullptr; }

 private:
  std::unique_ptr<T> value_;
};

/// A send that waits for the disk.
struct HeldSend {
  Lsn after;
  NodeId to;
  Message message;
};

/// An operation of a client in progress.
struct Outstanding {
  OperationId id{};
  std::uint32_t stream = 0;  ///< its workload's stream
  Duration invoked{};
};

/// What shows that a fault of a node has had an effect. These are no part of its state.
struct NodeCounts {
  std::uint32_t syncs = 0;           ///< that were requested, or held up by a stall
  std::uint32_t refused_writes = 0;  ///< by a full disk
  std::uint32_t journal_reads = 0;   ///< one for each boot
  std::uint32_t flaky_losses = 0;    ///< the messages that it lost because it was flaky
};

/// Anyone may read the fields. The member functions are for World.
struct Node {
  static constexpr std::uint32_t normal_speed = 1000;

  Cloned<Process> process;
  FaceBox face;  ///< the observable state of the process
  Disk disk;
  NodeClock clock;
  Status status = Status::crashed;        ///< until its first boot
  std::string_view halted_for;            ///< the reason that it gave, if it halted
  std::uint32_t boot = 0;                 ///< grows when it boots and when it goes down
  std::uint32_t pauses = 0;               ///< how many pauses are in force
  std::uint32_t slowness = normal_speed;  ///< how long its sends, syncs and work take, in thousandths
  std::uint32_t erring = 0;               ///< the probability that a delivery to it fails, in parts per billion
  Spread sync;                            ///< how long a sync takes
  Lsn stalled_upto{};                     ///< the syncs that wait for a disk stall to end
  bool blocked = false;                   ///< one of its pauses is that it waits for those syncs
  Timers timers;
  std::vector<HeldSend> held;
  std::vector<Event> parked;             ///< the events that came during a pause
  std::vector<Outstanding> outstanding;  ///< at most one, except in workloads whose operations overlap
  std::vector<std::uint32_t> waiting;    ///< the streams whose next operation waits for this client
  NodeCounts counts;
  NodeId id{};
  NodeMachine* machine = nullptr;  ///< the kernel and file system of an unmodified binary, which the system owns

  [[nodiscard]] bool is_down() const { return status != Status::up && status != Status::paused; }
  /// Whether faults keep it from its work. A node that halts although its disk is sound does so by itself.
  [[nodiscard]] bool is_kept_from_work() const {
    if (status == Status::up) return disk.stalls > 0;
    return status != Status::halted || disk.damaged() || disk.full;
  }
  /// How long this node needs for what takes others `usual`.
  [[nodiscard]] Duration slowed(Duration usual) const {
    if (slowness == normal_speed) [[likely]]
      return usual;
    return usual / normal_speed * slowness + usual % normal_speed * slowness / normal_speed;
  }

  // --- Booting and going down
  /// The caller then runs on_start(). REQUIRES: is_down().
  void start(Duration now, std::unique_ptr<Process> fresh);
  /// Chooses how many unsynced records survive a crash, and loses the rest. Returns a description for reports.
  [[nodiscard]] std::string crash_disk(const PartContext& context, Lose lose);
  /// Discards the timers, pauses, held sends and incomplete syncs of this boot. Returns the parked events.
  [[nodiscard]] std::vector<Event> go_down(Status new_status, std::string_view why);

  // --- Events that cannot be handled now
  /// Whether the event is a timer or a sync of an earlier boot.
  [[nodiscard]] bool is_of_earlier_boot(const Event& event) const {
    return (event.kind == EventKind::timer || event.kind == EventKind::durable) && event.boot != boot;
  }
  /// When an event that is queued for `queued_at` will happen. Nothing if it never will, like a canceled timer.
  [[nodiscard]] std::optional<Duration> due_time(const Event& event, Duration queued_at) const {
    if (is_of_earlier_boot(event)) return std::nullopt;
    if (event.kind != EventKind::timer) return queued_at;
    if (!timers.is_current(event) || !timers.slot_of(event).armed) return std::nullopt;
    return std::max(queued_at, timers.slot_of(event).due);
  }
  /// Whether the event must wait for the end of a pause or of a disk stall.
  [[nodiscard]] bool must_defer(const Event& event) const {
    return is_suspended() || (event.kind == EventKind::durable && disk.stalls > 0);
  }
  /// Keeps the event until then. REQUIRES: must_defer(event).
  void defer(const PartContext& context, Event&& event);
  /// Pauses nest. A node that is down cannot be paused.
  void pause(const PartContext& context, std::string_view why);
  /// Ends one pause. After the last, the parked events return to the queue in their order.
  void resume(const PartContext& context);

  // --- Syncs
  /// Schedules the `durable` event that reports the records up to `upto`, unless one is pending already.
  void request_sync(const PartContext& context, Lsn upto);
  /// Takes that event. Returns the position of the checkpoint that has become durable with it, if there is one.
  [[nodiscard]] std::optional<Lsn> complete_sync(const Event& event);
  /// Keeps the send, and returns true, if the records that it must follow have not been reported as durable.
  [[nodiscard]] bool hold_until_durable(const Send& send) {
    if (send.after <= disk.told()) return false;
    held.push_back({send.after, send.to, send.message});
    return true;
  }
  /// Calls `send(held_send)` for those whose records are reported as durable, oldest first, and forgets them.
  template <class SendOne>
  void release_sends(SendOne&& send);
  /// Ends one stall. After the last, the stalled syncs complete at once. REQUIRES: disk.stalls > 0.
  void unstall_disk(const PartContext& context);
  /// Ends all stalls and pauses. From now on the node is neither slow nor flaky, and its syncs take no time.
  void make_ideal(const PartContext& context);

  // --- The clock
  void set_drift(const PartContext& context, std::int64_t ppm);
  void jump_monotonic(const PartContext& context, Duration by);
  void jump_wall(const PartContext& context, Duration by);

  // --- The machine. These do nothing to a node without one.
  /// Fires NodeMachine::disk_answers, unless the node is down.
  void wake_machine(const PartContext& context);
  void set_terminated(const PartContext& context, bool terminated);
  void begin_disk_fault(const DiskFault& fault, Picker& picker);
  void end_disk_fault(const PartContext& context, std::uint64_t key);

 private:
  /// The kernel of an unmodified binary may go on handling events while its process is paused.
  [[nodiscard]] bool is_suspended() const {
    return status == Status::paused && (machine == nullptr || !machine->handles_events_while_paused());
  }
  void requeue_parked(const PartContext& context);
  void schedule_sync(EventQueue& queue, Lsn upto, Duration at);
  void stall_sync(const PartContext& context, Lsn upto);
};

template <class SendOne>
void Node::release_sends(SendOne&& send) {
  auto kept = held.begin();
  for (HeldSend& each : held) {
    if (each.after <= disk.told())
      send(each);
    else
      std::swap(*kept++, each);
  }
  held.erase(kept, held.end());
}

}  // namespace orrery::sim
