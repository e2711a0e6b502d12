// Feeds the operations that nodes report to the incremental linearizability checker.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include <fmt/format.h>

#include "algorithms/node/operations.hpp"
#include "algorithms/process/citing_checker.hpp"
#include "algorithms/process/exploring.hpp"
#include "algorithms/process/service.hpp"
#include "sim/history/explain.hpp"
#include "sim/history/monitor.hpp"
#include "sim/property/checkers.hpp"
#include "sim/property/observation_log.hpp"
#include "sim/property/reported_requests.hpp"
#include "sim/world/local_checker.hpp"
#include "sim/world/world.hpp"

namespace orrery::detail {
namespace {

const Message* operation_in(const Effect& effect) {
  const auto* const observed = std::get_if<Observe>(&effect);
  if (observed == nullptr) return nullptr;
  const Message& fact = observed->fact;
  return fact.as<OperationInvoked>() != nullptr || fact.as<OperationEnded>() != nullptr ? &fact : nullptr;
}

/// The history of one key. In place of line numbers it has those of the events.
history::History history_of(const std::vector<Observation>& observations, const std::string& key) {
  history::History all;
  all.keys = {key};
  std::map<std::pair<NodeId, std::uint32_t>, std::size_t> processes, open;  // by node and task
  for (history::Position position = 0; position < observations.size(); ++position) {
    const Observation& each = observations[position];
    if (const auto* const invoked = each.value.as<OperationInvoked>()) {
      open.erase({each.node, invoked->task});  // the node has crashed
      if (invoked->key != key) continue;
      open[{each.node, invoked->task}] = all.operations.size();
      const std::size_t process = processes.try_emplace({each.node, invoked->task}, processes.size()).first->second;
      all.operations.push_back({.call = invoked->call,
                                .process = static_cast<std::uint32_t>(process),
                                .argument = all.values.of(invoked->argument),
                                .second = all.values.of(invoked->second_argument),
                                .invoked = position,
                                .line = each.event});
    } else if (const auto begun = open.extract({each.node, each.value.as<OperationEnded>()->task})) {
      const OperationEnded& ended = *each.value.as<OperationEnded>();
      history::Operation& operation = all.operations[begun.mapped()];
      operation.end_line = each.event;
      operation.outcome = ended.outcome;
      operation.result = all.values.of(ended.result);
      if (ended.outcome == Outcome::ok) operation.returned = position;
    }
  }
  all.processes.resize(processes.size());
  return all;
}

/// Adds, for each result, the last earlier operation that may have written that value.
std::set<std::uint32_t> with_their_writes(const history::History& all, const std::vector<std::uint32_t>& operations) {
  std::set<std::uint32_t> indices(operations.begin(), operations.end());
  for (const std::uint32_t index : operations) {
    const history::Operation& read = all.operations[index];
    const auto write = std::find_if(
        all.operations.rbegin(), all.operations.rend(),
        [&](const history::Operation& each) { return each.argument == read.result && each.invoked < read.returned; });
    if (read.result != history::Values::nil && write != all.operations.rend())
      indices.insert(static_cast<std::uint32_t>(all.operations.rend() - write - 1));
  }
  return indices;
}

class LinearizabilityChecker final : public sim::LocalChecker, public CitingChecker, public ServiceChecker {
 public:
  explicit LinearizabilityChecker(const Property& property)
      : info_(property.info()),
        was_evaluated_(property.was_called.empty() ? nullptr : property.was_called.front().get()),
        was_abandoned_(property.was_abandoned.get()),
        model_(*history::model_named(property.model)),
        monitor_(model_) {}

  [[nodiscard]] std::span<const ClaimInfo> claims() const override { return {&info_, 1}; }
  [[nodiscard]] std::unique_ptr<Judge> clone() const override {
    return std::make_unique<LinearizabilityChecker>(*this);
  }
  [[nodiscard]] bool concerns(const Step& step) const override {
    return step.kind == EventKind::start ||
           std::ranges::any_of(step.effects, [](const Effect& each) { return operation_in(each) != nullptr; });
  }

  void judge(const Step& step, Verdicts& verdicts) override {
    requests_.follow(step);
    if (has_given_up_) return;
    if (step.kind == EventKind::start)
      for (std::uint32_t task = 0; task < tasks_max_; ++task)
        monitor_.finish(process_of(step, task), Outcome::unknown, {}, step.now);
    for (const Effect& effect : step.effects) {
      const Message* const operation = operation_in(effect);
      if (operation == nullptr || has_given_up_) continue;
      history_hash_ = mix(mix(history_hash_, step.node.value), operation->hash());
      observations_.add({step.event, step.node, step.now, *operation});
      if (const auto* const invoked = operation->as<OperationInvoked>()) invoke(step, *invoked);
      if (const auto* const ended = operation->as<OperationEnded>()) end(step, *ended, verdicts);
    }
  }

