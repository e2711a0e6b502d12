// Boot, heartbeats and requests. Answers of a primary wait until what they tell of is settled, reads too: nobody may
// see what a crash can still undo.
#include "algorithms/failover/protocol/node.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/failover/protocol/caller.hpp"
#include "algorithms/failover/protocol/products.hpp"
#include "algorithms/failover/protocol/records.hpp"
#include "algorithms/failover/protocol/rules.hpp"
#include "algorithms/kv/commands.hpp"
#include "algorithms/process/boot_id.hpp"

namespace orrery::failover {

namespace {
constexpr Site site_service("failover.service_time");
}  // namespace

void Node::on_start(Context& context, const Durable& durable) {
  const JournalCut cut = inspect(durable);
  if (!cut.broken.empty()) return context.halt(cut.broken);
  if (!replay(durable, cut.usable)) return context.halt("the write-ahead log contains contradictory records");
  state.boot = context.wall().time_since_epoch();
  state.durable = durable.base + cut.usable;
  state.durable_index = last_index();
  rebuild();
  if (state.disk == DiskId{}) {
    state.disk = std::max(DiskId{pick_boot_id(context)}, founding_disk + 1);
    label_disk(context, rules().starts_complete(state.disk));
    context.observe(LostDisk{shard_});
  } else if (state.epoch == Epoch{} && state.whole) {  // the first boot of a founder
    const ShardConfig first = config_->first_config(shard_);
    if (first.primary == self_) {
      lead(context, first);
    } else {
      state.epoch = first.epoch;
      state.primary = first.primary;
      promise(context);
    }
  } else if (!syncs()) {
    // What it had on its own disk as a primary, it may have acknowledged.
    while (state.acknowledged < last_index() && epoch_at(state.acknowledged + 1) <= state.promoted)
      ++state.acknowledged;
  }
  beat(context);
}

std::vector<Send> Node::resets() const {
  std::vector<Send> resets;
  if (options().is_product())
    for (const NodeId monitor : config_->cast.monitors)
      resets.push_back({monitor, Message::of(NodeKilled{state.boot}), {}});
  return resets;
}

bool Node::replay(const Durable& durable, std::uint64_t count) {
  for (std::uint64_t i = 0; i < count; ++i) {
    const JournalRecord& record = durable.records[i];
    if (const auto* label = record.content.as<DiskLabel>()) {
      state.disk = label->disk;
      state.whole = label->whole;
    } else if (const auto* logged = record.content.as<EntryLogged>()) {
      if (logged->index != last_index() + 1) return false;
      state.log.push_back({logged->entry, record.lsn, 0});
      state.settled = std::max(state.settled, logged->settled);
    } else if (const auto* cut = record.content.as<LogCut>()) {
      if (cut->from.value == 0 || cut->from > last_index()) return false;
      state.log.truncate(cut->from.value - 1);
    } else if (const auto* seen = record.content.as<EpochSeen>()) {
      state.epoch = seen->epoch;
      state.promoted = seen->promoted;
    } else {
      return false;
    }
  }
  state.settled = std::min(state.settled, last_index());
  return true;
}

void Node::label_disk(Context& context, bool whole) {
  state.whole = whole;
  context.append(Message::of(DiskLabel{state.disk, whole}));
}

void Node::on_timer(Context& context, TimerId timer) {
  if (timer == beat_timer) return beat(context);
  if (timer == ship_timer) return ship_round(context);
  if (timer == lease_timer) return look_at_authority(context);
  if (timer == renewal_timer) return retry_renewal(context);
  if (timer == promotion_timer) {
    state.caught_up = true;
    return look_at_authority(context);
  }
  if (state.queue.empty()) return;
  const Asking asking = state.queue[0];
  state.queue.drop_front(1);
  if (!state.queue.empty()) context.work(service_timer, context.pick(site_service, options().service_time));
  serve(context, asking.from, *asking.request.as<kv::Request>());
}

void Node::on_durable(Context& context, Lsn upto) {
  state.durable = std::max(state.durable, upto);
  while (state.durable_index < last_index() && state.log[state.durable_index.value].lsn <= state.durable)
    ++state.durable_index;
  look_at_authority(context);
  settle(context);
}

void Node::beat(Context& context) {
  const NodeBeat beat{context.now().time_since_epoch(),
                      state.boot,
                      state.epoch,
                      state.leading,
                      state.authority,
                      last_epoch(),
                      state.durable_index,
                      state.whole};
  const Message message = Message::of(beat);
  for (const NodeId monitor : config_->cast.monitors) context.send_now(monitor, message);
  if (state.leading) {
    look_at_followers(context);
    for (Follower& follower : state.followers) {
      follower.next = rules().next_after_heartbeat(follower);
      follower.answered = false;
      ship_to(context, follower);
    }
    if (options().is_patroni() && options().fencing == Fencing::lease)
      context.set_timer(renewal_timer, patroni::renewal_retry);
  }
  context.set_timer(beat_timer, options().heartbeat);
}

void Node::on(Context& context, NodeId from, const kv::Request& request) {
  if (!state.machine.state.understands(request.command))
    return turn_away(context, from, request, AnswerStatus::unknown_command);
  if (options().service_time == Spread::fixed(Duration(0))) return serve(context, from, request);
  if (state.queue.size() > options().queue) return turn_away(context, from, request, AnswerStatus::overloaded);
  state.queue.push_back({from, Message::of(request)});
  if (state.queue.size() == 1) context.work(service_timer, context.pick(site_service, options().service_time));
}

void Node::serve(Context& context, NodeId from, const kv::Request& request) {
  const bool mine = config_->shard_of_key(called_key(request.command)) == shard_;
  const bool is_read = request.command.as<kv::Get>() != nullptr;
  look_at_authority(context);
  if (mine && is_read && !state.authority && !state.fenced && options().reads == Reads::any)
    return read(context, from, request, false);
  if (!mine || !state.authority || state.giving_way)
    return turn_away(context, from, request, AnswerStatus::not_primary);
  if (is_read) return read(context, from, request, true);
  const kv::Session* session = state.machine.sessions.find(request.session);
  if (session != nullptr && rules().is_retry(request.serial, session->serial)) {
    if (!rules().has_result(request.serial, session->serial))
      return turn_away(context, from, request, AnswerStatus::superseded);
    state.waiting.push_back({from, last_index(), true,
                             Message::of(Answer{request.session, request.serial, AnswerStatus::done, session->result,
                                                self_, state.epoch})});
    return release(context);
  }
  append(context, Entry{state.epoch, Message::of(request)});
  context.observe(Accepted{shard_, state.epoch, last_index()});
  session = state.machine.sessions.find(request.session);
  state.waiting.push_back(
      {from, last_index(), true,
       Message::of(Answer{request.session, request.serial, AnswerStatus::done, session->result, self_, state.epoch})});
  context.sync();
  if (options().ship_every == Duration(0)) ship_all(context);
  release(context);
}

void Node::read(Context& context, NodeId from, const kv::Request& request, bool own) {
  kv::AnyStateMachine copy = state.machine.state;
  kv::Consequences none;
  Message result = copy.apply(request.command, {request.session, request.serial}, none);
  Message done =
      Message::of(Answer{request.session, request.serial, AnswerStatus::done, std::move(result), no_node, state.epoch});
  if (!own) return answer(context, from, std::move(done), {});
  state.waiting.push_back({from, last_index(), false, std::move(done)});
  release(context);
}

void Node::turn_away(Context& context, NodeId from, const kv::Request& request, AnswerStatus status) {
  const NodeId whom = state.primary == self_ && !state.authority ? no_node : state.primary;
  answer(context, from, Message::of(Answer{request.session, request.serial, status, {}, whom, state.epoch}), {});
}

void Node::answer(Context& context, NodeId to, Message answer, Index acknowledges) {
  if (options().fencing == Fencing::controller) {
    context.send_now(config_->controller_of[self_.value],
                     Message::of(Outgoing{to, shard_, state.epoch, acknowledges, std::move(answer)}));
    return;
  }
  if (acknowledges != Index{}) context.observe(Acknowledged{shard_, state.epoch, acknowledges, self_});
  context.send_now(to, std::move(answer));
}

void Node::release(Context& context) {
  // After a pause the lease may be over, and its timer still in the queue.
  look_at_authority(context);
  if (!state.authority) return;
  while (!state.waiting.empty() && rules().may_respond(state, state.waiting[0].index)) {
    const Waiting next = state.waiting[0];
    state.waiting.drop_front(1);
    state.acknowledged = std::max(state.acknowledged, next.index);
    answer(context, next.to, next.answer, next.write ? next.index : Index{});
  }
}

NodeFace Node::face() const {
  const Role role = state.fenced ? Role::fenced : state.authority ? Role::primary : Role::replica;
  const std::uint64_t hash = state.log.empty() ? 0 : state.log.back().hash;
  return {role, shard_, state.epoch, last_index(), last_epoch(), state.settled, hash, state.queue.size()};
}

}  // namespace orrery::failover
