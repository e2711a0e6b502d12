// A member by itself: events are handed to it one by one, and what it sends is looked at.
#include "algorithms/membership/protocol/member.hpp"

#include <algorithm>
#include <memory>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/membership/protocol/facts.hpp"
#include "algorithms/membership/protocol/member_rules.hpp"
#include "algorithms/membership/protocol/member_timers.hpp"
#include "algorithms/process/digest.hpp"

namespace membership_member_test {

using namespace orrery;
using namespace orrery::membership;
using namespace std::chrono_literals;

namespace {

class LuckyPicks final : public Picker {
 public:
  std::uint32_t pick(const Site& site, std::uint32_t count) override {
    return static_cast<std::uint32_t>(mix(site.id, ++asked_) % count);
  }

 private:
  std::uint64_t asked_ = 0;
};

/// Member 0 of seven, in its first period.
class Alone {
 public:
  explicit Alone(SwimOptions options = {}) {
    auto config = std::make_shared<SwimConfig>();
    config->options.assign(7, options);
    config->rules = std::make_shared<MemberRules>();
    config->node_count = config->most_members = 7;
    for (std::uint32_t node = 0; node < 7; ++node) {
      config->founders.push_back({node});
      config->first_view.push_back({{1}, Standing::alive});
    }
    member = std::make_unique<Member>(config, NodeId{0});
    member->on_start(context, {});
    fires(timers::period);
  }

  void fires(TimerId timer) {
    effects.clear();
    member->on_timer(context, timer);
  }
  void hears(const Update& update) { member->on(context, {6}, Gossip{{update}}); }
  void suspects(NodeId other) { member->state.view.write(other.value).standing = Standing::suspect; }
  [[nodiscard]] std::vector<NodeId> sent_to(const Type& type) const {
    std::vector<NodeId> to;
    for (const Effect& effect : effects)
      if (const auto* send = std::get_if<Send>(&effect); send != nullptr && &send->message.type() == &type)
        to.push_back(send->to);
    return to;
  }
  [[nodiscard]] NodeId subject() const { return member->state.probe.subject; }

