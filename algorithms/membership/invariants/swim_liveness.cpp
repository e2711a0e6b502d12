// Deadlines use the longest timer that any member has.
#include "algorithms/membership/invariants/swim_liveness.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "algorithms/membership/protocol/member.hpp"
#include "algorithms/membership/protocol/timers.hpp"

namespace orrery::membership {
namespace {

template <class Get>
auto max_of_members(const SwimConfig& config, Get get) {
  return std::invoke(get, *std::ranges::max_element(config.options, {}, get));
}

/// The deadline applies to the oldest join that can complete, and restarts for the next one.
class JoinChecker final : public Judge {
 public:
  explicit JoinChecker(std::shared_ptr<const SwimConfig> config) : config_(std::move(config)) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return join_claim_infos(); }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override { return std::make_unique<JoinChecker>(*this); }
  bool recall(Remembered&) const override { return true; }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return !joining_.empty() || step.kind == EventKind::start || step.kind == EventKind::fault || step.face_changed;
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    const auto* face = step.after.get<MemberFace>();
    if (face == nullptr || face->role != MemberRole::joining || !step.world.up(step.node))
      std::erase(joining_, step.node);
    else if (std::ranges::count(joining_, step.node) == 0)
      joining_.push_back(step.node);
    const auto oldest = std::ranges::find_if(joining_, [&](NodeId node) { return has_contact(node, step.world); });
    const NodeId before = std::exchange(awaited_, oldest == joining_.end() ? no_node : *oldest);
    verdicts.hold(0, awaited_ == no_node);
    if (awaited_ == no_node || awaited_ != before) verdicts.excuse(0);
  }

  [[nodiscard]] std::string why_not(std::size_t, const WorldView& world, Duration) const override {
    return awaited_ == no_node ? "" : fmt::format("{} has not received the membership list", world.name(awaited_));
  }
  [[nodiscard]] DeadlineTerms deadline_terms(std::size_t, const ScenarioDelays& delays) const override {
    return {{(delays.attempts() + 1) * std::ssize(config_->founders), "period",
             max_of_members(*config_, &SwimOptions::period)},
            {4, "round trip", delays.round_trip}};
  }

 private:
  [[nodiscard]] bool has_contact(NodeId node, const WorldView& world) const {
    return std::ranges::any_of(config_->founders, [&](NodeId other) {
      return other != node && world.up(other) && !world.parted(node, other) &&
             world.process(other).as<Member>()->state.role != MemberRole::outside &&
             world.process(node).as<Member>()->standing_of(other) != Standing::left;
    });
  }

  std::shared_ptr<const SwimConfig> config_;
  std::vector<NodeId> joining_;  // the oldest first
  NodeId awaited_ = no_node;
};

}  // namespace

/// A failure is detected by a probe, a suspicion and its dissemination. That can happen twice: members that have
/// declared each other dead reconnect in between, and then exchange outdated lists.
DeadlineTerms convergence_terms(const SwimConfig& config, const ScenarioDelays& delays) {
  const std::uint32_t members = config.most_members;
  const std::int64_t dissemination = retellings(3, members);  // SWIM, 4.1: misses a fraction of n^-4
  const std::int64_t periods = max_of_members(config, [&](const SwimOptions& each) {
    // Round-robin probes reach a member within 2n periods. 14n random ones miss it once in a million cases.
    const std::int64_t rounds = each.probe_order == ProbeChoice::random ? 14 : 4;
    return (rounds * members + 2 * dissemination) * (each.local_health ? each.health_max : 1);
  });
  DeadlineTerms terms{
      {periods, "period", max_of_members(config, &SwimOptions::period)},
      {2, "suspicion", max_of_members(config, [&](const SwimOptions& each) { return each.suspicion_max_of(members); })},
      {members + delays.attempts() - 1, "reconnect", max_of_members(config, &SwimOptions::reconnect)},
      {delays.attempts() + 2, "push_pull",
       push_pull_interval(max_of_members(config, &SwimOptions::push_pull), members)}};
  terms.push_back({1, "margin", sum_of(terms) / 1000});  // for clocks that a fault has slowed down
  return terms;
}

std::span<const ClaimInfo> join_claim_infos() {
  static constexpr std::array infos{
      titled("Every join completes", {"swim.joins_complete", ClaimKind::eventually,
                                      "A node that accepts a `join` command or restarts eventually receives the "
                                      "membership list, if it can reach an initial member that has not left.",
                                      std::chrono::seconds(30)})};
  return infos;
}

std::unique_ptr<Judge> make_join_checker(std::shared_ptr<const SwimConfig> config) {
  return std::make_unique<JoinChecker>(std::move(config));
}

}  // namespace orrery::membership
