// Each rule of the lock specification: what a correct lock may do, and the smallest history that violates it.
#include "algorithms/spec/lock_checker.hpp"

#include <chrono>

#include <doctest/doctest.h>

#include "tests/algorithms/spec/scripted_records.hpp"

namespace orrery::spec::scripted::lock_checker_test {

using namespace std::chrono_literals;

namespace {

LockRecord held(std::optional<Duration> lease = {}) { return {.state = LockState::held, .lease = lease}; }
LockRecord granted(std::string client, std::optional<Duration> lease = {}, std::optional<std::uint64_t> token = {}) {
  return {.state = LockState::granted, .client = std::move(client), .token = token, .lease = lease};
}
LockRecord freed(std::string client) { return {.state = LockState::freed, .client = std::move(client)}; }
LockRecord lock_record(LockState state, std::optional<std::uint64_t> token = {}) {
  return {.state = state, .token = token};
}

}  // namespace

TEST_CASE("lock records: a second holder is a violation at the moment of overlap") {
  Script run(make_lock_checker());
  run.report(n1, held(1s));
  run.wait(500ms);
  SUBCASE("of the same lock") {
    run.report(n2, held(1s));
    REQUIRE(run.violated() == "lock.belief_exclusion overlap");
    CHECK(run.evidence() == "n2 acquires lock while n1 holds it, with 498 ms of its lease left");
    CHECK(run.cites() == ViolationCitations{.events = {1}, .nodes = {n1, n2}, .keys = {"lock"}, .reason = "overlap"});
  }
  SUBCASE("on the same node") {
    run.report(n1, LockRecord{.state = LockState::held, .client = "thread 2"});
    CHECK(run.violated() == "lock.belief_exclusion overlap");
  }
  SUBCASE("with the same name on another node") {
    run.report(n2, LockRecord{.state = LockState::held, .client = "n1"});
    CHECK(run.violated() == "lock.belief_exclusion overlap");
  }
  SUBCASE("after the first lease, if that was renewed") {
    run.report(n1, held(1s));
    run.wait(700ms);
    run.report(n2, held());
    CHECK(run.violated() == "lock.belief_exclusion overlap");
  }
}

TEST_CASE("lock records: a lock may change hands") {
  Script run(make_lock_checker());
  run.report(n1, held(1s));
  SUBCASE("after a release") { run.report(n1, lock_record(LockState::released)); }
  SUBCASE("after the lease") { run.wait(1s); }
  SUBCASE("after a crash") { run.stop(n1); }
  SUBCASE("after a restart") { run.restart(n1); }
  run.report(n2, held(1s));
  run.report(n3, LockRecord{.state = LockState::held, .name = "another"});
  run.report(n3, held(-1ms));  // a reply that came too late
  run.report(n2, held(1s));
  CHECK(run.violated() == "");
}

TEST_CASE("lock records: a paused holder is checked when it resumes") {
  Script run(make_lock_checker());
  run.report(n1, held(1s));
  run.stop(n1);
  run.report(n2, held(1s));
  run.report(n2, lock_record(LockState::released));
  SUBCASE("within its lease") {
    run.resume(n1);
    CHECK(run.violated() == "lock.belief_exclusion resumed");
  }
  SUBCASE("after its lease") {
    run.wait(1s);
    run.resume(n1);
    CHECK(run.violated() == "");
  }
}

TEST_CASE("lock records: a semaphore has as many holders as permits, and a writer excludes readers") {
  Script run(make_lock_checker());
  const auto with_permits = [](std::uint64_t count) { return LockRecord{.state = LockState::held, .permits = count}; };
  std::uint64_t first_two = 2;
  std::uint64_t third = 2;
  SUBCASE("semaphore") {}
  SUBCASE("readers") {
    first_two = 0;
    third = 1;
  }
  run.report(n1, with_permits(first_two));
  run.report(n2, with_permits(first_two));
  CHECK(run.violated() == "");
  run.report(n3, with_permits(third));
  CHECK(run.violated() == "lock.belief_exclusion overlap");
}

TEST_CASE("lock records: an expired lease is not renewed after another client has held the lock") {
  Script run(make_lock_checker());
  run.report(n1, held(1s));
  run.wait(2s);
  run.report(n1, held(1s));  // nobody came in between
  run.wait(2s);
  run.report(n2, held(1s));
  run.report(n2, lock_record(LockState::released));
  run.report(n1, held(-1s));
  REQUIRE(run.violated() == "");
  SUBCASE("a renewal") {
    run.report(n1, held(1s));
    CHECK(run.violated() == "lock.never_resurrected");
  }
  SUBCASE("a new acquisition") {
    run.report(n1, lock_record(LockState::waiting));
    run.report(n1, held(1s));
    CHECK(run.violated() == "");
  }
}

TEST_CASE("lock records: a belief stays within its grant") {
  Script run(make_lock_checker());
  run.report(n3, granted("n1", 1s));
  run.wait(100ms);
  run.report(n1, held(900ms));
  REQUIRE(run.violated() == "");
  SUBCASE("a lease that is counted from the reply") {
    run.report(n1, held(1s));
    CHECK(run.violated() == "lock.belief_within_grant outlasts");
  }
  SUBCASE("no grant") {
    run.report(n1, lock_record(LockState::released));
    run.report(n2, held(1s));
    CHECK(run.violated() == "lock.belief_within_grant not-granted");
  }
  SUBCASE("a grant that was freed") {
    run.report(n1, lock_record(LockState::released));
    run.report(n3, freed("n1"));
    const std::uint64_t ended = run.last_event();
    run.report(n1, held(1s));
    REQUIRE(run.violated() == "lock.belief_within_grant not-granted");
    CHECK(run.cites().events == std::vector{ended});
  }
  SUBCASE("an early expiry") {
    run.report(n3, freed("n1"));
    CHECK(run.violated() == "lock.belief_within_grant freed");
  }
}

TEST_CASE("lock records: an overlap cites which holder lacks a grant or a new token") {
  Script run(make_lock_checker());
  SUBCASE("grants") {
    run.report(n3, granted("n1", 1s));
    run.report(n1, held());
    SUBCASE("the second has none") {
      run.report(n2, held());
      CHECK(run.violated() == "lock.belief_exclusion overlap-without-grant");
    }
    SUBCASE("that of the first has ended") {
      run.wait(2s);
      run.report(n3, granted("n2"));
      run.report(n2, held());
      CHECK(run.violated() == "lock.belief_exclusion overlap-after-grant-ended");
    }
  }
  for (const std::uint64_t token : {7U, 8U}) {
    Script tokens(make_lock_checker());
    tokens.report(n1, lock_record(LockState::held, 7));
    tokens.report(n2, lock_record(LockState::held, token));
    CHECK(tokens.cites().reason == (token == 7 ? "overlap-without-new-token" : "overlap"));
  }
}

TEST_CASE("lock records: a service does not grant a lock twice, even across its restart") {
  Script run(make_lock_checker());
  run.report(n3, granted("a", 1s));
  run.wait(1s);
  run.report(n3, granted("b"));
  run.report(n3, freed("b"));
  run.report(n3, granted("c"));
  run.report(n3, granted("c"));
  run.restart(n3);
  CHECK(run.violated() == "");
  run.report(n3, granted("d"));
  CHECK(run.violated() == "lock.server_exclusion overlap");
}

TEST_CASE("lock records: tokens grow") {
  Script run(make_lock_checker());
  SUBCASE("at the service") {
    run.report(n3, granted("a", {}, 7));
    run.report(n3, granted("a", {}, 7));
    run.report(n3, freed("a"));
    CHECK(run.violated() == "");
    run.report(n3, granted("b", {}, 7));
    CHECK(run.violated() == "lock.tokens_grow repeated");
  }
  SUBCASE("at the clients") {
    run.report(n1, lock_record(LockState::held, 7));
    run.report(n1, lock_record(LockState::released));
    run.report(n2, lock_record(LockState::held, 6));
    CHECK(run.violated() == "lock.tokens_grow lower");
  }
}

TEST_CASE("lock records: a resource rejects lower tokens") {
  Script run(make_lock_checker());
  for (const std::uint64_t token : {3U, 3U, 5U}) run.report(n3, lock_record(LockState::written, token));
  CHECK(run.violated() == "");
  run.report(n3, lock_record(LockState::written, 4));
  CHECK(run.violated() == "lock.resource_never_goes_back");
}

TEST_CASE("lock records: progress is due while a client waits for a lock that nobody holds") {
  Script run(make_lock_checker());
  const Verdicts::Mark& progress = run.verdicts().marks().back();
  run.restart(n1);
  CHECK(progress.excused);
  run.report(n1, lock_record(LockState::waiting));
  run.report(n1, held(20s));
  run.report(n2, lock_record(LockState::waiting));
  CHECK(progress.holds);
  run.stop(n1);
  run.wait(21s);
  run.tick(n2);
  CHECK(progress.excused);  // the time limit starts after the lease of the crashed holder
  run.tick(n2);
  CHECK((!progress.excused && !progress.holds));
  CHECK(run.checker().why_not(0, run, {}) == "n2 is waiting for lock, which no client holds");
  run.stop(n3);
  run.wait(21s);
  run.tick(n2);
  run.tick(n2);
  CHECK(progress.excused);  // n3 may be the only server
  run.report(n2, held(20s));
  CHECK(progress.holds);
}

TEST_CASE("lock records: rules that lack their fields are listed") {
  Script run(make_lock_checker());
  run.report(n1, lock_record(LockState::waiting));
  run.report(n1, held(1s));
  CHECK(run.checker().unchecked_rules({}).front() ==
        R"(not checked, because no lock record has "granted": lock.belief_within_grant, lock.server_exclusion)");
}

}  // namespace orrery::spec::scripted::lock_checker_test
