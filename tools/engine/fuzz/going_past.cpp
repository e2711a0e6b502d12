#include "tools/engine/fuzz/going_past.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/spec/lock_checker.hpp"
#include "algorithms/spec/raft_rules.hpp"
#include "algorithms/spec/ring_checker.hpp"

namespace orrery::campaign {

void ignore_property(sim::Plan& plan, const std::string& property) {
  const auto own = std::ranges::find(plan.claims, property, &sim::ClaimSetup::name);
  if (own == plan.claims.end())
    plan.claims.push_back({property, true, {}});
  else
    own->ignored = true;
  if (property == linearizable_claim.name) plan.linearizable = false;
}

bool can_go_past(std::string_view property) {
  const auto is_rule_of = [&](const spec::Specification& specification) {
    return std::ranges::count(specification.properties(), property, &ClaimInfo::name) > 0;
  };
  return is_rule_of(spec::raft_specification()) || is_rule_of(spec::lock_specification()) ||
         is_rule_of(spec::ring_specification());
}

std::string option_to_go_past(const std::set<std::string>& properties) {
  return fmt::format(R"(--set 'check+=["!{}"]')", fmt::join(properties, R"(", "!)"));
}

}  // namespace orrery::campaign
