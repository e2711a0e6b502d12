// The fault injector has counted; what is left is to say why a count is zero.
#include "sim/run/fault_obligations.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/language/words.hpp"

namespace orrery::sim {
namespace {

class FaultObligations {
 public:
  explicit FaultObligations(ObligationCollector& run) : run_(run) {}

  void list() {
    for (std::size_t i = 0; i < plan_.faults.size(); ++i) {
      const Action& action = plan_.faults[i];
      FaultReport fault = result_.faults[i];
      if (is_unused_pin(action)) {
        fault.fired = 0;
        std::string warning = fmt::format(R"(a pin of "{}.{}" had no effect: the node never made that random choice)",
                                          action.pin.node, action.pin.site);
        if (!contains(result_.remarks.warnings, warning)) result_.remarks.warnings.push_back(std::move(warning));
      }
      if (!action.is_step || breaks_something(action)) list_fault(action, fault, faults_.actions()[i]);
    }
  }

 private:
  /// Systems do not declare their call sites, so only a run can reveal a misspelled one.
  [[nodiscard]] bool is_unused_pin(const Action& action) const {
    if (action.verb != Verb::pin) return false;
    const auto node = std::ranges::find(plan_.nodes, action.pin.node, &NodeSetup::name) - plan_.nodes.begin();
    return world_.has_unused_pin({static_cast<std::uint32_t>(node)}, Site(action.pin.site));
  }

  /// A single run need not fire a fault that its seed might as well have left out.
  [[nodiscard]] bool is_owed(const Action& action) const {
    return !action.chance || plan_.has_other_runs() || *action.chance == billion;
  }

  void list_fault(const Action& action, const FaultReport& fault, const Faults::ActionState& state) {
    std::string id = obligation_id(topics::fault, fault.id);
    if (list_.is_open(id)) return;  // the system has reported why it had no effect
    const bool lacked_target = !state.had_target && (fault.skipped > 0 || state.waiting);
    const std::string_view why = !state.in_run                                       ? R"(: its "chance" left it out)"
                                 : lacked_target                                     ? ": it never had a target"
                                 : state.without_effect > 0 || is_unused_pin(action) ? ": it had no effect"
                                 : fault.skipped > 0                                 ? R"(: it exceeded "budget")"
                                                                                     : "";
    std::string reason = fmt::format(R"(the fault "{}" never fired{})", fault.id, why);
    if (!state.in_run || plan_.is_minimized || !is_owed(action))
      return list_.waive(std::move(id), fault.fired, std::move(reason));
    Obligation& own = list_.count(std::move(id), fault.fired, doubts::fault, std::move(reason),
                                  action.chance ? R"(run more seeds, or change its time, its target or "budget")" : "");
    own.cause =
        run_.first_open({state.had_target ? "" : run_.first_open_about(topics::pattern),
                         lacked_target ? run_.stalled : "", plan_.faults.size() > 1 ? doubts::no_faults.name : ""});
  }

  ObligationCollector& run_;
  const Plan& plan_ = run_.plan;
  const World& world_ = run_.world;
  const Faults& faults_ = faults_of(run_.world);
  RunResult& result_ = run_.result;
  ObligationWriter& list_ = run_.list;
};

}  // namespace

void list_fault_obligations(ObligationCollector& run) { FaultObligations(run).list(); }

}  // namespace orrery::sim
