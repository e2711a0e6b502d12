// Tests the session guarantees of a lock service and its clients, each with a passing run and a bug that violates it.
#include <string>

#include <doctest/doctest.h>

#include "tests/algorithms/locking/stories.hpp"

namespace locking_session_claims_test {

using namespace orrery;
using namespace orrery::locking::test;

namespace {

const std::string short_sessions = R"("ttl": "1s", "renew": "300ms")";

std::string end_with(const std::string& kind, const std::string& more, const std::string& system,
                     const std::string& mutant = "") {
  const std::string mistake = mutant.empty() ? "" : R"(, "mutants": [")" + mutant + "\"]";
  return end_of(story(kind, more + mistake, system, R"("lock", "raft")"));
}

/// c2 waits for what c1 holds from 1 s to 3 s.
const std::string one_waits =
    R"("workload": [)" + ops("c1", R"({"at": "1s", "op": "acquire L"}, {"op": "hold L 2s"}, {"op": "release L"})") +
    "," + ops("c2", R"({"at": "1500ms", "op": "acquire L"}, {"op": "release L"})") + "]";

}  // namespace

TEST_CASE("sessions: a waiting client is notified when it gets the lock") {
  CHECK(end_with("raft-lock", one_waits, short_sessions) == "pass");
  CHECK(end_with("raft-lock", one_waits, short_sessions, "lock.grants_in_silence") == "lock.told_again");
}

TEST_CASE("sessions: a dead client's session expires, but not early") {
  const std::string dies =
      R"("workload": [)" + ops("c1", R"({"at": "1s", "op": "acquire L"})") + "," +
      ops("c2", R"({"at": "1500ms", "op": "acquire L"})") +
      R"(], "faults": [{"at": "2s", "crash": "c1"}, {"at": "6s", "crash": "leader", "for": "1s"}])";
  for (const std::string kind : {"raft-lock", "session-lock"}) {
    CAPTURE(kind);
    CHECK(end_with(kind, dies, short_sessions) == "pass");
    CHECK(end_with(kind, dies, short_sessions, "lock.expires_at_once") == "lock.session_kept");
    CHECK(end_with(kind, dies, short_sessions, "lock.never_expires") == "lock.session_ends");
  }
}

TEST_CASE("sessions: a client whose session ends while it waits begins another") {
  const std::string cut = R"("workload": [)" + ops("c1", R"({"at": "1s", "op": "acquire L"}, {"op": "hold L 12s"})") +
                          "," + ops("c2", R"({"at": "1500ms", "op": "acquire L", "timeout": "20s"})") +
                          R"(], "faults": [{"at": "2s", "cut": "c2<->servers", "for": "2s"}])";
  for (const std::string kind : {"raft-lock", "session-lock"}) {
    CAPTURE(kind);
    CHECK(end_with(kind, cut, short_sessions) == "pass");
    CHECK(end_with(kind, cut, short_sessions, "lock.waits_in_vain") == "lock.waits_alive");
  }
}

TEST_CASE("sessions: a leftover key of an old session does not belong to the client") {
  // c1's keepalives get no reply, so it considers its session expired long before the service does.
  const std::string unheard =
      R"("workload": [)" + ops("c1", R"({"at": "2s", "op": "acquire L", "timeout": "15s"}, {"op": "hold L 9s"})") +
      "," + ops("c2", R"({"at": "1s", "op": "acquire L"}, {"op": "hold L 3s"}, {"op": "release L"})") + "," +
      ops("c3", R"({"at": "3s", "op": "acquire L", "timeout": "20s"}, {"op": "hold L 1s"}, {"op": "release L"})") +
      R"(], "faults": [{"at": "2500ms", "drop": "Reply n1->c1", "for": "3s"}])";
  for (const std::string recipe : {"sequence", "revision"}) {
    CAPTURE(recipe);
    const std::string system = R"("ttl": "3s", "recipe": ")" + recipe + "\"";
    CHECK(end_with("session-lock", unheard, system) == "pass");
    CHECK(end_with("session-lock", unheard, system, "lock.keeps_old_place") == "lock.belief_exclusion");
  }
}

}  // namespace locking_session_claims_test
