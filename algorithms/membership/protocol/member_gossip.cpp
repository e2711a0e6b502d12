// What memberlist adds to SWIM, each off unless it is set: news is told to some at random several times a period, not
// only on the back of probes; and now and then two members exchange all that they know, so that news which has died out
// too early reaches everybody all the same.
// source: memberlist, state.go: gossip(), pushPullTrigger(), pushPull()
#include <algorithm>
#include <utility>

#include "algorithms/membership/protocol/member.hpp"
#include "algorithms/membership/protocol/member_rules.hpp"
#include "algorithms/membership/protocol/member_timers.hpp"
#include "algorithms/membership/protocol/timers.hpp"

namespace orrery::membership {

namespace {
constexpr Site site_gossip_phase("swim.gossip_phase", Site::Kind::breaks_symmetry);
constexpr Site site_gossip("swim.gossip");
constexpr Site site_push_pull_phase("swim.push_pull_phase", Site::Kind::breaks_symmetry);
constexpr Site site_push_pull("swim.push_pull");
}  // namespace

void Member::begin_gossip(Context& context) {
  const auto begin_within = [&](const Site& site, TimerId timer, Duration interval) {
    if (interval == Duration(0)) return;
    context.set_timer(timer, context.pick(site, DurationRange{Duration(0), interval - Duration(1)}));
  };
  begin_within(site_gossip_phase, timers::gossip, options().gossip_interval);
  begin_within(site_push_pull_phase, timers::push_pull, options().push_pull);
}

void Member::gossip(Context& context) {
  if (rules().keeps_gossip_timer(state)) context.set_timer(timers::gossip, options().gossip_interval);
  if (state.rumours.rumours.empty()) return;
  std::vector<NodeId> others = state.order.members;
  const auto count = std::min<std::size_t>(options().gossip_nodes, others.size());
  for (std::size_t i = 0; i < count && !state.rumours.rumours.empty(); ++i) {
    const auto left = static_cast<std::uint32_t>(others.size() - i);
    std::swap(others[i], others[i + context.pick(site_gossip, left)]);
    say(context, others[i], Gossip{news_for(others[i])});
  }
}

void Member::push_pull(Context& context) {
  context.set_timer(timers::push_pull, push_pull_interval(options().push_pull, state.present));
  const auto& others = state.order.members;
  if (others.empty()) return;
  say(context, others[context.pick(site_push_pull, static_cast<std::uint32_t>(others.size()))], Join{whole_view()});
}

}  // namespace orrery::membership
