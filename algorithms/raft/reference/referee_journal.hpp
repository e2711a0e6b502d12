// A server's write-ahead log as the conformance checker sees it, reconstructed from the records and checkpoints that
// the server wrote and from how many of them are actually durable.
#pragma once

#include <cstdint>
#include <vector>

#include "algorithms/process/effect.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/reference/reference.hpp"

namespace orrery::raft {

class SeenJournal {
 public:
  [[nodiscard]] Lsn appended() const { return base_ + records_.size(); }
  [[nodiscard]] Lsn durable() const { return durable_; }
  [[nodiscard]] bool writes_checkpoint() const { return finished_ < checkpoints_.size(); }
  /// While a checkpoint is being written, the same records may be synced, and reported durable, twice.
  [[nodiscard]] bool may_answer_again() const { return durable_ <= asked_twice_; }

  void append(const Message& record) {
    records_.push_back(record);
    if (writes_checkpoint()) asked_twice_ = appended();
  }
  void write(const Checkpoint& checkpoint);
  /// REQUIRES: durable() < upto <= appended().
  void on_durable(Lsn upto);
  /// A crash of a real disk can keep a checkpoint and lose the record after it. It can also keep later records and lose
  /// the checkpoints that were being written in the background. The index that the server has applied at its restart
  /// shows which checkpoint it has found. Call this before keep().
  void on_restart(LogIndex applied);
  /// A crash kept the records up to `upto`. Returns false if that is more than were written.
  [[nodiscard]] bool keep(Lsn upto);
  /// Recovers a new server's state from the records. Returns false if they contradict each other.
  [[nodiscard]] bool replay(reference::Server& server) const;

 private:
  /// The last record that the newest checkpoint replaces.
  [[nodiscard]] Lsn replaced() const { return checkpoints_.empty() ? Lsn{} : checkpoints_.back().upto; }

  std::vector<Checkpoint> checkpoints_;  // the last few, oldest first
  std::uint32_t finished_ = 0;           // how many of them are followed by a durable record
  Lsn base_{};                           // `records_` begin after it, early enough for each of the checkpoints
  Chunked<Message> records_;
  Lsn durable_{};
  Lsn written_at_{};  // the last record before the newest checkpoint
  Lsn asked_twice_{};
};

}  // namespace orrery::raft
