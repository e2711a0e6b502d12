// The rules about a leader that need no log: who leads each term, its view of the followers, and its configurations.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "algorithms/process/exploring.hpp"
#include "algorithms/spec/leader_by_term.hpp"
#include "algorithms/spec/raft_rules.hpp"

namespace orrery::spec {

class RaftLeaders {
 public:
  void check(const RaftStep& step);
  void recall(Remembered& memory) const;

 private:
  /// By the follower's ID.
  struct Followers {
    std::map<std::string, std::uint64_t> match;
    std::map<std::string, std::uint64_t> next;
  };

  static void check_vote(const RaftStep& step);
  static void check_configuration(const RaftStep& step);
  static void check_followers(const RaftStep& step, Followers& followers);

  LeaderByTerm elected_;
  std::map<NodeId, Followers> followers_;  // of each leader
};

}  // namespace orrery::spec
