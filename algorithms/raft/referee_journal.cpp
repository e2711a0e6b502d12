// Tracks which records survive a crash, and the state that a server must recover from them.
#include "algorithms/raft/referee_journal.hpp"

#include <utility>

namespace orrery::raft {

void SeenJournal::write(const Checkpoint& checkpoint) {
  writing_ = checkpoint.state;
  replaces_ = checkpoint.upto;
  written_at_ = appended();
}

void SeenJournal::on_durable(Lsn upto) {
  durable_ = upto;
  if (!writing_.empty() && upto > written_at_) finish_checkpoint();
}

void SeenJournal::on_restart(LogIndex applied) {
  const auto* saved = writing_.as<SavedSnapshot>();
  const Snapshot* snapshot = saved == nullptr ? nullptr : saved->snapshot.as<Snapshot>();
  if (snapshot != nullptr && snapshot->last_index == applied) finish_checkpoint();
}

void SeenJournal::finish_checkpoint() {
  checkpoint_ = std::exchange(writing_, {});
  records_.drop_front(replaces_ - base_);
  base_ = replaces_;
}

bool SeenJournal::keep(Lsn upto) {
  if (upto == Lsn{}) *this = {};
  if (upto < base_ || upto > appended()) return false;
  records_.truncate(upto - base_);
  durable_ = upto;
  writing_ = {};
  asked_twice_ = {};
  return true;
}

bool SeenJournal::replay(reference::Server& server) const {
  const auto take = [&](const Ballot& ballot) {
    if (ballot.term < server.term) return;
    server.term = ballot.term;
    server.vote = ballot.voted_for;
  };
  if (const auto* saved = checkpoint_.as<SavedSnapshot>()) {
    server.replica = saved->replica;
    take(saved->ballot);
    reference::compact(server, saved->snapshot, 0);
  }
  for (std::size_t i = 0; i < records_.size(); ++i) {
    const Message& record = records_[i];
    if (const auto* appended = record.as<EntryAppended>()) {
      if (appended->index != server.last_index() + 1) return false;
      reference::append(server, appended->entry, base_ + (i + 1));
    } else if (const auto* truncated = record.as<LogTruncated>()) {
      if (truncated->from <= server.base || truncated->from > server.last_index()) return false;
      reference::cut(server, truncated->from);
    } else if (const auto* ballot = record.as<Ballot>()) {
      take(*ballot);
    } else if (const auto* begun = record.as<ReplicaBegun>()) {
      server.replica = begun->replica;
    }
  }
  return true;
}

}  // namespace orrery::raft
