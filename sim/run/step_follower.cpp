// StepFollower: how each kind of step finds its events among those that are pending.
#include "sim/run/step_follower.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "sim/driver/scenario_driver.hpp"
#include "sim/run/timer_words.hpp"
#include "sim/scripting/explain.hpp"
#include "sim/world/event_text.hpp"
#include "sim/world/pending_events.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_step_at("step.at");
constexpr Site site_step_after("step.after");
constexpr std::uint64_t most_to_settle = 1'000'000;
constexpr std::size_t most_listed = 20;

std::vector<bool> set_of(const World& world, const std::vector<NodeId>& nodes) {
  std::vector<bool> set(world.node_count());
  for (const NodeId node : nodes) set[node.value] = true;
  return set;
}

std::vector<NodeId> nodes_meant(const World& world, const Plan& plan, const Nodes& nodes) {
  return Evaluator(world, plan, faults_of(world).state()).nodes(nodes, [](std::uint32_t) { return 0U; });
}

bool skips_impossible_steps(const Plan& plan) {
  return plan.is_saved_failure && plan.expect.kind != Expectation::Kind::violates;
}

}  // namespace

bool StepFollower::advance(World& world, Duration end) {
  while (!world.stopped() && stuck_.empty()) {
    if (plan_->steps_only && !frozen_ && take_due_fault(world)) return true;
    if (next_ == plan_->steps.size()) return !plan_->steps_only && !frozen_ && world.step_until(end);
    const Progress progress = take_phase(world, end);
    if (progress != Progress::done) return progress == Progress::event;
    switch (phase_) {
      case Phase::idle:
        phase_ = Phase::begin;
        break;
      case Phase::begin:
        phase_ = Phase::wait;
        break;
      case Phase::wait:
        phase_ = Phase::delay;
        deadline_ = world.now() + draw(world, site_step_after, present().after);
        break;
      case Phase::delay:
        phase_ = Phase::doing;
        started_ = false;
        break;
      case Phase::doing:
        if (!present().picks.empty()) world.set_choices(std::make_shared<Quiet>());
        phase_ = Phase::idle;
        started_ = false;
        ++next_;
        break;
    }
  }
  return false;
}

StepFollower::Progress StepFollower::take_phase(World& world, Duration end) {
  switch (phase_) {
    case Phase::idle:
      return wait_for_time(world, end);
    case Phase::begin:
      return begin(world);
    case Phase::wait:
      return wait(world, end);
    case Phase::delay:
      return pass_time(world, deadline_, end);
    case Phase::doing:
      break;
  }
  return perform(world, end);
}

/// Where nothing moves by itself, faults that are due still end and start.
bool StepFollower::take_due_fault(World& world) {
  for (const PendingEvent& event : world.pending()) {
    if (event.at > world.now()) return false;
    if (event.kind != EventKind::fault) continue;
    world.step(event.id);
    return true;
  }
  return false;
}

/// Not before its time. If only steps advance the run, the clock jumps there and all pending events become late.
StepFollower::Progress StepFollower::wait_for_time(World& world, Duration end) {
  if (!present().at) return Progress::done;
  if (!started_) deadline_ = draw(world, site_step_at, *present().at);
  started_ = true;
  if (!plan_->steps_only) return pass_time(world, deadline_, end);
  if (world.now() >= deadline_) return Progress::done;
  if (deadline_ > end) return Progress::over;
  world.step(world.schedule_fault(deadline_, ScenarioDriver::watch_step(next_)));
  return Progress::event;
}

/// The luck of a step is its own, whenever it comes to pass.
Duration StepFollower::draw(const World& world, const Site& site, const Spread& spread) const {
  if (spread.is_fixed()) return spread.usual();
  return std::max(Duration(0), spread.at(world.setup().choices->pick(site, {present().key}, full_range)));
}

/// The director watches the condition from an event of its own on.
StepFollower::Progress StepFollower::begin(World& world) {
  if (!present().when) return Progress::done;
  deadline_ = present().within ? world.now() + *present().within : Duration::max();
  world.step(world.schedule_fault(world.now(), ScenarioDriver::watch_step(next_)));
  phase_ = Phase::wait;
  return Progress::event;
}

StepFollower::Progress StepFollower::wait(World& world, Duration end) {
  if (!present().when) return Progress::done;
  if (driver_of(world).watched_came_true()) return Progress::done;
  if (plan_->steps_only)
    return fail(world, "its condition is false, and with \"pace\": \"steps\" nothing happens between steps");
  if (world.step_until(std::min(deadline_, end))) return Progress::event;
  if (world.stopped() || end < std::min(deadline_, plan_->duration)) return Progress::over;
  return fail(world, deadline_ <= end ? "its condition did not become true within its time limit"
                                      : "its condition did not become true before the end of the run");
}

StepFollower::Progress StepFollower::pass_time(World& world, Duration until, Duration end) {
  if (world.now() >= until) return Progress::done;
  if (world.step_until(std::min(until, end))) return Progress::event;
  return world.stopped() || end < until ? Progress::over : Progress::done;
}

