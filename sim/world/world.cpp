// The event loop. Start at step_until(), take() and handle(), which show a whole step.
#include "sim/world/world.hpp"

#include <algorithm>
#include <variant>

#include "algorithms/process/tcp_server.hpp"
#include "sim/world/crash_context.hpp"
#include "sim/world/event_text.hpp"
#include "sim/world/node_picker.hpp"

namespace orrery::sim {
namespace {

void report_observations(Observer& observer, const World& world, const orrery::Step& step) {
  if (step.face_changed) observer.on_face(world, step.node);
  for (const Effect& effect : step.effects)
    if (const auto* observed = std::get_if<Observe>(&effect)) observer.on_fact(world, step.node, observed->fact);
}

/// Where the members can change, clients also try servers that are no members. If the members have to agree on a term,
/// each of them talks to other servers, or at least writes to its disk.
bool shows_participation(const WorldSetup& setup, const Node& node, NodeId peer) {
  const NodeSetup& other = setup.nodes[peer.value];
  if (!setup.nodes[node.id.value].server || other.server || !other.group.empty() || node.counts.syncs > 0) return true;
  return setup.system == nullptr || setup.system->rank_field.empty() ||
         std::ranges::count(setup.system->operations, OperationRole::change, &OperationSpec::role) == 0;
}

/// Null unless the node's process is one.
TcpServer* tcp_server_of(const Node& node) { return node.process ? dynamic_cast<TcpServer*>(&*node.process) : nullptr; }

/// What the kernel of a node that is down replies to a message; empty: nothing.
Message kernel_answer(const Node& node, const Message& message) {
  if (node.machine != nullptr) return node.machine->answer(message);
  const TcpServer* const server = tcp_server_of(node);
  return server != nullptr ? server->answer(message) : Message();
}

/// Returns the resets for the requests in progress, and for those that arrived during a pause.
std::vector<Send> kill_tcp_server(Node& node) {
  TcpServer* const server = tcp_server_of(node);
  if (server == nullptr) return {};
  std::vector<Send> resets = server->kill();
  for (const Event& event : node.parked) {
    if (event.kind != EventKind::deliver) continue;
    if (Message answer = server->answer(event.message); !answer.empty())
      resets.push_back({event.from, std::move(answer), {}});
  }
  return resets;
}

}  // namespace

World::World(std::shared_ptr<const WorldSetup> setup, std::unique_ptr<Director> director, Observer* observer)
    : setup_(std::move(setup)),
      choices_(setup_->choices, setup_->parts.flow_of != nullptr),
      transport_(*setup_),
      checkers_(*setup_),
      history_checker_(*setup_, checkers_),
      nodes_(*setup_),
      clients_(*setup_),
      director_(Cloned<Director>(std::move(director))) {
  watch(observer);
  if (*director_) director_.write()->begin(*this);
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) boot({i});
  clients_.start(context());
}

// --- A step

bool World::step_until(Duration until) {
  while (!stopped() && nodes_.skip_stale_timers(queue_) && queue_.top_at() <= until) {
    skip_to(queue_.top_at());
    if (take(queue_.pop())) return true;
  }
  if (!stopped() && until != Duration::max()) skip_to(until);
  return false;
}

/// Processes an event that has left the queue. Returns false if it does not count as a step, like a lost message.
bool World::take(Event&& event) {
  if (event.kind == EventKind::fault) {
    run_fault(event);
    return true;
  }
  if (!admit(event)) return false;
  Node& node = nodes_.write(event.node);
  if (event.kind == EventKind::arrival) return invoke_next(node, static_cast<std::uint32_t>(event.argument));
  Attachments attached;
  if (event.kind == EventKind::timer) event.argument = node.timers.fire(event).value;
  if (event.kind == EventKind::durable) attached.checkpoint = node.complete_sync(event);
  handle(node, event, attached);
  return true;
}

/// Runs the handler, checks the invariants, and applies the effects. Boots and operations also come here.
void World::handle(Node& node, const Event& event, const Attachments& attached) {
  const RandomChoices::Scope scope(choices_);
  begin_event(event);
  const PartContext parts = context();
  const FaceBox face_before = node.face;
  orrery::Step step = step_of(node, event, attached, face_before);

  run_handler(parts, node, event, step, attached.checkpoint);
  digest_.add_event(now_, event, step.effects.size(), step.face_changed ? &node.face : nullptr);
  checkers_.check(parts, step);
  if (!step.effects.empty() || !node.held.empty()) apply_effects(parts, node, event);
  end_event({&event, event.node, step.face_changed, step.effects});
}

