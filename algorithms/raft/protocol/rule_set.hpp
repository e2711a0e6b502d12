// The decisions that Raft's handlers take, as named rules with their sources and reasons. "§5.2" and "Figure 2" refer
// to the extended paper (Ongaro and Ousterhout, 2014), and "thesis" to Ongaro's dissertation.
//
// Rules are virtual only so that a test can replace one with a bug. A parameter without a name is something that the
// rule must not depend on.
#pragma once

#include <memory>

#include "algorithms/raft/protocol/client_rules.hpp"
#include "algorithms/raft/protocol/election_rules.hpp"
#include "algorithms/raft/protocol/membership_rules.hpp"
#include "algorithms/raft/protocol/replication_rules.hpp"
#include "algorithms/raft/protocol/storage_rules.hpp"

namespace orrery::raft {

struct RuleSet {
  std::unique_ptr<const ElectionRules> election = std::make_unique<ElectionRules>();
  std::unique_ptr<const ReplicationRules> replication = std::make_unique<ReplicationRules>();
  std::unique_ptr<const StorageRules> storage = std::make_unique<StorageRules>();
  std::unique_ptr<const MembershipRules> membership = std::make_unique<MembershipRules>();
  std::unique_ptr<const ClientRules> clients = std::make_unique<ClientRules>();
};

/// The rules above, except for those that the configuration's mutants replace.
[[nodiscard]] std::shared_ptr<const RuleSet> rules_for(const Config& config);

}  // namespace orrery::raft
