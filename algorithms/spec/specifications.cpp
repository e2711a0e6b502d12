// A new kind of record needs a line here, and a reader for its JSON in tools/intercept/checks/state_records.cpp.
#include "algorithms/spec/specifications.hpp"

#include <algorithm>
#include <iterator>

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

bool UncheckedRules::read(const Judge& checker) {
  if (const auto* const own = dynamic_cast<const RecordChecker*>(&checker))
    std::ranges::move(own->unchecked_rules(ignored_), std::back_inserter(lines_));
  return true;
}

}  // namespace orrery::spec