// --- Its stages

/// Whether the node can have the event now. If not, the event is stale, or is deferred or lost here.
inline bool World::admit(Event& event) {
  const Node& node = nodes_[event.node];
  if (node.is_of_earlier_boot(event)) return false;
  if (node.must_defer(event)) {
    nodes_.write(event.node).defer(context(), std::move(event));
    return false;
  }
  return event.kind != EventKind::deliver || transport_.is_undisturbed(event, node) || arrives(event);
}

inline void World::begin_event(const Event& event) {
  ++events_;
  if (event.kind == EventKind::deliver) ++counters_.delivered;
  if (!scratch_->effects.empty()) scratch_->effects.clear();
  if (observer() != nullptr) observer()->on_event(*this, event);
}

/// What the handler receives, in the form in which the checkers will see it.
inline orrery::Step World::step_of(const Node& node, const Event& event, const Attachments& attached,
                                   const FaceBox& face_before) const {
  const Message* const message = event.kind == EventKind::deliver ? &event.message : nullptr;
  const TimerId timer{event.kind == EventKind::timer ? static_cast<std::uint32_t>(event.argument) : 0};
  const Lsn durable{event.kind == EventKind::durable ? event.argument : 0};
  const Inputs inputs{node.clock.monotonic(now_), node.clock.wall(now_), node.disk.appended(), timer, durable,
                      attached.operation,         attached.journal};
  return {event.kind,  event.node, events_, now_, event.from, message, *node.process,
          face_before, node.face,  false,   {},   *this,      inputs};
}

/// Completes `step` with the effects, and with whether the observable state has changed.
inline void World::run_handler(const PartContext& parts, Node& node, const Event& event, orrery::Step& step,
                               const std::optional<Lsn>& checkpoint) {
  crash_context->begin(events_, now_, event);
  const Inputs& inputs = step.inputs;
  Lsn appended = inputs.appended;
  NodePicker picker(parts, *setup_, node, event.kind == EventKind::start && node.boot == 1);
  Context context(event.node, {inputs.now, inputs.wall}, picker, scratch_->effects, appended);
  Process& process = *node.process;
  try {
    if (event.kind == EventKind::deliver)
      process.on_message(context, event.from, event.message);
    else if (event.kind == EventKind::timer)
      process.on_timer(context, inputs.timer);
    else if (event.kind == EventKind::durable)
      process.on_durable(context, inputs.durable);
    else if (event.kind == EventKind::arrival)
      process.on_operation(context, *inputs.operation);
    else
      process.on_start(context, *inputs.journal);
    if (checkpoint) process.on_checkpoint(context, *checkpoint);
  } catch (const EnsureFailure& failure) {
    throw HandlerFailure(failure, *setup_, event);
  }
  crash_context->has_read_clock |= picker.has_read_clock;
  step.face_changed = process.show(node.face);
  step.effects = scratch_->effects;
  if (observer() != nullptr) report_observations(*observer(), *this, step);
}