  bool recall(Remembered& memory) const override {
    memory.note(history_hash_, no_node, no_node);
    return true;
  }
  [[nodiscard]] bool is_local() const override { return true; }
  [[nodiscard]] Service service(const WorldView& world, Duration now) const override {
    return requests_.service(world, now);
  }
  [[nodiscard]] bool has_given_up() const { return has_given_up_; }

  /// Cites the few operations that contradict each other, and the writes that they saw.
  void cite(std::string_view property, const WorldView&, ViolationCitations& cites) const override {
    if (property != info_.name) return;
    history::History all = history_of(observations_.all(), cites.keys.at(0));
    const history::Checked checked = history::check(all, model_);
    if (checked.wrong.empty()) return;
    int trials_left = 200;
    const history::Explanation found =
        history::explain(all, model_, checked.parts[checked.wrong.front()], [&] { return --trials_left < 0; });
    if (!found.complete) return;
    cites.times.clear();  // the events are more precise
    for (const std::uint32_t index : with_their_writes(all, found.operations))
      for (const std::uint64_t event : {all.operations[index].line, all.operations[index].end_line})
        if (event != 0) cites.events.push_back(event);
  }

 private:
  static std::uint32_t process_of(const Step& step, std::uint32_t task) {
    return task * step.world.node_count() + step.node.value;
  }

  void invoke(const Step& step, const OperationInvoked& invoked) {
    if (!model_.knows(invoked.call))
      throw EnsureFailure(fmt::format("the model \"{}\" has no operation {}", model_.name(), name_of(invoked.call)));
    const bool reads = invoked.call == Call::read || invoked.call == Call::dequeue || invoked.call == Call::acquire;
    const bool needs_argument =
        !reads && invoked.call != Call::erase && invoked.call != Call::release && invoked.call != Call::cas;
    if (needs_argument && invoked.argument.index() == 0)
      throw EnsureFailure(fmt::format("invoke() of {} needs a value after the key", name_of(invoked.call)));
    reading_.erase(process_of(step, invoked.task));
    if (reads) reading_.insert(process_of(step, invoked.task));
    tasks_max_ = std::max(tasks_max_, invoked.task + 1);
    monitor_.invoke(process_of(step, invoked.task),
                    {invoked.call, invoked.key, invoked.argument, invoked.second_argument}, step.now);
  }

  void end(const Step& step, const OperationEnded& ended, Verdicts& verdicts) {
    monitor_.finish(process_of(step, ended.task), ended.outcome, ended.result, step.now);
    if (ended.outcome == Outcome::unknown) return;
    // The monitor waits for operations that are still open, but they may never end.
    std::optional<history::Monitor> settled;
    if (monitor_.remembered() > 0) settled.emplace(monitor_).settle();
    const history::Monitor& decided = settled ? *settled : monitor_;
    if (decided.verdict() == history::Verdict::unknown) {
      if (was_abandoned_ == nullptr) throw EnsureFailure(fmt::format("{}; {}", abandoned_reason, abandoned_remedy));
      has_given_up_ = *was_abandoned_ = true;
      return;
    }
    // Failures and plain writes alone are linearizable whatever the system does.
    const bool learns =
        ended.outcome == Outcome::ok && (reading_.contains(process_of(step, ended.task)) || ended.result.index() != 0);
    if (!learns && !decided.broken()) return;
    if (was_evaluated_ != nullptr) *was_evaluated_ = true;
    verdicts.check(0, !decided.broken(), step.node, [&] {
      const history::Monitor::Broken& broken = *decided.broken();
      const NodeId client{broken.operation.process % step.world.node_count()};
      return CitedEvidence{
          fmt::format("`{}` by {} cannot be linearized: {} can only have held {}", broken.text, step.world.name(client),
                      broken.key, broken.states),
          {.nodes = {client}, .times = {broken.operation.invoked_at, broken.operation.ended_at}, .keys = {broken.key}}};
    });
  }

  ClaimInfo info_;
  bool* was_evaluated_;
  bool* was_abandoned_;
  bool has_given_up_ = false;
  const history::Model& model_;
  history::Monitor monitor_;
  ObservationLog observations_;
  ReportedRequests requests_;
  std::set<std::uint32_t> reading_;  // processes for whose last operation even an empty result is an observation
  std::uint32_t tasks_max_ = 0;      // on any one node
  std::uint64_t history_hash_ = 0;
};

class UntilAbandoned final : public Remembered {
 public:
  bool read(const Judge& checker) override {
    const auto* const own = dynamic_cast<const LinearizabilityChecker*>(&checker);
    return own == nullptr || !own->has_given_up();
  }
  void note(std::uint64_t, NodeId, NodeId) override {}
};

}  // namespace

bool has_abandoned_check(const WorldView& world) {
  UntilAbandoned visitor;
  const auto* const simulated = dynamic_cast<const sim::World*>(&world);
  return simulated != nullptr && !simulated->recall(visitor);
}

std::unique_ptr<Judge> make_linearizability_checker(const Property& property) {
  return std::make_unique<LinearizabilityChecker>(property);
}

}  // namespace orrery::detail
