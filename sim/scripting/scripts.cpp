// Scripted operations: each waits for the one before it and for its own time or condition, then for its client to be
// idle.
#include "sim/scripting/scripts.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "algorithms/process/digest.hpp"
#include "algorithms/process/visit.hpp"
#include "sim/scripting/director_event.hpp"

namespace orrery::sim {
namespace {

constexpr Site site_to("operation.to");
constexpr Site site_operation_at("operation.at");
constexpr Site site_operation_after("operation.after");

bool is_idle(const World& world, NodeId client) {
  return world.node(client).status == Status::up && world.node(client).outstanding.empty();
}

/// The values in a result, one after the other: what `expect` of an operation is compared with.
class LeafText final : public Visitor {
 public:
  void begin_object(std::string_view) override {}
  void key(std::string_view) override {}
  void end_object() override {}
  void begin_list(std::uint64_t) override {}
  void end_list() override {}
  void number(std::uint64_t value) override { add(std::to_string(value)); }
  void negative(std::int64_t value) override { add(std::to_string(value)); }
  void boolean(bool value) override { add(value ? "true" : "false"); }
  void text(std::string_view value) override { add(value); }
  void duration(Duration value) override { add(print_duration(value)); }
  void ratio(Ratio value) override { add(print_ratio(value)); }
  void node(NodeId value) override { add(std::to_string(value.value)); }
  void enumerator(std::string_view name) override { add(name); }
  void nothing() override { add("none"); }
  [[nodiscard]] const std::string& str() const { return out_; }

 private:
  void add(std::string_view word) {
    if (!out_.empty()) out_ += ' ';
    out_ += word;
  }
  std::string out_;
};

std::string result_text(const System& system, const Message& result) {
  if (result.empty()) return {};
  if (system.result_text != nullptr) return system.result_text(result);
  LeafText text;
  visit(text, result);
  return text.str();
}

}  // namespace

void Scripts::begin(World& world) {
  for (std::uint32_t i = 0; i < states_.size(); ++i)
    if (!plan_->scripts[i].is_step && !plan_->scripts[i].of_action) prepare(world, i);
}

void Scripts::activate(std::uint32_t index) {
  const auto place = std::ranges::lower_bound(active_, index);
  if (place == active_.end() || *place != index) active_.insert(place, index);
}

/// The script's next operation is scheduled, or its condition is armed.
void Scripts::prepare(World& world, std::uint32_t index) {
  const Script& script = plan_->scripts[index];
  State& state = states_[index];
  if (state.next == script.operations.size()) {
    state.next = 0;
    if (++state.round >= script.repeat) return;
  }
  if (script.operations.empty()) return;
  const ScriptedOperation& operation = script.operations[state.next];
  if (operation.when) {
    state.armed = true;
    return activate(index);
  }
  const Duration at =
      operation.at ? draw_duration(world, *operation.at, name_hash(operation.id), site_operation_at) : Duration(0);
  schedule(world, index, std::max(at, world.now()));
}

void Scripts::schedule(World& world, std::uint32_t index, Duration from) const {
  const ScriptedOperation& operation = plan_->scripts[index].operations[states_[index].next];
  const Duration delay = operation.after
                             ? draw_duration(world, *operation.after, name_hash(operation.id), site_operation_after)
                             : Duration(0);
  world.schedule_fault(from + delay, code_of(DirectorEvent::operation, index));
}

void Scripts::open(World& world, std::uint32_t index) {
  State& state = states_[index];
  state.next = 0;
  state.round = 0;
  state.open = true;
  world.schedule_fault(world.now(), code_of(DirectorEvent::operation, index));
}

void Scripts::ask(World& world, RunState& run, std::uint32_t index) {
  const Script& script = plan_->scripts[index];
  State& state = states_[index];
  activate(index);
  const bool idle = is_idle(world, script.client);
  state.due = !idle && !script.is_step;  // of a step its follower says that it can't be taken
  if (!idle) return;
  const ScriptedOperation& operation = script.operations[state.next];
  NodeId to = no_node;
  if (operation.to) {
    const Draw choose = [&](std::uint32_t count) { return world.pick(site_to, name_hash(operation.id), count); };
    to = Evaluator(world, *plan_, run).one_of(*operation.to, choose);
  }
  state.running = true;  // first: the client may finish at once
  ++run.operations[operation.id].invocations;
  run.news.emplace_back(operation.id);
  if (world.observer() != nullptr) world.observer()->on_script(world, operation.id);
  world.invoke(script.client, operation.command, operation.timeout, to);
}

void Scripts::finish(World& world, RunState& run, std::uint32_t index, const Finish& finish) {
  State& state = states_[index];
  const ScriptedOperation& operation = plan_->scripts[index].operations[state.next];
  auto& result = run.operations[operation.id];
  result.done = true;
  result.outcome = finish.outcome;
  result.has_succeeded = result.has_succeeded || finish.outcome == Outcome::ok;
  result.result = result_text(*plan_->system, finish.result);
  run.news.emplace_back(operation.id);
  state.running = false;
  state.open = false;
  ++state.next;
  prepare(world, index);
}

void Scripts::follow(World& world, RunState& run, const Director::Happening& happening) {
  for (const std::uint32_t i : active_) {
    const NodeId client = plan_->scripts[i].client;
    if (states_[i].due && is_idle(world, client)) {
      states_[i].due = false;
      world.schedule_fault(world.now(), code_of(DirectorEvent::operation, i));
    }
    if (!states_[i].running || !world.node(client).outstanding.empty()) continue;
    Finish ending{{}, Outcome::unknown, {}};  // without a word when the client went down, whatever the reason
    if (happening.node == client)
      for (const Effect& effect : happening.effects)
        if (const auto* finished = std::get_if<Finish>(&effect)) ending = *finished;
    finish(world, run, i, ending);
  }
  std::erase_if(active_,
                [this](std::uint32_t i) { return !states_[i].armed && !states_[i].due && !states_[i].running; });
}

void Scripts::watch(World& world, const Evaluator& evaluator, const Director::Happening& happening) {
  for (const std::uint32_t i : active_) {
    State& state = states_[i];
    if (!state.armed || !evaluator.holds(*plan_->scripts[i].operations[state.next].when, happening)) continue;
    state.armed = false;
    schedule(world, i, world.now());
  }
}

}  // namespace orrery::sim
