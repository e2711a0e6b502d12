// The earlier events that explain each violated property of a load balancer.
#pragma once

#include <vector>

#include "algorithms/cluster/balancing/protocol/facts.hpp"
#include "algorithms/process/causes.hpp"

namespace orrery::balancing {

class BalancingCauses : public DeclaresCauses {
 public:
  [[nodiscard]] std::vector<PropertyCauses> causes() const final {
    return {
        {{"cluster.healthy_first"},
         {latest<Checked>(2).here().of_cited(), latest<HealthChanged>().here().of_cited(),
          latest<Ejected>().here().of_cited()}},
        {{"cluster.panic_fails_open"},
         {latest<HealthChanged>(2).here(), latest<Ejected>().here(), latest<PanicChanged>().here()}},
        {{"cluster.active_counts", "cluster.load_bounded", "cluster.answer_passed_on", "cluster.requests_conserved"},
         {latest<Dispatched>().here().of_cited()}},
        {{"cluster.wrr_exact", "cluster.circuit_holds", "cluster.retries_in_budget"}, {latest<Dispatched>(3).here()}},
        {{"cluster.retries_allowed"}, {latest<Concluded>(3).here()}},
        {{"cluster.slow_start"}, {latest<HealthChanged>().here().of_cited()}},
        {{"cluster.ejected_share_capped"}, {latest<Ejected>(2).here()}},
        {{"cluster.ejection_caused"},
         {latest<Readmitted>().here().of_cited(), latest<Concluded>(3).here().of_cited().since_cited()}},
        {{"cluster.ejection_timed"}, {latest<Ejected>().here().of_cited()}},
        {{"cluster.recovers"},
         {latest<Refused>(), latest<RetryRefused>(), latest<PanicChanged>(), latest<HealthChanged>()}},
    };
  }
};

}  // namespace orrery::balancing
