// A server's write-ahead log as the conformance checker sees it, reconstructed from the records and checkpoints that
// the server wrote and from how many of them are actually durable.
#pragma once

#include "algorithms/process/effect.hpp"
#include "algorithms/process/shared.hpp"
#include "algorithms/raft/reference.hpp"

namespace orrery::raft {

class SeenJournal {
 public:
  [[nodiscard]] Lsn appended() const { return base_ + records_.size(); }
  [[nodiscard]] Lsn durable() const { return durable_; }
  [[nodiscard]] bool writes_checkpoint() const { return !writing_.empty(); }
  /// While a checkpoint is being written, the same records may be synced, and reported durable, twice.
  [[nodiscard]] bool may_answer_again() const { return durable_ <= asked_twice_; }

  void append(const Message& record) {
    records_.push_back(record);
    if (!writing_.empty()) asked_twice_ = appended();
  }
  void write(const Checkpoint& checkpoint);
  /// REQUIRES: durable() < upto <= appended().
  void on_durable(Lsn upto);
  /// A crash of a real disk can keep a checkpoint and lose the record after it. The index that the server has applied
  /// at its restart shows whether that happened. Call this before keep().
  void on_restart(LogIndex applied);
  /// A crash kept the records up to `upto`. Returns false if that is more than were written.
  [[nodiscard]] bool keep(Lsn upto);
  /// Recovers a new server's state from the records. Returns false if they contradict each other.
  [[nodiscard]] bool replay(reference::Server& server) const;

 private:
  void finish_checkpoint();

  Message checkpoint_;
  Lsn base_{};
  Chunked<Message> records_;
  Lsn durable_{};
  Message writing_;   // a checkpoint that is not on disk yet,
  Lsn replaces_{};    // for the records up to here,
  Lsn written_at_{};  // after this one
  Lsn asked_twice_{};
};

}  // namespace orrery::raft
