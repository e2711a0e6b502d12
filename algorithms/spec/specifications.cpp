// A new kind of record needs a line here and in can_go_past(), and a reader for its JSON in
// tools/intercept/checks/state_records.cpp.
#include "algorithms/spec/specifications.hpp"

#include "algorithms/spec/lock_checker.hpp"
#include "algorithms/spec/raft_rules.hpp"
#include "algorithms/spec/ring_checker.hpp"

namespace orrery::spec {

std::vector<RecordKind> record_kinds(const IsNewMessage& is_new_message) {
  return {
      {&type_of<RaftRecord>(), &raft_specification(), [is_new_message] { return make_raft_checker(is_new_message); }},
      {&type_of<LockRecord>(), &lock_specification(), make_lock_checker},
      {&type_of<RingRecord>(), &ring_specification(), make_ring_checker},
  };
}

}  // namespace orrery::spec
