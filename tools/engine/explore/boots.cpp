// All nodes share one source of choices, which tells them apart.
#include "tools/engine/explore/boots.hpp"

#include <utility>

#include "tools/engine/explore/frozen.hpp"

namespace orrery::tools {

Boots::Boots(const SearchStart& start)
    : start_(start), picks_(std::make_shared<explore::BranchingPicks>(start.equivalence.timeless)) {}

std::optional<InitialState> Boots::next() {
  if (!std::exchange(is_first_, false)) has_next_ = has_next_ && picks_->advance();
  return has_next_ ? std::optional(boot()) : std::nullopt;
}

InitialState Boots::sample(std::uint64_t seed) {
  picks_->answer_by(mix(seed, 1), true);
  return boot();
}

void Boots::skip_the_rest() {
  for (const explore::BranchingPicks::Pick& each : picks_->answered()) picks_->sampled().add_site(each.site);
  has_next_ = false;
}

InitialState Boots::boot() {
  if (!start_.is_at_boot) return {start_.world, {}};
  sim::Plan plan = start_.plan;
  for (sim::NodeSetup& node : plan.nodes)
    if (node.boot_choices == nullptr) node.boot_choices = picks_;
  InitialState state;
  try {
    state.world = frozen_world(plan, start_.document["steps"].size());
  } catch (const NoSuchMoment&) {  // a violation
  } catch (const EnsureFailure&) {
    sim::crash_context->doing = sim::CrashContext::Doing::nothing;
  }
  for (NodeId node{0}; node.value < plan.nodes.size(); ++node.value)
    if (sim::Foretold::Answers picks = picks_->foretold(node); !picks.empty())
      state.boots.push_back({.move = {explore::Move::Kind::boot, node}, .picks = std::move(picks)});
  have_choices_ = have_choices_ || !state.boots.empty() || sampled().any();
  return state;
}

}  // namespace orrery::tools
