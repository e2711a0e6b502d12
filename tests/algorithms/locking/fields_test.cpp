// Corrupts each field that is compared with the reference model, and expects the rule about that field.
#include <doctest/doctest.h>

#include "algorithms/locking/protocol/lease/lease_client.hpp"
#include "algorithms/locking/protocol/lease/lease_server.hpp"
#include "algorithms/locking/protocol/service/lock_client.hpp"
#include "algorithms/locking/protocol/service/lock_server.hpp"
#include "algorithms/locking/protocol/storage.hpp"
#include "tests/support/corruption.hpp"

namespace orrery::locking::fields_test {
namespace {

using corruption::check;
using corruption::first_of;
using corruption::value_of;

const std::string contention = R"("workload": [
    {"clients": "c1", "ops": [{"at": "1s", "op": "acquire L"}, {"op": "write R x"}]},
    {"clients": "c2", "ops": [{"at": "1500ms", "op": "acquire L"}]}],
    "faults": [{"at": "2s", "crash": "c1", "for": "5s"}])";
const corruption::Setup leases{"lease-lock", R"("nodes": 2, "acks": 1, "fencing": true)", contention};
const corruption::Setup locks{"raft-lock", R"("ttl": "2s", "lock_delay": "1s")", contention};
const corruption::Setup keys{"session-lock", R"("recipe": "sequence")", contention};
const corruption::Setup owners{"session-lock", R"("recipe": "ownership")", contention};

TEST_CASE("a corrupt field of a lease server violates its rule") {
  const auto select = [](const LeaseServer& node, const Step&) {
    return node.state.waiting.empty() ? nullptr : &node.state;
  };
  check<LeaseServer, LeaseServerState>(
      leases, select,
      {
          {"boot", "lock.restarts_from_disk", [](auto& s) { ++s.boot; }},
          {"primary", "lock.follows_newest_epoch", [](auto& s) { s.primary = no_node; }},
          {"table.last", "lock.grants_what_is_free", [](auto& s) { ++s.table.last; }},
          {"offset", "lock.replicates_in_order", [](auto& s) { ++s.offset; }},
          {"replicas.size", "lock.replicates_in_order", [](auto& s) { s.replicas.clear(); }},
          {"replicas.node", "lock.replicates_in_order", [](auto& s) { s.replicas[0].node = no_node; }},
          {"replicas.boot", "lock.replicates_in_order", [](auto& s) { ++s.replicas[0].boot; }},
          {"durable", "lock.answers_when_safe", [](auto& s) { ++s.durable; }},
          {"replicas.offset", "lock.answers_when_safe", [](auto& s) { ++s.replicas[0].offset; }},
          {"waiting.size", "lock.answers_when_safe", [](auto& s) { s.waiting.clear(); }},
      });
}

TEST_CASE("a corrupt field of a lease server's pending reply violates its rule") {
  const auto select = [](const LeaseServer& node, const Step&) { return first_of(node.state.waiting); };
  check<LeaseServer, Waiting>(
      leases, select,
      {
          {"waiting.reply.round", "lock.answer_fits_question", [](auto& s) { ++s.reply.round; }},
          {"waiting.client", "lock.answers_when_safe", [](auto& s) { ++s.client.value; }},
          {"waiting.offset", "lock.answers_when_safe", [](auto& s) { ++s.offset; }},
          {"waiting.lsn", "lock.answers_when_safe", [](auto& s) { ++s.lsn; }},
          {"waiting.promise", "lock.answers_when_safe", [](auto& s) { s.promise = {}; }},
          {"waiting.lock", "lock.answers_when_safe", [](auto& s) { s.lock += "x"; }},
          {"waiting.token", "lock.answers_when_safe", [](auto& s) { ++s.token; }},
      });
}

