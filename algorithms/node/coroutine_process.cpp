// A node that is a coroutine. A frame cannot be copied or compared, but it is a function of the node's inputs since
// boot. So the node's value is that list of inputs, and its identity is their hash.
//
// A copy is made because it is about to handle an event, so it takes the frames along. If the original is used again,
// it replays its inputs into new frames. A replay that has other effects proves that the code has a hidden input.
#include <algorithm>
#include <span>
#include <utility>

#include <fmt/format.h>

#include "algorithms/node/node_process.hpp"
#include "algorithms/node/scheduler.hpp"
#include "algorithms/node/user_code.hpp"
#include "algorithms/process/claim.hpp"
#include "algorithms/process/nondeterminism.hpp"
#include "algorithms/process/shared.hpp"

namespace orrery::detail {
namespace {

struct NodeInput {
  EventKind kind{};
  std::uint64_t number = 0;  ///< of the boot, the sender, the timer or the durable record
  Message message{};         ///< at boot, a RecoveredLog
};

struct RecoveredLog {
  std::vector<Message> records;
  ORRERY_DESCRIBE(RecoveredLog, records);
};

struct LoggedEvent {
  NodeInput input{};
  Context::Clocks clocks{};
  Lsn appended{};
  EventSummary summary{};
};

/// A context that repeats a logged event, and discards its effects.
class ReplayContext final : private Picker {
 public:
  ReplayContext(NodeId self, const LoggedEvent& event)
      : choices_(event.summary.choices),
        appended_(event.appended),
        context_(self, event.clocks, *this, effects_, appended_) {}
  [[nodiscard]] Context& context() { return context_; }

 private:
  std::uint32_t pick(const Site&, std::uint32_t count) override {
    if (choices_.empty()) return 0;
    return std::min(std::exchange(choices_, choices_.subspan(1)).front(), count - 1);
  }

  std::span<const std::uint32_t> choices_;
  Effects effects_;
  Lsn appended_;
  Context context_;
};

/// The frames of a node, and everything that they point to.
class Frames {
 public:
  Frames(const Topology& topology, NodeId self)
      : behavior_(topology.member(self).behavior), state_(behavior_.initial), runtime_(topology, self) {
    runtime_.scheduler = &scheduler_;
  }
  /// A crash runs no destructors, so what they send or write is discarded.
  ~Frames() {
    const LoggedEvent none;
    ReplayContext discarded(runtime_.self(), none);
    runtime_.begin_event(discarded.context());
    scheduler_.destroy_tasks();
  }

  /// Returns false if the input changes nothing.
  bool handle(const NodeInput& input, Context& context, EventSummary* summary) {
    runtime_.begin_event(context, summary);
    bool has_effect = true;
    UserCode(runtime_.topology().names()[runtime_.self().value], &context, &runtime_).run([&] {
      const auto number = static_cast<std::uint32_t>(input.number);
      if (input.kind == EventKind::deliver) has_effect = scheduler_.deliver({number}, input.message);
      if (input.kind == EventKind::timer) scheduler_.fire({number});
      if (input.kind == EventKind::durable) scheduler_.synced({input.number});
      if (input.kind == EventKind::start) boot(number, input.message);
    });
    return has_effect;
  }
  [[nodiscard]] const AnyState& state() const { return state_; }
  [[nodiscard]] const TaskScheduler& scheduler() const { return scheduler_; }

 private:
  void boot(std::uint32_t number, const Message& log) {
    runtime_.library_random.boot = number;
    recovered_ = log;
    runtime_.recovered = &recovered_.as<RecoveredLog>()->records;
    scheduler_.boot(number, behavior_.coroutine(node_, state_.value()));
  }

  const Behavior& behavior_;
  AnyState state_;
  Message recovered_;
  NodeRuntime runtime_;
  Node node_{runtime_};
  TaskScheduler scheduler_{runtime_};
};

class CoroutineProcess final : public NodeProcess {
 public:
  CoroutineProcess(const Topology& topology, NodeId self, bool is_copyable)
      : topology_(topology),
        self_(self),
        is_copyable_(is_copyable),
        frames_(std::make_unique<Frames>(topology, self)) {}
  CoroutineProcess(const CoroutineProcess& other)
      : topology_(other.topology_),
        self_(other.self_),
        is_copyable_(true),
        log_(other.log_),
        identity_(other.identity_),
        frames_(std::move(other.frames_)),
        saved_state_(other.saved_state_) {
    // NOLINTNEXTLINE(bugprone-copy-constructor-mutates-argument): the frames cannot be copied, so they move
    if (frames_ != nullptr) other.saved_state_ = std::make_shared<const AnyState>(frames_->state());
  }