  LuckyPicks picker;
  Effects effects;
  Lsn appended{};
  Context context{NodeId{0}, {}, picker, effects, appended};
  std::unique_ptr<Member> member;
};

}  // namespace

TEST_CASE("who is trusted is asked for help before who is suspected") {
  for (std::uint32_t trusted = 0; trusted <= 5; ++trusted) {
    CAPTURE(trusted);
    Alone alone;
    std::vector<NodeId> others = alone.member->state.order.members;
    std::erase(others, alone.subject());
    for (std::size_t i = trusted; i < others.size(); ++i) alone.suspects(others[i]);
    alone.fires(timers::ping);
    const std::vector<NodeId> asked = alone.sent_to(type_of<PingReq>());
    CHECK(asked.size() == 3);
    const auto of_trusted = std::count_if(asked.begin(), asked.end(), [&](NodeId helper) {
      return alone.member->standing_of(helper) == Standing::alive;
    });
    CHECK(of_trusted == std::min<std::ptrdiff_t>(trusted, 3));
  }
}

TEST_CASE("a Nack that comes twice, or from nobody who was asked, counts once or not at all (Lifeguard, IV.A)") {
  SwimOptions options;
  options.local_health = true;
  Alone alone(options);
  alone.fires(timers::ping);
  const std::vector<NodeId> asked = alone.sent_to(type_of<PingReq>());
  REQUIRE(asked.size() == 3);
  const Nack nack{alone.subject(), alone.member->state.probe.number, {}};
  alone.member->on(alone.context, asked[0], nack);
  alone.member->on(alone.context, asked[0], nack);
  alone.member->on(alone.context, alone.subject(), nack);
  alone.fires(timers::period);
  // Two of the three said nothing.
  CHECK(alone.member->state.health == 2);
}

TEST_CASE("news is gossiped to some while there is any (memberlist)") {
  SwimOptions options;
  options.gossip_interval = 200ms;
  options.gossip_nodes = 2;
  Alone alone(options);
  alone.fires(timers::gossip);
  CHECK(alone.sent_to(type_of<Gossip>()).empty());
  alone.member->state.rumours.add({{3}, {1}, Standing::suspect, {0}});
  alone.fires(timers::gossip);
  CHECK(alone.sent_to(type_of<Gossip>()).size() == 2);
}

TEST_CASE("a member exchanges all that it knows with one other in each push-pull interval (memberlist)") {
  SwimOptions options;
  options.push_pull = 30s;
  Alone alone(options);
  alone.fires(timers::push_pull);
  CHECK(alone.sent_to(type_of<Join>()).size() == 1);
  const auto timer = std::find_if(alone.effects.begin(), alone.effects.end(), [](const Effect& effect) {
    const auto* set = std::get_if<SetTimer>(&effect);
    return set != nullptr && set->timer == timers::push_pull && set->after == 30s;
  });
  CHECK(timer != alone.effects.end());
}

TEST_CASE("the dead that a member counts are those that it takes for dead") {
  Alone alone;
  alone.hears({{3}, {1}, Standing::dead, {5}});
  alone.hears({{4}, {1}, Standing::suspect, {5}});
  CHECK(alone.member->state.dead == 1);
  alone.hears({{4}, {1}, Standing::dead, {5}});
  CHECK(alone.member->state.dead == 2);
  alone.hears({{3}, {2}, Standing::alive, {3}});  // it denies it
  CHECK(alone.member->state.dead == 1);
}

TEST_CASE("each further accuser counts once, and is told to others (Lifeguard, IV.B)") {
  SwimOptions options;
  options.dynamic_suspicion = true;
  Alone alone(options);
  for (const std::uint32_t accuser : {1U, 2U, 2U, 4U}) alone.hears({{3}, {1}, Standing::suspect, {accuser}});
  REQUIRE(alone.member->state.suspicions.size() == 1);
  CHECK(alone.member->state.suspicions.front().accusers == std::vector<NodeId>{{1}, {2}, {4}});
  CHECK(alone.member->state.rumours.rumours.size() == 3);
}

TEST_CASE("who comes back has news of itself to tell") {
  Alone alone;
  alone.member->on(alone.context, {6}, Order{false, 1});
  alone.member->on(alone.context, {6}, Order{true, 2});
  REQUIRE(alone.member->state.rumours.rumours.size() == 1);
  CHECK(alone.member->state.rumours.rumours.front().update.member == NodeId{0});
}

TEST_CASE("who has denied it is no suspect any more; the others still are") {
  Alone alone;
  for (const std::uint32_t suspect : {3U, 4U, 5U}) alone.hears({{suspect}, {1}, Standing::suspect, {1}});
  alone.hears({{4}, {2}, Standing::alive, {4}});
  REQUIRE(alone.member->state.suspicions.size() == 2);
  CHECK(alone.member->state.suspicions[0].subject == NodeId{3});
  CHECK(alone.member->state.suspicions[1].subject == NodeId{5});
}

TEST_CASE("who hears in a ping that it is suspected denies it in the answer") {
  Alone alone;
  alone.effects.clear();
  alone.member->on(alone.context, {6}, Ping{1, {{{0}, {1}, Standing::suspect, {5}}}});
  for (const Effect& effect : alone.effects)
    if (const auto* send = std::get_if<Send>(&effect); send != nullptr && send->message.as<Ack>() != nullptr) {
      const Updates& told = send->message.as<Ack>()->updates;
      REQUIRE(told.size() == 1);
      CHECK(told.front() == Update{{0}, {2}, Standing::alive, {0}});
    }
  CHECK(alone.sent_to(type_of<Ack>()).size() == 1);
}

TEST_CASE("the dead of a whole list are only suspected: it may be old (memberlist)") {
  Alone alone;
  alone.member->on(alone.context, {6}, Join{{{{3}, {1}, Standing::dead, {3}}}});
  CHECK(alone.member->standing_of({3}) == Standing::suspect);
}

TEST_CASE("who is asked for help does not wait for ever") {
  Alone alone;
  alone.effects.clear();
  alone.member->on(alone.context, {6}, PingReq{{3}, 1, {}});
  CHECK(std::any_of(alone.effects.begin(), alone.effects.end(), [](const Effect& effect) {
    const auto* set = std::get_if<SetTimer>(&effect);
    return set != nullptr && set->timer == timers::relay;
  }));
}

TEST_CASE("a member's own health is counted up to its bound (Lifeguard, IV.A)") {
  SwimOptions options;
  options.local_health = true;
  Alone alone(options);
  for (std::uint32_t i = 0; i < 2 * options.health_max; ++i) alone.fires(timers::period);
  CHECK(alone.member->state.health == options.health_max - 1);
}

TEST_CASE("news of a member replaces what was told of it before, but for what other accusers say") {
  Rumours rumours;
  rumours.add({{3}, {1}, Standing::alive, {3}});
  rumours.add({{3}, {1}, Standing::suspect, {1}});
  CHECK(rumours.rumours.size() == 1);
  rumours.add({{3}, {1}, Standing::suspect, {2}});
  CHECK(rumours.rumours.size() == 2);
  rumours.add({{3}, {2}, Standing::alive, {3}});
  CHECK(rumours.rumours.size() == 1);
}

}  // namespace membership_member_test
