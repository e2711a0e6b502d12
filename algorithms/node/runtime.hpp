// The part of a node that coroutines and handler classes share. It turns calls into effects, and keeps the timers and
// the open operations. Between events it is a plain value.
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/node/operations.hpp"
#include "algorithms/node/topology.hpp"
#include "algorithms/process/context.hpp"

namespace orrery::detail {

/// What a node read and did during one event.
struct EventSummary {
  std::vector<std::uint32_t> choices;  ///< its random choices
  std::uint64_t reads = 0;             ///< a hash of those and of the clocks that it read
  std::uint64_t effects = 0;           ///< a hash
};

class NodeRuntime final : public Picker {
 public:
  /// `topology` outlives it.
  NodeRuntime(const Topology& topology, NodeId self) : topology_(&topology), self_(self) {}

  /// Both must live until the event ends. `summary` may be null.
  void begin_event(Context& context, EventSummary* summary = nullptr) {
    context_ = &context;
    summary_ = summary;
  }

  [[nodiscard]] const Topology& topology() const { return *topology_; }
  [[nodiscard]] NodeId self() const { return self_; }
  [[nodiscard]] Context& context() const { return *context_; }

  std::uint32_t pick(const Site& site, std::uint32_t count) override;
  /// Notes that the node's behavior depends on this reading, and returns it.
  Duration read_clock(Duration reading);

  void send(NodeId to, Message message);
  void append(Message record);
  void sync_before_sending();
  void observe(Message value);

  /// Uses the first free timer of the kind that begins with `first`.
  TimerId start_timer(TimerId first, Duration after, Message value = {});
  void cancel_timer(TimerId timer);
  void cancel_timer(const Message& value);
  /// Frees a timer, and returns its value if it has one.
  Message release_timer(TimerId timer);

  void invoke(OperationInvoked operation);
  /// Returns false if the current task has no open operation.
  bool end_operation(Outcome outcome, HistoryValue result = {});

  /// A phrase for each running timer with a value.
  [[nodiscard]] std::vector<std::string> describe_timers() const;
  void digest(DigestSink& sink) const;

  TaskScheduler* scheduler = nullptr;               ///< null for a handler class
  const std::vector<Message>* recovered = nullptr;  ///< the log at boot; null when it may not be read
  std::uint32_t current_task = 0;

 private:
  struct Timer {
    std::uint32_t id = 0;
    Message value;
    ORRERY_DESCRIBE(Timer, id, value);
  };
  struct OpenOperation {
    std::uint32_t task = 0;
    Call call{};
    ORRERY_DESCRIBE(OpenOperation, task, call);
  };
  template <class Effect>
  void summarize(const Message& message, std::uint64_t number = 0) {
    if (summary_ != nullptr)
      summary_->effects = mix(mix(summary_->effects, effect_index<Effect>), mix(message.hash(), number));
  }

  const Topology* topology_;
  NodeId self_;
  Context* context_ = nullptr;
  EventSummary* summary_ = nullptr;
  std::vector<Timer> timers_;  // those that are running, sorted by ID
  std::vector<OpenOperation> open_operations_;
  Lsn send_barrier_{};  // messages wait until this record is durable
};

}  // namespace orrery::detail
