// Tests the prerequisites of reachability properties: one that needs a disabled feature is not expected, and one that
// was never reached comes with a hint.

#include <algorithm>
#include <string>

#include <doctest/doctest.h>

#include "algorithms/catalog.hpp"
#include "algorithms/process/check_system.hpp"
#include "sim/plan/needs.hpp"
#include "tests/support/tiers.hpp"

namespace orrery::campaign::claim_needs_test {
namespace {

sim::Plan plan_with(const System& system, const OptionValues& options) {
  sim::Plan plan;
  plan.system = &system;
  plan.system_setup.options = options;
  return plan;
}

/// Whether a word of `needs` is about something that the system has.
bool is_known(const System& system, const Need& need) {
  if (need.name == "printed-workload") return system.runs_programs;
  if (is_node_kind(system, need.name)) return true;
  const std::string name(need.name);
  const std::string value(need.operand);
  if (name == "operation")
    return std::any_of(system.operations.begin(), system.operations.end(),
                       [&](const OperationSpec& spec) { return spec.name == value; });
  if (name == "workload")
    return std::any_of(system.workloads.begin(), system.workloads.end(),
                       [&](const WorkloadSpec& spec) { return spec.kind == value; });
  return std::any_of(system.options.begin(), system.options.end(),
                     [&](const OptionSpec& spec) { return spec.name == name || spec.name.ends_with("." + name); });
}

TEST_CASE("prerequisites: an enabled option, a choice, any of several values, or all of them") {
  System system;
  for (const char* name : {"flag", "count", "share", "part.choice"}) system.options.emplace_back().name = name;
  const sim::Plan plan =
      plan_with(system, {{"count", std::int64_t{3}}, {"share", Ratio{0}}, {"part.choice", std::string("slow")}});
  CHECK(sim::has_what_it_needs(plan, ""));
  CHECK_FALSE(sim::has_what_it_needs(plan, "flag"));
  CHECK(sim::has_what_it_needs(plan, "count"));
  CHECK_FALSE(sim::has_what_it_needs(plan, "share"));
  CHECK(sim::has_what_it_needs(plan, "choice=slow"));
  CHECK(sim::has_what_it_needs(plan, "choice=quick|slow"));
  CHECK_FALSE(sim::has_what_it_needs(plan, "choice=quick|slower"));
  CHECK_FALSE(sim::has_what_it_needs(plan, "missing=slow"));
  CHECK(sim::has_what_it_needs(plan, "count choice=slow"));
  CHECK_FALSE(sim::has_what_it_needs(plan, "count choice=slow flag"));
}

TEST_CASE("prerequisites: an operation that some script requests") {
  const System system;
  sim::Plan plan = plan_with(system, {});
  CHECK_FALSE(sim::has_what_it_needs(plan, "operation=leave"));
  plan.scripts.emplace_back().operations.emplace_back().text = "leave n1";
  CHECK(sim::has_what_it_needs(plan, "operation=leave"));
  CHECK_FALSE(sim::has_what_it_needs(plan, "operation=le"));
}

TEST_CASE("every bundled reachability property has a hint, and its prerequisites exist" * tier::components()) {
  for (const System* system : catalog())
    for (const ClaimInfo& claim : claims_of(*system)) {
      CAPTURE(claim.name);
      if (claim.kind == ClaimKind::sometimes) CHECK_FALSE(claim.reached_by.empty());
      // A system that reuses Raft's properties need not have all of their prerequisites.
      for (const AnyNeed& any : parse_needs(claim.needs))
        for (const Need& need : any)
          CHECK_MESSAGE(std::any_of(catalog().begin(), catalog().end(),
                                    [&](const System* each) { return is_known(*each, need); }),
                        std::string(need.name));
    }
}

}  // namespace
}  // namespace orrery::campaign::claim_needs_test
