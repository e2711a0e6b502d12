// The run is examined whenever its clock advances, because a scenario step can be inserted only at those points.
#include "tools/engine/explore/rare_moments.hpp"

#include <memory>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "sim/run/run.hpp"
#include "sim/run/step_follower.hpp"
#include "tools/engine/explore/frozen.hpp"

namespace orrery::tools {
namespace {

constexpr std::uint64_t followed_events_max = 20'000'000;  // event limit, in case a run hangs

class RareWatch final : public sim::Observer {
 public:
  explicit RareWatch(RareMoments& into) : into_(into) {}

  void on_send(const sim::World& world, sim::SendId, sim::Link link, const Message& message, sim::SendId) override {
    has_news_ = has_news_ || is_first(world, link, message);
  }
  void look_at(const sim::World& world, std::size_t steps) {
    note_claims(world, steps);
    if (std::exchange(has_news_, false)) note_copies(world);
  }

 private:
  [[nodiscard]] bool is_first(const sim::World& world, sim::Link link, const Message& message) const {
    return link.from != link.to && !world.network().link(link.from, link.to).ordered &&
           !copied_.contains({message.type().id, link.to});
  }
  void note_claims(const sim::World& world, std::size_t steps) {
    const std::vector<sim::ClaimReport> claims = world.claims();
    reached_.resize(claims.size());
    bool noted = false;
    for (std::size_t i = 0; i < claims.size(); ++i) {
      if (claims[i].info.kind != ClaimKind::sometimes || !claims[i].holds || reached_[i]) continue;
      reached_[i] = true;
      if (!std::exchange(noted, true)) into_.moments.push_back({std::string(claims[i].info.name), world, steps});
    }
  }
  void note_copies(const sim::World& world) {
    for (const sim::PendingEvent& event : world.pending()) {
      if (event.kind != EventKind::deliver || !is_first(world, {event.from, event.node}, *event.message)) continue;
      copied_.emplace(event.message->type().id, event.node);
      const std::string message =
          fmt::format("{}#1 {}->{}", event.message->type().name, world.name(event.from), world.name(event.node));
      into_.copies.push_back({{"at", print_duration(world.now())}, {"duplicate", message}, {"by", "1000h"}});
    }
  }

  RareMoments& into_;
  std::vector<bool> reached_;
  std::set<std::pair<std::uint64_t, NodeId>> copied_;  // message type and receiver
  bool has_news_ = true;
};

}  // namespace

RareMoments rare_moments_of(const sim::Plan& plan, Duration until) {
  const auto own = std::make_shared<sim::Plan>(plan);
  own->keep_history = true;
  RareMoments rare;
  RareWatch watch(rare);
  sim::World world = forkable_world(*own);
  world.watch(&watch);
  sim::StepFollower follower(own);
  try {
    for (Duration now{}; world.events() < followed_events_max && follower.advance(world, until); now = world.now())
      if (world.now() != now && !world.stopped()) watch.look_at(world, follower.done());
  } catch (const EnsureFailure&) {
    rare.fails = true;
  }
  rare.fails = rare.fails || world.violation() != nullptr;
  rare.events = world.events();
  return rare;
}

}  // namespace orrery::tools
