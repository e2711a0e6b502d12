// Tests the lock reference models: each rule catches a bug, the correct code violates none even with unsafe options,
// and each quality-of-service property can be violated.
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <doctest/doctest.h>

#include "algorithms/locking/reference/rules.hpp"
#include "tests/algorithms/locking/stories.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/pins.hpp"
#include "tests/support/swarm.hpp"

namespace locking_reference_test {

using namespace orrery;
using namespace orrery::locking::test;

namespace {

using Changes = std::vector<std::pair<std::string, std::string>>;

/// The bundled scenario, checking only this property or bundle.
scenario::Scenario judged_by(const std::string& check, const std::string& file, scenario::LoadOptions options) {
  const std::string path = "scenarios/locking/" + file + ".json";
  options.set.emplace_back("check", R"(["!defaults", )" + check + "]");
  return scenario::load_scenarios(path, *swarm::text_of(path), catalog(), swarm::text_of, options).at(0);
}

/// Whether the property is the first to be violated with one of the first seeds.
bool falls_first(const std::string& claim, const std::string& cause, const scenario::Scenario& loaded) {
  return pins::find_seed(cause + " " + claim, 30, [&](std::uint64_t seed) {
    return swarm::violates(scenario::plan_of(loaded, seed), seed, claim);
  });
}

struct Mistake {
  std::string rule;
  std::string swarm;
  std::string mutant;
  Changes changes{};
};

}  // namespace

TEST_CASE("each rule of the reference models is the first to be violated by some bug") {
  NEEDS(need::no_sanitizer());
  const Changes stalled{{"faults+", R"([{"at": "1s", "disk_stall": "servers", "for": "600ms"}])"},
                        {"system.ttl", "400ms"},
                        {"system.grace", "2s"}};
  const std::vector<Mistake> mistakes{
      {"grants_what_is_free", "lease-lock", "token_starts_anew"},
      {"grants_what_is_free", "raft-lock", "readers_overtake"},
      {"frees_what_is_owned", "lease-lock", "release_without_compare"},
      {"expires_on_time", "lease-lock", "no_expiry"},
      {"expires_on_time", "raft-lock", "expires_at_once"},
      {"expires_on_time", "session-lock", "never_expires"},
      {"extends_what_is_held", "lease-lock", "extends_what_is_over"},
      {"answers_when_safe", "lease-lock", "answers_before_disk"},
      {"restarts_from_disk", "lease-lock", "no_delayed_restart"},
      {"replicates_in_order", "lease-failover", "skips_changes"},
      {"follows_newest_epoch", "lease-failover", "follows_old_primary"},
      {"sessions_follow_log", "raft-lock", "expires_the_renewed", stalled},
      {"keys_follow_log", "session-lock", "sequence_as_token"},
      {"wakes_who_waits", "raft-lock", "grants_in_silence"},
      {"request_served", "raft-lock", "ignores_repeats"},
      {"delay_ends_on_time", "raft-lock", "delay_cut_short", {{"system.lock_delay", "2s"}}},
      {"time_left_noted", "raft-lock", "notes_whole_time", {{"system.checkpoint", "200ms"}}},
      {"fences_older_tokens", "lease-lock", "fence_not_checked"},
      {"writes_kept", "lease-lock", "fence_not_durable"},
      {"answer_fits_question", "lease-lock", "takes_any_answer"},
      {"asks_again", "lease-failover", "asks_one_server"},
      {"taken_by_quorum", "redlock", "redlock_quorum_of_half"},
      {"follows_recipe", "session-lock", "watches_first", {{"system.recipe", "sequence"}}},
      {"failed_attempt_undone", "redlock", "redlock_no_unlock_all"},
      {"renews_what_it_holds", "lease-lock", "renews_what_is_lost"},
      {"belief_ends_on_time", "lease-lock", "lease_from_the_reply"},
      {"belief_ends_on_time", "raft-lock", "session_from_the_reply"},
      {"release_seen_through", "raft-lock", "forgets_release"},
      {"writes_under_own_lock", "lease-lock", "writes_unchecked"},
  };
  std::set<std::string> fallen;
  for (const Mistake& each : mistakes) {
    CAPTURE(each.mutant);
    const scenario::LoadOptions options{each.changes, {}, {"lock." + each.mutant}, {}, {}};
    CHECK(falls_first("lock." + each.rule, each.swarm + " lock." + each.mutant,
                      judged_by(R"("reference")", each.swarm + "-chaos", options)));
    fallen.insert("lock." + each.rule);
  }
  for (const ClaimInfo& info : locking::rule_infos())
    if (info.kind == ClaimKind::step) CHECK(fallen.count(std::string(info.name)) == 1);
}

TEST_CASE("a bug that corrupts a server's table is reported as that, and never by a later reply") {
  NEEDS(need::no_sanitizer());
  const std::vector<Mistake> mistakes{
      {"sessions_follow_log",
       "raft-lock",
       "expires_the_renewed",
       {{"faults+", R"([{"at": "1s", "disk_stall": "servers", "for": "600ms"}])"},
        {"system.ttl", "400ms"},
        {"system.grace", "2s"}}},
      {"sessions_follow_log", "raft-lock", "dead_keep_their_place"},
      {"keys_follow_log", "session-lock", "orphans_stay", {{"system.recipe", "sequence"}}},
  };
  for (const Mistake& each : mistakes) {
    CAPTURE(each.mutant);
    const auto loaded =
        judged_by(R"("reference")", each.swarm + "-chaos", {each.changes, {}, {"lock." + each.mutant}, {}, {}});
    std::set<std::string> reported;
    for (std::uint64_t seed = 1; seed <= 8; ++seed)
      reported.insert(end_of(sim::run(scenario::plan_of(loaded, seed), seed)));
    reported.erase("pass");
    CHECK(reported == std::set{"lock." + each.rule});
  }
}

TEST_CASE("the correct code follows the rules even with options that make locks unsafe") {
  const std::vector<std::pair<std::string, Changes>> settings{
      {"lease-failover", {{"system.acks", "0"}, {"system.delayed_restart", "false"}}},
      {"lease-failover", {{"system.acks", "1"}, {"system.expiry_clock", "wall"}, {"system.fencing", "false"}}},
      {"redlock-partial", {{"system.quorum", "2"}, {"system.expiry_clock", "wall"}}},
  };
  for (const auto& setting : settings) {
    const auto loaded = judged_by(R"("reference")", setting.first + "-chaos", {setting.second, {}, {}, {}, {}});
    for (std::uint64_t seed = 1; seed <= (sanitized ? 1 : 8); ++seed) {
      CAPTURE(seed);
      CHECK(end_of(sim::run(scenario::plan_of(loaded, seed), seed)) == "pass");
    }
  }
}

TEST_CASE("evidence gives the expected action, the actual action and the trigger") {
  const scenario::Scenario loaded =
      judged_by(R"("reference")", "lost-release", {{{"expect", "any"}}, {}, {"lock.release_without_compare"}, {}, {}});
  const sim::RunResult result = sim::run(scenario::plan_of(loaded, 1), 1);
  REQUIRE(end_of(result) == "lock.frees_what_is_owned");
  const std::string& evidence = result.violation->evidence;
  for (const char* words :
       {"sends LeaseReply to c", "with status: done", "instead of status: refused", "(on receiving Free{", "client: c"})
    CHECK_MESSAGE(evidence.find(words) != std::string::npos, evidence);
}

TEST_CASE("a safe service that never repeats a reply fails when messages are lost") {
  NEEDS(need::no_sanitizer());
  const scenario::LoadOptions options{{}, {}, {"lock.ignores_repeats"}, {}, "lossy"};
  const Changes claims{{"no_session_ends", "fact SessionExpired"},
                       {"no_hold_lost", "fact HoldLost"},
                       {"nobody_gives_up", "fact Forgone"},
                       {"no_answer_missing", "locks.ops.unknown > 0"}};
  for (const auto& claim : claims) {
    CAPTURE(claim.first);
    const std::string written = R"({"id": ")" + claim.first + R"(", "never": ")" + claim.second + R"("})";
    CHECK(falls_first(claim.first, "good-sessions", judged_by(written, "good-sessions", options)));
  }
}

}  // namespace locking_reference_test
