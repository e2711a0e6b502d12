// The child sends one message for each result. Each output has a message kind of its own.
#include "tools/engine/executor/executor.hpp"

#include <cstddef>

#include "tools/engine/executor/lost_run.hpp"
#include "tools/engine/executor/nondeterminism.hpp"
#include "tools/engine/executor/observer_list.hpp"
#include "tools/engine/executor/run_bytes.hpp"

namespace orrery::tools {
namespace {

constexpr char result_message = 1;
constexpr char first_output_message = 2;

sim::Attempted run_observed(const sim::Plan& plan, const RunSpec& spec, const Outputs& outputs, Channel& parent) {
  ObserverList observers;
  char kind = first_output_message;
  for (Output* output : outputs) observers.add(output->start(plan, {parent, kind++}));
  parent.begin_task();
  sim::Attempted attempted = run_here(plan, spec, observers.observer());
  for (Output* output : outputs) output->finish(attempted.result);
  return attempted;
}

Receive receiver_for(const Outputs& outputs, const std::function<void(Execution)>& done) {
  return [&outputs, done](char kind, std::string_view bytes) {
    if (kind != result_message)
      return outputs.at(static_cast<std::size_t>(kind - first_output_message))->receive(bytes);
    sim::Attempted attempted = made_from(bytes);
    done({std::move(attempted.result), attempted.pct});
  };
}

Execution lost_execution(const sim::Plan& plan, std::uint64_t seed, const Outputs& outputs, const Death& death) {
  Execution execution{lost_run(plan, seed, death), {}, death};
  for (Output* output : outputs) output->on_death(death, execution.result);
  return execution;
}

}  // namespace

sim::Plan plan_of_run(const scenario::Scenario& scenario, std::uint32_t index) {
  return index > 0 && scenario.varies ? scenario::plan_of(scenario, scenario.plan.seed + index) : scenario.plan;
}

Execution Executor::run(const sim::Plan& plan, const RunSpec& spec, const Outputs& outputs) const {
  return run_one(plan, spec, outputs, std::nullopt);
}

Execution Executor::rerun(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first,
                          const Outputs& outputs) const {
  return run_one(plan, spec, outputs, first);
}

Execution Executor::run_one(const sim::Plan& plan, const RunSpec& spec, const Outputs& outputs,
                            const std::optional<Fingerprint>& first) const {
  Execution execution;
  execution.result.interrupted = true;  // unless a result arrives
  const auto work = [&](Channel& parent) {
    sim::Attempted attempted = run_observed(plan, spec, outputs, parent);
    const Fingerprint again = fingerprint_of(attempted.result);
    if (first && !attempted.result.interrupted && again != *first) {
      parent.end_task();
      throw_nondeterminism(plan, spec, *first, again);
    }
    parent.send(result_message, bytes_of(std::move(attempted)));
  };
  const auto done = [&execution](Execution made) { execution = std::move(made); };
  const std::optional<Death> death = supervise(work, receiver_for(outputs, done), limits_);
  if (!death) return execution;
  execution = lost_execution(plan, spec.seed, outputs, *death);
  if (first && *first != fingerprint_of(execution.result) && !death->exceeded_limit())
    throw_nondeterminism(plan, spec, *first, *death);
  return execution;
}

void Executor::run_all(const scenario::Scenario& scenario, const RunSpec& first, const BatchOptions& options,
                       const std::function<void(Execution)>& done) const {
  const Outputs none;
  std::uint32_t next = 0;
  bool stopped = false;
  const auto work = [&](Channel& parent) {
    RunSpec spec = first;
    for (std::uint32_t index = next; index < scenario.plan.runs; ++index) {
      const sim::Plan plan = plan_of_run(scenario, index);
      spec.seed = first.seed + index;
      sim::Attempted attempted = run_observed(plan, spec, index == 0 ? options.outputs : none, parent);
      if (attempted.result.interrupted) return;
      if (options.verify) {
        parent.begin_task();
        const sim::RunResult again = run_here(plan, spec).result;
        parent.end_task();
        if (!again.interrupted && fingerprint_of(again) != fingerprint_of(attempted.result))
          throw_nondeterminism(plan, spec, fingerprint_of(attempted.result), fingerprint_of(again));
      }
      const bool is_last = options.stop_at_first && !attempted.result.as_expected;
      parent.send(result_message, bytes_of(std::move(attempted)));
      parent.flush();
      if (is_last) return;
    }
  };
  const auto count = [&](Execution execution) {
    ++next;
    stopped = options.stop_at_first && !execution.result.as_expected;
    done(std::move(execution));
  };
  while (next < scenario.plan.runs && !stopped) {
    const std::optional<Death> death = supervise(work, receiver_for(options.outputs, count), limits_);
    if (!death || next == scenario.plan.runs) return;
    count(lost_execution(plan_of_run(scenario, next), first.seed + next, next == 0 ? options.outputs : none, *death));
  }
}

}  // namespace orrery::tools