/// Applies the handler's effects in order, after the sends that were waiting for the sync that has now completed. All
/// effects that need a sync share one.
inline void World::apply_effects(const PartContext& parts, Node& node, const Event& event) try {
  crash_context->doing = CrashContext::Doing::handling;
  if (!node.held.empty())
    node.release_sends([&](const HeldSend& held) { transport_.send(parts, node, held.to, held.message); });
  std::optional<Lsn> sync_upto;
  const auto need_sync = [&](Lsn upto) { sync_upto = std::max(sync_upto.value_or(upto), upto); };
  for (const Effect& effect : scratch_->effects) {
    if (const auto* send = std::get_if<Send>(&effect)) {
      digest_.add(*send);
      if (node.hold_until_durable(*send))
        need_sync(send->after);
      else
        transport_.send(parts, node, send->to, send->message);
    } else if (const auto* set = std::get_if<SetTimer>(&effect)) {
      digest_.add(*set);
      node.timers.set(parts, node.clock, set->timer, set->work ? node.slowed(set->after) : set->after);
    } else if (const auto* observe = std::get_if<Observe>(&effect)) {
      digest_.add(*observe);  // facts are only for checkers and observers
    } else if (const auto* append = std::get_if<Append>(&effect)) {
      digest_.add(*append);
      if (!node.disk.has_room(append->record)) return halt_on_full_disk(node);
      node.disk.append(append->record);
    } else if (const auto* sync = std::get_if<Sync>(&effect)) {
      digest_.add(*sync);
      need_sync(sync->upto);
    } else if (const auto* cancel = std::get_if<CancelTimer>(&effect)) {
      digest_.add(*cancel);
      node.timers.cancel(cancel->timer);
    } else if (const auto* finish = std::get_if<Finish>(&effect)) {
      digest_.add(*finish);
      finish_operation(node, *finish);
    } else if (const auto* retry = std::get_if<AskAgain>(&effect)) {
      clients_.count_retry(node, retry->operation);
    } else if (const auto* checkpoint = std::get_if<Checkpoint>(&effect)) {
      digest_.add(*checkpoint);
      if (node.disk.full) return halt_on_full_disk(node);
      // A process does not notice a wipe, and so may name a record that is gone.
      ENSURE(checkpoint->upto <= node.disk.appended() || node.disk.damaged());
      const Lsn upto = std::clamp(checkpoint->upto, node.disk.base(), node.disk.appended());
      node.disk.begin_checkpoint(checkpoint->state, upto);
      need_sync(upto);
    } else {
      digest_.add(std::get<Halt>(effect));
      return halt(node.id, std::get<Halt>(effect).reason);
    }
  }
  static_assert(std::variant_size_v<Effect> == 10, "each effect has a branch above");
  if (sync_upto) node.request_sync(parts, *sync_upto);
} catch (const EnsureFailure& failure) {
  throw HandlerFailure(failure, *setup_, event);
}

inline void World::end_event(Director::Happening happening) {
  crash_context->doing = CrashContext::Doing::nothing;
  if (*director_) tell_director(happening);
  if (checkers_.has_open_deadlines()) checkers_.check_deadlines(context(), *this);
}

/// Adds the messages that were sent and lost, if the director has asked for them.
inline void World::tell_director(Director::Happening& happening) {
  if (!reports_messages_) return director_.write()->after(*this, happening);
  happening.sent = scratch_->sent;
  happening.lost = scratch_->lost;
  director_.write()->after(*this, happening);
  scratch_->sent.clear();
  scratch_->lost.clear();
}

void World::run_fault(const Event& event) {
  const RandomChoices::Scope scope(choices_);
  begin_event(event);
  digest_.add_fault(now_, event.argument, event.node);
  director_.write()->act(*this, event.argument);
  end_event({&event});
}

// --- Other ways to drive the loop

void World::step(EventId event) {
  EventQueue::Due due = queue_.take(event);
  const bool is_timer = due.event.kind == EventKind::timer;  // it may be due later than its entry
  skip_to(is_timer ? nodes_[due.event.node].timers.slot_of(due.event).due : due.at);
  take(std::move(due.event));
}

bool World::run_until(Duration until) {
  while (step_until(until)) {
  }
  return !stopped();
}

EventId World::schedule_fault(Duration at, std::uint64_t code) {
  ENSURE(at >= now_);
  return queue_.push(at, {.kind = EventKind::fault, .argument = code});
}

void World::dismiss_director() {
  director_.write() = {};
  reports_messages_ = false;
}

void World::freeze() {
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) nodes_.write({i}).make_ideal(context());
  const std::vector<PendingEvent> events = pending();
  for (const PendingEvent& event : events)
    if (event.kind == EventKind::fault || event.kind == EventKind::arrival) queue_.take(event.id);
  transport_.make_ideal(context(), events);
  set_choices(std::make_shared<Quiet>());
  set_quiet_since(Duration::max());
}

// --- Boots and crashes

void World::boot(NodeId id) {
  Node& node = nodes_.write(id);
  node.start(now_, setup_->make_process(id));
  if (observer() != nullptr) observer()->on_status(*this, id, Status::up, "boot");
  const Durable journal = node.disk.read_back();
  handle(node, {.kind = EventKind::start, .node = id, .argument = node.boot}, {.journal = &journal});
  clients_.resume_streams(context(), nodes_.write(id));
}

void World::restart(NodeId id) {
  if (nodes_[id].is_down()) boot(id);
}

void World::crash(NodeId id, Lose lose) {
  if (nodes_[id].status == Status::crashed) return;
  const std::vector<Send> resets = lose == Lose::nothing ? kill_tcp_server(nodes_.write(id)) : std::vector<Send>();
  go_down(id, Status::crashed, nodes_.write(id).crash_disk(context(), lose));
  crash_machine(id, lose);
  const RandomChoices::Scope scope(choices_);
  for (const Send& reset : resets) transport_.send(context(), nodes_[id], reset.to, reset.message);
}

