// How the storage fences late writes (Kleppmann, "How to do distributed locking", 2016). Rules are virtual only so that
// a test can replace one with a bug.
#pragma once

#include "algorithms/locking/types.hpp"

namespace orrery::locking {

class StorageRules {
 public:
  virtual ~StorageRules() = default;

  /// Tokens grow with each grant, so a lower one is from an earlier holder. An equal one is from the same holder.
  [[nodiscard]] virtual bool is_stale(Token written, Token newest) const { return written < newest; }
  /// The newest token is logged with the value, or a restart would let an earlier holder write again.
  [[nodiscard]] virtual Token token_to_persist(Token newest) const { return newest; }
  /// A sync does not cover the writes that arrived while it ran, so their resource waits for the next one.
  [[nodiscard]] virtual bool awaits_next_sync(bool has_pending_writes) const { return has_pending_writes; }
};

}  // namespace orrery::locking
