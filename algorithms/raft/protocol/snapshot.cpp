// Snapshots (thesis chapter 5): from time to time a server writes its state machine down in place of the log up to
// there. A follower that needs entries which are gone gets the leader's snapshot, a piece at a time; a piece that is
// lost is sent again, and the next leader goes on where the last one stopped, since equal logs give equal snapshots.
#include <algorithm>
#include <utility>

#include "algorithms/raft/facts.hpp"
#include "algorithms/raft/protocol/rule_set.hpp"
#include "algorithms/raft/protocol/tracker.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::raft {

namespace {

/// After so many heartbeats without an answer a follower is not waited for.
constexpr std::uint8_t patience = 4;

/// Measures an encoding without storing it.
class ByteCounter final : public Sink {
 public:
  virtual ~ByteCounter() = default;
  using Sink::write;
  void write(const Message& message) override { encode_whole(*this, message); }
  [[nodiscard]] std::uint64_t bytes() const { return flushed_ + used_; }

 private:
  void flush() override { flushed_ += std::exchange(used_, 0); }

  std::uint64_t flushed_ = 0;
};

}  // namespace

std::string bytes_of(const Snapshot& snapshot) {
  ByteSink sink;
  encode(sink, snapshot);
  return {sink.bytes().begin(), sink.bytes().end()};
}

Snapshot snapshot_of(const std::string& bytes, const Config& config) {
  const std::vector<std::uint8_t> copy(bytes.begin(), bytes.end());
  MessageSource source(copy, config.types);
  Snapshot snapshot;
  snapshot.machine.state = config.machine;  // what is decoded is of its type
  decode(source, snapshot);
  return snapshot;
}

/// By size, a snapshot is due only when the log has outgrown the last one (thesis §5.1.2). Otherwise a large state
/// would be rewritten for every few megabytes of entries.
bool Server::is_snapshot_due() {
  const Snapshots& snapshots = *state.snapshots;
  if (state.applied_index - snapshots.last_index >= options().snapshot_every) return true;
  if (options().snapshot_bytes == 0) return false;
  const std::uint64_t bytes = state.log.bytes_to(state.applied_index) - state.log.bytes_to(snapshots.last_index);
  if (bytes < options().snapshot_bytes) return false;
  if (snapshot_size_ == 0) {
    ByteCounter counter;
    counter.write(snapshots.last);
    snapshot_size_ = counter.bytes();
  }
  return bytes >= snapshot_size_;
}

void Server::compact(Context& context) {
  const LogIndex index = state.applied_index;
  if (!is_snapshot_due()) return;
  // One at a time, and none before the entries that it stands for are on disk.
  if (state.snapshot_lsn > state.durable || state.durable_index < index) return;
  // Who is being sent a snapshot would have to begin again.
  if (std::any_of(state.progress.begin(), state.progress.end(), [](const Progress& progress) {
        return progress.mode == Progress::Mode::snapshot && progress.unanswered < patience;
      }))
    return;
  save_snapshot(context, Message::of(rules_->storage->take_snapshot(state)), state.log.at(index).lsn);
  LogIndex base = index - std::min<std::uint64_t>(options().keep_entries, index - state.log.base_index);
  if (options().keep_bytes > 0)
    while (state.log.bytes_to(index) - state.log.bytes_to(base) > options().keep_bytes) ++base;
  state.log.compact(base);
  context.observe(SnapshotTaken{index});
}

/// Writes it in place of the journal's records up to `upto`.
void Server::save_snapshot(Context& context, Message snapshot, Lsn upto) {
  Snapshots& snapshots = state.snapshots.write();
  snapshots = {snapshot, snapshot.as<Snapshot>()->last_index, {}, {}, {}, {}};
  snapshot_size_ = 0;
  context.checkpoint(Message::of(SavedSnapshot{state.replica, {state.term, state.voted_for}, std::move(snapshot)}),
                     upto);
  // The journal has no answer for checkpoints; a record behind one is durable no sooner.
  state.ballot_lsn = state.snapshot_lsn = context.append(Message::of(Ballot{state.term, state.voted_for}));
  context.sync();
}

/// Makes the snapshot all that the server knows of log, machine and members.
void Server::restore(const Message& message) {
  const Snapshot& snapshot = *message.as<Snapshot>();
  state.machine = snapshot.machine;
  state.log = {};
  state.log.base_index = snapshot.last_index;
  state.log.base_term = snapshot.last_term;
  state.log.base_hash = snapshot.last_hash;
  state.commit_index = state.applied_index = state.durable_index = snapshot.last_index;
  state.snapshots.write().last = message;
  state.snapshots.write().last_index = snapshot.last_index;
  state.membership.write().configurations = {snapshot.configuration};
  count_members();
}

