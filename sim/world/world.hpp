// A world is the whole state of a simulation as one value. step() processes the next event, a copy is a fork, and equal
// setups give equal runs, bit for bit. Forks share state until they write to it.
//
// The state belongs to the parts that are listed at the end of the class. World runs the event loop over them
// (world.cpp), and tells the observer and the director what they report. sim/README.md has a diagram.
#pragma once

#include <algorithm>
#include <array>
#include <bitset>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "algorithms/process/claim.hpp"
#include "algorithms/process/digest.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/process/system.hpp"
#include "sim/history/monitor.hpp"
#include "sim/world/checkers.hpp"
#include "sim/world/choice_sources.hpp"
#include "sim/world/clients.hpp"
#include "sim/world/director.hpp"
#include "sim/world/event.hpp"
#include "sim/world/event_queue.hpp"
#include "sim/world/history_checker.hpp"
#include "sim/world/network.hpp"
#include "sim/world/node.hpp"
#include "sim/world/node_table.hpp"
#include "sim/world/observer.hpp"
#include "sim/world/part_context.hpp"
#include "sim/world/quiet_time.hpp"
#include "sim/world/random_choices.hpp"
#include "sim/world/recent_ends.hpp"
#include "sim/world/run_digest.hpp"
#include "sim/world/transport.hpp"
#include "sim/world/workload.hpp"
#include "sim/world/world_setup.hpp"

namespace orrery::sim {

struct Counters {
  std::uint64_t sent = 0;
  std::uint64_t delivered = 0;
  std::array<std::uint64_t, enum_names<Loss>.size()> lost{};
  LoadCounts operations{};
  std::bitset<1024> talkers{};  ///< by node; a scenario has fewer nodes than that

  /// Whether the node has sent a message, or one has been sent to it.
  [[nodiscard]] bool talks(NodeId node) const { return talkers[node.value % talkers.size()]; }
  void note_talk(NodeId node) { talkers[node.value % talkers.size()] = true; }
};

class World final : public WorldView, private PartListener {
 public:
  /// Boots every node at time 0. Without a director there are no faults. For `observer`, see watch().
  explicit World(std::shared_ptr<const WorldSetup> setup, std::unique_ptr<Director> director = nullptr,
                 Observer* observer = nullptr);

  // --- The event loop
  /// Processes the next event in time order. False: nothing is pending, or the run is over.
  bool step() { return step_until(Duration::max()); }
  /// Processes the next event that is due at `until` or before. False: the run is over, or there is no such event and
  /// the time is now `until`.
  bool step_until(Duration until);
  /// Processes any pending event. The clock does not go back. REQUIRES: `event` is in pending().
  void step(EventId event);
  /// Processes all events up to and including `until`, and advances to that time. False: the run ended before.
  bool run_until(Duration until);
  /// Moves the clock forward without an event, so that whatever is pending becomes late.
  void skip_to(Duration time) { now_ = std::max(now_, time); }
  /// Ends the run: step() processes nothing more.
  void stop() { stopped_ = true; }
  [[nodiscard]] bool stopped() const { return stopped_ || violation_ != nullptr; }
  /// The pending events, in the order in which step() would process them. Complexity: n log n.
  [[nodiscard]] std::vector<PendingEvent> pending() const { return nodes_.pending(queue_); }
  /// The first of them. Complexity: n.
  [[nodiscard]] std::optional<PendingEvent> first_pending() const { return nodes_.first_pending(queue_); }
  /// Calls `visit` for each of them that is due at `until` or before, in no useful order. Complexity: n.
  template <class Visit>
  void for_each_pending(Visit&& visit, Duration until = Duration::max()) const {
    queue_.for_each([&](Duration at, EventId id, const Event& event) {
      if (at > until) return;  // a timer may be due later than its entry, but never earlier
      const std::optional<PendingEvent> pending = nodes_.as_pending(at, id, event);
      if (pending && pending->at <= until) visit(*pending);
    });
  }

