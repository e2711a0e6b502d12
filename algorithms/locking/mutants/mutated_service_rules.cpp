// The seeded bugs of the replicated lock services. Each overrides the rule that it breaks.
#include <utility>

#include "algorithms/locking/mutants/service_mutants.hpp"
#include "algorithms/locking/protocol/service/rules.hpp"
#include "algorithms/locking/protocol/service/table_rules.hpp"

namespace orrery::locking {
namespace {

class MutatedServiceRules final : public ServiceRules {
 public:
  explicit MutatedServiceRules(const ServiceMutants& mutants)
      : of_nodes_(mutants.of_nodes), of_recipe_(mutants.of_recipe) {}

  void forward_to_raft(raft::Server& server, Context& context, NodeId from, const Message& message) const override {
    if (const auto* request = message.as<kv::Request>(); request != nullptr && on(LockMutant::ignores_repeats)) {
      const kv::Session* session = server.state.machine.sessions.find(request->session);
      if (session != nullptr && session->serial == request->serial) return;
    }
    ServiceRules::forward_to_raft(server, context, from, message);
  }
  bool has_timed_out(const LockSession& session, Duration silent, bool is_new) const override {
    return (on(LockMutant::expires_at_once) && is_new) || ServiceRules::has_timed_out(session, silent, is_new);
  }
  void propose_expiry(const LockSession& session, std::vector<Message>& proposals) const override {
    if (!on(LockMutant::never_expires)) ServiceRules::propose_expiry(session, proposals);
  }
  Duration time_left(const LockSession& session, Duration silent) const override {
    if (on(LockMutant::notes_half_time)) return ServiceRules::time_left(session, silent) / 2;
    return on(LockMutant::notes_whole_time) ? session.ttl : ServiceRules::time_left(session, silent);
  }
  bool is_delay_over(Duration waited, Duration lock_delay) const override {
    return on(LockMutant::delay_cut_short) || ServiceRules::is_delay_over(waited, lock_delay);
  }

  Monotonic session_start(Monotonic requested, Monotonic replied) const override {
    return on(LockMutant::session_from_the_reply) ? replied : ServiceRules::session_start(requested, replied);
  }
  std::optional<Monotonic> session_deadline(const LockClientState& state) const override {
    return on(LockMutant::never_doubts) ? std::nullopt : ServiceRules::session_deadline(state);
  }
  void suspend_locks(LockClient& client, Context& context) const override {
    if (!on(LockMutant::acts_in_jeopardy)) ServiceRules::suspend_locks(client, context);
  }
  NodeId keepalive_server(const LockClientState& state) const override {
    return on(LockMutant::keepalive_follows_retries) ? state.server : ServiceRules::keepalive_server(state);
  }
  bool follows_redirect(const Call& call, bool is_to_current_server) const override {
    if (on(LockMutant::keepalive_follows_retries)) return !is_to_current_server;
    return ServiceRules::follows_redirect(call, is_to_current_server);
  }
  bool may_wait_in_session(const LockClientState& state) const override {
    // A client that never checks its session does not check it while it waits either.
    return on(LockMutant::waits_in_vain) || on(LockMutant::no_session_check) ||
           ServiceRules::may_wait_in_session(state);
  }
  bool must_renew_at_once(const LockClientState& state, bool is_reply_outdated) const override {
    return (on(LockMutant::renews_without_pause) && !state.jeopardy) ||
           ServiceRules::must_renew_at_once(state, is_reply_outdated);
  }
  bool may_withdraw(bool holds_lock) const override {
    return on(LockMutant::withdraws_held_lock) || ServiceRules::may_withdraw(holds_lock);
  }
  void abandon_session(LockClient& client, Context& context) const override {
    if (!on(LockMutant::timeout_keeps_session)) ServiceRules::abandon_session(client, context);
  }
  bool may_accept_lock(const LockClientState& state) const override {
    return on(LockMutant::no_session_check) || ServiceRules::may_accept_lock(state);
  }
  void request_release(LockClient& client, Context& context, Message release) const override {
    ServiceRules::request_release(client, context, std::move(release));
    if (on(LockMutant::forgets_release)) finish_release(client, context);
  }

