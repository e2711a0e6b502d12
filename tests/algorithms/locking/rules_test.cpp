// Tables for the rules of leases, Redlock, the lock services and their recipes.
#include "algorithms/locking/protocol/lease/rules.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/locking/protocol/service/rules.hpp"
#include "algorithms/locking/protocol/service/table_rules.hpp"

namespace orrery::locking::rules_test {

using namespace std::chrono_literals;

const Owner alice{NodeId{1}, 1, 1};
const Owner alice_later{NodeId{1}, 1, 2};
const kv::SessionId first{NodeId{1}, 1};
const kv::SessionId second{NodeId{2}, 1};

TEST_CASE("the storage rejects only tokens below the newest, which it persists") {
  for (const std::uint64_t token : {1U, 2U, 3U}) CHECK(StorageRules().is_stale(Token{token}, Token{2}) == (token == 1));
  CHECK(StorageRules().token_to_persist(Token{2}) == Token{2});
}

TEST_CASE("only the attempt that holds a lease extends or releases it, and only until it expires") {
  const LeaseRules rules;
  LeaseTable table;
  const Lease lease = table.take("L", alice, 10s, 0s);
  for (const Owner& asker : {alice, alice_later}) {
    CHECK(rules.may_release(lease, asker) == (asker == alice));
    CHECK(rules.lease_to_extend(table, {1, "L", asker, 10s}).has_value() == (asker == alice));
  }
  CHECK(rules.remove_expired(table, 10s - 1ns).empty());
  CHECK(rules.remove_expired(table, 10s).size() == 1);
  CHECK_FALSE(rules.lease_to_extend(table, {1, "L", alice, 10s}).has_value());
}

TEST_CASE("a server delays its restart only if it has forgotten its leases") {
  struct Row {
    Persistence persistence;
    bool delayed_restart, restarted, delays;
  };
  for (const Row& row : {Row{Persistence::none, true, true, true},
                         {Persistence::none, true, false, false},
                         {Persistence::none, false, true, false},
                         {Persistence::always, true, true, false}}) {
    LeaseOptions options;
    options.persistence = row.persistence;
    options.delayed_restart = row.delayed_restart;
    CHECK(LeaseRules().must_delay_restart(options, row.restarted) == row.delays);
  }
}

TEST_CASE("a new primary skips the tokens that it may not know of") {
  struct Row {
    Persistence persistence;
    bool has_replicas;
    std::uint64_t epoch, last;
  };
  for (const Row& row : {Row{Persistence::always, false, 3, 7},
                         {Persistence::always, true, 3, 2'000'000},
                         {Persistence::none, false, 3, 2'000'000},
                         {Persistence::none, true, 1, 7}}) {
    LeaseOptions options;
    options.persistence = row.persistence;
    CHECK(LeaseRules().last_token_at_takeover(options, row.epoch, Token{7}, row.has_replicas) == Token{row.last});
  }
}

TEST_CASE("a server compares epochs, offsets and log positions with its own") {
  const LeaseRules rules;
  for (const std::uint64_t other : {1U, 2U, 3U, 4U}) {
    CHECK(rules.is_stale_epoch(2, other) == (other == 1));
    CHECK(rules.is_next_change(2, other) == (other == 3));
    CHECK(rules.is_on_disk(Lsn{other}, Lsn{2}) == (other <= 2));
  }
}

TEST_CASE("Redlock needs a majority unless the options say otherwise, and a primary decides alone") {
  struct Row {
    bool independent;
    std::uint32_t servers, option, quorum;
  };
  for (const Row& row : {Row{true, 5, 0, 3}, {true, 4, 0, 3}, {true, 1, 0, 1}, {true, 5, 4, 4}, {false, 3, 0, 1}}) {
    LeaseConfig config;
    config.independent = row.independent;
    config.servers.resize(row.servers);
    config.options.quorum = row.option;
    CHECK(LeaseRules().quorum(config) == row.quorum);
  }
}

TEST_CASE("a lease client counts each server once, tries them in turn and unlocks them all") {
  const LeaseRules rules;
  const std::vector servers{NodeId{0}, NodeId{1}, NodeId{2}};
  Round round;
  round.number = 1;
  round.answered = {NodeId{1}};
  for (const NodeId server : servers) {
    CHECK(rules.is_reply_to(round, {server.value, LeaseStatus::done, {}, no_node}) == (server.value == 1));
    CHECK(rules.counts_reply(round, server) == (server.value != 1));
    CHECK(rules.next_server(servers, server).value == (server.value + 1) % 3);
  }
  CHECK(rules.servers_to_unlock(servers).size() == 3);
}

TEST_CASE("a client relies on a lease from its request until its own deadline") {
  const LeaseRules rules;
  CHECK(rules.lease_start(Monotonic(1s), Monotonic(2s)) == Monotonic(1s));
  const Held held{"L", alice, Token{1}, Monotonic(10s), true};
  for (const Duration now : {9s, 10s, 11s}) {
    CHECK(rules.has_lapsed(held, Monotonic(now)) == (now >= 10s));
    CHECK(rules.outlasts_missed_renewal(held, Monotonic(now)) == (now < 10s));
    CHECK(rules.end_after_renewal(held, Monotonic(now)) == Monotonic(now == 11s ? 11s : 10s));
  }
  for (const bool believes : {false, true}) {
    const Held lease{"L", alice, Token{1}, Monotonic(10s), believes};
    LeaseOptions options;
    CHECK(rules.deadline(lease).has_value() == believes);
    CHECK(rules.must_renew(lease) == believes);
    CHECK(rules.may_write(options, lease));
    options.check_before_write = true;
    CHECK(rules.may_write(options, lease) == believes);
  }
}

TEST_CASE("a leader waits out a whole ttl or lock-delay, and a renewal voids its expiry") {
  const ServiceRules rules;
  const LockSession session{first, 3s, 3s, 2, {}};
  for (const Duration waited : {0s, 2s, 3s}) {
    for (const bool is_new : {false, true}) CHECK(rules.has_timed_out(session, waited, is_new) == (waited == 3s));
    CHECK(rules.time_left(session, waited) == 3s - waited);
    CHECK(rules.is_delay_over(waited, 3s) == (waited == 3s));
  }
  for (const std::uint64_t renewals : {1U, 2U})
    CHECK(SessionRules().is_expiry_valid(session, {first, renewals}) == (renewals == 2));
}

TEST_CASE("a client waits for and accepts locks only in an open session") {
  const ServiceRules rules;
  CHECK(rules.session_start(Monotonic(1s), Monotonic(2s)) == Monotonic(1s));
  for (const bool open : {false, true}) {
    LockClientState state;
    state.open = open;
    CHECK(rules.session_deadline(state).has_value() == open);
    CHECK(rules.may_wait_in_session(state) == open);
    CHECK(rules.may_accept_lock(state) == open);
  }
}

TEST_CASE("which modes can hold a lock together") {
  using enum Mode;
  struct Row {
    std::vector<Mode> held;
    Mode wanted;
    bool compatible;
  };
  for (const Row& row : {Row{{}, exclusive, true},
                         {{}, together, false},
                         {{exclusive}, exclusive, false},
                         {{exclusive}, shared, false},
                         {{shared}, exclusive, false},
                         {{shared, shared}, shared, true},
                         {{permit}, permit, true},
                         {{permit, permit}, permit, false}}) {
    LockRecord lock;
    lock.permits = 2;
    for (const Mode mode : row.held) lock.holders.push_back({first, mode, {}, 1});
    CHECK(LockTableRules().is_compatible(lock, row.wanted) == row.compatible);
    lock.delay = 1;
    CHECK_FALSE(LockTableRules().is_compatible(lock, row.wanted));
  }
}

TEST_CASE("nobody overtakes a waiter, and a release undoes one of the requester's own acquisitions") {
  const LockTableRules rules;
  LockRecord lock{"L", 1, {{first, Mode::shared, Token{1}, 2}}, {}, 0};
  CHECK(rules.may_skip_queue(lock, Mode::shared));
  CHECK(rules.count_after_drop(lock.holders.front()) == 1);
  CHECK_FALSE(rules.session_to_drop(lock, second).has_value());
  lock.queue.push_back({second, {}, Mode::exclusive, 1});
  CHECK_FALSE(rules.may_skip_queue(lock, Mode::shared));
  for (const kv::SessionId asker : {first, second}) CHECK(rules.session_to_drop(lock, asker) == std::optional(asker));
}

TEST_CASE("a key is free without owner and delay, and only a key that exists is waited for") {
  const KeyTableRules rules;
  ParentKey parent;
  for (const std::uint64_t owned : {0U, 1U})
    for (const std::uint64_t delay : {0U, 1U}) {
      parent.owned = Token{owned};
      parent.delay = delay;
      CHECK(rules.is_free(parent) == (owned == 0 && delay == 0));
    }
  parent.children.push_back({{first, Mode::exclusive, 0, 1, Token{5}, 1}, true});
  for (const std::uint64_t key : {4U, 5U}) CHECK(rules.must_wait_for(&parent, Token{key}) == (key == 5));
  CHECK_FALSE(rules.must_wait_for(nullptr, Token{5}));
}

TEST_CASE("a waiter watches the nearest earlier key that excludes it") {
  using enum Mode;
  struct Row {
    std::vector<Mode> earlier;
    Mode wanted;
    std::uint64_t watched;  ///< counts from 1; 0: none
  };
  for (const Row& row : {Row{{}, exclusive, 0},
                         {{exclusive, exclusive}, exclusive, 2},
                         {{exclusive, shared}, exclusive, 2},
                         {{exclusive, shared}, shared, 1},
                         {{shared, shared}, shared, 0}}) {
    std::vector<ChildKey> keys;
    keys.reserve(row.earlier.size());
    for (const Mode mode : row.earlier) keys.push_back({first, mode, 0, 1, {}, keys.size() + 1});
    const ChildKey* key = RecipeRules().key_to_watch(keys, row.wanted);
    CHECK((key == nullptr ? 0 : key->sequence) == row.watched);
  }
}

TEST_CASE("a client knows its key by revision, or else by session and mark") {
  struct Row {
    kv::SessionId session;
    std::uint64_t mark, place;
    bool own;
  };
  const ChildKey key{first, Mode::exclusive, 7, 1, Token{5}, 1};
  for (const Row& row : {Row{first, 7, 0, true},
                         {first, 8, 0, false},
                         {{first.client, 2}, 7, 0, false},
                         {first, 7, 5, true},
                         {first, 7, 6, false}}) {
    const Attempt attempt{{}, row.session, row.mark, false, Token{row.place}};
    CHECK(RecipeRules().is_own_key(attempt, key) == row.own);
    CHECK(RecipeRules().still_has_key(attempt, {&key, 1}) == (row.place == 5));
  }
}

TEST_CASE("a barrier opens when the last client arrives") {
  for (const std::uint32_t arrived : {2U, 3U, 4U}) CHECK(RecipeRules().is_barrier_full(arrived, 3) == (arrived >= 3));
}

}  // namespace orrery::locking::rules_test
