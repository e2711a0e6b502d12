// The crank: take an event, run the handler, judge the claims, fold the digest, apply the effects.
#include "sim/world/world.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/process/exploring.hpp"
#include "sim/world/world_handle.hpp"

namespace orrery::sim {

World::World(std::shared_ptr<const WorldSetup> setup, std::unique_ptr<Director> director, Observer* observer)
    : setup_(std::move(setup)),
      choices_(setup_->choices),
      scratch_(std::make_shared<Scratch>()),
      network_(Network(static_cast<std::uint32_t>(setup_->nodes.size()), setup_->network)),
      director_(Cloned<Director>(std::move(director))) {
  observer_.pointer = observer;
  for (const auto& [links, change] : setup_->links) network_.write().configure(links, change);
  for (auto& judge : setup_->parts.judges()) {
    const auto infos = judge->claims();
    std::vector<Verdicts::Mark> marks(infos.size());
    for (std::size_t i = 0; i < infos.size(); ++i) {
      Duration within = infos[i].within;
      for (const ClaimSetup& claim : setup_->claims) {
        if (claim.name != infos[i].name) continue;
        marks[i].ignored = claim.ignored;
        within = claim.within.value_or(within);
      }
      if (infos[i].kind == ClaimKind::eventually && !marks[i].ignored)
        eventuals_.push_back({static_cast<std::uint32_t>(judges_.size()), static_cast<std::uint32_t>(i), within});
    }
    judges_.emplace_back(JudgeBox{Cloned<Judge>(std::move(judge)), Verdicts(std::move(marks))});
  }
  eventuals_open_ = !eventuals_.empty();
  operation_counts_.write().resize(setup_->streams.size());
  recent_ends_.write().resize(setup_->streams.size());
  slots_.write().resize(setup_->streams.size());
  for (const StreamSetup& stream : setup_->streams) paces_.write().push_back({stream.from, 0, stream.interval});
  for (const NodeSetup& each : setup_->nodes) {
    Node& node = nodes_.emplace_back().write();
    node.sync = each.sync;
    node.disk.size = each.disk_size;
    node.disk.blocks = each.disk_blocks;
    const NodeId id{static_cast<std::uint32_t>(nodes_.size() - 1)};
    if (NodeMachine* const machine = machine_of(id)) machine->equip(each.sync, each.disk_size.value_or(0));
    const bool founded = each.initial.empty() && setup_->parts.founding;
    for (const Message& record : founded ? setup_->parts.founding(id) : each.initial) node.disk.append(record);
    node.disk.complete(node.disk.appended(), true);
    node.clock.set_drift(each.drift_ppm, Duration(0));
    node.clock.jump_wall(each.wall_offset);
  }
  if (setup_->linearizable) {
    const history::Model* model = history::model_named(setup_->system->history.model);
    ENSURE(model != nullptr);
    monitor_.write().emplace(*model);
    // A commit names only a client, which does not identify one of several overlapping operations.
    const auto overlaps = [](const StreamSetup& stream) { return stream.spec->overlaps && !stream.closed; };
    if (std::ranges::none_of(setup_->streams, overlaps)) {
      monitor_.write()->try_commit_order();
      for (Cow<JudgeBox>& box : judges_) box.write().verdicts->commits().emplace();
    }
  }
  if (*director_) director_.write()->begin(*this);
  for (std::uint32_t i = 0; i < nodes_.size(); ++i) boot({i});
  for (std::uint32_t i = 0; i < setup_->streams.size(); ++i) schedule_arrival(i);
}

bool World::drop_stale_timers() {
  while (!queue_.empty()) {
    const Event& top = queue_.top();
    if (top.kind != EventKind::timer) return true;
    const Node& node = *nodes_[top.node.value];
    const auto index = static_cast<std::uint32_t>(top.argument >> 32U);
    if (top.boot != node.boot || node.timers[index].stamp != static_cast<std::uint32_t>(top.argument)) {
      queue_.pop();
      continue;
    }
    const TimerSlot& slot = node.timers[index];
    if (slot.armed && slot.due <= queue_.top_at()) return true;
    TimerSlot& own = nodes_[top.node.value].write().timers[index];
    if (own.armed) {
      own.queued_at = own.due;
      queue_.postpone_top(own.due);
    } else {
      own.queued_at = Duration::max();
      queue_.pop();
    }
  }
  return false;
}

bool World::step() { return step_until(Duration::max()); }

bool World::step_until(Duration until) {
  while (!stopped() && drop_stale() && queue_.top_at() <= until) {
    now_ = std::max(now_, queue_.top_at());
    if (take(queue_.pop())) [[likely]]
      return true;
  }
  if (!stopped() && until != Duration::max()) now_ = std::max(now_, until);
  return false;
}

void World::step(EventId event) {
  EventQueue::Due due = queue_.take(event);
  if (due.event.kind == EventKind::timer)  // its entry may stand before the time for which it was set anew
    due.at = nodes_[due.event.node.value]->timers[due.event.argument >> 32U].due;
  now_ = std::max(now_, due.at);
  take(std::move(due.event));
}

bool World::run_until(Duration until) {
  while (step_until(until)) {
  }
  return !stopped();
}

std::vector<PendingEvent> World::pending() const {
  std::vector<PendingEvent> events;
  events.reserve(queue_.size());
  for_each_pending([&](const PendingEvent& event) { events.push_back(event); });
  std::sort(events.begin(), events.end(), comes_before);
  return events;
}

std::optional<PendingEvent> World::first_pending() const {
  std::optional<PendingEvent> first;
  queue_.for_each([&](Duration at, EventId id, const Event& event) {
    if (first && at > first->at) return;
    const std::optional<PendingEvent> pending = as_pending(at, id, event);
    if (pending && (!first || comes_before(*pending, *first))) first = pending;
  });
  return first;
}

std::optional<PendingEvent> World::as_pending(Duration at, EventId id, const Event& event) const {
  std::uint64_t argument = event.argument;
  if (event.kind == EventKind::timer) {
    const Node& node = *nodes_[event.node.value];
    const auto index = static_cast<std::uint32_t>(event.argument >> 32U);
    if (event.boot != node.boot) return std::nullopt;
    const TimerSlot& slot = node.timers[index];
    if (slot.stamp != static_cast<std::uint32_t>(event.argument) || !slot.armed) return std::nullopt;
    at = std::max(at, slot.due);  // who was stopped meanwhile meets it when it goes on
    argument = slot.timer.value;
  } else if (event.kind == EventKind::durable && event.boot != nodes_[event.node.value]->boot) {
    return std::nullopt;
  }
  return PendingEvent{id,
                      at,
                      event.kind,
                      event.node,
                      event.from,
                      argument,
                      event.kind == EventKind::deliver ? &event.message : nullptr};
}

/// The common case of may_take(): no fault concerns the event.
inline bool World::is_undisturbed(const Event& event) const {
  const Node& node = *nodes_[event.node.value];
  if (node.status != Status::up) return false;
  if (event.kind != EventKind::deliver) return event.boot == node.boot && node.disk.stalls == 0;
  const LinkParameters& way = network_->link(event.from, event.node);
  return !way.cut && !way.ordered && node.erring == 0;
}

/// Runs what the event means; false if it turned out to be none (a message lost on arrival, an answer to a dead node).
bool World::take(Event&& event) {
  if (event.kind == EventKind::fault) [[unlikely]] {
    take_fault(event);
    return true;
  }
  if (event.kind == EventKind::arrival) [[unlikely]]
    event.node = setup_->streams[event.argument].client;
  if (!is_undisturbed(event) && !may_take(event)) return false;
  switch (event.kind) {
    case EventKind::deliver:
      ++counters_.delivered;
      handle(event, {},
             [&](Process& process, Context& context) { process.on_message(context, event.from, event.message); });
      return true;
    case EventKind::timer: {
      TimerSlot& slot = nodes_[event.node.value].write().timers[event.argument >> 32U];
      slot.armed = false;
      slot.queued_at = Duration::max();
      const TimerId timer = slot.timer;
      event.argument = timer.value;
      handle(event, {.timer = timer}, [&](Process& process, Context& context) { process.on_timer(context, timer); });
      return true;
    }
    case EventKind::durable: {
      const bool honest = event.from == no_node;
      const std::optional<Lsn> checkpoint = nodes_[event.node.value].write().disk.complete({event.argument}, honest);
      handle(event, {.durable = {event.argument}}, [&](Process& process, Context& context) {
        process.on_durable(context, {event.argument});
        if (checkpoint) [[unlikely]]
          process.on_checkpoint(context, *checkpoint);
      });
      return true;
    }
    case EventKind::arrival:
      return arrive(static_cast<std::uint32_t>(event.argument));
    case EventKind::start:
    case EventKind::fault:
      break;
  }
  const bool known_kind = false;
  ENSURE(known_kind);
  return false;
}

/// Whether the node of the event can take it now. Where it can't, what becomes of the event instead is done here: it is
/// lost, or waits for the end of a pause or of a disk's stall.
bool World::may_take(Event& event) {
  const Node& seen = *nodes_[event.node.value];
  if ((event.kind == EventKind::timer || event.kind == EventKind::durable) && event.boot != seen.boot) [[unlikely]]
    return false;
  if (seen.status != Status::up && !handles_events_while_paused(event.node)) [[unlikely]] {
    if (event.kind == EventKind::durable && seen.blocked) {
      Node& node = nodes_[event.node.value].write();
      node.disk.park_answer();
      stall_answer(event.node, node, {event.argument});
    } else if (seen.status == Status::paused) {
      nodes_[event.node.value].write().parked.push_back(std::move(event));
    } else if (event.kind == EventKind::deliver) {
      lose_at_crashed(event);
    } else if (event.kind == EventKind::arrival) {
      arrive(static_cast<std::uint32_t>(event.argument));
    }
    return false;
  }
  if (event.kind == EventKind::deliver) {
    const LinkParameters& way = network_->link(event.from, event.node);
    if ((way.cut || way.ordered) && !arrives(event, way.cut)) [[unlikely]]
      return false;
    if (seen.erring > 0) [[unlikely]] {
      static constexpr Site site("node.erring");
      const std::uint32_t repetition = counts_ordinals_ ? next_ordinal(site.id, event.node.value, 0) : 0;
      if (pick_at(site, event.node.value, event.message.type().id, repetition, billion) >= billion - seen.erring) {
        lose({event.from, event.node}, event.message, {event.argument}, Loss::erring, true);
        return false;
      }
    }
  } else if (event.kind == EventKind::durable && seen.disk.stalls > 0) [[unlikely]] {
    Node& node = nodes_[event.node.value].write();
    node.disk.park_answer();
    stall_answer(event.node, node, {event.argument});
    return false;
  }
  return true;
}

void World::take_fault(const Event& event) {
  const Moment moment(*scratch_);
  ++events_;
  scratch_->effects.clear();
  if (observer_.pointer != nullptr) observer_.pointer->on_event(*this, event);
  note_fault(event.argument, event.node);
  director_.write()->act(*this, event.argument);
  tell_director(&event, no_node, false, {});
  judge_eventually();
}

std::pair<std::uint32_t, std::uint32_t> World::rank_of(NodeId id) const {
  const SystemSetup& system = setup_->system_setup;
  const auto group = system.added.find(setup_->nodes[id.value].group);
  if (group == system.added.end()) return {id.value, static_cast<std::uint32_t>(system.servers.size())};
  return {id.value - group->second.front().value, static_cast<std::uint32_t>(group->second.size())};
}

void World::boot(NodeId id) {
  Node& node = nodes_[id.value].write();
  const auto& parts = setup_->parts;
  const NodeSetup& who = setup_->nodes[id.value];
  node.process = Cloned<Process>(!who.group.empty() ? parts.added(id)
                                 : who.server       ? parts.server(id)
                                                    : parts.client(id));
  node.status = Status::up;
  ++node.boot;
  node.clock.boot(now_);
  if (observer_.pointer != nullptr) observer_.pointer->on_status(*this, id, Status::up, "boot");
  const Durable durable = node.disk.read_back();
  Event event;
  event.kind = EventKind::start;
  event.node = id;
  event.argument = node.boot;
  handle(event, {.journal = &durable}, [&](Process& process, Context& context) { process.on_start(context, durable); });
  if (!node.waiting.empty()) resume_streams(id);
}

/// A node went down, paused or resumed, or the faults are over: what claims say of the whole cluster may have changed.
void World::judge_status(NodeId id) {
  const Node& node = *nodes_[id.value];
  if (!node.process) return;
  Event event;
  event.kind = EventKind::fault;
  event.node = id;
  whereabouts->begin(events_, now_, event);
  judge({EventKind::fault, id, events_, now_, no_node, nullptr, *node.process, node.face, node.face, false, {}, *this});
  whereabouts->doing = Whereabouts::Doing::nothing;
}

const ClaimInfo& World::JudgeBox::violated() const { return judge->claims()[verdicts->broken()->claim]; }

void World::report_violation(const JudgeBox& box) {
  const Verdicts::Broken& broken = *box.verdicts->broken();
  fail({std::string(box.violated().name), broken.node, now_, events_, broken.evidence, std::nullopt, broken.cites});
}

void World::fail(Violation violation) {
  if (violation_ != nullptr) return;
  violation_ = std::make_shared<const Violation>(std::move(violation));
  if (observer_.pointer != nullptr) observer_.pointer->on_violation(*this, *violation_);
}

/// An event is late if it is due after one that began now would be.
Duration World::last_late_event() const {
  Duration last{};
  for_each_pending([&](const PendingEvent& event) {
    if (event.kind != EventKind::deliver && event.kind != EventKind::durable) return;
    const bool is_sync = event.kind == EventKind::durable;
    const Spread& usual = is_sync ? nodes_[event.node.value]->sync : network_->link(event.from, event.node).latency;
    if (event.at > now_ + usual.upper()) last = std::max(last, event.at);
  });
  return last;
}

void World::set_quiet_since(Duration since, bool beside) {
  if (since == quiet_.since && !beside) return;
  quiet_ = {since, quiet_.number + 1, beside, since <= now_ ? last_late_event() : Duration(0)};
  eventuals_open_ = !eventuals_.empty();
  if (eventuals_open_ && since <= now_ && !nodes_.empty()) judge_status({0});
}

bool World::awaits_liveness() const {
  return std::ranges::any_of(eventuals_, [&](const Eventual& each) {
    return !each.coming.is_settled(quiet_) && !judges_[each.judge]->verdicts->marks()[each.claim].excused;
  });
}

std::optional<Duration> World::unmet_deadline() const {
  std::optional<Duration> longest;
  for (const Eventual& each : eventuals_)
    if (const Verdicts::Mark& mark = judges_[each.judge]->verdicts->marks()[each.claim];
        !mark.has_held && !mark.excused)
      longest = std::max(longest.value_or(each.within), each.within);
  return longest;
}

void World::judge_eventually() {
  if (quiet_.since > now_) return;
  eventuals_open_ = false;
  for (Eventual& eventual : eventuals_) {
    if (eventual.coming.is_settled(quiet_)) continue;
    eventuals_open_ = true;
    const JudgeBox& box = *judges_[eventual.judge];
    const Verdicts::Mark& mark = box.verdicts->marks()[eventual.claim];
    if (mark.excused) {
      eventual.coming.put_off(quiet_, now_);
      continue;
    }
    if (eventual.coming.judge(mark.holds, quiet_, now_, eventual.within)) continue;
    whereabouts->judge = eventual.judge;
    whereabouts->doing = Whereabouts::Doing::judging;
    const std::string why = box.judge->why_not(eventual.claim, *this, now_);
    whereabouts->doing = Whereabouts::Doing::nothing;
    const std::string_view name = box.judge->claims()[eventual.claim].name;
    std::string evidence = fmt::format("not true within {} after {}{}{}", print_duration(eventual.within),
                                       print_duration(eventual.coming.since()), why.empty() ? "" : ": ", why);
    if (!setup_->parts.confirm_timeout || setup_->parts.confirm_timeout(name, evidence))
      fail({std::string(name), no_node, now_, events_, std::move(evidence)});
    else
      eventual.coming.put_off(quiet_, now_);
  }
}

bool World::timer_is_late(NodeId node) const {
  // After a freeze, which brings choices of its own, no message takes time: a timer that is due now has been overtaken.
  const Duration due = choices_ == setup_->choices ? now_ - Duration(1) : now_;
  // The queue does not keep the timers of a twin until they fire.
  const auto is_late = [due](const TimerSlot& slot) { return slot.armed && slot.due <= due; };
  if (up(node)) return std::ranges::any_of(nodes_[node.value]->timers, is_late);
  bool late = false;
  for_each_pending([&](const PendingEvent& event) {
    late |= event.kind == EventKind::timer && event.node == node && event.at <= due;
  });
  return late;
}

bool World::parted(NodeId a, NodeId b) const {
  const auto is_held = [this](NodeId id) {
    const Node& node = *nodes_[id.value];
    if (node.status == Status::up) return node.disk.stalls > 0;
    return node.status != Status::halted || node.disk.damaged() || node.disk.full;
  };
  return is_held(a) || is_held(b) || (a != b && (network_->is_blocked(a, b) || network_->is_blocked(b, a)));
}

void World::settle_claims() {
  judge_eventually();
  if (*director_) director_.write()->settle(*this);
}

std::vector<ClaimReport> World::claims() const {
  std::vector<ClaimReport> reports;
  std::size_t count = 1;
  for (const Cow<JudgeBox>& box : judges_) count += box->verdicts->marks().size();
  reports.reserve(count);
  for (std::size_t j = 0; j < judges_.size(); ++j) {
    const JudgeBox& box = *judges_[j];
    const auto infos = box.judge->claims();
    const auto marks = box.verdicts->marks();
    for (std::size_t i = 0; i < infos.size(); ++i) {
      ClaimReport report{infos[i],       marks[i].checks, marks[i].ignored,
                         marks[i].holds, marks[i].broken, marks[i].excused};
      for (const Eventual& eventual : eventuals_) {
        if (eventual.judge != j || eventual.claim != i) continue;
        report.came_true = eventual.coming.holds(quiet_);
        report.holds = report.came_true || (marks[i].excused && marks[i].holds);
      }
      reports.push_back(report);
    }
  }
  // Judged only while every part of it could be: what was given up on is not said to hold.
  if (const history::Monitor* judge = monitor()) {
    const bool gave_up = judge->verdict() == history::Verdict::unknown;
    reports.push_back({linearizable_claim, gave_up ? 0 : judge->judged(), false, false, false});
  }
  return reports;
}

bool World::recall(Remembered& memory) const {
  return std::ranges::all_of(judges_, [&](const Cow<JudgeBox>& box) { return memory.read(*box->judge); });
}

Digest World::state_digest() const {
  DigestSink sink;
  for (const Cow<Node>& node : nodes_) {
    encode(sink, node->status);
    if (node->process) node->process->digest(sink);
    encode(sink, node->disk.appended());
    encode(sink, node->disk.truly_durable());
  }
  return sink.digest();
}

}  // namespace orrery::sim
