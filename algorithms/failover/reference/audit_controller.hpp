// The conformance check for a fencing controller. The state of its ports comes from its log, and it must report on each
// fence request.
#pragma once

#include <vector>

#include "algorithms/failover/reference/audit.hpp"

namespace orrery::failover {

class ControllerAudit {
 public:
  void judge(Audit& audit);

 private:
  struct Order {
    NodeId by = no_node;
    FenceOrder order;
    bool outdated = false;  ///< superseded by a newer epoch for the same port, so it may be dropped
  };
  void judge_passing(Audit& audit, const Outgoing& outgoing) const;
  void judge_fencing(Audit& audit);

  std::vector<Epoch> ports_;  ///< by node id
  std::vector<Order> orders_;
  bool works_ = false;  ///< its timer is set
};

}  // namespace orrery::failover