  // --- The run
  [[nodiscard]] const WorldSetup& setup() const { return *setup_; }
  [[nodiscard]] Duration now() const { return now_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }
  [[nodiscard]] const Counters& counters() const { return counters_; }
  /// The rolling digest of every event, its effects and the observable states that it changed.
  [[nodiscard]] Digest digest() const { return digest_.value(); }
  /// A digest of all nodes' states. Complexity: linear in their size.
  [[nodiscard]] Digest state_digest() const { return nodes_.state_digest(); }
  /// The observer is not copied with the world. It may be null.
  void watch(Observer* observer) { observer_.pointer = observer; }
  [[nodiscard]] Observer* observer() const { return observer_.pointer; }
  /// From now on nothing happens by itself. Scheduled faults and the arrivals of workloads are dropped, no node is
  /// paused, slow or partitioned, links and disks take no time and lose nothing, and choices take their defaults. Nodes
  /// that are down stay down, damage to disks and clocks remains, and ordered links stay ordered.
  void freeze();

  // --- The director
  [[nodiscard]] const Director* director() const { return *director_ ? &**director_ : nullptr; }
  /// Schedules a call of Director::act(). REQUIRES: at >= now().
  EventId schedule_fault(Duration at, std::uint64_t code);
  /// From now on the director is told which messages are sent and lost.
  void report_messages() { reports_messages_ = true; }
  /// The run goes on without faults, questions and the properties that its scenario defines.
  void dismiss_director();

  // --- Nodes
  [[nodiscard]] const Node& node(NodeId node) const { return nodes_[node]; }
  std::uint32_t node_count() const override { return nodes_.size(); }
  std::string_view name(NodeId node) const override {
    return node.value < nodes_.size() ? std::string_view(setup_->nodes[node.value].name) : "nobody";
  }
  const Process& process(NodeId node) const override {
    const bool has_booted = node.value < nodes_.size() && nodes_[node].process;
    ENSURE(has_booted);
    return *nodes_[node].process;
  }
  bool up(NodeId node) const override { return node.value < nodes_.size() && nodes_[node].status == Status::up; }
  bool timer_is_late(NodeId node) const override;
  bool parted(NodeId a, NodeId b) const override;
  void crash(NodeId node, Lose lose);
  /// Does nothing unless the node is down.
  void restart(NodeId node);
  /// Replaces a node by a fresh one with an empty disk.
  void replace(NodeId node);
  /// Pauses nest. `why` is passed to the observer.
  void pause(NodeId node, std::string_view why = {}) { nodes_.write(node).pause(context(), why); }
  void resume(NodeId node) { nodes_.write(node).resume(context()); }
  void set_slowness(NodeId node, std::uint32_t thousandths) { nodes_.write(node).slowness = thousandths; }
  void set_erring(NodeId node, std::uint32_t parts_per_billion) { nodes_.write(node).erring = parts_per_billion; }
  void set_drift(NodeId node, std::int64_t ppm) { nodes_.write(node).set_drift(context(), ppm); }
  void jump_wall(NodeId node, Duration by) { nodes_.write(node).jump_wall(context(), by); }
  void jump_monotonic(NodeId node, Duration by) { nodes_.write(node).jump_monotonic(context(), by); }

  // --- What the system allows a search to do to its nodes
  [[nodiscard]] std::uint32_t room_for_crashes() const { return nodes_.room_for_crashes(setup_->parts.max_down); }
  [[nodiscard]] bool is_reliable(NodeId node) const { return std::ranges::count(setup_->parts.reliable, node) > 0; }
  [[nodiscard]] bool may_crash(NodeId node) const { return up(node) && !is_reliable(node) && room_for_crashes() > 0; }
  [[nodiscard]] bool may_restart(NodeId node) const { return std::ranges::count(setup_->parts.crash_stop, node) == 0; }

  // --- Disks
  Lsn truly_durable(NodeId node) const override { return nodes_[node].disk.truly_durable(); }
  [[nodiscard]] Disk& disk(NodeId node) { return nodes_.write(node).disk; }
  void set_sync(NodeId node, Spread sync) { nodes_.write(node).sync = sync; }
  /// Stalls nest.
  void stall_disk(NodeId node) { ++disk(node).stalls; }
  void unstall_disk(NodeId node) { nodes_.write(node).unstall_disk(context()); }

  // --- The machines of unmodified binaries. These do nothing to a node without one.
  /// Null if the node has none. Call wake_machine() after changing it.
  [[nodiscard]] NodeMachine* machine_of(NodeId node) const {
    return node.value < nodes_.size() ? nodes_[node].machine : nullptr;
  }
  /// Fires NodeMachine::disk_answers.
  void wake_machine(NodeId node) { nodes_.write(node).wake_machine(context()); }
  /// Begins or ends a graceful stop.
  void set_terminated(NodeId node, bool terminated) { nodes_.write(node).set_terminated(context(), terminated); }
  /// The journal of any other node is damaged through disk().
  void begin_disk_fault(NodeId node, const DiskFault& fault);
  void end_disk_fault(NodeId node, std::uint64_t key) { nodes_.write(node).end_disk_fault(context(), key); }

