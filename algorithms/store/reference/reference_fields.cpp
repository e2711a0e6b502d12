// Reads and writes are most of the events, so they compare only the entries that they touch.
#include "algorithms/store/reference/reference_fields.hpp"

#include <algorithm>
#include <string>
#include <type_traits>
#include <variant>

#include "algorithms/conformance/field_text.hpp"
#include "algorithms/store/protocol/client.hpp"
#include "algorithms/store/protocol/coordinator.hpp"
#include "algorithms/store/protocol/router.hpp"
#include "algorithms/store/protocol/storage.hpp"

namespace orrery::store::reference {
namespace {

using enum Rule;

class FieldCheck {
 public:
  FieldCheck(const Step& step, Verdicts& verdicts) : step_(step), verdicts_(verdicts) {}

  /// Returns whether the values are equal.
  template <class T>
  bool operator()(Rule rule, const char* field, const T& actual, const std::type_identity_t<T>& expected) const {
    if (actual == expected) return true;
    if (!verdicts_.broken())
      verdicts_.check(rule, false, step_.node,
                      [&] { return conformance::field_evidence(step_, field, actual, expected); });
    return false;
  }
  /// The rule for a persistent field: a wrong value at startup is a bug in recovery.
  [[nodiscard]] Rule persistent(Rule rule) const {
    return step_.kind == EventKind::start ? starts_from_its_disk : rule;
  }

