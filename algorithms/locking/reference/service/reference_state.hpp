// Compares a server's table with the reference model's state after the same log entries. A bug that only corrupts the
// table is then reported at the entry that did it, instead of at some later reply that depends on it.
#pragma once

#include <optional>
#include <string>

#include "algorithms/locking/protocol/service/lock_server.hpp"
#include "algorithms/locking/reference/field_check.hpp"
#include "algorithms/locking/reference/service/reference.hpp"
#include "algorithms/process/claim.hpp"

namespace orrery::locking::reference {

/// A difference between a table and the model.
struct Departure {
  Rule rule{};
  std::string how;  ///< continues a sentence whose subject is the server
};

/// Each function returns the first difference in one part of the table. REQUIRES: the server and the model have applied
/// the same entries.
[[nodiscard]] std::optional<Departure> compare_sessions(const Service& model, const LockServer& server,
                                                        const WorldView& world);
[[nodiscard]] std::optional<Departure> compare_delay(const Service& model, const LockServer& server,
                                                     const std::string& lock);
/// Compares the holders and waiters of a lock, or the keys and the owner under a name. `rule` is that of the
/// command that concerned it.
[[nodiscard]] std::optional<Departure> compare_lock(const Service& model, const LockServer& server,
                                                    const std::string& lock, Rule rule, const WorldView& world);

/// Compares the counters of tokens and lock-delays, and the list of lock-delays (reference_fields.cpp).
void compare_counters(const LockOptions& options, const Service& model, const LockServer& server,
                      const FieldCheck& same);
/// Compares what the table stores about a lock besides what compare_lock() covers.
void compare_bookkeeping(const Service& model, const LockServer& server, const std::string& lock,
                         const FieldCheck& same);

}  // namespace orrery::locking::reference
