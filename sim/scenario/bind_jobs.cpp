// What a scenario of unmodified binaries adds to a plan: time for its final checks, and the assertions that it names.
#include <algorithm>
#include <chrono>

#include <fmt/format.h>

#include "algorithms/process/assertion_names.hpp"
#include "algorithms/process/recovery.hpp"
#include "sim/scenario/binding.hpp"

namespace orrery::scenario {
namespace {

const OptionSpec* option_called(const System& system, std::string_view name) {
  const auto found = std::ranges::find(system.options, name, &OptionSpec::name);
  return found == system.options.end() ? nullptr : &*found;
}

/// Calls `take` for a string, or for each string in a list.
template <class Take>
void for_each_string(const JsonValue* value, const Take& take) {
  if (value == nullptr) return;
  if (value->is(JsonValue::Kind::string)) take(std::string_view(value->text));
  for (const JsonValue& item : value->items)
    if (item.is(JsonValue::Kind::string)) take(std::string_view(item.text));
}

}  // namespace

void declare_named_assertions(Binding& binding) {
  if (option_called(binding.system, assertions_option) == nullptr) return;
  const auto declare_as = [&](const char* kind) {
    return [&binding, kind](std::string_view name) {
      if (name.starts_with('!')) name.remove_prefix(1);
      if (!is_assertion(name)) return;
      OptionValue& known =
          binding.plan.system_setup.options.try_emplace(std::string(assertions_option), Texts()).first->second;
      std::get<Texts>(known).try_emplace(std::string(name.substr(assertion_prefix.size())), kind);
    };
  };
  const auto declare_expected = [&](const JsonValue& expect) {
    for_each_string(given(expect, "sometimes"), declare_as("sometimes"));
    for_each_string(given(expect, "not_reached"), declare_as("sometimes"));
    for_each_string(given(expect, "violates"), declare_as("always"));
  };
  if (const JsonValue* const expect = given(binding.root, "expect")) {
    declare_expected(*expect);
    std::ranges::for_each(expect->items, declare_expected);
  }
  for_each_string(given(binding.root, "check"), declare_as("always"));
}

void add_time_for_final_checks(Binding& binding) {
  if (option_called(binding.system, "final_timeout") == nullptr) return;
  sim::Plan& plan = binding.plan;
  const JsonValue& system = *given(binding.root, "system");
  const auto jobs = [&](const char* group) {
    return plan.system_setup.added_called(group).empty() ? nullptr : given(system, group);
  };
  const auto value_of = [&](const char* option) {
    const auto written = plan.system_setup.options.find(option);
    return written == plan.system_setup.options.end() ? option_called(binding.system, option)->standard
                                                      : written->second;
  };
  plan.counts_from_setup = std::get<bool>(value_of("count_from_setup"));
  const JsonValue* checks = plan.counts_from_setup ? given(system, "count_from_setup") : nullptr;
  for (const JsonValue* each : {given(system, "test_commands"), jobs("probes"), jobs("suites"), jobs("final")})
    if (each != nullptr) checks = each;
  if (checks == nullptr) return;
  if (given(binding.root, "stop") != nullptr || plan.duration == Duration::max())
    return binding.read.fail(*checks,
                             R"(this decides when the run ends, so it needs a "duration" and cannot have "stop")");
  const bool has_probes = jobs("probes") != nullptr || jobs("suites") != nullptr;
  const Duration for_probes = has_probes ? std::get<Duration>(value_of("recovery_timeout")) : Duration(0);
  const Duration for_checks = std::get<Duration>(value_of("final_timeout"));
  if (std::max({for_probes, for_checks, plan.duration}) > std::chrono::years(50))
    return binding.read.fail(*checks,
                             R"("duration", "recovery_timeout" and "final_timeout" must each be less than 50 years)");
  plan.overtime = for_probes + for_checks + plan.duration;  // the setup may take as long as the test
  constexpr Duration longest_round = std::chrono::years(1);
  // So may the round of a suite that the faults interrupt, a failed one, and each of those that show its recovery.
  if (has_probes) plan.overtime += (2 + RecoveryTerms().samples_needed) * std::min(plan.duration, longest_round);
  plan.duration += plan.overtime;
  plan.calm += plan.overtime;
}

}  // namespace orrery::scenario
