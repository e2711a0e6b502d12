// Tracks which records survive a crash, and the state that a server must recover from them.
#include "algorithms/raft/reference/referee_journal.hpp"

namespace orrery::raft {
namespace {

/// By how many checkpoints a background writer may lag behind the records.
constexpr std::size_t checkpoint_lag_max = 4;

bool is_snapshot_at(const Checkpoint& checkpoint, LogIndex index) {
  const auto* saved = checkpoint.state.as<SavedSnapshot>();
  const Snapshot* snapshot = saved == nullptr ? nullptr : saved->snapshot.as<Snapshot>();
  return snapshot != nullptr && snapshot->last_index == index;
}

}  // namespace

void SeenJournal::write(const Checkpoint& checkpoint) {
  checkpoints_.push_back(checkpoint);
  written_at_ = appended();
}

void SeenJournal::on_durable(Lsn upto) {
  durable_ = upto;
  if (!writes_checkpoint() || upto <= written_at_) return;
  if (checkpoints_.size() > checkpoint_lag_max) {
    checkpoints_.erase(checkpoints_.begin(), checkpoints_.end() - 1 - checkpoint_lag_max);
    records_.drop_front(checkpoints_.front().upto - base_);
    base_ = checkpoints_.front().upto;
  }
  finished_ = static_cast<std::uint32_t>(checkpoints_.size());
}

void SeenJournal::on_restart(LogIndex applied) {
  if (applied == LogIndex{} && base_ == Lsn{}) finished_ = 0;
  for (std::uint32_t i = 0; i < checkpoints_.size(); ++i)
    if (is_snapshot_at(checkpoints_[i], applied)) finished_ = i + 1;
}

bool SeenJournal::keep(Lsn upto) {
  if (upto == Lsn{}) *this = {};
  checkpoints_.resize(finished_);
  if (upto < replaced() || upto > appended()) return false;
  records_.truncate(upto - base_);
  durable_ = upto;
  asked_twice_ = {};
  return true;
}

bool SeenJournal::replay(reference::Server& server) const {
  const auto take = [&](const Ballot& ballot) {
    if (ballot.term < server.term) return;
    server.term = ballot.term;
    server.vote = ballot.voted_for;
  };
  if (const auto* saved = checkpoints_.empty() ? nullptr : checkpoints_.back().state.as<SavedSnapshot>()) {
    server.replica = saved->replica;
    take(saved->ballot);
    reference::compact(server, saved->snapshot, 0);
  }
  for (auto i = static_cast<std::size_t>(replaced() - base_); i < records_.size(); ++i) {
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