  Token key_to_resume_with(const Attempt& attempt) const override {
    return on(RecipeMutant::keeps_old_place) ? attempt.place : ServiceRules::key_to_resume_with(attempt);
  }
  bool must_look_before_create(const Attempt& attempt) const override {
    return !on(RecipeMutant::makes_anew) && ServiceRules::must_look_before_create(attempt);
  }
  bool is_own_key(const Attempt& attempt, const ChildKey& key) const override {
    if (on(RecipeMutant::takes_old_keys) && attempt.place == Token{})
      return key.session.client == attempt.session.client && key.mark == attempt.mark;
    return ServiceRules::is_own_key(attempt, key);
  }
  bool excludes(const ChildKey& earlier, Mode mode) const override {
    return on(RecipeMutant::passes_readers) ? earlier.mode == Mode::exclusive : ServiceRules::excludes(earlier, mode);
  }
  const ChildKey* key_to_watch(std::span<const ChildKey> earlier, Mode mode) const override {
    if (!on(RecipeMutant::watches_first)) return ServiceRules::key_to_watch(earlier, mode);
    for (const ChildKey& key : earlier)
      if (excludes(key, mode)) return &key;
    return nullptr;
  }
  bool still_has_key(const Attempt& attempt, std::span<const ChildKey> keys) const override {
    return on(RecipeMutant::no_look_at_own) || ServiceRules::still_has_key(attempt, keys);
  }
  bool is_barrier_full(std::size_t arrived, std::uint32_t required) const override {
    return ServiceRules::is_barrier_full(on(RecipeMutant::passes_early) ? arrived + 1 : arrived, required);
  }

  Token token_to_persist(Token newest) const override {
    return on(LockMutant::fence_not_durable) ? Token{} : ServiceRules::token_to_persist(newest);
  }

 private:
  [[nodiscard]] bool on(LockMutant mutant) const { return of_nodes_.on(mutant); }
  [[nodiscard]] bool on(RecipeMutant mutant) const { return of_recipe_.on(mutant); }

  Mutants<LockMutant> of_nodes_;
  Mutants<RecipeMutant> of_recipe_;
};

class MutatedLockTableRules final : public LockTableRules {
 public:
  explicit MutatedLockTableRules(std::uint64_t mutants) : mutants_(mutants) {}

  bool is_expiry_valid(const LockSession& session, const Expire& expiry) const override {
    return on(TableMutant::expires_the_renewed) || LockTableRules::is_expiry_valid(session, expiry);
  }
  std::uint64_t delay_to_await(std::uint64_t begun) const override {
    return on(TableMutant::no_delay) ? 0 : LockTableRules::delay_to_await(begun);
  }
  bool has_free_permit(const LockRecord& lock) const override {
    return on(TableMutant::one_permit_too_many) ? lock.holders.size() <= lock.permits
                                                : LockTableRules::has_free_permit(lock);
  }
  bool may_skip_queue(const LockRecord& lock, Mode mode) const override {
    return on(TableMutant::waiters_overtaken) || (on(TableMutant::readers_overtake) && mode == Mode::shared) ||
           LockTableRules::may_skip_queue(lock, mode);
  }
  std::optional<std::vector<kv::SessionId>> deadlock_of(const LockTable& table, kv::SessionId asker) const override {
    if (on(TableMutant::chain_as_deadlock))
      for (const kv::SessionId holder : waits_for(table, asker))
        if (!waits_for(table, holder).empty()) return std::vector{asker, holder};
    return LockTableRules::deadlock_of(table, asker);
  }
  Token issue_token(Token& last, const LockRecord& lock) const override {
    if (on(TableMutant::token_forgotten) && lock.holders.empty() && lock.queue.empty()) return Token{1};
    return LockTableRules::issue_token(last, lock);
  }
  std::optional<kv::SessionId> session_to_drop(const LockRecord& lock, kv::SessionId asker) const override {
    const auto own = LockTableRules::session_to_drop(lock, asker);
    if (on(TableMutant::drops_anybodys) && !own && !lock.holders.empty()) return lock.holders.front().session;
    return own;
  }
  std::uint64_t count_after_drop(const LockHolder& holder) const override {
    return on(TableMutant::drops_all_at_once) ? 0 : LockTableRules::count_after_drop(holder);
  }
  void dequeue(LockChange& change, LockRecord& lock, kv::SessionId session, bool expired) const override {
    if (!on(TableMutant::dead_keep_their_place) || !expired) LockTableRules::dequeue(change, lock, session, expired);
  }
  std::uint64_t wake(LockChange& change, LockRecord& lock) const override {
    if (!on(TableMutant::wakes_everybody)) return LockTableRules::wake(change, lock);
    const std::uint64_t woken = lock.queue.size();
    while (!lock.queue.empty()) change.remove_waiter(lock, lock.queue.front().session, false);
    return woken;
  }
  void wake_after_waiter_left(LockChange& change, LockRecord& lock) const override {
    if (!on(TableMutant::leaver_wakes_nobody)) LockTableRules::wake_after_waiter_left(change, lock);
  }
  void notify(kv::Consequences& consequences, const LockWaiter& waiter, Token token) const override {
    if (!on(TableMutant::grants_in_silence)) LockTableRules::notify(consequences, waiter, token);
  }