TEST_CASE("a corrupt field of a lease client violates its rule") {
  const auto select = [](const LeaseClient& node, const Step&) { return node.state.asking ? &node.state : nullptr; };
  check<LeaseClient, LeaseClientState>(
      leases, select,
      {
          {"boot", "lock.answer_fits_question", [](auto& s) { ++s.boot; }},
          {"serial", "lock.answer_fits_question", [](auto& s) { ++s.serial; }},
          {"rounds", "lock.answer_fits_question", [](auto& s) { ++s.rounds; }},
          {"asking", "lock.answer_fits_question", [](auto& s) { s.asking = {}; }},
          {"primary", "lock.asks_again", [](auto& s) { s.primary = no_node; }},
          {"doing", "lock.asks_again", [](auto& s) { s.doing = {}; }},
          {"held.size", "lock.belief_ends_on_time", [](auto& s) { s.held.emplace_back(); }},
          {"renewing.size", "lock.renews_what_it_holds", [](auto& s) { s.renewing.emplace_back(); }},
      });
}

TEST_CASE("a corrupt field of a held lease violates its rule") {
  const auto select = [](const LeaseClient& node, const Step&) { return first_of(node.state.held); };
  check<LeaseClient, Held>(leases, select,
                           {
                               {"held.lock", "lock.taken_by_quorum", [](auto& s) { s.lock += "x"; }},
                               {"held.owner", "lock.taken_by_quorum", [](auto& s) { s.owner = {}; }},
                               {"held.token", "lock.writes_under_own_lock", [](auto& s) { ++s.token; }},
                               {"held.until", "lock.belief_ends_on_time", [](auto& s) { s.until += Duration(1); }},
                               {"held.believes", "lock.belief_ends_on_time", [](auto& s) { s.believes ^= true; }},
                           });
}

TEST_CASE("a corrupt field of a lease client's request violates its rule") {
  const auto select = [](const LeaseClient& node, const Step&) { return value_of(node.state.asking); };
  check<LeaseClient, Round>(leases, select,
                            {
                                {"round.number", "lock.answer_fits_question", [](auto& s) { ++s.number; }},
                                {"round.answered", "lock.answer_fits_question", [](auto& s) { s.answered = s.asked; }},
                                {"round.kind", "lock.taken_by_quorum", [](auto& s) { s.kind = Round::Kind::free; }},
                                {"round.lock", "lock.taken_by_quorum", [](auto& s) { s.lock += "x"; }},
                                {"round.owner", "lock.taken_by_quorum", [](auto& s) { s.owner = {}; }},
                                {"round.yes", "lock.taken_by_quorum", [](auto& s) { ++s.yes; }},
                                {"round.no", "lock.taken_by_quorum", [](auto& s) { ++s.no; }},
                                {"round.token", "lock.taken_by_quorum", [](auto& s) { ++s.token; }},
                                {"round.began", "lock.belief_ends_on_time", [](auto& s) { s.began += Duration(1); }},
                            });
}

TEST_CASE("a corrupt field of a lease client's operation violates its rule") {
  const auto select = [](const LeaseClient& node, const Step&) { return value_of(node.state.doing); };
  check<LeaseClient, Doing>(leases, select,
                            {
                                {"doing.operation", "lock.answer_fits_question", [](auto& s) { ++s.operation; }},
                                {"doing.round", "lock.answer_fits_question", [](auto& s) { ++s.round; }},
                                {"doing.command", "lock.asks_again", [](auto& s) { s.command = {}; }},
                                {"doing.attempts", "lock.asks_again", [](auto& s) { ++s.attempts; }},
                            });
}

TEST_CASE("a corrupt field of the fenced storage violates its rule") {
  const auto select_all = [](const Storage& node, const Step&) { return node.state.empty() ? nullptr : &node.state; };
  check<Storage, Resources>(leases, select_all, {{"resources.size", "lock.writes_kept", [](auto& s) { s.clear(); }}});
  const auto select = [](const Storage& node, const Step&) {
    return node.state.empty() ? nullptr : &*node.state.begin();
  };
  check<Storage, Resource>(leases, select,
                           {
                               {"max_token", "lock.fences_older_tokens", [](auto& s) { ++s.max_token; }},
                               {"name", "lock.writes_kept", [](auto& s) { s.name += "x"; }},
                               {"value", "lock.writes_kept", [](auto& s) { s.value += "x"; }},
                               {"writer", "lock.writes_kept", [](auto& s) { s.writer = no_node; }},
                               {"pending.size", "lock.writes_kept", [](auto& s) { s.pending.clear(); }},
                               {"pending.lsn", "lock.writes_kept", [](auto& s) { ++s.pending[0].lsn; }},
                               {"pending.client", "lock.writes_kept", [](auto& s) { s.pending[0].client = no_node; }},
                               {"pending.write", "lock.writes_kept", [](auto& s) { ++s.pending[0].write.round; }},
                           });
}

