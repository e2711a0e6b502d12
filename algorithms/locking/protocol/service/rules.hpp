// The decisions of a lock service's leader, its clients and their recipes, each with its reason. "Chubby" is Burrows,
// "The Chubby lock service for loosely-coupled distributed systems" (2006), and "ZooKeeper" is its "Recipes and
// Solutions". Rules are virtual only so that a test can replace one with a bug. The tables' are in table_rules.hpp.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "algorithms/kv/machine.hpp"
#include "algorithms/locking/protocol/service/key_commands.hpp"
#include "algorithms/locking/protocol/service/lock_client.hpp"
#include "algorithms/locking/protocol/service/recipe.hpp"
#include "algorithms/locking/protocol/service/sessions.hpp"
#include "algorithms/locking/protocol/storage_rules.hpp"
#include "algorithms/raft/server.hpp"

namespace orrery::locking {

class LockServerRules {
 public:
  virtual ~LockServerRules() = default;

  /// Raft also gets a request that it has already applied: the reply may have been lost, and Raft repeats it.
  virtual void forward_to_raft(raft::Server& server, Context& context, NodeId from, const Message& message) const {
    server.on_message(context, from, message);
  }
  /// Chubby §2.9: a session gets its whole ttl, even if this leader has just found it in the table (`is_new`), because
  /// the previous leader may have renewed it a moment ago.
  [[nodiscard]] virtual bool has_timed_out(const LockSession& session, Duration silent, bool /*is_new*/) const {
    return silent >= session.ttl;
  }
  /// Only an entry in the log frees a dead client's locks. It names the renewals seen, so that a later one voids it.
  virtual void propose_expiry(const LockSession& session, std::vector<Message>& proposals) const {
    proposals.push_back(Message::of(Expire{session.id, session.renewals}));
  }
  /// etcd's lease checkpoints: the next leader continues from here, or frequent elections would keep a session alive.
  [[nodiscard]] virtual Duration time_left(const LockSession& session, Duration silent) const {
    return session.ttl - silent;
  }
  /// Chubby §2.4. A leader counts from when it first saw the delay, which is never before the delay began.
  [[nodiscard]] virtual bool is_delay_over(Duration waited, Duration lock_delay) const { return waited >= lock_delay; }
};

class LockClientRules {
 public:
  virtual ~LockClientRules() = default;

  /// Gray and Cheriton (1989): the client times its session from its request. The leader cannot have started counting
  /// earlier, so the session ends at the client first, however long the reply takes.
  [[nodiscard]] virtual Monotonic session_start(Monotonic requested, Monotonic /*replied*/) const { return requested; }
  /// Chubby §2.8: the client doubts its session by its own clock, since news of the expiry may never reach it.
  /// Returns nothing if there is no session to doubt.
  [[nodiscard]] virtual std::optional<Monotonic> session_deadline(const LockClientState& state) const {
    return state.open ? std::optional(state.until) : std::nullopt;
  }
  /// Chubby §2.8: in jeopardy, the service may already have granted the client's locks to others.
  virtual void suspend_locks(LockClient& client, Context& context) const { client.lose_beliefs(context, "jeopardy"); }
  /// A request that waits for a lock gets no reply, so it tries every server in turn, dead ones too. Keepalives must
  /// not follow it there.
  [[nodiscard]] virtual NodeId keepalive_server(const LockClientState& state) const {
    return state.leader == no_node ? state.server : state.leader;
  }

  /// A redirect to the server that the client already uses is usually a duplicate. But another request may have
  /// changed the server since a keepalive was sent, and a keepalive is not retried until the next one is due.
  [[nodiscard]] virtual bool follows_redirect(const Call& call, bool is_to_current_server) const {
    return !is_to_current_server || (call.command.as<KeepAlive>() != nullptr && call.redirections == 0);
  }

  /// One keepalive per `renew` is enough, unless its reply came too late to show that the session is alive now.
  [[nodiscard]] virtual bool must_renew_at_once(const LockClientState& /*state*/, bool is_reply_outdated) const {
    return is_reply_outdated;
  }
  /// A client that gives up a second acquisition cannot tell whether it was applied, so a release could undo the first.
  [[nodiscard]] virtual bool may_withdraw(bool holds_lock) const { return !holds_lock; }
  /// A request that timed out may have left the client a place in a lock, which only the end of the session frees.
  virtual void abandon_session(LockClient& client, Context& context) const {
    client.lose_session(context, "abandoned");
  }
  /// Nobody renews a session that the client has given up, so waiting in it could last forever (etcd#19597).
  [[nodiscard]] virtual bool may_wait_in_session(const LockClientState& state) const { return state.open; }
  /// A session can end while its client waits, and the grant ends with it (etcd#11456).
  [[nodiscard]] virtual bool may_accept_lock(const LockClientState& state) const { return state.open; }
  /// A release can be lost, and the lock would then stay held for as long as the session is renewed.
  /// So the operation stays open, and the request is retried, until the reply arrives.
  virtual void request_release(LockClient& client, Context& context, Message release) const {
    client.ask(context, std::move(release));
  }

 protected:
  /// For overrides, which do not inherit this class's access to the client.
  static void finish_release(LockClient& client, Context& context) { client.finish_release(context); }
};

class RecipeRules {
 public:
  virtual ~RecipeRules() = default;

  /// An attempt that begins again has no key: the one that it had was deleted with its session.
  [[nodiscard]] virtual Token key_to_resume_with(const Attempt& /*attempt*/) const { return {}; }
  /// ZooKeeper's note on GUIDs: an unanswered create may have succeeded, and a second key would orphan the first.
  [[nodiscard]] virtual bool must_look_before_create(const Attempt& attempt) const { return attempt.doubtful; }
  /// An attempt keeps its mark across sessions, but a key of an earlier session is about to be deleted.
  [[nodiscard]] virtual bool is_own_key(const Attempt& attempt, const ChildKey& key) const {
    if (attempt.place != Token{}) return key.created == attempt.place;
    return key.session == attempt.session && key.mark == attempt.mark;
  }
  /// ZooKeeper, "Shared Locks": a writer waits for every earlier key, and a reader only for earlier writers.
  [[nodiscard]] virtual bool excludes(const ChildKey& earlier, Mode mode) const {
    return earlier.mode == Mode::exclusive || mode == Mode::exclusive;
  }
  /// ZooKeeper, "Locks": a client watches the nearest earlier key that excludes it, so that a release does not wake
  /// the whole queue. Returns null if there is none, which means that the client has the lock.
  [[nodiscard]] virtual const ChildKey* key_to_watch(std::span<const ChildKey> earlier, Mode mode) const {
    const auto nearest =
        std::find_if(earlier.rbegin(), earlier.rend(), [&](const ChildKey& key) { return excludes(key, mode); });
    return nearest == earlier.rend() ? nullptr : &*nearest;
  }
  /// etcd#11456: that no older key is left proves nothing if the client's own key has expired too.
  [[nodiscard]] virtual bool still_has_key(const Attempt& attempt, std::span<const ChildKey> keys) const {
    return std::any_of(keys.begin(), keys.end(), [&](const ChildKey& key) { return key.created == attempt.place; });
  }
  /// ZooKeeper, "Double Barriers": the last client to arrive opens the barrier.
  [[nodiscard]] virtual bool is_barrier_full(std::size_t arrived, std::uint32_t required) const {
    return arrived >= required;
  }
};

struct ServiceRules : LockServerRules, LockClientRules, RecipeRules, StorageRules {};

}  // namespace orrery::locking
