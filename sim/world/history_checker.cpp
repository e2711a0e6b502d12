#include "sim/world/history_checker.hpp"

#include <algorithm>
#include <limits>
#include <string>

#include <fmt/format.h>

namespace orrery::sim {

HistoryChecker::HistoryChecker(const WorldSetup& setup, Checkers& checkers) : setup_(&setup) {
  if (!setup.linearizable) return;
  const history::Model* const model = history::model_named(setup.system->history.model);
  ENSURE(model != nullptr);
  // An optional check must not dominate the time of a run. Beside a run of programs, even a long search is cheap.
  constexpr std::uint64_t optional_limit = 1'000;
  if (setup.is_history_optional && !setup.system->runs_programs)
    monitor_.write().emplace(*model, optional_limit, optional_limit);
  else
    monitor_.write().emplace(*model);
  // A commit names only a client, which does not identify one of several overlapping operations.
  if (std::ranges::any_of(setup.streams, &StreamSetup::overlaps)) return;
  monitor_.write()->try_commit_order();
  checkers.collect_commits();
}

void HistoryChecker::on_invoke(Checkers& checkers, NodeId client, const Outstanding& operation,
                               const Message& command) {
  if (!*monitor_) return;
  read_commits(checkers);
  if (const std::optional<HistoryCall> call = setup_->system->history.call(command))
    monitor_.write()->invoke(process_of(client, operation), *call, operation.invoked);
}

void HistoryChecker::on_finish(const PartContext& context, Checkers& checkers, NodeId client,
                               const Outstanding& operation, const Finish& finish) {
  if (!*monitor_) return;
  const std::uint32_t process = process_of(client, operation);
  if (!(*monitor_)->has_open(process)) return;  // the model does not cover this command
  read_commits(checkers);
  const bool has_result = finish.outcome == Outcome::ok && !finish.result.empty();
  monitor_.write()->finish(process, finish.outcome,
                           has_result ? setup_->system->history.result(finish.result) : HistoryValue(), context.now);
  if ((*monitor_)->broken()) report_violation(context);
}

void HistoryChecker::settle(const PartContext& context) {
  if (!*monitor_) return;
  monitor_.write()->settle();
  if ((*monitor_)->broken()) report_violation(context);
}

std::optional<ClaimReport> HistoryChecker::report() const {
  if (!*monitor_) return std::nullopt;
  // A monitor that has given up on a part of the history has not shown that the property holds.
  const bool gave_up = (*monitor_)->verdict() == history::Verdict::unknown;
  return ClaimReport{linearizable_claim, gave_up ? 0 : (*monitor_)->judged()};
}

/// A process of a history has one operation at a time, so each operation that may overlap others of its client is a
/// process of its own. The client is the process modulo the number of nodes.
std::uint32_t HistoryChecker::process_of(NodeId client, const Outstanding& operation) const {
  const bool may_overlap = operation.stream < setup_->streams.size() && setup_->streams[operation.stream].overlaps();
  if (!may_overlap) return client.value;
  const std::uint64_t process = operation.id.value * setup_->nodes.size() + client.value;
  ENSURE(process <= std::numeric_limits<std::uint32_t>::max());
  return static_cast<std::uint32_t>(process);
}

/// Only their order relative to invocations and responses matters, so commits wait for the next of those.
void HistoryChecker::read_commits(Checkers& checkers) {
  checkers.take_commits([&](std::span<const Verdicts::Commit> commits) {
    for (const Verdicts::Commit& commit : commits)
      if (const std::optional<HistoryCall> call = setup_->system->history.call(commit.command))
        monitor_.write()->commit(commit.client.value, *call);
    return (*monitor_)->follows_commit_order();
  });
}

void HistoryChecker::report_violation(const PartContext& context) const {
  const auto& broken = *(*monitor_)->broken();
  const history::Operation& wrong = broken.operation;
  const NodeId client{wrong.process % static_cast<std::uint32_t>(setup_->nodes.size())};
  context.listener.on_violation(
      {std::string(linearizable_claim.name),
       client,
       context.now,
       context.event_number,
       fmt::format("`{}` by {}, from {} to {}, cannot be linearized: {} can only have held {}", broken.text,
                   setup_->nodes[client.value].name, print_duration(wrong.invoked_at), print_duration(wrong.ended_at),
                   broken.key.empty() ? "the object" : broken.key, broken.states),
       wrong.ended_at < context.now ? std::optional(wrong.ended_at) : std::nullopt,
       {.nodes = {client}, .times = {wrong.invoked_at, wrong.ended_at}, .keys = {broken.key}}});
}

}  // namespace orrery::sim
