#include "sim/driver/recovery_watch.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/services.hpp"
#include "sim/plan/doubts.hpp"
#include "sim/plan/fault_kinds.hpp"

namespace orrery::sim {
namespace {

using State = Recovery::State;

constexpr Duration limit_without_property = std::chrono::seconds(10);

/// A permanent fault that slows or disturbs a system, instead of taking a part of it away. It explains some failures.
const Action* steady_disturbance(const Faults& faults) {
  for (std::size_t i = 0; i < faults.actions().size(); ++i) {
    const Action& action = faults.plan().faults[i];
    const FaultKind& kind = fault_kind(action.verb);
    const bool removes = kind.is(FaultKind::stops_node) || kind.is(FaultKind::isolates_node);
    if (action.stays && action.lasts() && !removes && faults.actions()[i].fired > 0) return &action;
  }
  return nullptr;
}

Duration limit_of(const Plan& plan, const ClaimReport& property) {
  const auto setup = std::ranges::find(plan.claims, property.info.name, &ClaimSetup::name);
  return setup == plan.claims.end() ? property.info.within : setup->within.value_or(property.info.within);
}

/// Weakens a finding about failures that permanent faults may explain.
void allow_for_faults(ServiceReport& report, Service::Promise promise, const Faults& faults) {
  Recovery& finding = report.recovery;
  if (finding.state == State::recovered || finding.state == State::fails_anyway) return;
  const bool is_partial = !finding.is_outage() && finding.state != State::too_few_samples;
  const Action* const disturbance = steady_disturbance(faults);
  if (promise == Service::Promise::none || (promise == Service::Promise::some && is_partial))
    finding.figures += ", but the system promises no more with these options and permanent faults";
  else if (disturbance != nullptr && is_partial)
    finding.figures += fmt::format(R"(, which the permanent fault "{}" may explain)", disturbance->id);
  else
    return;
  report.is_promised = false;
}

bool is_violation(const ServiceReport& report, const Plan& plan, bool is_final) {
  if (report.property.empty() || !report.is_promised) return false;
  const bool is_clear = report.recovery.state == State::dropped;
  if (report.suspicion == nullptr) return is_clear;
  return (is_clear || is_final) && stance_on(*report.suspicion, plan.system_setup.stances) == Stance::promoted;
}

}  // namespace

void RecoveryWatch::follow(const World& world, const Faults& faults) {
  if (faults.tally().started > 0 || faults.in_force() > 0) faults_began_ = std::min(faults_began_, world.now());
  if (std::exchange(quiet_number_, world.quiet().number) == world.quiet().number) return;
  const bool is_quiet = world.quiet_since() != Duration::max();
  next_check_ = is_quiet ? world.quiet().deadlines_start() + std::chrono::seconds(1) : Duration::max();
}

std::vector<ServiceReport> RecoveryWatch::reports(const World& world, const Faults& faults) const {
  const Plan& plan = faults.plan();
  const std::vector<Service> services = all_have_booted(world) ? services_of(world) : std::vector<Service>();
  const std::vector<ClaimReport> properties = services.empty() ? std::vector<ClaimReport>() : world.claims();
  std::vector<ServiceReport> reports;
  for (const Service& service : services) {
    const auto property =
        std::ranges::find(properties, service.property, [](const ClaimReport& each) { return each.info.name; });
    const bool has_property = property != properties.end();
    if (has_property ? property->ignored : !service.property.empty()) continue;
    ServiceReport& report = reports.emplace_back(
        ServiceReport{service.property, service.has_own_condition, service.record.requests().size()});
    report.limit = has_property ? limit_of(plan, *property) : limit_without_property;
    if (world.quiet_since() > world.now()) {
      report.recovery = {State::too_few_samples, "the faults had not ended when the run did"};
      continue;
    }
    const ScenarioDelays& delays = plan.system_setup.delays;
    report.recovery =
        recovery_of(service.record, {faults_began_, world.quiet().deadlines_start(), world.now(), report.limit,
                                     service.excused, delays.request_timeout, delays.loss, service.samples_needed});
    // If the property's own condition is true, the load is the likelier reason why nothing has ever succeeded.
    if (service.has_own_condition && service.workloads && world.counters().operations.succeeded == 0)
      report.recovery.state = std::min(report.recovery.state, State::fails_anyway);
    const bool is_excused = service.has_own_condition && service.workloads && has_property && property->excused;
    allow_for_faults(report, is_excused ? Service::Promise::none : service.promise, faults);
    if (report.recovery.state <= State::too_few_samples) continue;
    if (report.recovery.state == State::starved)
      report.suspicion = &doubts::starvation;
    else if (service.suspicion_of != nullptr)
      report.suspicion = &service.suspicion_of(report.recovery);
    if (const std::string why = service.explain ? service.explain(report.recovery.client) : ""; !why.empty())
      report.recovery.figures += "; " + why;
  }
  for (ServiceReport& report : reports)
    if (const auto earlier = std::ranges::find(suspected_, report.property, &ServiceReport::property);
        earlier != suspected_.end() && report.recovery.state != State::dropped)
      report = *earlier;
  return reports;
}

void RecoveryWatch::check(World& world, const Faults& faults, bool is_final) {
  next_check_ = Duration::max();
  if (world.quiet_since() > world.now() || world.violation() != nullptr) return;
  const Duration since = world.quiet().deadlines_start();
  for (const ServiceReport& report : reports(world, faults)) {
    if (report.property.empty()) continue;
    if (is_violation(report, faults.plan(), is_final)) {
      const bool is_overdue = report.recovery.state == State::dropped;
      return world.fail({std::string(report.property), report.recovery.client, world.now(), world.events(),
                         is_overdue ? fmt::format("not served again within {}: {}", print_duration(report.limit),
                                                  report.recovery.figures)
                                    : report.recovery.figures});
    }
    if (report.recovery.state == State::dropped && report.is_promised &&
        std::ranges::count(suspected_, report.property, &ServiceReport::property) == 0)
      suspected_.push_back(report);
    const Duration overdue = world.now() - since - report.limit;
    next_check_ =
        std::min(next_check_, overdue <= Duration(0) ? since + report.limit + Duration(1)
                                                     : world.now() + report.limit / 8 + overdue / 2 + Duration(1));
  }
}

}  // namespace orrery::sim
