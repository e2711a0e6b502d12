// These come before the obligations of any scenario, and so replace them: they speak of titles and of calls of Test.
#include "tools/sdk/testing/test_obligations.hpp"

#include <algorithm>
#include <span>
#include <string>
#include <utility>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "tools/sdk/testing/unsimulated_calls.hpp"

// These functions have an address only if their framework is part of the program.
[[gnu::weak]] void orrery_doctest_options() asm("_ZN7doctest17getContextOptionsEv");
[[gnu::weak]] void orrery_googletest_instance() asm("_ZN7testing8UnitTest11GetInstanceEv");
[[gnu::weak]] void orrery_catch2_registry() asm("_ZN5Catch14getRegistryHubEv");

namespace orrery::detail {
namespace {

constexpr std::string_view idle_remedy = "let a node call observe() or complete a read";

/// Empty if the assertions of all frameworks in the program are noticed.
std::string_view unheard_framework() {
  for (const auto& [function, name] : {std::pair<void (*)(), std::string_view>(orrery_doctest_options, "doctest"),
                                       {orrery_googletest_instance, "GoogleTest"},
                                       {orrery_catch2_registry, "Catch2"}})
    if (function != nullptr && std::ranges::count(framework_listeners(), name, &FrameworkListener::framework) == 0)
      return name;
  return {};
}

/// The name of the property's type of state, if nodes observe that type and no lambda takes an observed value.
std::string_view misread_observation(const Property& property) {
  if (std::ranges::any_of(property.clauses, [](const Clause& each) { return each.observed != nullptr; })) return {};
  for (const Clause& clause : property.clauses)
    for (const Type* type : used_types(Use::observed))
      if (clause.state != nullptr && &clause.state->shape() == &type->shape()) return type->name;
  return {};
}

std::string id_of(const Property& property) { return sim::obligation_id(sim::topics::property, property.id); }

/// What does not depend on one run or search.
void list_definition(const TestDefinition& test, sim::ObligationWriter& list) {
  if (const UnsimulatedCalls* const calls = UnsimulatedCalls::current()) calls->list_doubts(list);
  if (const std::string_view framework = unheard_framework(); !framework.empty())
    list.count(sim::obligation_id("assertions", framework), 0, sim::doubts::property,
               fmt::format("an assertion of {} inside a node or property would go unnoticed", framework),
               "include its header before <orrery/test.hpp>");
  for (const Property& property : test.properties)
    if (const std::string_view type = misread_observation(property); !type.empty())
      list.count(sim::obligation_id("state", property.id), 0, sim::doubts::property,
                 fmt::format("\"{0}\" takes `{1}&` as its own state, and never sees the {1} that nodes observe",
                             property.title, type),
                 fmt::format("write `const {}&`, or give the state another type", type));
}

/// A lambda that only updates the state can make a property vacuous without being missed.
void list_lambdas(const Property& property, std::span<const std::uint64_t> calls, sim::ObligationWriter& list) {
  if (property.clauses.size() < 2) return;  // the property's own obligation says it all
  for (std::size_t i = 0; i < calls.size(); ++i) {
    const Type* const type = property.clauses[i].observed;
    if (type == nullptr) continue;  // it runs after every event
    list.count(sim::obligation_id("lambda", fmt::format("{}.{}", property.id, i + 1)), calls[i], sim::doubts::property,
               fmt::format("the lambda of \"{}\" that takes {} never ran", property.title, type->name),
               fmt::format("let a node observe() the type {}", type->name))
        .cause = id_of(property);
  }
}

void list_property(const Property& property, const sim::ClaimReport& claim, bool is_fuzzed,
                   sim::ObligationWriter& list) {
  const auto never = [&](std::string_view what) { return fmt::format("\"{}\" was never {}", property.title, what); };
  if (property.kind == ClaimKind::always)
    list.count(id_of(property), claim.checks, sim::doubts::property, never("evaluated"), idle_remedy);
  else if (property.kind == ClaimKind::eventually)
    list.count(id_of(property), claim.holds ? 1 : 0, sim::doubts::never_came_true, never("true after the faults"))
        .cause = sim::doubts::liveness.name;
  else if (is_fuzzed)
    list.count(id_of(property), claim.holds ? 1 : 0, sim::doubts::property, never("true"), "run more seeds");
  else
    list.waive(id_of(property), claim.holds ? 1 : 0, never("true"));
}

}  // namespace

void list_obligations_of_run(const TestDefinition& test, const sim::World& world, sim::ObligationWriter& list) {
  const sim::Plan& plan = sim::driver_of(world).plan();
  const std::vector<sim::ClaimReport> claims = world.claims();
  list_definition(test, list);
  if (has_abandoned_check(world))
    list.raise(sim::doubts::linearizability, std::string(abandoned_reason), abandoned_remedy);
  for (const sim::ClaimReport& claim : claims) {
    const Property* const property = test.property(claim.info.name);
    const bool is_named = std::ranges::count(plan.named_claims, claim.info.name) > 0;  // then any scenario has it
    if (property == nullptr || claim.ignored) continue;
    if (!is_named) list_property(*property, claim, plan.is_fuzzed(), list);
    list_lambdas(*property, calls_of(*property, world), list);
  }
  for (const spec::RecordKind& kind : test.specifications) {
    std::uint64_t checks = 0;
    for (const sim::ClaimReport& claim : claims)
      if (test.specification_of(claim.info.name) == kind.specification) checks += claim.checks;
    list.count(sim::obligation_id("specification", kind.specification->name()), checks, sim::doubts::property,
               fmt::format("no rule of \"{}\" was evaluated on a {}", kind.specification->name(), kind.record->name),
               idle_remedy);
  }
  for (const auto& group : test.built_in)
    for (const sim::ClaimReport& claim : claims)
      if (claim.info.name == group->invariant_of_use())
        list.count(sim::obligation_id("use", group->kind()), claim.checks, sim::doubts::property,
                   fmt::format("no client got a result from {}", group->kind()),
                   "let a node call submit(), with a timeout that allows for an election");
  for (const sim::Action& fault : plan.faults)
    if (fault.chance && is_default_fault(fault.id))
      list.waive(sim::obligation_id(sim::topics::fault, fault.id), 0,
                 fmt::format("the default fault \"{}\" never fired", fault.id));
}

void list_obligations_of_search(const TestDefinition& test, const std::vector<Property>& owed,
                                const ExploreLimits& limits, bool is_complete, sim::ObligationWriter& list) {
  list_definition(test, list);
  const Faults& faults = test.faults;
  if (!faults.reordering && (faults.loss || faults.partitions || (faults.duplicates && limits.duplicates > 0)))
    list.raise(sim::doubts::fault, "explore() neither loses nor duplicates messages on FIFO links",
               "turn off loss, partitions and duplicates in faults(), or fuzz as well");
  for (const Property& each : owed) {
    if (each.kind != ClaimKind::always) {
      const bool is_liveness = each.kind == ClaimKind::eventually;
      list.count(id_of(each), 0, is_liveness ? sim::doubts::liveness : sim::doubts::property,
                 fmt::format("\"{}\" was {}", each.title,
                             is_liveness ? "checked only for deadlocks without lost messages"
                                         : "skipped, because explore() does not check sometimes()"),
                 "add it to the test after explore(), for fuzz()");
    } else if (is_complete) {
      std::vector<std::uint64_t> calls;
      std::uint64_t checks = 0;
      for (std::size_t i = 0; i < each.was_called.size(); ++i) {
        calls.push_back(*each.was_called[i] ? 1 : 0);
        if (each.clauses.empty() || each.clauses[i].has_verdict) checks += calls.back();
      }
      list.count(id_of(each), checks, sim::doubts::property, fmt::format("\"{}\" was never evaluated", each.title),
                 "allow more timers or depth");
      list_lambdas(each, calls, list);
    }
  }
}

}  // namespace orrery::detail
