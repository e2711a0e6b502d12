// One seed can reach a rare property, but every other hard case of Raft needs an election first. So those are held to
// an average.
#include "tools/engine/verdict/raft_activity_tally.hpp"

#include <cstdint>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "algorithms/spec/raft_activity.hpp"
#include "tools/base/console/text.hpp"

namespace orrery::campaign {
namespace {

constexpr const spec::RaftActivitySpec& leader_changes = spec::activity_spec(spec::RaftActivity::election);

}  // namespace

std::string raft_activity_text(const tools::Tally& tally) {
  std::vector<std::string> counts;
  for (const spec::RaftActivitySpec& each : spec::raft_activities)
    if (const auto found = tally.obligations.find(sim::obligation_id(sim::topics::property, each.property.name));
        found != tally.obligations.end())
      counts.push_back(tools::counted(found->second.met, each.noun));
  return fmt::format("{}", fmt::join(counts, ", "));
}

std::optional<Doubt> too_few_leader_changes(const tools::Tally& tally) {
  const auto found = tally.obligations.find(sim::obligation_id(sim::topics::property, leader_changes.property.name));
  if (found == tally.obligations.end() || tally.is_partial || tally.has_new_failure()) return std::nullopt;
  const std::uint64_t changes = found->second.met;
  if (changes >= tally.passing_runs) return std::nullopt;
  return Doubt{
      std::string(sim::doubts::property.name), DoubtKind::unfinished,
      fmt::format("{} had only {}", tools::counted(tally.runs, "seed"), tools::counted(changes, leader_changes.noun)),
      std::string(leader_changes.property.reached_by)};
}

bool asks_for_leader_changes(const tools::Tally& tally) {
  const auto found = tally.claims.find(std::string(leader_changes.property.name));
  return found != tally.claims.end() && found->second.ignored < tally.runs;
}

}  // namespace orrery::campaign