 private:
  [[nodiscard]] bool on(TableMutant mutant) const { return mutants_.on(mutant); }

  Mutants<TableMutant> mutants_;
};

class MutatedKeyTableRules final : public KeyTableRules {
 public:
  explicit MutatedKeyTableRules(std::uint64_t mutants) : mutants_(mutants) {}

  std::uint64_t delay_to_await(std::uint64_t begun) const override {
    return on(KeyMutant::delay_forgotten) ? 0 : KeyTableRules::delay_to_await(begun);
  }
  Token token_of_new_key(Token revision, const ParentKey& parent) const override {
    return on(KeyMutant::sequence_as_token) ? Token{parent.sequence}
                                            : KeyTableRules::token_of_new_key(revision, parent);
  }
  bool is_free(const ParentKey& parent) const override {
    return on(KeyMutant::owner_lost) ? parent.delay == 0 : KeyTableRules::is_free(parent);
  }
  bool may_disown(const ParentKey& parent, kv::SessionId asker) const override {
    return on(KeyMutant::disowns_anybodys) || KeyTableRules::may_disown(parent, asker);
  }
  bool must_wait_for(const ParentKey* parent, Token key) const override {
    return on(KeyMutant::awaits_the_gone) || KeyTableRules::must_wait_for(parent, key);
  }
  std::vector<std::string> parents_to_clear(const LockSession& expired) const override {
    return on(KeyMutant::orphans_stay) ? std::vector<std::string>() : KeyTableRules::parents_to_clear(expired);
  }

 private:
  [[nodiscard]] bool on(KeyMutant mutant) const { return mutants_.on(mutant); }

  Mutants<KeyMutant> mutants_;
};

}  // namespace

std::shared_ptr<const ServiceRules> service_rules_with(const ServiceMutants& mutants) {
  if (mutants.of_nodes == 0 && mutants.of_recipe == 0) return std::make_shared<const ServiceRules>();
  return std::make_shared<const MutatedServiceRules>(mutants);
}

std::shared_ptr<const LockTableRules> lock_table_rules_with(const ServiceMutants& mutants) {
  if (mutants.of_table == 0) return std::make_shared<const LockTableRules>();
  return std::make_shared<const MutatedLockTableRules>(mutants.of_table);
}

std::shared_ptr<const KeyTableRules> key_table_rules_with(const ServiceMutants& mutants) {
  if (mutants.of_table == 0) return std::make_shared<const KeyTableRules>();
  return std::make_shared<const MutatedKeyTableRules>(mutants.of_table);
}

}  // namespace orrery::locking
