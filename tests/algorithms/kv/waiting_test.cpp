// Tests the table of requests that await a reply: it holds only the latest request of each session.
#include "algorithms/kv/waiting.hpp"

#include <doctest/doctest.h>

namespace orrery::kv::waiting_test {
namespace {

Asker asker(std::uint32_t client, std::uint64_t boot, std::uint64_t serial) { return {{{client}, boot}, {serial}}; }

TEST_CASE("each request is answered once, and only where it was asked") {
  Waiting waiting;
  CHECK_FALSE(waiting.remove(asker(4, 1, 1)));
  waiting.add(asker(4, 1, 1));
  waiting.add(asker(2, 1, 7));
  waiting.add(asker(4, 1, 1));
  CHECK_FALSE(waiting.remove(asker(4, 1, 2)));
  CHECK_FALSE(waiting.remove(asker(4, 2, 1)));
  CHECK(waiting.remove(asker(4, 1, 1)));
  CHECK_FALSE(waiting.remove(asker(4, 1, 1)));
  CHECK(waiting.remove(asker(2, 1, 7)));
}

TEST_CASE("a session's new request cancels its previous one, and a copy of the old one is stale") {
  Waiting waiting;
  CHECK(waiting.add(asker(4, 1, 1)));
  CHECK(waiting.add(asker(4, 1, 2)));
  CHECK_FALSE(waiting.add(asker(4, 1, 2)));
  CHECK_FALSE(waiting.add(asker(4, 1, 1)));
  CHECK_FALSE(waiting.remove(asker(4, 1, 1)));
  CHECK(waiting.remove(asker(4, 1, 2)));
  waiting.add(asker(4, 1, 3));
  waiting.add(asker(4, 2, 1));  // restarted since
  CHECK(waiting.remove(asker(4, 2, 1)));
}

TEST_CASE("a keepalive in one session does not cancel a wait for a lock in another") {
  Waiting waiting;
  waiting.add(asker(4, 1, 9));
  waiting.add(asker(4, 7, 1));
  waiting.add(asker(4, 7, 2));
  CHECK(waiting.remove(asker(4, 7, 2)));
  CHECK(waiting.remove(asker(4, 1, 9)));
}

}  // namespace
}  // namespace orrery::kv::waiting_test