TEST_CASE("a corrupt field of a lock client violates its rule") {
  const auto select = [](const LockClient& node, const Step&) { return node.state.open ? &node.state : nullptr; };
  check<LockClient, LockClientState>(
      locks, select,
      {
          {"boot + sessions", "lock.answer_fits_question", [](auto& s) { ++s.sessions; }},
          {"serial", "lock.answer_fits_question", [](auto& s) { ++s.serial; }},
          {"beats", "lock.answer_fits_question", [](auto& s) { ++s.beats; }},
          {"rounds", "lock.answer_fits_question", [](auto& s) { ++s.rounds; }},
          {"server", "lock.asks_again", [](auto& s) { s.server = no_node; }},
          {"call", "lock.asks_again", [](auto& s) { s.call = {}; }},
          {"doing", "lock.asks_again", [](auto& s) { s.doing = {}; }},
          {"beat", "lock.renews_what_it_holds", [](auto& s) { s.beat = s.call; }},
          {"open", "lock.belief_ends_on_time", [](auto& s) { s.open ^= true; }},
          {"until", "lock.belief_ends_on_time", [](auto& s) { s.until += Duration(1); }},
          {"jeopardy", "lock.belief_ends_on_time", [](auto& s) { s.jeopardy ^= true; }},
          {"held.size", "lock.belief_ends_on_time", [](auto& s) { s.held.emplace_back(); }},
      });
}

TEST_CASE("a corrupt field of a held lock violates its rule") {
  const auto select = [](const LockClient& node, const Step&) { return first_of(node.state.held); };
  check<LockClient, LockHeld>(locks, select,
                              {
                                  {"held.lock", "lock.follows_recipe", [](auto& s) { s.lock += "x"; }},
                                  {"held.token", "lock.writes_under_own_lock", [](auto& s) { ++s.token; }},
                                  {"held.count", "lock.release_seen_through", [](auto& s) { ++s.count; }},
                                  {"held.believes", "lock.belief_ends_on_time", [](auto& s) { s.believes ^= true; }},
                              });
}

TEST_CASE("a corrupt field of a lock client's request violates its rule") {
  const auto select = [](const LockClient& node, const Step&) { return value_of(node.state.call); };
  check<LockClient, Call>(locks, select,
                          {
                              {"call.session", "lock.answer_fits_question", [](auto& s) { s.session = {}; }},
                              {"call.serial", "lock.answer_fits_question", [](auto& s) { ++s.serial; }},
                              {"call.command", "lock.asks_again", [](auto& s) { s.command = {}; }},
                              {"call.redirections", "lock.asks_again", [](auto& s) { ++s.redirections; }},
                              {"call.began", "lock.belief_ends_on_time", [](auto& s) { s.began += Duration(1); }},
                          });
}

TEST_CASE("a corrupt field of a lock client's operation violates its rule") {
  const auto select = [](const LockClient& node, const Step&) {
    return node.state.open ? value_of(node.state.doing) : nullptr;
  };
  check<LockClient, LockDoing>(
      keys, select,
      {
          {"doing.operation", "lock.answer_fits_question", [](auto& s) { ++s.operation; }},
          {"doing.round", "lock.answer_fits_question", [](auto& s) { ++s.round; }},
          {"doing.command", "lock.asks_again", [](auto& s) { s.command = {}; }},
          {"doing.leaving", "lock.failed_attempt_undone", [](auto& s) { s.leaving ^= true; }},
          {"doing.attempt.wanted", "lock.follows_recipe", [](auto& s) { s.attempt.wanted = {}; }},
          {"doing.attempt.mark", "lock.follows_recipe", [](auto& s) { ++s.attempt.mark; }},
          {"doing.attempt.doubtful", "lock.follows_recipe", [](auto& s) { s.attempt.doubtful ^= true; }},
          {"doing.attempt.session", "lock.follows_recipe", [](auto& s) { s.attempt.session = {}; }},
          {"doing.attempt.place", "lock.follows_recipe", [](auto& s) { ++s.attempt.place; }},
      });
}