 private:
  const Step& step_;
  Verdicts& verdicts_;
};

bool may_adopt_view(const Event& event) {
  return event.kind == EventKind::start || event.brings<RingUpdate>() != nullptr || event.brings<Stale>() != nullptr;
}

void compare_entries(const StorageState& state, const Storage& model, const Step& step, const FieldCheck& same) {
  const Entry absent;
  const auto compare = [&](Rule rule, const std::string& key) {
    const Entry* actual = state.entries.find(key);
    const auto expected = model.entries->find(key);
    same(rule, "entries", actual == nullptr ? absent : *actual,
         expected == model.entries->end() ? absent : expected->second);
  };
  const Event event(step);
  if (const auto* write = event.brings<Write>()) return compare(replica_keeps_newest, write->entry.key);
  if (const auto* batch = event.brings<HandOff>())
    for (const Entry& entry : batch->entries) compare(replica_keeps_newest, entry.key);
  if (step.kind == EventKind::start)
    for (const auto& each : *model.entries) compare(starts_from_its_disk, each.first);
  for (const Effect& effect : step.effects)
    if (const auto* append = std::get_if<Append>(&effect))
      if (const auto* forgotten = append->record.as<KeysForgotten>())
        for (const std::string& key : forgotten->keys) compare(keeps_its_share, key);
}

void compare_operation(const Routed& operation, const Task& task, const FieldCheck& same) {
  same(carries_out_once, "operations.number", operation.number, task.number);
  same(carries_out_once, "operations.client", operation.client, task.session.client);
  same(carries_out_once, "operations.write", operation.write, task.put);
  same(waits_for_majority, "operations.round", operation.round, task.writing ? Round::write : Round::read);
  same(answer_fits_question, "operations.round_number", operation.round_number, task.round);
  same(asks_the_replicas, "operations.given_up", operation.given_up, task.deadline);
  if (same(answer_fits_question, "operations.heard.size", operation.heard.size(), task.heard.size()))
    for (std::size_t i = 0; i < task.heard.size(); ++i) {
      same(waits_for_majority, "operations.heard.identity", operation.heard[i].identity, task.heard[i].first);
      same(picks_newest_version, "operations.heard.version", operation.heard[i].version,
           task.writing ? task.entry.version : task.heard[i].second);
    }
  same(picks_newest_version, "operations.entry", operation.entry, task.entry);
  same(picks_newest_version, "operations.versioned", operation.versioned, task.put && task.entry.version != Version{});
}

/// Compares what a router stores about a session's latest request.
void compare_request(const RouterState& state, const Router& model, kv::SessionId session, const FieldCheck& same) {
  if (!same(carries_out_once, "asked.size", state.asked.size(), model.questions.size())) return;
  const auto question = std::ranges::find(model.questions, session, &Question::session);
  if (question == model.questions.end()) return;
  const Asked& asked = *(state.asked.begin() + (question - model.questions.begin()));
  same(carries_out_once, "asked.client", asked.client, session.client);
  same(carries_out_once, "asked.session", asked.session, question->session);
  same(carries_out_once, "asked.serial", asked.serial, question->serial);
  const auto* answer = asked.answer.as<Answer>();
  same(carries_out_once, "asked.answer", answer == nullptr ? std::nullopt : std::optional(*answer), question->answer);
  const auto task = std::ranges::find(model.tasks, session, &Task::session);
  if (task == model.tasks.end() || model.tasks.size() != state.operations.size()) return;
  const auto operation = state.operations.begin() + (task - model.tasks.begin());
  same(answer_fits_question, "operations.session", operation->session, question->session);
  same(answer_fits_question, "operations.serial", operation->serial, question->serial);
}

}  // namespace

void compare_fields(const Storage& model, const Step& step, Verdicts& verdicts) {
  const auto* node = step.process.as<store::Storage>();
  if (node == nullptr) return;
  const StorageState& state = node->state;
  const FieldCheck same(step, verdicts);
  same(starts_from_its_disk, "incarnation", state.incarnation, model.disk);
  if (may_adopt_view(Event(step))) same(same.persistent(follows_newest_view), "view", state.view, model.chart.view);
  compare_entries(state, model, step, same);
  same(takes_over, "synced", state.synced, model.synced);
  if (!same(takes_over, "unfinished givers", std::ranges::count(state.givers, false, &Giver::done),
            std::ssize(model.pulls)))
    return;
  auto pull = model.pulls.begin();
  for (const Giver& giver : state.givers) {
    if (giver.done) continue;
    same(takes_over, "givers.identity", giver.identity, pull->first);
    same(takes_over, "givers.after", giver.after, pull->second);
    ++pull;
  }
}

void compare_fields(const Router& model, const Step& step, Verdicts& verdicts) {
  const auto* node = step.process.as<store::Router>();
  if (node == nullptr) return;
  const RouterState& state = node->state;
  const FieldCheck same(step, verdicts);
  const Event event(step);
  same(carries_out_once, "boot", state.boot, model.boot);
  same(carries_out_once, "begun", state.begun, model.begun);
  same(answer_fits_question, "rounds", state.rounds, model.rounds);
  const bool touches_all = may_adopt_view(event) || step.kind == EventKind::timer;
  if (touches_all) same(follows_newest_view, "view", state.view, model.chart.view);

  std::uint64_t answered = 0;
  if (const auto* reply = event.brings<ReadReply>()) answered = reply->round;
  if (const auto* reply = event.brings<WriteReply>()) answered = reply->round;
  for (std::size_t i = 0; i < std::min(state.operations.size(), model.tasks.size()); ++i)
    if (const Task& task = model.tasks[i]; touches_all || task.round == answered || task.round == model.rounds)
      compare_operation(state.operations[i], task, same);

  if (const auto* ask = event.brings<Ask>()) return compare_request(state, model, ask->session, same);
  for (const Effect& effect : step.effects)
    if (const auto* send = std::get_if<Send>(&effect); send != nullptr && send->message.as<Answer>() != nullptr)
      compare_request(state, model, send->message.as<Answer>()->session, same);
}

void compare_fields(const Coordinator& model, const Step& step, Verdicts& verdicts) {
  const auto* node = step.process.as<store::Coordinator>();
  if (node == nullptr) return;
  const CoordinatorState& state = node->state;
  const FieldCheck same(step, verdicts);
  if (!step.effects.empty()) same(same.persistent(ring_follows_members), "view", state.view, model.chart.view);
  same(ring_follows_members, "started", state.started, model.started);
  same(ring_follows_members, "nodes.size", state.nodes.size(), model.nodes.size());
  const bool is_heartbeat = Event(step).brings<Heartbeat>() != nullptr;
  const Candidate absent{};
  for (const Watched& watched : state.nodes) {
    if (is_heartbeat && watched.wanted.node != step.from) continue;
    const auto found = model.nodes.find(watched.wanted.node);
    const Candidate& expected = found == model.nodes.end() ? absent : found->second;
    same(same.persistent(obeys_the_operator), "nodes.wanted", watched.wanted, expected.wanted);
    same(ring_follows_members, "nodes.incarnation", watched.incarnation, expected.disk);
    same(ring_follows_members, "nodes.heard", watched.heard, expected.heard);
    same(handoff_ends_when_synced, "nodes.synced", watched.synced, expected.synced);
  }
}

void compare_fields(const Client& model, const Step& step, Verdicts& verdicts) {
  const auto* node = step.process.as<store::Client>();
  if (node == nullptr) return;
  const ClientState& state = node->state;
  const FieldCheck same(step, verdicts);
  const Operation& operation = model.operation;
  same(answer_fits_question, "session", state.session, model.session);
  same(answer_fits_question, "serial", state.serial, model.serial);
  same(client_asks_again, "router", state.router, model.router);
  same(client_asks_again, "boot", state.boot, model.boot);
  same(client_asks_again, "retries", state.retries, model.retries);
  same(client_tells_the_truth, "asking.operation", state.asking ? state.asking->operation : OperationId{},
       operation.id);
  if (!state.asking) return;
  const Asking& asking = *state.asking;
  const NodeId whom = operation.to == no_node ? model.router : operation.to;
  same(client_tells_the_truth, "asking.asked_boot", asking.asked_boot, whom == model.router ? model.boot : 0);
  same(client_asks_again, "asking.command", asking.command, operation.command);
  same(client_asks_again, "asking.whom", asking.whom, whom);
  same(client_asks_again, "asking.only", asking.only, operation.to);
  same(client_asks_again, "asking.deadline", asking.deadline, model.deadline);
  same(client_asks_again, "asking.attempts", asking.attempts, model.attempts);
  same(client_asks_again, "asking.attempts_max", asking.attempts_max, operation.retry.attempts);
  same(client_asks_again, "asking.backoff", asking.backoff, operation.retry.backoff);
  same(client_asks_again, "asking.backing_off", asking.backing_off, model.backing_off);
  same(client_asks_again, "asking.budget", asking.budget, operation.retry.budget);
}

}  // namespace orrery::store::reference
