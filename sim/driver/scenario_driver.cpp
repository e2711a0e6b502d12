// The order in which components see an event affects every run: what one schedules comes before what the next one does.
#include "sim/driver/scenario_driver.hpp"

#include <algorithm>
#include <utility>
#include <variant>

namespace orrery::sim {
namespace {

bool asks_for_messages(const Condition& condition) {
  for (const Conjunction& all_of : condition.any_of)
    for (const ConditionLiteral& literal : all_of)
      if (std::holds_alternative<MessageAtom>(literal.atom)) return true;
  return false;
}

/// A bit for each of the first 64 roles.
std::uint64_t roles_of(const System& system, const FaceBox& face) {
  std::uint64_t held = 0;
  const std::size_t count = face.empty() ? 0 : std::min<std::size_t>(system.roles.size(), 64);
  for (std::size_t i = 0; i < count; ++i) held |= std::uint64_t{system.roles[i].held(face)} << i;
  return held;
}

}  // namespace

ScenarioDriver::ScenarioDriver(std::shared_ptr<const Plan> plan, bool in_time)
    : plan_(std::move(plan)),
      faults_(plan_, in_time),
      questions_(plan_),
      written_(plan_),
      early_end_(*plan_),
      held_(plan_->nodes.size()) {}

void ScenarioDriver::begin(World& world) {
  const auto asks = [](const std::optional<Condition>& condition) {
    return condition && asks_for_messages(*condition);
  };
  bool messages = asks(plan_->stop);
  for (const Action& action : plan_->faults) messages = messages || asks(action.when) || asks(action.until);
  for (const WrittenClaim& claim : plan_->written_claims) messages = messages || asks_for_messages(claim.condition);
  for (const Script& script : plan_->scripts)
    for (const ScriptedOperation& operation : script.operations) messages = messages || asks(operation.when);
  for (const Question& each : plan_->questions) messages = messages || asks(each.when) || asks(each.judge_when);
  for (const Step& step : plan_->steps) messages = messages || asks(step.when) || asks(step.condition);
  if (messages) world.report_messages();
  phases_.begin(world, *plan_, faults_);
  faults_.begin(world);
  exposure_.begin(faults_);
  recovery_.follow(world, faults_);
  only_faults_ = !plan_->stop && plan_->scripts.empty() && plan_->questions.empty() && plan_->written_claims.empty() &&
                 !phases_.is_active();
}

void ScenarioDriver::refresh_roles(const World& world) {
  if (!std::exchange(held_is_stale_, false)) return;
  for (std::uint32_t i = 0; i < world.node_count(); ++i) held_[i] = roles_of(*plan_->system, world.node({i}).face);
}

void ScenarioDriver::act(World& world, std::uint64_t code) {
  refresh_roles(world);
  const auto event = static_cast<DirectorEvent>(code >> 56U);
  const auto what = static_cast<std::uint32_t>(code >> 24U);
  if (event == DirectorEvent::watch_step) {
    // Without a condition, the event only moves the clock to the step's time.
    if (const std::optional<Condition>& when = plan_->steps[what].when) watch(*when);
  } else if (event == DirectorEvent::take_step) {
    begin_step(world, plan_->steps[what]);
  } else {
    faults_.act(world, event, what, static_cast<std::uint32_t>(code & 0xff'ffffU));
  }
  faults_.after_fault_event(world);
  exposure_.follow(world, faults_, written_);
  recovery_.follow(world, faults_);
  refresh_roles(world);  // it may have restarted a node
}

void ScenarioDriver::begin_step(World& world, const Step& step) {
  if (!step.note.empty() && world.observer() != nullptr) world.observer()->on_note(world, step.note);
  if (step.kind == Step::Kind::action) faults_.fire(world, step.index);
  if (step.kind == Step::Kind::operation) faults_.invoke_script(world, step.index);
  if (step.kind == Step::Kind::settle && step.condition) watch(*step.condition);
  if (step.kind == Step::Kind::run) faults_.let_move_until(world.now() + step.span);
}

void ScenarioDriver::watch(const Condition& condition) {
  watched_ = &condition;
  came_true_ = false;
}

/// Observable state changes at almost every event, but roles rarely do, and most conditions are about roles. Those
/// conditions are reevaluated only when a node takes or leaves a role.
bool ScenarioDriver::roles_may_differ(const World& world, const Happening& happening) {
  const bool faces = faces_may_differ(world, happening);
  if (happening.event == nullptr || !happening.face_changed || plan_->system->roles.size() > 64) return faces;
  const Node& node = world.node(happening.node);
  const std::uint64_t held = roles_of(*plan_->system, node.face);
  const bool same = std::exchange(held_[happening.node.value], held) == held;
  return faces && !(same && node.status == Status::up && happening.event->kind != EventKind::start);
}

void ScenarioDriver::after(World& world, const Happening& happening) {
  faults_.record_event(world, happening);
  exposure_.after(world, happening, written_);
  // A condition begins to be watched only in act(), so until then roles need not be followed.
  if (only_faults_ && watched_ == nullptr && !faults_.is_watching())
    held_is_stale_ = true;
  else
    watch_conditions(world, happening);
  recovery_.after(world, faults_);
  if (early_end_.is_due(world, written_, recovery_, faults_)) {
    world.stop();
    check_whole_run(world);
  }
}

void ScenarioDriver::watch_conditions(World& world, const Happening& happening) {
  const RunState& state = faults_.state();
  // Also checked at the event that starts the watch, because the condition may already be true.
  if (watched_ != nullptr && Evaluator(world, *plan_, state).holds(*watched_, happening)) {
    watched_ = nullptr;
    came_true_ = true;
  }
  const bool roles_differ = roles_may_differ(world, happening);
  if (!state.news.empty()) written_.hear_news(world, state);
  faults_.watch(world, happening, roles_differ);
  if (plan_->stop && all_have_booted(world) && Evaluator(world, *plan_, state).holds(*plan_->stop, happening))
    world.stop();
  if (!plan_->questions.empty()) questions_.watch(world, state, happening);
  if (!plan_->written_claims.empty()) written_.judge(world, state, happening, roles_differ);
  if (phases_.is_active() && phases_.after(world, *plan_, faults_)) {
    settle(world);
    world.stop();
  } else if (plan_->stop && world.stopped()) {
    check_whole_run(world);
  }
}

void ScenarioDriver::settle(World& world) {
  written_.judge(world, faults_.state(), {}, true);
  check_whole_run(world);
}

void ScenarioDriver::check_whole_run(World& world) {
  PhaseFollower::settle(world, *plan_);
  recovery_.settle(world, faults_);
}

// Called after every event, where a dynamic_cast took a thirtieth of a run. UBSan's vptr check (tools/test --all)
// verifies the precondition.
const ScenarioDriver& driver_of(const World& world) { return static_cast<const ScenarioDriver&>(*world.director()); }

}  // namespace orrery::sim
