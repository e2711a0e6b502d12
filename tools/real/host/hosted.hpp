// Applies the effects of one process outside the simulator, as World does for a simulated node. It keeps the
// timers and the sends that wait for the disk, and delegates all other effects to its Surroundings.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/process.hpp"
#include "sim/world/real_event.hpp"
#include "tools/real/host/luck.hpp"

namespace orrery::host {

class Hosted final : private Picker {
 public:
  /// These methods never deliver an event to a process, so handlers are not re-entered.
  class Surroundings {
   public:
    virtual ~Surroundings() = default;
    virtual void transmit(const sim::Envelope& envelope) = 0;
    virtual void append(NodeId node, const Message& record) = 0;
    virtual void checkpoint(NodeId node, const Checkpoint& checkpoint) = 0;
    virtual void sync(NodeId node, Lsn upto) = 0;
    virtual void observe(NodeId node, const Message& fact) = 0;
    virtual void finish(NodeId node, const Finish& finish) = 0;
  };

  Hosted(NodeId id, std::unique_ptr<Process> process, Surroundings& surroundings, KernelLuck& luck)
      : id_(id), process_(std::move(process)), surroundings_(surroundings), luck_(luck) {}

  /// Delivers the event to the process, at the event's clock readings. An arrival event delivers `operation`. If
  /// `tells`, the random choices, sent messages and digest are stored in the event, even partially if the process
  /// throws.
  void take(sim::RealEvent& event, bool tells, const Operation* operation = nullptr);
  /// Replaces the process, as a crash without a disk does. The next event must be a start.
  void replace(std::unique_ptr<Process> process);
  void set_slowness(std::uint32_t thousandths) { slowness_ = thousandths; }

  [[nodiscard]] NodeId id() const { return id_; }
  [[nodiscard]] const Process& process() const { return *process_; }
  [[nodiscard]] const FaceBox& face() const { return face_; }
  /// Whether the last event changed the observable state.
  [[nodiscard]] bool face_changed() const { return face_changed_; }
  /// Why the process has halted, or nullopt if it is running.
  [[nodiscard]] std::optional<std::string_view> halted() const { return halted_; }

  struct Timer {
    Monotonic due;
    TimerId id;
  };
  /// The timer that fires first, if any is set.
  [[nodiscard]] std::optional<Timer> first_timer() const;

 private:
  std::uint32_t pick(const Site& site, std::uint32_t count) override;
  void run(const sim::RealEvent& event, Context& context, const Operation* operation);
  void apply(const Effect& effect, Monotonic now);
  void send(const Send& send);
  void cancel(TimerId timer);

  NodeId id_;
  std::unique_ptr<Process> process_;
  Surroundings& surroundings_;
  KernelLuck& luck_;
  FaceBox face_;
  bool face_changed_ = false;
  Effects effects_;
  std::vector<Timer> timers_;
  std::vector<Send> held_;
  Lsn appended_{};
  Lsn durable_{};
  Lsn checkpoint_{};  // the position of the most recently started checkpoint
  std::uint32_t slowness_ = 1000;
  std::optional<std::string_view> halted_;
  sim::RealEvent* told_ = nullptr;  // set while a recorded event is handled
};

}  // namespace orrery::host