void World::halt(NodeId id, std::string_view reason) {
  disk(id).crash(Lose::unsynced, 0);
  go_down(id, Status::halted, reason);
}

void World::halt_on_full_disk(Node& node) {
  ++node.counts.refused_writes;
  halt(node.id, "the disk is full");
}

void World::replace(NodeId id) {
  if (nodes_[id].status != Status::crashed) go_down(id, Status::crashed, "replaced");
  disk(id).wipe();
  crash_machine(id, Lose::all);
  boot(id);
}

void World::go_down(NodeId id, Status status, std::string_view why) {
  Node& node = nodes_.write(id);
  clients_.drop_arrivals(node, now_);
  const std::vector<Event> parked = node.go_down(status, why);
  transport_.reset_connections_to(id);
  while (!node.outstanding.empty()) finish_operation(node, {node.outstanding.front().id, Outcome::unknown, {}});
  on_status(id, status, why);
  for (const Event& event : parked)
    if (event.kind == EventKind::arrival) node.waiting.push_back(static_cast<std::uint32_t>(event.argument));
  for (const Event& event : parked)
    if (event.kind == EventKind::deliver) Transport::lose_on_arrival(context(), event, Loss::crashed);
}

// --- The machines of unmodified binaries

/// The kernel may still send something for the dead process, such as a FIN on each connection.
void World::crash_machine(NodeId id, Lose lose) {
  const Node& node = nodes_[id];
  if (node.machine == nullptr) return;
  const PartContext parts = context();
  NodePicker picker(parts, *setup_, node);
  for (const Send& last : node.machine->crash(lose, picker)) transport_.send(parts, node, last.to, last.message);
}

void World::begin_disk_fault(NodeId id, const DiskFault& fault) {
  const PartContext parts = context();
  Node& node = nodes_.write(id);
  NodePicker picker(parts, *setup_, node);
  node.begin_disk_fault(fault, picker);
}

// --- Messages and operations

/// Whether a delivery reaches its node. If that is down, its machine may answer instead, as with a TCP reset.
bool World::arrives(const Event& delivery) {
  if (transport_.arrives(context(), delivery, nodes_[delivery.node])) return true;
  const Node& node = nodes_[delivery.node];
  if (!node.is_down() || network().link(delivery.from, node.id).cut) return false;
  if (const Message answer = kernel_answer(node, delivery.message); !answer.empty()) {
    const RandomChoices::Scope scope(choices_);
    transport_.send(context(), node, delivery.from, answer);
  }
  return false;
}

void World::release(std::uint64_t rule) {
  const RandomChoices::Scope scope(choices_);
  for (const HeldMessage& held : change_network().release(rule))
    transport_.send_held(context(), nodes_[held.from], held);
}

/// Returns false if the stream's next operation has to wait, or is left out.
bool World::invoke_next(Node& client, std::uint32_t stream) {
  const std::optional<Operation> operation = clients_.begin_next(context(), client, stream);
  if (!operation) return false;
  begin_operation(client, *operation);
  clients_.schedule_next(context(), stream);
  return true;
}

OperationId World::invoke(NodeId id, Message command, Duration timeout, NodeId to) {
  Node& client = nodes_.write(id);
  const std::optional<Operation> operation = clients_.begin(context(), client, std::move(command), timeout, to);
  if (!operation) return {};
  begin_operation(client, *operation);
  return operation->id;
}

void World::begin_operation(Node& client, const Operation& operation) {
  ++counters_.operations.attempted;
  history_checker_.on_invoke(checkers_, client.id, client.outstanding.back(), operation.command);
  if (observer() != nullptr) observer()->on_invoke(*this, client.id, operation);
  handle(client, {.kind = EventKind::arrival, .node = client.id, .argument = operation.command.hash()},
         {.operation = &operation});
}

void World::finish_operation(Node& client, const Finish& finish) {
  const Outstanding operation = clients_.finish(context(), client, finish);
  if (finish.outcome == Outcome::ok) ++counters_.operations.succeeded;
  if (observer() != nullptr) observer()->on_finish(*this, client.id, finish);
  history_checker_.on_finish(context(), checkers_, client.id, operation, finish);
}

// --- Properties