  // --- Messages. REQUIRES: each `event` is a delivery in pending().
  [[nodiscard]] const Network& network() const { return transport_.network(); }
  [[nodiscard]] Network& change_network() { return transport_.change_network(); }
  /// Schedules the delivery of a message that no node has sent. REQUIRES: at >= now().
  EventId inject(NodeId from, NodeId to, Message message, Duration at) {
    return transport_.inject(context(), {from, to}, std::move(message), at);
  }
  /// On an ordered link, the messages in flight behind it will not arrive either.
  void drop_in_flight(EventId event) { transport_.drop(context(), event); }
  void delay_in_flight(EventId event, Duration by) { transport_.delay(context(), event, by); }
  /// The copy arrives `by` later than the original.
  void duplicate_in_flight(EventId event, Duration by) { transport_.duplicate(context(), event, by); }
  /// Keeps it until release(rule).
  void hold_in_flight(EventId event, std::uint64_t rule) { transport_.hold(context(), event, rule); }
  /// Sends again what a rule has held.
  void release(std::uint64_t rule);

  // --- Clients
  /// Gives an operation to a client now. Returns its id, or 0 if the client is busy or not up.
  OperationId invoke(NodeId client, Message command, Duration timeout = {}, NodeId to = no_node);
  /// From now on the slots of an open stream are `interval` long. Without one, those of its setup apply again, from the
  /// first that is not past. Slots of another pace have numbers of their own, so that none comes twice.
  void set_pace(std::uint32_t stream, std::optional<Duration> interval) {
    clients_.set_pace(context(), nodes_[setup_->streams[stream].client], stream, interval);
  }
  [[nodiscard]] const OperationCounts& operations(std::uint32_t stream) const { return clients_.counts(stream); }
  /// How many operations of an open stream are due, and wait for their client to finish another. 0 while it is down.
  [[nodiscard]] std::uint64_t waiting_operations(std::uint32_t stream) const {
    return clients_.backlog(nodes_[setup_->streams[stream].client], stream, now_);
  }
  /// Since when each of those has been due, at the latest.
  [[nodiscard]] std::vector<Duration> queued_since(std::uint32_t stream) const {
    return clients_.queued_since(nodes_[setup_->streams[stream].client], stream, now_);
  }
  [[nodiscard]] const Chunked<DroppedArrival>& dropped_arrivals(std::uint32_t stream) const {
    return clients_.dropped_arrivals(stream);
  }
  /// How the operations of this stream's workload have ended recently.
  [[nodiscard]] const RecentEnds& recent_ends(std::uint32_t stream) const { return clients_.recent_ends(stream); }
  [[nodiscard]] const Chunked<OperationRecord>& history() const { return clients_.history(); }

  // --- Properties
  /// The first violation, which has ended the run, or null.
  [[nodiscard]] const Violation* violation() const { return violation_.get(); }
  /// Ends the run with this violation, unless it has one already.
  void fail(Violation violation);
  [[nodiscard]] std::vector<ClaimReport> claims() const;
  /// The linearizability checker, or null.
  [[nodiscard]] const history::Monitor* monitor() const { return history_checker_.monitor(); }
  /// Has every checker note what it remembers. False if one of them cannot.
  bool recall(Remembered& memory) const { return checkers_.recall(memory); }
  /// The deadlines of liveness properties start at `since`; max(): faults are in force. `beside`: a fault stays.
  void set_quiet_since(Duration since, bool beside = false);
  [[nodiscard]] Duration quiet_since() const { return quiet().since; }
  [[nodiscard]] const QuietTime& quiet() const { return checkers_.quiet(); }
  /// Whether a liveness property of the system is required, and has not become true since the faults ended.
  [[nodiscard]] bool awaits_liveness() const { return checkers_.awaits_liveness(); }
  /// The longest deadline of the required liveness properties that have never been true, if there are any.
  [[nodiscard]] std::optional<Duration> unmet_deadline() const { return checkers_.unmet_deadline(); }
  /// Checks the history to its end, as when the run is over: open operations stay open. May set a violation.
  void settle_history();
  /// Checks deferred invariants and liveness properties as at the end of a run. May set a violation.
  void settle_claims();