TEST_CASE("a corrupt field of the lock table violates its rule") {
  const auto select = [](const LockServer& node, const Step&) {
    return node.lock_table()->places > 0 ? node.lock_table() : nullptr;
  };
  check<LockServer, LockTable>(
      locks, select,
      {
          {"last", "lock.grants_what_is_free", [](auto& s) { ++s.last; }},
          {"locks.permits", "lock.grants_what_is_free", [](auto& s) { ++s.locks.write("L").permits; }},
          {"locks.queue.serial", "lock.wakes_who_waits", [](auto& s) { ++s.locks.write("L").queue[0].serial; }},
          {"sessions.locks", "lock.sessions_follow_log", [](auto& s) { s.sessions.all.write()[0].locks.clear(); }},
          {"delays", "lock.delay_ends_on_time", [](auto& s) { ++s.delays; }},
          {"delayed.size", "lock.delay_ends_on_time", [](auto& s) { s.delayed.emplace_back(); }},
      });
}

TEST_CASE("a corrupt field of a lock-delay violates its rule") {
  const auto select = [](const LockServer& node, const Step&) { return first_of(node.delayed()); };
  check<LockServer, EndDelay>(locks, select,
                              {
                                  {"delayed.lock", "lock.delay_ends_on_time", [](auto& s) { s.lock += "x"; }},
                                  {"delayed.delay", "lock.delay_ends_on_time", [](auto& s) { ++s.delay; }},
                              });
}

TEST_CASE("a corrupt field of the key table violates its rule") {
  const auto select = [](const LockServer& node, const Step&) {
    return node.key_table()->parents.find("L") != nullptr ? node.key_table() : nullptr;
  };
  check<LockServer, KeyTable>(
      owners, select,
      {
          {"revision", "lock.keys_follow_log", [](auto& s) { ++s.revision; }},
          {"parents.index", "lock.keys_follow_log", [](auto& s) { ++s.parents.write("L").index; }},
          {"delays", "lock.delay_ends_on_time", [](auto& s) { ++s.delays; }},
      });
}

TEST_CASE("a corrupt field of a parent key violates its rule") {
  const auto select = [](const LockServer& node, const Step&) {
    const ParentKey* parent = node.key_table()->parents.find("L");
    return parent != nullptr && !parent->watchers.empty() ? parent : nullptr;
  };
  check<LockServer, ParentKey>(
      keys, select,
      {
          {"parents.flag", "lock.keys_follow_log", [](auto& s) { s.flag ^= true; }},
          {"parents.sequence", "lock.keys_follow_log", [](auto& s) { ++s.sequence; }},
          {"parents.children.key", "lock.keys_follow_log", [](auto& s) { ++s.children[0].key.mark; }},
          {"parents.children.entitled", "lock.grants_what_is_free", [](auto& s) { s.children[1].entitled = true; }},
          {"parents.watchers.size", "lock.wakes_who_waits", [](auto& s) { s.watchers.clear(); }},
          {"parents.watchers", "lock.wakes_who_waits", [](auto& s) { ++s.watchers[0].serial; }},
      });
}

TEST_CASE("a corrupt field of the lock service's leader violates its rule") {
  const auto select = [](const LockServer& node, const Step&) {
    return node.watch_state().term != raft::Term{} ? &node.watch_state() : nullptr;
  };
  check<LockServer, Watch>(locks, select,
                           {
                               {"watch.term", "lock.expires_on_time", [](auto& s) { ++s.term; }},
                               {"watch.noted", "lock.time_left_noted", [](auto& s) { s.noted += Duration(1); }},
                           });
}

}  // namespace
}  // namespace orrery::locking::fields_test