/// Checks a step in which no handler has run: a node's status has changed, or the faults are over.
void World::check_cluster(NodeId id) {
  const Node& node = nodes_[id];
  if (!node.process) return;
  crash_context->begin(events_, now_, {.kind = EventKind::fault, .node = id});
  checkers_.check(
      context(),
      {EventKind::fault, id, events_, now_, no_node, nullptr, *node.process, node.face, node.face, false, {}, *this});
  crash_context->doing = CrashContext::Doing::nothing;
}

void World::set_quiet_since(Duration since, bool beside) {
  if (since == quiet_since() && !beside) return;
  const bool has_begun = since <= now_;
  checkers_.set_quiet(since, beside, has_begun ? nodes_.last_late_event(queue_, network(), now_) : Duration(0));
  if (has_begun && checkers_.has_open_deadlines() && nodes_.size() > 0) check_cluster({0});
}

void World::settle_history() {
  if (violation_ == nullptr) history_checker_.settle(context());
  if (violation_ == nullptr) checkers_.run_deferred_checks(context());
}

void World::settle_claims() {
  if (violation_ == nullptr) checkers_.run_deferred_checks(context());
  checkers_.check_deadlines(context(), *this);
  if (*director_) director_.write()->settle(*this);
}

void World::fail(Violation violation) {
  if (violation_ != nullptr) return;
  violation_ = std::make_shared<const Violation>(std::move(violation));
  if (observer() != nullptr) observer()->on_violation(*this, *violation_);
}

std::vector<ClaimReport> World::claims() const {
  std::vector<ClaimReport> reports = checkers_.reports();
  if (const std::optional<ClaimReport> linearizable = history_checker_.report()) reports.push_back(*linearizable);
  return reports;
}

bool World::timer_is_late(NodeId node) const {
  // After a freeze, which brings choices of its own, no message takes time: a timer that is due now has been overtaken.
  const bool is_frozen = &choices_.source() != setup_->choices.get();
  return nodes_.has_timer_due(queue_, node, is_frozen ? now_ : now_ - Duration(1));
}

bool World::parted(NodeId a, NodeId b) const {
  if (nodes_[a].is_kept_from_work() || nodes_[b].is_kept_from_work()) return true;
  return a != b && (network().is_blocked(a, b) || network().is_blocked(b, a));
}

// --- What the parts report

void World::on_send(const Packet& packet) {
  ++counters_.sent;
  const auto note_talk = [this](NodeId own, NodeId peer) {
    if (!counters_.talks(own) && shows_participation(*setup_, node(own), peer)) counters_.note_talk(own);
  };
  note_talk(packet.link.from, packet.link.to);
  note_talk(packet.link.to, packet.link.from);
  if (observer() != nullptr) observer()->on_send(*this, packet.id, packet.link, packet.message, packet.id);
  if (reports_messages_) scratch_->sent.push_back({packet.link, packet.message});
}

void World::on_inject(const Packet& packet) {
  digest_.add_message(packet.message);
  if (observer() != nullptr) observer()->on_send(*this, packet.id, packet.link, packet.message, packet.id);
}

void World::on_duplicate(const Packet& copy, SendId original) {
  digest_.add_duplicate(copy.id, original);
  if (observer() != nullptr) observer()->on_send(*this, copy.id, copy.link, copy.message, original);
}

void World::on_loss(const Packet& packet, Loss why, bool at_receiver) {
  ++counters_.lost[static_cast<std::size_t>(why)];
  if (why == Loss::erring) ++nodes_.write(packet.link.to).counts.flaky_losses;
  if (observer() != nullptr) observer()->on_lost(*this, packet.id, packet.link, packet.message, why, at_receiver);
  if (!reports_messages_) return;
  scratch_->lost.push_back({packet.link, packet.message});
  Director::Happening loss{.node = packet.link.to};
  if (at_receiver) tell_director(loss);
}

void World::on_status(NodeId node, Status status, std::string_view why) {
  const std::string_view change = status == Status::up ? "resume" : status == Status::paused ? "pause" : "down";
  digest_.add_fault(now_, name_hash(change), node);
  if (observer() != nullptr) observer()->on_status(*this, node, status, why);
  check_cluster(node);
}

void World::on_choice(NodeId node, const Site& site, std::uint32_t count, std::uint32_t value) {
  if (observer() != nullptr) observer()->on_choice(*this, node, site, count, value);
}

}  // namespace orrery::sim
