// Compares the fields of the lock service's clients, and the bookkeeping of its tables, with the reference models'.
#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>

#include "algorithms/locking/protocol/service/lock_client.hpp"
#include "algorithms/locking/reference/field_check.hpp"
#include "algorithms/locking/reference/service/reference_client.hpp"
#include "algorithms/locking/reference/service/reference_state.hpp"

namespace orrery::locking::reference {
namespace {

void compare_call(Rule rule, const char* field, const std::optional<Call>& call,
                  const std::optional<Client::Question>& question, const FieldCheck& same) {
  same(rule, field, call.has_value(), question.has_value());
  if (!call || !question) return;
  same(Rule::answer_fits_question, "call.session", call->session, question->request.session);
  same(Rule::answer_fits_question, "call.serial", call->serial, question->request.serial);
  same(rule, "call.command", call->command, question->request.command);
  same(Rule::belief_ends_on_time, "call.began", call->began, question->asked);
  same(Rule::asks_again, "call.redirections", std::uint64_t{call->redirections}, question->redirections);
}

void compare_task(const LockDoing& doing, const Client& model, const FieldCheck& same) {
  using enum Rule;
  const Client::Task& task = model.task;
  same(answer_fits_question, "doing.operation", doing.operation, task.operation);
  same(asks_again, "doing.command", doing.command, task.command);
  same(failed_attempt_undone, "doing.leaving", doing.leaving, task.leaving);
  same(answer_fits_question, "doing.round", doing.round, task.write.value_or(0));
  if (!task.wanted) return;
  same(follows_recipe, "doing.attempt.wanted", doing.attempt.wanted, *task.wanted);
  same(follows_recipe, "doing.attempt.mark", doing.attempt.mark, task.operation.value);
  same(follows_recipe, "doing.attempt.doubtful", doing.attempt.doubtful, task.may_have_key);
  if (!model.open) return;  // the next session resets the rest
  same(follows_recipe, "doing.attempt.session", doing.attempt.session, model.session);
  same(follows_recipe, "doing.attempt.place", doing.attempt.place, task.key);
}

/// A lock that is missing from its session's list would outlive the session.
void compare_listed(const SessionList& sessions, kv::SessionId id, const std::string& lock, const FieldCheck& same) {
  const LockSession* session = sessions.find(id);
  if (session == nullptr || std::ranges::count(session->locks, lock) > 0) return;
  std::vector<std::string> expected = session->locks;
  expected.push_back(lock);
  same(Rule::sessions_follow_log, "sessions.locks", session->locks, expected);
}

void compare_record(const Service& model, const LockTable& table, const LockRecord& record, const FieldCheck& same) {
  auto waiter = record.queue.begin();
  for (const Service::Ticket& ticket : model.tickets) {
    if (ticket.take.lock != record.key) continue;
    same(Rule::grants_what_is_free, "locks.permits", record.permits, ticket.take.permits);
    compare_listed(table.sessions, ticket.asker.session, record.key, same);
    if (ticket.token == Token{} && waiter != record.queue.end())
      same(Rule::wakes_who_waits, "locks.queue.serial", (waiter++)->serial, ticket.asker.serial);
  }
}

void compare_parent(const Service::Node& node, const KeyTable& table, const ParentKey& parent, const FieldCheck& same) {
  using enum Rule;
  same(keys_follow_log, "parents.flag", parent.flag, node.flag);
  // The table forgets the counters of a name that is not in use.
  if (!node.keys.empty()) same(keys_follow_log, "parents.sequence", parent.sequence, node.sequence);
  if (node.owner.client != no_node) {
    same(keys_follow_log, "parents.index", parent.index, node.index);
    compare_listed(table.sessions, node.owner, parent.key, same);
  }
  bool exclusive = false;
  for (std::size_t i = 0; i < std::min(node.keys.size(), parent.children.size()); ++i) {
    exclusive = exclusive || node.keys[i].mode == Mode::exclusive;
    same(keys_follow_log, "parents.children.key", parent.children[i].key, node.keys[i]);
    same(grants_what_is_free, "parents.children.entitled", parent.children[i].entitled, i == 0 || !exclusive);
    compare_listed(table.sessions, node.keys[i].session, parent.key, same);
  }
  // The table drops the watchers of expired sessions lazily.
  const auto is_live = [&](const KeyWatcher& each) { return table.sessions.find(each.session) != nullptr; };
  if (!same(wakes_who_waits, "parents.watchers.size", std::ranges::count_if(parent.watchers, is_live),
            std::ssize(node.watches)))
    return;
  auto watch = node.watches.begin();
  for (const KeyWatcher& watcher : parent.watchers) {
    if (!is_live(watcher)) continue;
    same(wakes_who_waits, "parents.watchers", watcher,
         {watch->asker.session, watch->asker.serial, watch->key, watch->what == Service::Watch::For::flag});
    ++watch;
  }
}

}  // namespace

void compare_counters(const LockOptions& options, const Service& model, const LockServer& server,
                      const FieldCheck& same) {
  using enum Rule;
  const Token last = Token{options.first_token} - 1 + model.tokens;
  if (const LockTable* locks = server.lock_table()) {
    same(grants_what_is_free, "last", locks->last, last);
    same(delay_ends_on_time, "delays", locks->delays, model.delays_begun);
  } else if (const KeyTable* keys = server.key_table()) {
    same(keys_follow_log, "revision", keys->revision, last);
    same(delay_ends_on_time, "delays", keys->delays, model.delays_begun);
  }
  const std::vector<EndDelay>& delayed = server.delayed();
  if (!same(delay_ends_on_time, "delayed.size", delayed.size(), model.delays.size())) return;
  for (std::size_t i = 0; i < delayed.size(); ++i) {
    same(delay_ends_on_time, "delayed.lock", delayed[i].lock, model.delays[i].lock);
    same(delay_ends_on_time, "delayed.delay", delayed[i].delay, model.delays[i].number);
  }
}

void compare_bookkeeping(const Service& model, const LockServer& server, const std::string& lock,
                         const FieldCheck& same) {
  if (const LockTable* locks = server.lock_table()) {
    if (const LockRecord* record = locks->locks.find(lock)) compare_record(model, *locks, *record, same);
  } else if (const KeyTable* keys = server.key_table()) {
    const ParentKey absent;
    const ParentKey* parent = keys->parents.find(lock);
    if (const auto node = model.nodes.find(lock); node != model.nodes.end())
      compare_parent(node->second, *keys, parent == nullptr ? absent : *parent, same);
  }
}

void compare_fields(const Client& model, const Step& step, const FieldCheck& same) {
  using enum Rule;
  const auto* node = step.process.as<LockClient>();
  if (node == nullptr) return;
  const LockClientState& state = node->state;
  const bool believes = model.open && step.inputs.now < model.until;
  same(answer_fits_question, "boot + sessions", state.boot + state.sessions, model.session.boot);
  same(answer_fits_question, "serial", state.serial, model.calls);
  same(answer_fits_question, "beats", state.beats, model.beats);
  same(answer_fits_question, "rounds", state.rounds, model.writes);
  same(asks_again, "server", state.server, model.server);
  same(renews_what_it_holds, "leader", state.leader, model.leader);
  same(belief_ends_on_time, "open", state.open, model.open);
  if (model.open) same(belief_ends_on_time, "until", state.until, model.until);
  same(belief_ends_on_time, "jeopardy", state.jeopardy, model.open && !believes);
  if (same(belief_ends_on_time, "held.size", state.held.size(), model.held.size()))
    for (std::size_t i = 0; i < model.held.size(); ++i) {
      same(follows_recipe, "held.lock", state.held[i].lock, model.held[i].lock);
      same(writes_under_own_lock, "held.token", state.held[i].token, model.held[i].token);
      same(release_seen_through, "held.count", state.held[i].count, model.held[i].count);
      same(belief_ends_on_time, "held.believes", state.held[i].believes, believes);
    }
  compare_call(asks_again, "call", state.call, model.task.call, same);
  compare_call(renews_what_it_holds, "beat", state.beat, model.beat, same);
  if (same(asks_again, "doing", state.doing.has_value(), !model.task.command.empty()) && state.doing)
    compare_task(*state.doing, model, same);
}

}  // namespace orrery::locking::reference
