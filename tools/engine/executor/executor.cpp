// The child sends one message for each result. Each output has a message kind of its own.
#include "tools/engine/executor/executor.hpp"

#include <array>
#include <cstddef>

#include "tools/engine/executor/lost_run.hpp"
#include "tools/engine/executor/nondeterminism.hpp"
#include "tools/engine/executor/observer_list.hpp"
#include "tools/engine/executor/run_bytes.hpp"

namespace orrery::tools {
namespace {

using OutputSpan = std::span<Output* const>;

constexpr char result_message = 1;
constexpr char first_output_message = 2;

sim::Attempted run_observed(const sim::Plan& plan, const RunSpec& spec, OutputSpan outputs, Channel& parent) {
  ObserverList observers;
  char kind = first_output_message;
  for (Output* output : outputs) observers.add(output->start(plan, {parent, kind++}));
  parent.begin_task();
  sim::Attempted attempted = run_here(plan, spec, observers.observer());
  for (Output* output : outputs) output->finish(attempted.result);
  return attempted;
}

void verify_run(const sim::Plan& plan, const RunSpec& spec, const Fingerprint& first, Channel& parent) {
  parent.begin_task();
  const sim::RunResult again = run_here(plan, spec).result;
  parent.end_task();
  if (!again.interrupted && fingerprint_of(again) != first)
    throw_nondeterminism(plan, spec, first, fingerprint_of(again));
}

void receive_message(char kind, std::string_view bytes, OutputSpan outputs,
                     const std::function<void(Execution)>& done) {
  if (kind != result_message) return outputs[static_cast<std::size_t>(kind - first_output_message)]->receive(bytes);
  sim::Attempted attempted = made_from(bytes);
  done({std::move(attempted.result), attempted.pct});
}

Execution lost_execution(const sim::Plan& plan, std::uint64_t seed, OutputSpan outputs, const Death& death) {
  Execution execution{lost_run(plan, seed, death), {}, death};
  for (Output* output : outputs) output->on_death(death, execution.result);
  return execution;
}

/// The run that comes next. The child and its parent each have one, and advance it by the same results.
class BatchCursor {
 public:
  BatchCursor(std::span<const Batch> batches, bool stop_at_first) : left_(batches), stop_at_first_(stop_at_first) {}

  [[nodiscard]] bool is_at_end() const { return left_.empty(); }

  // REQUIRES: !is_at_end().
  [[nodiscard]] sim::Plan plan() const { return plan_of_run(*left_.front().scenario, run_); }
  [[nodiscard]] OutputSpan outputs() const { return run_ == 0 ? OutputSpan(left_.front().outputs) : OutputSpan(); }
  [[nodiscard]] RunSpec spec() const {
    RunSpec spec = left_.front().first;
    spec.seed += run_;
    return spec;
  }
  /// Returns whether the run with this result was the last of its batch.
  bool advance(const sim::RunResult& result) {
    if (++run_ < left_.front().scenario->plan.runs && (result.as_expected || !stop_at_first_)) return false;
    left_ = left_.subspan(1);
    run_ = 0;
    return true;
  }

 private:
  std::span<const Batch> left_;
  bool stop_at_first_;
  std::uint32_t run_ = 0;
};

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
  const auto receive = [&](char kind, std::string_view bytes) { receive_message(kind, bytes, outputs, done); };
  const std::optional<Death> death = supervise(work, receive, limits_);
  if (!death) return execution;
  execution = lost_execution(plan, spec.seed, outputs, *death);
  if (first && *first != fingerprint_of(execution.result) && !death->exceeded_limit())
    throw_nondeterminism(plan, spec, *first, *death);
  return execution;
}

void Executor::run_batches(std::span<const Batch> batches, const BatchOptions& options,
                           const std::function<void(Execution)>& done, const std::function<bool()>& goes_on) const {
  BatchCursor next(batches, options.stop_at_first);
  bool stopped = false;
  const auto work = [&](Channel& parent) {
    for (BatchCursor own = next; !own.is_at_end() && !stopped;) {
      const sim::Plan plan = own.plan();
      const RunSpec spec = own.spec();
      sim::Attempted attempted = run_observed(plan, spec, own.outputs(), parent);
      if (attempted.result.interrupted) return;
      if (options.verify) verify_run(plan, spec, fingerprint_of(attempted.result), parent);
      const bool ends_batch = own.advance(attempted.result);
      parent.send(result_message, bytes_of(std::move(attempted)));
      if (ends_batch)
        parent.wait_for_parent();
      else
        parent.flush();
    }
  };
  const std::function<void(Execution)> count = [&](Execution execution) {
    const bool ends_batch = next.advance(execution.result);
    done(std::move(execution));
    stopped = ends_batch && !goes_on();
  };
  const auto receive = [&](char kind, std::string_view bytes) { receive_message(kind, bytes, next.outputs(), count); };
  ProcessLimits limits = limits_;
  limits.interrupted = [&] { return stopped || (limits_.interrupted && limits_.interrupted()); };
  while (!next.is_at_end() && !stopped) {
    const std::optional<Death> death = supervise(work, receive, limits);
    if (!death || next.is_at_end() || stopped) return;
    count(lost_execution(next.plan(), next.spec().seed, next.outputs(), *death));
  }
}

void Executor::run_all(const scenario::Scenario& scenario, const RunSpec& first, const BatchOptions& options,
                       const std::function<void(Execution)>& done) const {
  run_batches(std::array{Batch{&scenario, first}}, options, done, [] { return true; });
}

}  // namespace orrery::tools
