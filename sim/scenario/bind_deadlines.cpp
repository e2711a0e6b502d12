// Computes how slow a scenario is without faults, and from that the default deadlines of its liveness properties.
#include <algorithm>

#include "sim/scenario/binding.hpp"

namespace orrery::scenario {
namespace {

/// Under a bandwidth limit, a message counts as 1 KiB, and waits behind no other.
Duration slowest_message(const sim::LinkParameters& link) {
  const Duration transfer =
      link.bandwidth == 0 ? Duration(0) : Duration(std::uint64_t{1024} * sim::billion / link.bandwidth);
  return link.latency.upper() * (link.reorder > 0 ? 2 : 1) + transfer;
}

ScenarioDelays delays_of(const sim::Plan& plan) {
  ScenarioDelays delays;
  std::vector<sim::LinkParameters> links{plan.network};
  for (const auto& [which, change] : plan.links) links.push_back(sim::changed(plan.network, change));
  Duration message{};
  for (const sim::LinkParameters& link : links) {
    const Ratio loss{std::int64_t{link.loss} + link.corrupt};
    if (loss.parts_per_billion >= sim::billion) continue;  // nobody can wait for such a link
    message = std::max(message, slowest_message(link));
    delays.loss = std::max(delays.loss, loss);
  }
  for (const sim::NodeSetup& node : plan.nodes) {
    delays.round_trip = std::max(delays.round_trip, 2 * message + node.sync.upper());
    delays.drift = std::max(delays.drift, Ratio{std::abs(node.drift_ppm) * 1000});
  }
  for (const sim::StreamSetup& stream : plan.streams) {
    delays.request_interval = std::max(delays.request_interval, stream.interval);
    delays.request_timeout = std::max(delays.request_timeout, stream.timeout);
  }
  return delays;
}

/// How much longer these terms take by the slowest clock, in whole milliseconds.
DeadlineTerm slow_clock_term(const sim::Plan& plan, const DeadlineTerms& terms) {
  std::int64_t slowest_ppm = 0;
  for (const sim::NodeSetup& node : plan.nodes) slowest_ppm = std::max(slowest_ppm, -node.drift_ppm);
  using std::chrono::milliseconds;
  const milliseconds extra = std::chrono::ceil<milliseconds>(sum_of(terms)) * slowest_ppm / (1'000'000 - slowest_ppm);
  return {1, "clock drift", std::min<milliseconds>(extra, std::chrono::years(1))};
}

}  // namespace

void bind_deadlines(Binding& binding) {
  sim::Plan& plan = binding.plan;
  plan.system_setup.delays = delays_of(plan);
  for (const std::unique_ptr<Judge>& checker : binding.checkers) {
    const std::span<const ClaimInfo> properties = checker->claims();
    for (std::size_t i = 0; i < properties.size(); ++i) {
      const ClaimInfo& property = properties[i];
      const bool is_set = std::ranges::count(plan.claims, property.name, &sim::ClaimSetup::name) > 0;
      if (property.kind != ClaimKind::eventually || is_set) continue;
      sim::DefaultDeadline deadline{std::string(property.name), property.within,
                                    checker->deadline_terms(i, plan.system_setup.delays)};
      deadline.terms.push_back(slow_clock_term(plan, deadline.terms));
      if (deadline.length() > property.within) plan.claims.push_back({deadline.property, false, deadline.length()});
      plan.deadlines.push_back(std::move(deadline));
    }
  }
}

}  // namespace orrery::scenario
