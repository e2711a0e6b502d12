// A run that could not show recovery leaves that to other runs. One that saw signs of lasting damage does not.
#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/driver/services.hpp"
#include "sim/language/words.hpp"
#include "sim/run/obligation_parts.hpp"

namespace orrery::sim {
namespace {

using State = Recovery::State;

bool is_damaged(const ServiceReport& service) {
  const State state = service.recovery.state;
  return service.is_promised && (state > State::fails_anyway || service.suspicion != nullptr);
}

std::string_view remedy_for(const ServiceReport& service) {
  if (service.recovery.state == State::fails_anyway) return "lower the load, or raise the clients' timeouts";
  if (!service.is_promised) return "let the permanent faults end, or remove the cause from the options";
  if (service.recovery.state == State::starved) return {};
  if (service.property.empty()) return "find out why the operations fail";
  return R"(let the load go on after the faults, with a "recovery" period that is longer than the time limit)";
}

bool shows_one_run(const ObligationCollector& run) { return !run.plan.steps.empty() || run.plan.is_minimized; }

void raise_service_doubt(ObligationCollector& run, const ServiceReport& service) {
  const std::string& figures = service.recovery.figures;
  if (service.suspicion != nullptr)
    run.list.raise(*service.suspicion, figures);
  else
    run.list.raise(doubts::liveness, "clients may not be served again: " + figures, remedy_for(service));
}

void list_service_property(ObligationCollector& run, const ServiceReport& service, ClaimReport& property) {
  if (service.has_own_condition && (service.requests == 0 || !property.holds)) return;
  if (!service.has_own_condition) property.checks = service.requests;
  const State state = service.recovery.state;
  const bool is_unharmed = state == State::too_few_samples && !driver_of(run.world).recovery().have_faults_begun();
  std::string id = obligation_id(topics::property, service.property);
  if (service.requests > 0 && (state == State::recovered || is_unharmed)) return run.list.waive(std::move(id), 1, "");
  property.holds = property.came_true = false;
  property.excused = true;
  if (service.requests == 0 || run.world.quiet_since() > run.world.now()) return;
  std::string reason = fmt::format("the run does not show that clients are served again ({}): {}", service.property,
                                   service.recovery.figures);
  const bool is_scripted =
      run.plan.streams.empty() && !run.plan.scripts.empty() && !contains(run.plan.named_claims, service.property);
  // The doubt about the damage stands for the property, also where the scenario has dismissed it.
  if (shows_one_run(run) || is_scripted || is_damaged(service))
    return run.list.waive(std::move(id), 0, std::move(reason));
  run.list.count(std::move(id), 0, doubts::never_came_true, std::move(reason), remedy_for(service));
}

}  // namespace

void list_service_obligations(ObligationCollector& run) {
  const RecoveryWatch& watch = driver_of(run.world).recovery();
  for (ServiceReport& service : watch.reports(run.world, faults_of(run.world))) {
    if (service.recovery.state == State::recovered && watch.have_faults_begun())
      if (const auto backlog = growing_backlog(run.world, service.property))
        service.recovery = {State::fails_anyway, *backlog};  // as for any overload, another seed may show recovery
    const auto found =
        std::ranges::find(run.result.claims, service.property, [](const ClaimReport& each) { return each.info.name; });
    if (is_damaged(service) && !shows_one_run(run)) raise_service_doubt(run, service);
    if (found != run.result.claims.end()) list_service_property(run, service, *found);
  }
}

}  // namespace orrery::sim
