// Each loop iteration handles socket input, disk completions, due timers and client requests. It then sends the
// resulting output and starts the write-ahead log's next group.
#include "tools/real/host/host.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "algorithms/kv/client.hpp"
#include "algorithms/transactions/protocol/client.hpp"
#include "sim/language/words.hpp"
#include "tools/base/console/failure.hpp"
#include "tools/base/console/text.hpp"
#include "tools/real/host/failure.hpp"

namespace orrery::host {
namespace {

/// Bounds every wait, because a signal may arrive just before the wait begins.
constexpr Duration longest_wait = std::chrono::milliseconds(250);

std::vector<NodeId> dialled_by(const Settings& settings) {
  std::vector<NodeId> others;
  for (NodeId each{}; each.value < settings.cluster.members.size(); ++each.value)
    if (each != settings.self) others.push_back(each);
  return settings.watched ? std::vector{others.back()} : others;
}

NodeId host_of(NodeId node) {
  return node.value < nodes_max ? node : NodeId{(node.value - nodes_max) / clients_per_host};
}

SystemSetup never_forked(SystemSetup setup) {
  setup.may_fork = false;
  return setup;
}

/// Between operations, these clients hold nothing for their caller. Each restart would begin another Raft session,
/// which the servers keep for ever unless `sessions_max` is set.
bool holds_only_a_session(const Process& client) {
  return client.core() == nullptr &&
         (client.as<kv::Client>() != nullptr || client.as<transactions::Client>() != nullptr);
}

}  // namespace

Host::Host(Settings settings, const Folder& folder, int listener)
    : settings_(std::move(settings)),
      folder_(folder),
      parts_(settings_.system->bind(never_forked(settings_.setup))),
      codec_(*settings_.system, *parts_.server(settings_.setup.servers.front())),
      peers_(loop_, settings_.cluster, settings_.self, dialled_by(settings_), codec_, *this),
      listener_(loop_, listener, [this](std::unique_ptr<Connection> each) { front_->take(std::move(each)); }),
      files_(folder),
      waiting_(clients_per_host) {
  Surroundings& surroundings = *this;
  hosted_.emplace_back(settings_.self, make_process(), surroundings, luck_);
  for (std::uint32_t client = 0; client < clients_per_host && !settings_.watched; ++client) {
    const NodeId id = client_at(settings_.self, client);
    hosted_.emplace_back(id, parts_.client(id), surroundings, luck_);
  }
  if (files_.exist())
    opened_ = files_.open(codec_);
  else if (settings_.identity.begun)
    throw tools::BadInput(fmt::format("{}: the write-ahead log is missing", folder.path_of("")));
  settings_.identity.write(folder_);
}

std::unique_ptr<Process> Host::make_process() const {
  return sim::contains(settings_.setup.servers, settings_.self) ? parts_.server(settings_.self)
                                                                : parts_.added(settings_.self);
}

void Host::run(Front& front, const std::function<bool()>& goes_on) {
  front_ = &front;
  if (settings_.watched)
    open_journal(settings_.watched->first_records);
  else if (!opened_ && !first_records())
    front.on_note("waiting",
                  "the data directory is empty: waiting for every node in --nodes to report whether it has heard from "
                  "this node before, which would mean that this node lost its disk");
  while (goes_on()) turn();
}

void Host::turn() {
  if (!has_booted() && !settings_.watched) try_to_boot();
  fire_timers();
  do {
    deliver_own();
  } while (front_->turn());
  const Duration tended = peers_.tend();
  loop_.flush();
  // In a live run, the proxy must learn of a record before the record reaches the disk.
  if (writer_ && (!settings_.watched || peers_.has_left(watcher()))) writer_->hand_over();
  loop_.wait(std::min(std::min(tended, next_timer()) - steady_now(), longest_wait));
}

bool Host::is_founder() const { return sim::contains(settings_.cluster.founders, settings_.identity.node); }

bool Host::is_remembered() const {
  return std::ranges::any_of(dialled_by(settings_),
                             [&](NodeId peer) { return peers_.standing(peer).has_met_us.value_or(false); });
}

/// A founding member with an empty data directory is either new or has lost its disk, including the promises stored
/// there. It is new if no other node has ever received a message from it. All nodes are asked, because the founding
/// members may have left by now. Returns nullopt if the answer is not known yet.
std::optional<std::vector<Message>> Host::first_records() const {
  std::vector<Message> founding = parts_.founding ? parts_.founding(settings_.self) : std::vector<Message>();
  if (founding.empty() || !is_founder() || is_remembered()) return std::vector<Message>();
  const auto has_said = [&](NodeId peer) { return peers_.standing(peer).has_met_us.has_value(); };
  return std::ranges::all_of(dialled_by(settings_), has_said) ? std::optional(std::move(founding)) : std::nullopt;
}

void Host::try_to_boot() {
  const std::optional<std::vector<Message>> records = opened_ ? std::vector<Message>() : first_records();
  if (!records) return;
  if (!opened_ && is_remembered()) {
    settings_.identity.met = settings_.identity.nodes;  // its list of peers was lost, so assume all of them
    settings_.identity.write(folder_);
  }
  open_journal(*records);
  boot();
}

void Host::open_journal(const std::vector<Message>& first_records) {
  if (!opened_) {
    files_.begin(first_records);
    opened_ = files_.open(codec_);
  }
  if (!std::exchange(settings_.identity.begun, true)) settings_.identity.write(folder_);
}

void Host::boot() {
  const JournalFiles::Opened opened = *std::exchange(opened_, std::nullopt);
  if (!opened.cut.empty())
    front_->on_note("cut", fmt::format("discarded an incomplete write left by a crash: {}", opened.cut));
  front_->on_note("boot",
                  fmt::format("starting with {}{}", opened.durable.checkpoint.empty() ? "" : "a checkpoint and ",
                              tools::counted(opened.durable.records.size(), "record")));
  const Lsn end = opened.durable.base + opened.durable.records.size();
  writer_.emplace(loop_, files_, end, [this](const JournalWriter::Synced& synced) {
    if (synced.took) front_->on_sync(*synced.took);
    take(hosted_.front(), {.kind = EventKind::durable, .upto = synced.upto, .checkpointed = synced.checkpointed});
  });
  sim::RealEvent start{.kind = EventKind::start, .message = opened.durable.checkpoint, .upto = opened.durable.base};
  for (const JournalRecord& record : opened.durable.records) start.records.push_back(record.content);
  take(hosted_.front(), std::move(start));
  for (std::size_t client = 1; client < hosted_.size(); ++client) take(hosted_[client], {.kind = EventKind::start});
}

void Host::take(Hosted& hosted, sim::RealEvent event, const Operation* operation) {
  const bool is_node = hosted.id() == settings_.self;
  event.node = hosted.id();
  event.at = steady_now();
  if (is_node && event.kind == EventKind::start) clock_.boot(event.at);
  event.now = clock_.monotonic(event.at);
  event.wall = settings_.watched ? clock_.wall(event.at) : wall_now();
  ++counts_.events;
  const bool tells = is_node && (settings_.watched || front_->records());
  try {
    hosted.take(event, tells, operation);
  } catch (const EnsureFailure&) {
    if (tells) tell(event);
    loop_.flush();
    throw;
  }
  if (tells) tell(event);
  if (is_node && hosted.face_changed()) front_->on_face(hosted.face());
  if (const std::optional<std::string_view> reason = hosted.halted()) {
    loop_.flush();
    throw Failure(fmt::format("the node halted: {}", *reason));
  }
}

void Host::tell(const sim::RealEvent& event) {
  const Message told = Message::of(event);
  if (settings_.watched)
    peers_.send(watcher(), told);
  else
    front_->on_event(told);
}  // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): it can't count the references to a message

Duration Host::next_timer() const {
  const Duration now = steady_now();
  Duration wait = longest_wait;
  for (const Hosted& each : hosted_)
    if (const std::optional<Hosted::Timer> timer = each.first_timer())
      wait = std::min(wait, timer->due - clock_.monotonic(now));
  return clock_.true_time(clock_.reading(now) + wait + Duration(1), now);
}

/// A timer set with zero delay fires in the next iteration, so that sockets are served in between.
void Host::fire_timers() {
  const Monotonic now = clock_.monotonic(steady_now());
  for (Hosted& each : hosted_)
    for (auto timer = each.first_timer(); timer && timer->due < now; timer = each.first_timer())
      take(each, {.kind = EventKind::timer, .timer = timer->id.value});
}

Hosted* Host::hosted_at(NodeId node) {
  const auto found = std::ranges::find(hosted_, node, &Hosted::id);
  return found == hosted_.end() ? nullptr : &*found;
}

void Host::deliver_own() {
  for (; !own_.empty(); own_.pop_front()) take(*hosted_at(own_.front().node), std::move(own_.front()));
}

void Host::ask(std::uint32_t client, Operation operation, Done done) {
  ENSURE(is_idle(client));
  waiting_[client] = std::move(done);
  operation.id = {++operations_};
  take(hosted_.at(client + 1), {.kind = EventKind::arrival}, &operation);
}

void Host::restart_client(std::uint32_t client) {
  ENSURE(is_idle(client));
  Hosted& hosted = hosted_.at(client + 1);
  if (holds_only_a_session(hosted.process())) return;
  hosted.replace(parts_.client(hosted.id()));
  take(hosted, {.kind = EventKind::start});
}

void Host::finish(NodeId node, const Finish& finish) {
  const Done done = std::exchange(waiting_.at(node.value - client_at(settings_.self, 0).value), nullptr);
  done(finish.outcome, finish.result);
}

void Host::transmit(const sim::Envelope& envelope) {
  if (settings_.watched) return;  // the send is reported with its event instead
  if (hosted_at(envelope.to) != nullptr) {
    own_.push_back(
        {.kind = EventKind::deliver, .node = envelope.to, .from = envelope.from, .message = envelope.message});
  } else if (const NodeId host = host_of(envelope.to); host.value < settings_.cluster.members.size()) {
    peers_.send(host, Message::of(envelope));
    ++counts_.sent;
  }
}

// Clients have no disk, so their writes count as durable immediately.
void Host::append(NodeId node, const Message& record) {
  if (node != settings_.self) return;
  writer_->append(record);
  ++counts_.records;
}

void Host::checkpoint(NodeId node, const Checkpoint& checkpoint) {
  if (node != settings_.self)
    return own_.push_back({.kind = EventKind::durable, .node = node, .upto = checkpoint.upto, .checkpointed = true});
  writer_->checkpoint(checkpoint.state, checkpoint.upto, hosted_.front().process().checkpoint_only_compacts());
  ++counts_.checkpoints;
}

void Host::sync(NodeId node, Lsn upto) {
  if (node == settings_.self)
    writer_->sync(upto);
  else
    own_.push_back({.kind = EventKind::durable, .node = node, .upto = upto});
}

void Host::observe(NodeId node, const Message& fact) {
  if (node == settings_.self) front_->on_fact(fact);
}

void Host::hear(NodeId peer, const Message& message) {
  if (const auto* conditions = message.as<Conditions>(); conditions != nullptr && settings_.watched)
    return suffer(*conditions);
  const auto* envelope = message.as<sim::Envelope>();
  Hosted* const receiver = envelope != nullptr && !envelope->message.empty() ? hosted_at(envelope->to) : nullptr;
  if (receiver == nullptr || !has_booted()) return;
  if (envelope->from == peer && !settings_.watched && !has_met(peer)) {
    Identity& own = settings_.identity;
    own.met.push_back(own.nodes[peer.value]);
    if (!is_founder()) own.met = own.nodes;  // it joins a running cluster, so no founder can be new
    settings_.identity.write(folder_);
  }
  ++counts_.received;
  take(*receiver, {.kind = EventKind::deliver, .from = envelope->from, .message = envelope->message});
}

bool Host::has_met(NodeId peer) const {
  return sim::contains(settings_.identity.met, settings_.cluster.members[peer.value].name);
}

void Host::note(NodeId peer, std::string_view what) {
  const Member& member = settings_.cluster.members[peer.value];
  front_->on_note("peer", fmt::format("{} at {}: {}", member.name, member.address.text(), what));
}

void Host::suffer(const Conditions& conditions) {
  const Duration now = steady_now();
  if (!has_booted() && !conditions.boots_at) return;  // meant for the previous process
  if (!has_booted()) clock_.set({}, *conditions.boots_at, now);
  clock_.set_drift(conditions.drift_ppm, now);
  clock_.jump_monotonic(conditions.monotonic_jump, now);
  clock_.jump_wall(conditions.wall_jump);
  hosted_.front().set_slowness(conditions.slowness);
  if (!has_booted()) boot();
  writer_->suffer(conditions);
}

}  // namespace orrery::host