  void on_start(Context& context, const Durable& durable) override {
    if (std::optional<std::vector<Message>> records = recover(context, durable))
      handle(context, {EventKind::start, context.boot_number(), Message::of(RecoveredLog{*std::move(records)})});
  }
  void on_message(Context& context, NodeId from, const Message& message) override {
    handle(context, {EventKind::deliver, from.value, message});
  }
  void on_timer(Context& context, TimerId timer) override { handle(context, {EventKind::timer, timer.value}); }
  void on_durable(Context& context, Lsn upto) override { handle(context, {EventKind::durable, upto.value}); }

  [[nodiscard]] const AnyState& state() const override { return frames_ != nullptr ? frames_->state() : *saved_state_; }
  [[nodiscard]] std::vector<std::string> describe_tasks() const override { return frames().scheduler().describe(); }
  [[nodiscard]] std::unique_ptr<Process> clone() const override {
    return is_copyable_ ? std::make_unique<CoroutineProcess>(*this) : nullptr;
  }
  bool digest(DigestSink& sink) const override {
    sink.write(identity_);
    return is_copyable_;
  }

 private:
  void handle(Context& context, const NodeInput& input) {
    if (is_copyable_)
      handle_and_log(context, input);
    else
      frames_->handle(input, context, nullptr);
  }

  void handle_and_log(Context& context, const NodeInput& input) {
    LoggedEvent event{input, context.clocks_to_record(), context.appended()};
    if (!frames().handle(input, context, &event.summary)) return;
    for (const std::uint64_t part :
         {static_cast<std::uint64_t>(input.kind), input.number, input.message.hash(), event.summary.reads})
      identity_ = mix(identity_, part);
    log_.push_back(std::move(event));
    // Without tasks there are no frames, so only the state and the boot number are left.
    if (frames_->scheduler().has_finished()) identity_ = mix(log_[0].input.number, frames_->state().hash());
  }

  Frames& frames() const {
    if (frames_ != nullptr) return *frames_;
    auto replayed = std::make_unique<Frames>(topology_, self_);
    for (std::size_t i = 0; i < log_.size(); ++i)
      if (!repeats(*replayed, log_[i]))
        report_nondeterminism(
            fmt::format("acted differently {} (event {} since its boot)", occasion_of(log_[i].input), i + 1));
    if (replayed->state().hash() != saved_state_->hash()) report_nondeterminism("reached another state");
    frames_ = std::move(replayed);
    return *frames_;
  }

  [[nodiscard]] std::string occasion_of(const NodeInput& input) const {
    if (input.kind == EventKind::deliver)
      return fmt::format("when it received `{}` from {}", default_label(input.message, topology_.names()),
                         topology_.names().at(input.number));
    if (input.kind == EventKind::timer) return "when a timer fired";
    return input.kind == EventKind::durable ? "when a sync completed" : "when it started";
  }

  bool repeats(Frames& replayed, const LoggedEvent& event) const {
    ReplayContext replay(self_, event);
    EventSummary summary;
    try {
      replayed.handle(event.input, replay.context(), &summary);
    } catch (const EnsureFailure&) {
      return false;
    }
    return summary.effects == event.summary.effects && summary.reads == event.summary.reads;
  }

  [[noreturn]] void report_nondeterminism(std::string_view difference) const {
    throw Nondeterminism(fmt::format(
        "the code of {} is not deterministic: given the same inputs again, it {}; look for a global, static or "
        "captured variable that changes, or an order that depends on addresses",
        topology_.names()[self_.value], difference));
  }

  const Topology& topology_;
  NodeId self_;
  bool is_copyable_;
  Chunked<LoggedEvent> log_;
  std::uint64_t identity_ = 0;
  mutable std::unique_ptr<Frames> frames_;               // null: a copy took them
  mutable std::shared_ptr<const AnyState> saved_state_;  // the state while there are no frames
};

}  // namespace

std::unique_ptr<Process> make_coroutine_process(const Topology& topology, NodeId self, bool is_copyable) {
  return std::make_unique<CoroutineProcess>(topology, self, is_copyable);
}

}  // namespace orrery::detail
