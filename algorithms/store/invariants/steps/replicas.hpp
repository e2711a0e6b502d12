// Invariants about one storage node: what it reports is on its disk and current, and its part of a handoff is complete.
// What it has follows from the records that it writes, not from its memory.
#pragma once

#include <map>
#include <string>

#include "algorithms/store/invariants/steps/step_claims.hpp"
#include "algorithms/store/protocol/messages.hpp"
#include "algorithms/store/protocol/storage.hpp"

namespace orrery::store {

class ReplicaChecker {
 public:
  void on_step(const StoreStep& step);

 private:
  /// The batches that one giver has sent in this epoch, as far as they follow each other without a gap.
  struct Received {
    std::string upto;
    bool is_complete = false;
  };

  void on_start(const StoreStep& step);
  void on_append(const StoreStep& step, const Append& append);
  void on_batch(const StoreStep& step, const HandOff& batch);
  void on_send(const StoreStep& step, const Send& send);
  void check_current(const StoreStep& step, Stamp request) const;
  void check_has(const StoreStep& step, const Entry& entry) const;
  void check_batch(const StoreStep& step, const Pull& pull, const HandOff& batch) const;
  void check_synced(const StoreStep& step, Epoch epoch) const;

  void apply(const Message& record);
  /// 0 if the key is absent.
  [[nodiscard]] Version version_of(const std::string& key) const;

  std::map<std::string, Version> versions_;
  Lsn appended_{};
  Epoch epoch_{};
  Epoch synced_{};  ///< the last that it has reported in this boot
  std::map<Identity, Received> received_;
};

}  // namespace orrery::store