void Server::send_snapshot(Context& context, std::uint32_t rank, bool heartbeat) {
  ENSURE(!state.snapshots->last.empty());
  Progress& progress = state.progress[rank];
  if (progress.mode != Progress::Mode::snapshot || progress.snapshot != state.snapshots->last_index) {
    progress.mode = Progress::Mode::snapshot;
    progress.snapshot = state.snapshots->last_index;
    progress.received = 0;
    progress.awaiting = false;
    context.observe(SnapshotSent{config_->servers[rank], progress.snapshot});
  }
  if (progress.awaiting && !heartbeat) return;
  const Snapshot& last = *state.snapshots->last.as<Snapshot>();
  if (state.snapshots->image.empty()) state.snapshots.write().image = Message::of(SnapshotImage{bytes_of(last)});
  const std::string& bytes = state.snapshots->image.as<SnapshotImage>()->bytes;
  const std::uint64_t offset = std::min<std::uint64_t>(progress.received, bytes.size());
  std::string piece = bytes.substr(offset, options().snapshot_chunk);
  const bool done = offset + piece.size() == bytes.size();
  const bool again = std::exchange(progress.awaiting, true);
  context.send_now(config_->servers[rank],
                   Message::of(InstallSnapshot{state.term, config_->servers[rank_], last.last_index, last.last_term,
                                               offset, std::move(piece), done, again, state.round}));
}

/// Sends the next chunk, or resumes replication once the snapshot is installed. Ignores replies about other snapshots.
void Server::on(Context& context, NodeId from, const InstallSnapshotReply& reply) {
  const std::uint32_t rank = config_->rank_of(from);
  Progress* const progress = record_reply(context, rank, reply.term, reply.round, reply.replica);
  if (progress == nullptr || progress->mode != Progress::Mode::snapshot || reply.last_index != progress->snapshot)
    return;
  if (rules_->storage->answers_last_chunk(*progress, reply)) progress->awaiting = false;
  progress->received = reply.received;
  Batch batch;
  if (reply.installed) {
    Tracker(state, rank, options()).on_snapshot_installed(reply.last_index);
    if (advance_commit(context)) replicate_to_all(context);
  }
  replicate(context, rank, batch);
  if (!state.reads.empty() || options().reads == Reads::lease) count_rounds(context);
}

/// Figure 13. An old term is rejected, and a snapshot of what is already committed here is only acknowledged. Otherwise
/// chunks are collected in order, and the last installs the snapshot. That is safe because it covers only committed
/// entries.
void Server::on(Context& context, NodeId from, const InstallSnapshot& request) {
  const auto reply = [&](bool installed, std::uint64_t received) {
    // Held back until all that was written is durable, a snapshot too.
    context.send(from, Message::of(InstallSnapshotReply{state.term, request.last_index, installed, received,
                                                        request.round, state.replica}));
  };
  if (request.term < state.term)
    return context.send(from,
                        Message::of(InstallSnapshotReply{state.term, request.last_index, false, 0, 0, state.replica}));
  if (!follow(context, request.term, request.leader) || state.installed_lsn > state.durable) return;
  if (rules_->storage->is_obsolete(state, request)) return reply(true, 0);

  Snapshots& snapshots = state.snapshots.write();
  if (snapshots.arriving != request.last_index || snapshots.arriving_term != request.last_term) {
    snapshots.arriving = request.last_index;
    snapshots.arriving_term = request.last_term;
    snapshots.arrived.clear();
  }
  if (!rules_->storage->is_next_chunk(snapshots.arrived.size(), request.offset))
    return reply(false, snapshots.arrived.size());
  // Had the first copy come, this one would not follow.
  if (request.again && request.offset > 0) context.observe(SnapshotResumed{request.last_index, request.offset});
  snapshots.arrived += request.data;
  if (!request.done) return reply(false, snapshots.arrived.size());
  install(context, request, snapshot_of(std::exchange(snapshots.arrived, {}), *config_));
  reply(true, 0);
}

void Server::install(Context& context, const InstallSnapshot& last, Snapshot snapshot) {
  const LogIndex index = last.last_index;
  state.term = rules_->storage->term_after(last);
  const bool follows = StorageRules::contains_last_entry(state.log, last);
  const bool joint = snapshot.configuration.configuration.joint();
  const Message message = Message::of(std::move(snapshot));
  context.observe(SnapshotInstalled{index, follows, joint});
  if (rules_->storage->keeps_later_entries(state.log, last)) {
    save_snapshot(context, message, state.log.at(index).lsn);
    state.machine = message.as<Snapshot>()->machine;
    state.commit_index = state.applied_index = index;
    state.durable_index = std::max(state.durable_index, index);
    state.log.compact(index);
    return;
  }
  save_snapshot(context, message, context.appended());
  state.installed_lsn = state.snapshot_lsn;
  restore(message);
}

}  // namespace orrery::raft
