// The claims are looked at when the clock has moved on: a moment is all that happens at one time.
#include "tools/explore/rare_moments.hpp"

#include <utility>

namespace orrery::tools {
namespace {

class RareWatch final : public sim::Observer {
 public:
  void on_event(const sim::World& world, const sim::Event&) override {
    const Duration before = std::exchange(now_, world.now());
    if (before == now_) return;
    const std::vector<sim::ClaimReport> claims = world.claims();
    reached_.resize(claims.size());
    for (std::size_t i = 0; i < claims.size(); ++i) {
      if (claims[i].info.kind != ClaimKind::sometimes || !claims[i].holds || reached_[i]) continue;
      reached_[i] = true;
      if (moments.empty() || moments.back().at != before) moments.push_back({before, std::string(claims[i].info.name)});
    }
  }

  std::vector<RareMoment> moments;

 private:
  Duration now_{};
  std::vector<bool> reached_;
};

}  // namespace

RareMoments rare_moments_of(const sim::Plan& plan) {
  RareWatch watch;
  sim::RunResult run = sim::run(plan, plan.seed, &watch);
  return {std::move(watch.moments), std::move(run)};
}

}  // namespace orrery::tools
