// Compares the fields of lease servers and their clients with the reference models'.
#include <algorithm>
#include <cstddef>

#include "algorithms/locking/protocol/lease/lease_client.hpp"
#include "algorithms/locking/protocol/lease/lease_server.hpp"
#include "algorithms/locking/reference/field_check.hpp"
#include "algorithms/locking/reference/lease/reference.hpp"
#include "algorithms/locking/reference/lease/reference_client.hpp"

namespace orrery::locking::reference {
namespace {

/// Skips the entries without a client: a new primary has one for each lease, and the model one for all.
void compare_waiting(const LeaseServerState& state, const Lessor& model, const FieldCheck& same) {
  constexpr Rule rule = Rule::answers_when_safe;
  const auto has_client = [](const auto& each) { return each.client != no_node; };
  const auto count = std::ranges::count_if(model.promises, has_client);
  if (!same(rule, "waiting.size", std::ranges::count_if(state.waiting, has_client), count) || count == 0) return;
  const Waiting& waiting = state.waiting.back();  // a step adds at most one, and changes none
  const Lessor::Promise& promise = model.promises.back();
  same(rule, "waiting.client", waiting.client, promise.client);
  same(Rule::answer_fits_question, "waiting.reply.round", waiting.reply.round, promise.round);
  same(rule, "waiting.offset", waiting.offset, promise.offset);
  same(rule, "waiting.lsn", waiting.lsn, promise.record);
  same(rule, "waiting.promise", waiting.promise != Waiting::Promise::nothing, promise.must_last);
  same(rule, "waiting.lock", waiting.lock, promise.lease.lock);
  same(rule, "waiting.token", waiting.token, promise.lease.token);
}

void compare_round(const Round& round, const Lessee::Question& question, const FieldCheck& same) {
  using enum Rule;
  const bool takes = question.asks == Lessee::Asks::take;
  const bool frees = question.asks == Lessee::Asks::free;
  const Rule rule = takes ? taken_by_quorum : frees ? release_seen_through : renews_what_it_holds;
  same(answer_fits_question, "round.number", round.number, question.round);
  same(answer_fits_question, "round.answered", round.answered, question.answered);
  same(rule, "round.kind", round.kind, takes ? Round::Kind::take : frees ? Round::Kind::free : Round::Kind::extend);
  same(rule, "round.lock", round.lock, question.lock);
  same(rule, "round.owner", round.owner, question.owner);
  same(rule, "round.yes", round.yes, question.yes);
  same(rule, "round.no", round.no, question.answered.size() - question.yes);
  if (takes) same(rule, "round.token", round.token, question.token);
  if (!frees) same(belief_ends_on_time, "round.began", round.began, question.asked);
}

}  // namespace

void compare_fields(const Lessor& model, const Step& step, const FieldCheck& same) {
  using enum Rule;
  const auto* node = step.process.as<LeaseServer>();
  if (node == nullptr) return;
  const LeaseServerState& state = node->state;
  same(restarts_from_disk, "boot", state.boot, model.boot);
  same(follows_newest_epoch, "primary", state.primary, model.primary);
  same(replicates_in_order, "offset", state.offset, model.offset);
  same(answers_when_safe, "durable", state.durable, model.durable);
  same(grants_what_is_free, "table.last", state.table.last, model.last);
  if (same(replicates_in_order, "replicas.size", state.replicas.size(), model.replicas.size()))
    for (std::size_t i = 0; i < model.replicas.size(); ++i) {
      same(replicates_in_order, "replicas.node", state.replicas[i].node, model.replicas[i].node);
      same(replicates_in_order, "replicas.boot", state.replicas[i].boot, model.replicas[i].boot);
      same(answers_when_safe, "replicas.offset", state.replicas[i].offset, model.replicas[i].offset);
    }
  compare_waiting(state, model, same);
}

void compare_fields(const Lessee& model, const Step& step, const FieldCheck& same) {
  using enum Rule;
  const auto* node = step.process.as<LeaseClient>();
  if (node == nullptr) return;
  const LeaseClientState& state = node->state;
  same(answer_fits_question, "boot", state.boot, model.owner.boot);
  same(answer_fits_question, "serial", state.serial, model.owner.serial);
  same(answer_fits_question, "rounds", state.rounds, model.rounds);
  same(asks_again, "primary", state.primary, model.primary);
  if (same(belief_ends_on_time, "held.size", state.held.size(), model.tenures.size()))
    for (std::size_t i = 0; i < model.tenures.size(); ++i) {
      const Held& held = state.held[i];
      const Lessee::Tenure& tenure = model.tenures[i];
      same(taken_by_quorum, "held.lock", held.lock, tenure.lock);
      same(taken_by_quorum, "held.owner", held.owner, tenure.owner);
      same(writes_under_own_lock, "held.token", held.token, tenure.token);
      same(belief_ends_on_time, "held.until", held.until, tenure.until);
      same(belief_ends_on_time, "held.believes", held.believes, !tenure.lost);
    }
  same(answer_fits_question, "asking", state.asking.has_value(), model.question.has_value());
  if (state.asking && model.question) compare_round(*state.asking, *model.question, same);
  if (same(renews_what_it_holds, "renewing.size", state.renewing.size(), model.renewals.size()))
    for (std::size_t i = 0; i < model.renewals.size(); ++i) compare_round(state.renewing[i], model.renewals[i], same);
  if (!same(asks_again, "doing", state.doing.has_value(), !model.command.empty()) || !state.doing) return;
  const Doing& doing = *state.doing;
  same(answer_fits_question, "doing.operation", doing.operation, model.operation);
  same(asks_again, "doing.command", doing.command, model.command);
  same(asks_again, "doing.attempts", doing.attempts, model.attempts);
  same(answer_fits_question, "doing.round", doing.round, model.write.value_or(0));
}

}  // namespace orrery::locking::reference