StepFollower::Progress StepFollower::perform(World& world, Duration end) {
  const Step& step = present();
  if (!started_) {
    started_ = true;
    taken_ = 0;
    if (step.kind == Step::Kind::run) deadline_ = world.now() + step.span;
    if (step.kind == Step::Kind::deliver || step.kind == Step::Kind::fire || step.kind == Step::Kind::persist)
      choose(world);
    if (!stuck_.empty() && skips_impossible_steps(*plan_)) {
      stuck_.clear();
      return Progress::done;
    }
    if (!step.picks.empty()) world.set_choices(std::make_shared<Foretold>(step.picks));
    if (!stuck_.empty()) return Progress::over;
    const bool begins = step.kind == Step::Kind::action || step.kind == Step::Kind::operation || !step.note.empty() ||
                        (step.kind == Step::Kind::settle && step.condition) ||
                        (step.kind == Step::Kind::run && plan_->steps_only);
    if (begins) {
      world.step(world.schedule_fault(world.now(), ScenarioDriver::take_step(next_)));
      return Progress::event;
    }
  }
  switch (step.kind) {
    case Step::Kind::wait:
      return Progress::done;
    case Step::Kind::action:
    case Step::Kind::operation:
      return check_action(world);
    case Step::Kind::assertion: {
      const RunState& state = faults_of(world).state();
      const Evaluator evaluator(world, *plan_, state);
      if (evaluator.holds(*step.condition)) return Progress::done;
      return fail(world, "the assertion failed: " + why_false(world, *plan_, state, *step.condition));
    }
    case Step::Kind::run: {
      const Progress progress = pass_time(world, deadline_, end);
      if (progress == Progress::done && plan_->steps_only) {  // what comes true eventually was judged meanwhile
        world.settle_claims();
        world.set_quiet_since(Duration::max());
      }
      return progress;
    }
    case Step::Kind::deliver:
    case Step::Kind::fire:
    case Step::Kind::persist:
      if (chosen_.empty()) return Progress::done;
      world.step(chosen_.back());
      chosen_.pop_back();
      return Progress::event;
    case Step::Kind::settle:
      return perform_settle(world);
    case Step::Kind::freeze:
      world.freeze();
      frozen_ = true;
      break;
  }
  return Progress::done;
}

StepFollower::Progress StepFollower::check_action(const World& world) {
  if (skips_impossible_steps(*plan_)) return Progress::done;
  const Faults& faults = faults_of(world);
  if (present().kind == Step::Kind::action) {
    if (faults.actions()[present().index].fired == 0) return fail(world, "its selector matches no node");
  } else {
    const auto& operations = faults.state().operations;
    const auto operation = operations.find(plan_->scripts[present().index].operations.front().id);
    if (operation == operations.end() || operation->second.invocations == 0)
      return fail(world, "the client is down or busy");
  }
  return Progress::done;
}

/// What a deliver, fire or persist takes, fixed before the first of it moves.
void StepFollower::choose(const World& world) {
  const Step& step = present();
  chosen_.clear();
  if (step.kind == Step::Kind::deliver) {
    const std::vector<PendingEvent> meant = faults_of(world).in_flight(world, *step.messages);
    for (const PendingEvent& event : meant) chosen_.push_back(event.id);
    if (meant.empty()) fail(world, "no such message is in flight");
    if (would_overtake(world, meant)) fail(world, "the link is ordered, and the message would overtake an earlier one");
  } else {
    for (const NodeId node : nodes_meant(world, *plan_, step.nodes)) {
      const bool fires = step.kind == Step::Kind::fire;
      const auto timer = timer_called(timers_of(world.setup(), node), step.timer);
      const auto found = !fires ? pending_sync(world, node) : timer ? pending_timer(world, node, *timer) : std::nullopt;
      if (!found) {
        fail(world, fmt::format("{} {}", world.name(node), fires ? "has not set this timer" : "has no sync pending"));
        return;
      }
      chosen_.push_back(*found);
    }
    if (chosen_.empty()) fail(world, "its selector matches no node");
  }
  std::reverse(chosen_.begin(), chosen_.end());
}

StepFollower::Progress StepFollower::perform_settle(World& world) {
  const Step& step = present();
  const Faults& faults = faults_of(world);
  if (step.condition && driver_of(world).watched_came_true()) return Progress::done;
  const std::vector<bool> meant = set_of(world, nodes_meant(world, *plan_, step.nodes));
  const Evaluator evaluator(world, *plan_, faults.state());
  const auto next = next_to_settle(
      world, [&](NodeId node) { return node != no_node && meant[node.value]; },
      [&](const PendingEvent& event) {
        return !step.messages || evaluator.matches(*step.messages, {{event.from, event.node}, *event.message});
      });
  if (next) {
    if (++taken_ > most_to_settle) return fail(world, "the nodes never become idle");
    world.step(*next);
    return Progress::event;
  }
  if (step.condition) return fail(world, "no events are left, and its condition is still false");
  return Progress::done;
}

StepFollower::Progress StepFollower::fail(const World& world, const std::string& why) {
  stuck_ = fmt::format("step {} of {}, {}: {}", next_ + 1, plan_->steps.size(), present().text, why);
  std::string list;
  std::size_t listed = 0;
  const std::vector<PendingEvent> pending = world.pending();
  for (const PendingEvent& event : pending) {
    if (event.kind == EventKind::fault) continue;
    if (++listed <= most_listed) list += (list.empty() ? "" : "; ") + event_text(world.setup(), event);
  }
  if (listed > most_listed) list += fmt::format(" and {} more", listed - most_listed);
  stuck_ += fmt::format("\n  in flight: {}", list.empty() ? "nothing" : list);
  return Progress::over;
}

}  // namespace orrery::sim