  // --- Random choices
  /// Replaces the source for processes, links and disks.
  void set_choices(std::shared_ptr<const ChoiceSource> choices) { choices_.set_source(std::move(choices)); }
  /// A choice of the director. `key` identifies the fault. REQUIRES: called during an event, or before the first.
  [[nodiscard]] std::uint32_t pick(const Site& site, std::uint64_t key, std::uint32_t count) {
    return choices_.choose(site, {key, 0, now_, choices_.next_repetition(site.id, key, 0)}, count);
  }
  /// The `ordinal`-th duration that `node` chooses at `site`, counted from now, is `to`, clamped to its range.
  void pin(NodeId node, const Site& site, std::uint32_t ordinal, Duration to) { choices_.pin(node, site, ordinal, to); }
  /// Whether a pin still waits for the node to choose a duration at the call site.
  [[nodiscard]] bool has_unused_pin(NodeId node, const Site& site) const { return choices_.has_unused_pin(node, site); }

 private:
  friend class Twins;  // a second event loop, in which real nodes decide what happens next

  /// A pointer that is null in a copy.
  struct ObserverPointer {
    Observer* pointer = nullptr;
    ObserverPointer() = default;
    ObserverPointer(const ObserverPointer&) {}
    // NOLINTNEXTLINE(*-self-assignment): it copies nothing
    ObserverPointer& operator=(const ObserverPointer&) { return *this; }
  };
  /// What a handler receives that does not fit into its Event.
  struct Attachments {
    const Durable* journal = nullptr;      // start
    const Operation* operation = nullptr;  // arrival
    std::optional<Lsn> checkpoint{};       // durable: if one has become durable with it
  };
  /// The working memory of the current event, which forks share.
  struct Scratch {
    Effects effects;
    std::vector<Passage> sent;  // for the director
    std::vector<Passage> lost;
  };

  [[nodiscard]] PartContext context() { return {now_, events_, queue_, choices_, *this}; }

  // The stages of a step
  bool take(Event&& event);
  void handle(Node& node, const Event& event, const Attachments& attached);
  bool admit(Event& event);
  void begin_event(const Event& event);
  [[nodiscard]] orrery::Step step_of(const Node& node, const Event& event, const Attachments& attached,
                                     const FaceBox& face_before) const;
  void run_handler(const PartContext& parts, Node& node, const Event& event, orrery::Step& step,
                   const std::optional<Lsn>& checkpoint);
  void apply_effects(const PartContext& parts, Node& node, const Event& event);
  void end_event(Director::Happening happening);
  void tell_director(Director::Happening& happening);
  void run_fault(const Event& event);

  // What involves several parts
  void boot(NodeId id);
  void halt(NodeId id, std::string_view reason);
  void halt_on_full_disk(Node& node);
  void go_down(NodeId id, Status status, std::string_view why);
  void crash_machine(NodeId id, Lose lose);
  bool arrives(const Event& delivery);
  void check_cluster(NodeId id);
  bool invoke_next(Node& client, std::uint32_t stream);
  void begin_operation(Node& client, const Operation& operation);
  void finish_operation(Node& client, const Finish& finish);

  // PartListener
  void on_send(const Packet& packet) override;
  void on_inject(const Packet& packet) override;
  void on_duplicate(const Packet& copy, SendId original) override;
  void on_loss(const Packet& packet, Loss why, bool at_receiver) override;
  void on_status(NodeId node, Status status, std::string_view why) override;
  void on_choice(NodeId node, const Site& site, std::uint32_t count, std::uint32_t value) override;
  void on_violation(Violation violation) override { fail(std::move(violation)); }

  std::shared_ptr<const WorldSetup> setup_;  // the parts point into it

  // The parts
  EventQueue queue_;
  RandomChoices choices_;
  Transport transport_;
  Checkers checkers_;
  HistoryChecker history_checker_;
  NodeTable nodes_;
  Clients clients_;
  RunDigest digest_;
  Cow<Cloned<Director>> director_;

  Duration now_{};
  std::uint64_t events_ = 0;
  Counters counters_;
  std::shared_ptr<const Violation> violation_;
  std::shared_ptr<Scratch> scratch_ = std::make_shared<Scratch>();
  ObserverPointer observer_;
  bool stopped_ = false;
  bool reports_messages_ = false;
};

}  // namespace orrery::sim
